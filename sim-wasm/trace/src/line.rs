//! The wire format of a message. It is used to count bytes, and by programs that read undecoded text.

use crate::{Payload, Value};

impl Payload {
    /// Returns one line of JSON: `{"src": ..., "dest": ..., "body": ...}`. A text payload is returned
    /// unchanged.
    #[must_use]
    pub fn line(&self, src: &str, dest: &str) -> String {
        match self {
            Self::Text(text) => text.clone(),
            Self::Body(body) => {
                format!(r#"{{"src": {}, "dest": {}, "body": {body}}}"#, Value::text(src), Value::text(dest))
            }
        }
    }
}
