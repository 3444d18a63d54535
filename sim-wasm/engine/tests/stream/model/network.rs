//! What departs, what arrives where, and what is given up: what may, and what must come of it.

use super::{ModelEndpointState, Rule, StreamModel, socket};
use engine::{Notice, Receiver, Segment, Socket, What};

impl StreamModel {
    pub(super) fn departed(&mut self, segment: &Segment) {
        let sender = socket(segment.connection, segment.from);
        let next = self.out(sender).sent.len() as u64;
        self.check(segment.number == next, Rule::Numbering, "not the next number");
        match &segment.what {
            What::Bytes(bytes) => self.bytes_departed(sender, bytes),
            What::End => {
                let open = self.state(sender) == ModelEndpointState::Open;
                let way = self.out(sender);
                let complete = way.shut_down && way.departed == way.written.len() && !way.end_departed;
                self.check(open && complete, Rule::EarlyEnd, "an end departed");
            }
            what => match self.owed_segments.iter().position(|owed| owed == &(sender, what.clone())) {
                Some(place) => drop(self.owed_segments.remove(place)),
                None => self.complain(Rule::OutOfNowhere, format!("{what:?}")),
            },
        }
        self.out(sender).send(segment.what.clone());
    }

    fn bytes_departed(&mut self, sender: Socket, bytes: &[u8]) {
        let open = self.state(sender) == ModelEndpointState::Open;
        self.check(open, Rule::OutOfNowhere, "bytes of an end that is not open");
        let (rules, probing) = (self.of(sender).rules, self.may_probe(sender));
        let way = self.out(sender);
        let (window, buffered) = (way.window(rules), way.written.len() - way.departed);
        let same = way.written[way.departed..].starts_with(bytes);
        self.check(same, Rule::Altered, "other bytes departed than were written");
        let fits = bytes.len() <= window || (probing && bytes.len() == 1);
        self.check(fits, Rule::Overflow, "bytes departed for which there is no room");
        let least = rules.chunk_min.min(buffered).min(window.max(1));
        let sized = (least..=rules.chunk_max).contains(&bytes.len());
        self.check(sized, Rule::Chunk, "a segment of that size");
    }

    /// Whether the reader is no more without a word, and the writer waits for nothing but room.
    pub(super) fn may_probe(&mut self, writer: Socket) -> bool {
        let silent = self.of(writer).silent[writer.side.other().index()];
        let way = self.out(writer);
        silent && way.departed == way.delivered
    }

    pub(super) fn arrived(&mut self, sender: Socket, number: u64, receiver: Receiver) {
        let socket = sender.other();
        let what = self.out(sender).sent[number as usize].clone();
        match (&what, receiver) {
            (What::Reset, _) => match self.state(socket) {
                ModelEndpointState::Opening => {
                    self.fall(socket, ModelEndpointState::Refused, Notice::Refused)
                }
                _ => self.fall(socket, ModelEndpointState::Reset, Notice::Reset),
            },
            (What::Open, Receiver::Up { accepts }) if self.state(socket) == ModelEndpointState::Absent => {
                self.called(socket, accepts);
                self.out(sender).arrive(number);
            }
            (What::Open, Receiver::Up { .. }) | (What::Refused, Receiver::Gone) => {}
            (_, Receiver::Gone) => self.expect_reset(socket),
            (_, Receiver::Up { .. }) if self.is_open(socket) => {
                self.out(sender).arrive(number);
                self.opened(socket);
            }
            (_, Receiver::Up { .. }) if self.spent(socket) => {}
            (_, Receiver::Up { .. }) => self.expect_reset(socket),
        }
    }

    fn called(&mut self, socket: Socket, accepts: bool) {
        self.of(socket).states[socket.side.index()] =
            if accepts { ModelEndpointState::Open } else { ModelEndpointState::Gone };
        self.owed_segments.push((socket, if accepts { What::Opened } else { What::Refused }));
        if accepts {
            self.owed_notices.push((socket, Notice::Accepted));
        }
    }

    /// A caller has its answer, perhaps.
    fn opened(&mut self, socket: Socket) {
        let response = self.out(socket.other()).sent.first().cloned();
        if self.state(socket) == ModelEndpointState::Opening && self.out(socket.other()).in_order > 0 {
            if response == Some(What::Opened) {
                self.of(socket).states[socket.side.index()] = ModelEndpointState::Open;
                self.owed_notices.push((socket, Notice::Opened));
            } else {
                self.fall(socket, ModelEndpointState::Refused, Notice::Refused);
            }
        }
    }

    fn expect_reset(&mut self, socket: Socket) {
        let sender = socket.other();
        if self.state(socket) == ModelEndpointState::Absent {
            self.of(socket).states[socket.side.index()] = ModelEndpointState::Gone;
        }
        if self.is_open(sender) {
            self.of(sender).unheard[sender.side.index()] = true;
            self.owed_segments.push((socket, What::Reset));
        }
    }

    /// An end that is open is no more, and its owner is to be told.
    fn fall(&mut self, socket: Socket, state: ModelEndpointState, notice: Notice) {
        if self.is_open(socket) {
            self.go(socket, state, false);
            self.owed_notices.push((socket, notice));
        }
    }

    pub(super) fn gave_up(&mut self, sender: Socket, number: u64) {
        let peer = sender.other();
        let waits = match self.out(sender).sent[number as usize].clone() {
            What::Opened | What::Refused => self.state(peer) == ModelEndpointState::Opening,
            What::Reset => {
                self.of(sender).silent[sender.side.index()] = true;
                self.of(peer).unheard[peer.side.index()]
            }
            What::Open if self.state(peer) == ModelEndpointState::Absent => {
                self.of(peer).states[peer.side.index()] = ModelEndpointState::Gone;
                false
            }
            _ => false,
        };
        self.fall(sender, ModelEndpointState::Reset, Notice::Reset);
        if waits {
            self.fall(peer, ModelEndpointState::Reset, Notice::Reset);
        }
    }
}
