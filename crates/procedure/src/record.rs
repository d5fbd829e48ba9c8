//! What is known of a record before it is applied: its type, who signs it, and why it may be refused.

mod body;
pub mod capacity;
pub mod record_type;
pub mod refusal;

pub use self::{
    capacity::Capacity,
    record_type::{Reach, RecordType, Signing},
    refusal::{
        Refusal, deliverable::DeliverableRefusal, ground::Category, group::GroupRefusal, meeting::MeetingRefusal,
        record::RecordRefusal, validators::ValidatorRefusal,
    },
};

pub(crate) use self::refusal::record::misstated;
