//! The node that is asked, and the person who asks it: settings, keys, and the ledgers that are trusted.

pub mod anchors;
pub mod credentials;
pub mod keyfile;
pub mod lookup;
pub mod machine;
pub mod remembered;
pub mod remote;
pub mod session;
pub mod settings;
pub mod started;
