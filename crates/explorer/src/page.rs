//! What the pages share: their address, their layout, and how they read the ledger and write values.

pub(crate) mod address;
pub(crate) mod affiliation;
pub(crate) mod crowd;
pub(crate) mod error;
pub(crate) mod error_page;
pub(crate) mod file;
pub(crate) mod filters;
pub(crate) mod finding;
pub(crate) mod format;
pub(crate) mod layout;
pub(crate) mod link;
pub(crate) mod offer;
pub(crate) mod offices;
pub(crate) mod portion;
pub(crate) mod record_row;
pub(crate) mod request;
pub(crate) mod story;
pub(crate) mod version;
pub(crate) mod visitor;
pub(crate) mod wording;

pub(crate) use self::{
    address::{Address, Form, Paths, Query},
    crowd::Crowd,
    error::PageError,
    file::File,
    finding::Finding,
    layout::{Heading, Layout, OF_GROUP},
    link::Link,
    portion::Portion,
    record_row::RecordRow,
    request::{Names, PageRequest},
    story::Story,
    version::{Version, Versions},
    visitor::{Visitor, Workplace},
};
