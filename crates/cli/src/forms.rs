//! Records and notices as people write them: forms in TOML, which become a record's body.

pub mod commands;
pub mod form;
pub mod notice;
pub mod record;
pub mod spelling;
