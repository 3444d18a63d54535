//! The table of all workloads. It is used to generate the documentation and to build a workload by name.

use crate::maelstrom::{broadcast, counter, echo, g_set, kafka, lin_kv, txn, unique_ids};
use crate::mixes::{cache, election, file, job, lock, proxy, queue, search, stream};
use crate::rpc::Rpc;
use crate::workload::Workload;
use settings::{Setting, Settings};
use spelling::nearest;
use trace::Value;

#[derive(Debug, Clone, Copy)]
pub struct WorkloadInfo {
    pub name: &'static str,
    pub description: &'static str,
    pub settings: &'static [Setting],
    pub rpcs: &'static [Rpc],
    pub build: fn(&Settings) -> Box<dyn Workload>,
}

/// A workload with an author's options, ready for a [`crate::Load`].
#[derive(Debug, Clone)]
pub struct ConfiguredWorkload {
    /// The schemas against which responses are validated.
    pub rpcs: &'static [Rpc],
    pub generator: Box<dyn Workload>,
}

impl ConfiguredWorkload {
    /// See [`Workload::continue_numbers_after`].
    pub fn continue_numbers_after(&mut self, last: u64) {
        self.generator.continue_numbers_after(last);
    }
}

/// All workloads: Maelstrom's ten, then the mixes.
pub static WORKLOADS: &[WorkloadInfo] = &[
    echo::INFO,
    unique_ids::INFO,
    broadcast::INFO,
    g_set::INFO,
    counter::G_COUNTER,
    counter::PN_COUNTER,
    lin_kv::INFO,
    txn::LIST_APPEND,
    txn::RW_REGISTER,
    kafka::INFO,
    queue::INFO,
    lock::INFO,
    election::INFO,
    cache::INFO,
    proxy::INFO,
    file::INFO,
    search::INFO,
    job::INFO,
    stream::INFO,
];

/// Builds the workload called `name` with an author's options.
///
/// # Errors
/// Returns a message with a suggestion if the name is unknown or an option is invalid.
pub fn build_workload(name: &str, options: &[(String, Value)]) -> Result<ConfiguredWorkload, String> {
    let Some(info) = WORKLOADS.iter().find(|info| info.name == name) else {
        let suggestion = nearest(name, WORKLOADS.iter().map(|info| info.name));
        return Err(format!("there is no workload \"{name}\". Did you mean \"{suggestion}\"?"));
    };
    let settings = Settings::read(&format!("workload \"{name}\""), info.settings, options)?;
    Ok(ConfiguredWorkload { rpcs: info.rpcs, generator: (info.build)(&settings) })
}
