//! The connections of a process that exits. As in TCP, its host still sends the bytes that the process wrote,
//! and then a FIN. Nobody can read any more, so data from the peer causes a reset.

use super::Streams;
use super::connection::EndpointState;
use super::segment::SegmentKind;
use super::socket::Socket;
use trace::ProcessId;

impl Streams {
    /// Hands the established connections of a process over to its host.
    pub(crate) fn on_exit(&mut self, process: ProcessId) {
        for socket in self.open.get(&process).cloned().unwrap_or_default() {
            if self.state(socket) == EndpointState::Open && self.shutdown(socket).is_ok() {
                self.connection_mut(socket).set_state(socket.side, EndpointState::Lingering);
                self.unregister(socket);
                self.mark_silent(socket);
                self.orphans.entry(process).or_default().push(socket);
            }
        }
    }

    pub(super) fn is_lingering(&self, socket: Socket) -> bool {
        self.state(socket) == EndpointState::Lingering
    }

    pub(super) fn receive_while_lingering(&mut self, socket: Socket, kind: &SegmentKind) {
        match (kind, self.incoming(socket)) {
            (SegmentKind::Data(_), _) => {
                self.stop_lingering(socket);
                self.respond_with_reset(socket);
            }
            (SegmentKind::Fin, Some(pipe)) => {
                pipe.fin_received = true;
                self.close_if_finished(socket.connection);
            }
            _ => {}
        }
    }

    /// Closes the endpoint if it is lingering.
    pub(super) fn stop_lingering(&mut self, socket: Socket) {
        if self.is_lingering(socket) {
            self.close(socket, EndpointState::Gone);
        }
    }

    /// Closes the lingering endpoints of a host that lost power.
    pub(super) fn drop_lingering(&mut self, process: ProcessId) {
        for socket in self.orphans.remove(&process).unwrap_or_default() {
            self.stop_lingering(socket);
        }
    }
}
