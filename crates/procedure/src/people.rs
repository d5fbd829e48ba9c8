//! People and organisations: who they are, their keys and their roles.

pub mod admission;
pub mod affiliation;
pub mod device;
pub mod erasure;
pub mod interest;
pub mod key;
pub mod leave;
pub mod organization;
pub mod participant;
pub(crate) mod presence;
pub mod role;
pub mod speaker;
pub mod vouching;
