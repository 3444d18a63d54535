//! A register without replication. It is linearizable with one server, and not with two.

use super::server::{RegisterMessage, RegisterServer, ServerContext};
use super::{RegisterContent, RegisterNode};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct SingleCopyServer(RegisterContent);

impl RegisterServer for SingleCopyServer {
    type PeerMessage = ();

    fn start(_node: RegisterNode) -> Self {
        Self(None)
    }

    fn handle(
        self,
        source: RegisterNode,
        message: RegisterMessage<()>,
        context: &mut ServerContext<()>,
    ) -> Option<Self> {
        let (next, response) = match message {
            RegisterMessage::Write => (Self(Some(source)), RegisterMessage::WriteOk),
            RegisterMessage::Read => (self, RegisterMessage::ReadOk(self.0)),
            _ => return None,
        };
        context.send(source, response);
        Some(next)
    }
}
