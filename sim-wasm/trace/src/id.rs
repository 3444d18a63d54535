//! One newtype for each kind of ID, so that the compiler catches mix-ups.

use serde::{Deserialize, Serialize};

macro_rules! id {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub struct $name(pub u32);

        impl $name {
            #[must_use]
            pub const fn index(self) -> usize {
                self.0 as usize
            }
        }
    };
}

id! {
    /// The index of a node, client or service in [`crate::Trace::processes`].
    ProcessId
}
id! {
    /// The index of an event in [`crate::Trace::events`].
    EventId
}
id! {
    /// Messages are numbered in the order of sending. Copies that the network makes share the ID.
    MessageId
}
id! {
    /// Operations of clients are numbered in the order of invocation.
    OpId
}
id! {
    /// Connections are numbered in the order of the attempts to connect.
    ConnectionId
}

/// Identifies a message. With another program the same ID can belong to an unrelated message, so the sender
/// and the receiver must match too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct MessageRef {
    pub message: MessageId,
    pub from: ProcessId,
    pub to: ProcessId,
}
