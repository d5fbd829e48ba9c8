//! Pages for people, served by the node itself: the ledger in words, with the evidence one link away.
//!
//! The modules follow the addresses: `/meetings` is `meetings.rs`, and one meeting `meetings/meeting.rs`, each with
//! its template in `templates`. `routes` lists them; `page` holds what they share, as `templates/parts.html` does for
//! the templates. A page asks the node as any client does, through `plenary_rpc`'s methods, and writes HTML that needs
//! no script. What people do once they have signed in stands in `desk`.

mod about;
mod api;
mod asset;
mod blocks;
mod contributions;
mod deliverables;
mod desk;
mod group;
mod home;
mod limits;
mod meetings;
mod network;
mod news;
mod organizations;
mod page;
mod participants;
mod records;
mod registers;
mod response;
mod routes;
mod rules;
mod search;
mod tally;
mod verify;

pub use page::visitor::{Guest, Workplace};
pub use routes::{Site, router, weight};
