//! JSON-RPC 2.0 over HTTP and websocket: what a node shows to everybody, and
//! the typed client for it.
//!
//! Nothing here knows a store or a network. `view::View` is all that is asked
//! of a node; `methods` lists the methods, from which the server, the OpenRPC
//! document and its examples follow.

pub mod answer;
pub mod challenge;
pub mod client;
pub mod documents;
pub mod fault;
pub mod json;
pub mod limits;
mod methods;
pub mod openrpc;
pub mod participation;
mod paths;
pub mod pending;
pub mod reader;
pub mod reason;
pub mod server;
pub mod session;
pub mod view;
pub mod witness;

pub use paths::*;
