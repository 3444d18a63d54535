//! The ABD register ("Sharing Memory Robustly in Message-Passing Systems", Attiya, Bar-Noy and Dolev, 1995)
//! with several writers. A server queries a majority for the latest version, and then stores a version at a
//! majority. It coordinates one request at a time and ignores others meanwhile.

use super::server::{RegisterMessage, RegisterServer, ServerContext};
use super::{RegisterContent, RegisterNode, SERVERS_MAX};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct AbdVersion {
    clock: u8,
    coordinator: RegisterNode,
    value: RegisterContent,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct AbdRequest {
    client: RegisterNode,
    is_write: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum AbdPeerMessage {
    Query(AbdRequest),
    QueryOk(AbdRequest, AbdVersion),
    Store(AbdRequest, AbdVersion),
    StoreOk(AbdRequest),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum AbdServerPhase {
    Idle,
    Querying { request: AbdRequest, versions: [Option<AbdVersion>; SERVERS_MAX] },
    Storing { request: AbdRequest, value: RegisterContent, has_stored: [bool; SERVERS_MAX] },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct AbdServer {
    version: AbdVersion,
    phase: AbdServerPhase,
}

impl RegisterServer for AbdServer {
    type PeerMessage = AbdPeerMessage;

    fn start(node: RegisterNode) -> Self {
        Self { version: AbdVersion { clock: 0, coordinator: node, value: None }, phase: AbdServerPhase::Idle }
    }

    fn handle(
        mut self,
        source: RegisterNode,
        message: RegisterMessage<AbdPeerMessage>,
        context: &mut ServerContext<AbdPeerMessage>,
    ) -> Option<Self> {
        match message {
            RegisterMessage::Write | RegisterMessage::Read if self.phase == AbdServerPhase::Idle => {
                let request = AbdRequest { client: source, is_write: message == RegisterMessage::Write };
                self.start_query(request, context);
            }
            RegisterMessage::Peer(AbdPeerMessage::Query(request)) => {
                context.send(source, RegisterMessage::Peer(AbdPeerMessage::QueryOk(request, self.version)));
            }
            RegisterMessage::Peer(AbdPeerMessage::QueryOk(request, version)) => {
                return self.count_version(source, request, version, context);
            }
            RegisterMessage::Peer(AbdPeerMessage::Store(request, version)) => {
                self.version = self.version.max(version);
                context.send(source, RegisterMessage::Peer(AbdPeerMessage::StoreOk(request)));
            }
            RegisterMessage::Peer(AbdPeerMessage::StoreOk(request)) => {
                return self.count_store(source, request, context);
            }
            _ => return None,
        }
        Some(self)
    }
}

impl AbdServer {
    fn start_query(&mut self, request: AbdRequest, context: &mut ServerContext<AbdPeerMessage>) {
        let mut versions = [None; SERVERS_MAX];
        versions[usize::from(context.node)] = Some(self.version);
        self.phase = AbdServerPhase::Querying { request, versions };
        context.broadcast(AbdPeerMessage::Query(request));
    }

    fn count_version(
        mut self,
        source: RegisterNode,
        answered: AbdRequest,
        version: AbdVersion,
        context: &mut ServerContext<AbdPeerMessage>,
    ) -> Option<Self> {
        let AbdServerPhase::Querying { request, versions } = &mut self.phase else { return None };
        if *request != answered {
            return None;
        }
        versions[usize::from(source)] = Some(version);
        if versions.iter().flatten().count() == context.majority() {
            let latest = versions.iter().flatten().copied().fold(version, Ord::max);
            self.start_store(answered, latest, context);
        }
        Some(self)
    }

    /// A read stores the latest version again, so that no later read can return an older one.
    fn start_store(
        &mut self,
        request: AbdRequest,
        latest: AbdVersion,
        context: &mut ServerContext<AbdPeerMessage>,
    ) {
        let version = if request.is_write {
            AbdVersion { clock: latest.clock + 1, coordinator: context.node, value: Some(request.client) }
        } else {
            latest
        };
        self.version = self.version.max(version);
        let has_stored = std::array::from_fn(|server| server == usize::from(context.node));
        self.phase = AbdServerPhase::Storing { request, value: version.value, has_stored };
        context.broadcast(AbdPeerMessage::Store(request, version));
    }

    fn count_store(
        mut self,
        source: RegisterNode,
        answered: AbdRequest,
        context: &mut ServerContext<AbdPeerMessage>,
    ) -> Option<Self> {
        let AbdServerPhase::Storing { request, value, has_stored } = &mut self.phase else { return None };
        if *request != answered {
            return None;
        }
        has_stored[usize::from(source)] = true;
        if has_stored.iter().filter(|has_stored| **has_stored).count() == context.majority() {
            let response =
                if request.is_write { RegisterMessage::WriteOk } else { RegisterMessage::ReadOk(*value) };
            context.send(request.client, response);
            self.phase = AbdServerPhase::Idle;
        }
        Some(self)
    }
}
