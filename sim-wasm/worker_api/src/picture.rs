//! The pictures of a judged run. `docs/drawing.md` describes their data.

use serde::{Deserialize, Serialize};
use trace::{EventId, ProcessId, Time, Value};

/// The field of a view that holds a picture.
pub const PICTURE_FIELD: &str = "picture";

/// A function of a task that turns the state of a run into a picture.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PictureSpec {
    /// A module of `library` and its function: `cache_pictures.entries`.
    pub name: String,
    /// The name and source of each module that the function may need.
    pub library: Vec<(String, String)>,
}

/// A picture, or one node's part of it, from an event until the next frame of the same source.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PictureFrame {
    pub event: EventId,
    pub at: Time,
    /// The node whose view holds the part, or `None` for the task's function.
    pub source: Option<ProcessId>,
    /// `None` means that the node has crashed, or has no picture any more.
    pub part: Option<Value>,
}
