//! Protocols with which nodes reach one decision despite crashes. Each is a [`crate::kit::DurableProtocol`].

mod paxos;
mod raft;
mod two_phase_commit;

pub const MODULES: &[crate::Module] = &[raft::MODULE, paxos::MODULE, two_phase_commit::MODULE];
