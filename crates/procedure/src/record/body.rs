//! The body of a record, as the struct of its type.

use plenary_core::Object;
use serde::de::DeserializeOwned;

use crate::record::{RecordRefusal, RecordType};

impl RecordType {
    /// Reads a body as the struct of its type.
    pub fn read<T: DeserializeOwned>(self, body: &Object) -> Result<T, RecordRefusal> {
        T::deserialize(body).map_err(|error| {
            let problem = error.to_string();
            if problem.starts_with("unknown field") {
                return RecordRefusal::UnknownField { record_type: self, problem };
            }
            RecordRefusal::Form { record_type: self, problem }
        })
    }
}
