//! The state of a cluster after an event: everything in the picture that doesn't move between events.

use super::cast::entry_of;
use super::{ClientCall, ClusterIndex, NodeLook};
use crate::DowntimeReason;
use crate::shape::{connected_groups, pairs, processes_of};
use std::collections::BTreeSet;
use std::rc::Rc;
use trace::{EventId, EventKind, FaultKind, ProcessId, ProcessKind, Trace};

const ROUTES_MAX: usize = 30;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ClusterState {
    /// The processes, indexed by their ID.
    pub processes: Vec<ProcessPicture>,
    /// The sides of a partition. Without a partition, all nodes form one group.
    pub groups: Vec<Vec<ProcessId>>,
    pub cuts: Vec<CutLink>,
    /// The links of the network's shape, and those that nodes name as their neighbours.
    pub links: BTreeSet<(ProcessId, ProcessId)>,
    /// The pairs that talk to each other in this run, unless they are too many to draw.
    pub routes: Vec<(ProcessId, ProcessId)>,
    pub connections: BTreeSet<(ProcessId, ProcessId)>,
    /// The events that started the active faults, except for crashes, pauses and cuts.
    pub faults: Vec<EventId>,
    /// The nodes talk to their services, and never to each other.
    pub is_tier: bool,
    /// The length of the longest queue of the run, so that all queues are drawn to one scale.
    pub queue_max: usize,
    /// These clients share the seat of the first one, which shows the latest of their requests.
    pub merged_clients: Vec<ProcessId>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProcessPicture {
    pub id: ProcessId,
    pub name: String,
    pub kind: ProcessKind,
    /// This is `None` while the process runs.
    pub status: Option<DowntimeReason>,
    pub look: Rc<NodeLook>,
    pub call: Option<ClientCall>,
    /// The node beside which a client stands.
    pub home: Option<ProcessId>,
    /// The role that the page has given it. The role that it has given itself is part of its look.
    pub role: Option<String>,
    pub program: Option<String>,
    pub is_hidden: bool,
    /// The node's first badge is the highest, and that of another node is lower. This shows news spreading.
    pub is_ahead: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CutLink {
    pub from: ProcessId,
    pub to: ProcessId,
    pub is_one_way: bool,
}

impl ClusterIndex {
    /// Returns the state after the first `events` events.
    #[must_use]
    pub fn state(&self, trace: &Trace, events: usize) -> ClusterState {
        let mut state = ClusterState { processes: self.processes(trace, events), ..ClusterState::default() };
        let is_shown = |(from, to): &(ProcessId, ProcessId)| {
            !self.cast().hides(trace, *from) && !self.cast().hides(trace, *to)
        };
        let mut cut = BTreeSet::new();
        for (_, start) in self.faults.after(events).into_iter().flatten() {
            match &trace.events[start.index()].kind {
                EventKind::FaultStart { kind: FaultKind::Cut { links }, .. } => {
                    cut.extend(links.iter().copied().filter(is_shown))
                }
                _ => state.faults.push(*start),
            }
        }
        let is_linked = |one, other| !cut.contains(&(one, other)) || !cut.contains(&(other, one));
        let nodes: Vec<_> = state.nodes().map(|node| node.id).collect();
        state.groups = connected_groups(&nodes, is_linked);
        let cuts = cut.iter().map(|&(from, to)| CutLink { from, to, is_one_way: is_linked(from, to) });
        state.cuts = cuts.filter(|link| link.is_one_way || link.from < link.to).collect();
        let open =
            self.connections.values().filter(|history| history.open_directions.after(events) > Some(&0));
        state.connections = open.map(|history| ordered(history.ends)).collect();
        state.links =
            self.links.iter().copied().filter(is_shown).chain(state.neighbour_links()).map(ordered).collect();
        if self.flights.routes.len() <= ROUTES_MAX {
            state.routes.extend(self.flights.routes.keys());
        }
        state.is_tier = self.is_tier(trace);
        state.queue_max = self.looks.queue_max;
        state.mark_nodes_ahead();
        state.merge_clients(self.cast().clients_max());
        state
    }

    /// Returns whether a few nodes stand in front of services, and never talk to each other.
    fn is_tier(&self, trace: &Trace) -> bool {
        let [nodes, services] =
            [ProcessKind::Node, ProcessKind::Service].map(|kind| processes_of(trace, kind));
        !services.is_empty()
            && nodes.len() <= services.len().clamp(2, 4)
            && pairs(&nodes).all(|pair| !self.flights.routes.contains_key(&ordered(pair)))
    }

    fn processes(&self, trace: &Trace, events: usize) -> Vec<ProcessPicture> {
        let blank = Rc::default();
        let processes = (0..).map(ProcessId).zip(&trace.processes).map(|(id, info)| {
            let status = self.downtimes.get(&id).and_then(|series| *series.after(events)?);
            let has_memory = matches!(status, None | Some(DowntimeReason::Paused));
            let look = Rc::clone(self.looks.after(id, events).filter(|_| has_memory).unwrap_or(&blank));
            ProcessPicture {
                id,
                name: info.name.clone(),
                kind: info.kind,
                status,
                look,
                call: self.calls.after(id, events),
                home: self.calls.home(id, events),
                role: entry_of(&self.cast().roles, &info.name),
                program: entry_of(&self.cast().programs, &info.name),
                is_hidden: self.cast().hides(trace, id),
                is_ahead: false,
            }
        });
        processes.collect()
    }
}

impl ProcessPicture {
    /// Returns whether a text has the name of the process as a whole word.
    #[must_use]
    pub fn is_named_in(&self, text: &str) -> bool {
        text.split(|letter: char| !letter.is_alphanumeric() && letter != '-').any(|word| word == self.name)
    }
}

impl ClusterState {
    pub fn shown(&self) -> impl Iterator<Item = &ProcessPicture> {
        self.processes.iter().filter(|process| !process.is_hidden)
    }

    pub fn nodes(&self) -> impl Iterator<Item = &ProcessPicture> {
        self.shown().filter(|process| process.kind == ProcessKind::Node)
    }

    /// Counts the nodes that could vote. A node with another role, such as a storage server, is no member.
    #[must_use]
    pub fn voters(&self) -> usize {
        let is_member = |role: &str| !["storage", "client", "learner"].contains(&role);
        self.nodes().filter(|node| node.look.role.as_deref().is_none_or(is_member)).count()
    }

    /// Returns whether the top edge of the stage may have to name faults or programs.
    #[must_use]
    pub fn has_heading(&self) -> bool {
        !self.faults.is_empty() || self.shown().any(|process| process.program.is_some())
    }

    /// Returns whether the nodes are on different sides of a partition.
    #[must_use]
    pub fn separates(&self, one: ProcessId, other: ProcessId) -> bool {
        let side = |node| self.groups.iter().position(|group| group.contains(&node));
        side(one).zip(side(other)).is_some_and(|(one, other)| one != other)
    }

    /// Links all nodes of a small network that has no shape, so that a viewer can pick any link. A service is
    /// linked to the processes that use it.
    pub fn show_all_links(&mut self) {
        const NODES_MAX: usize = 9;
        if self.links.is_empty() && self.nodes().count() <= NODES_MAX {
            let is_service = |id: ProcessId| {
                self.processes.get(id.index()).is_some_and(|process| process.kind == ProcessKind::Service)
            };
            let used =
                self.routes.iter().copied().filter(|(one, other)| is_service(*one) || is_service(*other));
            self.links = self
                .groups
                .iter()
                .filter(|_| !self.is_tier)
                .flat_map(|group| pairs(group))
                .chain(used)
                .collect();
        }
    }

    /// Links the servers that talk to each other in this run, so that a viewer can pick those links.
    pub fn show_used_links(&mut self) {
        let is_server = |id: &ProcessId| self.processes[id.index()].kind != ProcessKind::Client;
        if self.routes.is_empty() {
            self.show_all_links();
        } else if self.links.is_empty() {
            self.links = self
                .routes
                .iter()
                .copied()
                .filter(|(one, other)| is_server(one) && is_server(other))
                .collect();
        }
    }

    /// Takes pairs of a name and a role, for the processes that have neither a role nor a fault to show.
    pub fn add_roles(&mut self, roles: &[(String, String)]) {
        let is_plain = |process: &&mut ProcessPicture| {
            process.role.is_none() && process.look.role.is_none() && process.status.is_none()
        };
        for process in self.processes.iter_mut().filter(is_plain) {
            process.role = entry_of(roles, &process.name);
        }
        for process in &mut self.processes {
            // The role "Byzantine" makes the program "byzantine node" redundant.
            let role = process.role.as_deref().or(process.look.role.as_deref()).map(str::to_lowercase);
            process.program.take_if(|program| role.is_some_and(|role| program.starts_with(&role)));
        }
    }

    fn merge_clients(&mut self, clients_max: usize) {
        let clients: Vec<_> = self.shown().filter(|process| process.kind == ProcessKind::Client).collect();
        if clients.len() <= clients_max {
            return;
        }
        let last_event =
            |client: &&&ProcessPicture| client.call.map(|call| call.returned.unwrap_or(call.invoked));
        let latest = clients.iter().rev().max_by_key(last_event).expect("there are clients");
        let role = Some(format!("{} clients", clients.len()));
        let shown = ProcessPicture { id: clients[0].id, role, home: None, ..(*latest).clone() };
        self.merged_clients = clients.iter().map(|client| client.id).collect();
        self.merged_clients.iter().for_each(|client| self.processes[client.index()].is_hidden = true);
        self.processes[self.merged_clients[0].index()] = shown;
    }

    fn neighbour_links(&self) -> impl Iterator<Item = (ProcessId, ProcessId)> {
        self.nodes().flat_map(move |node| {
            let neighbours = self.nodes().filter(|other| node.look.neighbours.contains(&other.name));
            neighbours.map(|other| (node.id, other.id))
        })
    }

    fn mark_nodes_ahead(&mut self) {
        let has_own_marks = self.nodes().any(|node| {
            node.look.role.is_some() || node.look.queue.is_some() || node.look.highlight.is_some()
        });
        let Some(first) = self.nodes().find_map(|node| node.look.badges.first()).cloned() else { return };
        let number =
            |node: &ProcessPicture| node.look.badges.first().filter(|badge| badge.name == first.name)?.number;
        let highest = self.nodes().filter_map(number).max();
        if !has_own_marks && highest != self.nodes().filter_map(number).min() {
            self.processes.iter_mut().for_each(|node| node.is_ahead = number(node) == highest);
        }
    }
}

fn ordered((one, other): (ProcessId, ProcessId)) -> (ProcessId, ProcessId) {
    (one.min(other), one.max(other))
}
