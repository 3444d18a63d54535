//! Clients that load a cluster: Maelstrom's ten workloads, mixes of requests as real systems see them,
//! and the paces at which they are asked.
//!
//! Read [`Workload`] for what clients ask, [`LoadPlan`] for when and with what patience, [`Load`] for a
//! workload under way, [`WORKLOADS`] for all there are. Facts about Maelstrom are its own, from its
//! source of November 2025 with Jepsen 0.3.7; rates, mixes, timeouts, topologies and final reads are its
//! defaults.
//!
//! Architecture Invariant: a workload knows requests and answers, nothing of time, clients or the world; a
//! load knows these, and nothing of what is asked. Neither judges: what happened is written down as
//! [`ClientOperation`]s, for checks. Neither brings trouble: that is the director's.

mod draws;
mod errors;
mod fixed_point;
mod keys;
mod ledger;
mod load;
mod maelstrom;
mod mixes;
mod operation;
mod pace;
mod plan;
mod pool;
mod registry;
mod rpc;
mod service_time;
mod timers;
mod topology;
mod workload;

pub use draws::Draws;
pub use errors::{ERRORS, ErrorCode, MALFORMED_RESPONSE, TIMEOUT, is_definite};
pub use keys::{HotKeyShift, KeyDistribution};
pub use ledger::EffectLedger;
pub use load::{Load, LoadPhase};
pub use operation::{ClientOperation, LoadCounters, OperationPurpose};
pub use pace::{Arrivals, BusyPolicy, ClientSelection, Pace, Rate};
pub use plan::{FinishMode, LoadPlan, RetryPolicy};
pub use registry::{WORKLOADS, WorkloadInfo, build_workload};
pub use rpc::{FieldType, Rpc, RpcField};
pub use service_time::{ServerCores, ServiceTime};
pub use topology::{TOPOLOGIES, Topology};
pub use workload::{ClientInfo, PlannedRequest, TIMEOUT_DEFAULT, Workload};
