//! The `sim` API for `scenarios.py`. The host binds arguments to the signatures in these tables, and its
//! errors quote the signatures and examples.

mod checks;
mod faults;
mod hardware;
mod hunts;
mod searches;
mod setup;

use super::{ApiPage, Export, name};

/// The names that `scenarios.py` may import.
pub const DIRECTOR: &[Export] = &[
    name("scenario", "_sim_scenario"),
    name("search", "_sim_search_object"),
    name("hunt", "_sim_hunt"),
    name("cluster", "_sim_cluster"),
    name("join", "_sim_join"),
    name("service", "_sim_service"),
    name("client", "_sim_new_client"),
    name("actor", "_sim_actor"),
    name("actor_send", "_sim_actor_send"),
    name("actor_reply", "_sim_actor_reply"),
    name("workload", "_sim_workload_object"),
    name("net", "_sim_net_object"),
    name("fault", "_sim_fault_object"),
    name("clock", "_sim_clock_object"),
    name("disks", "_sim_disks_object"),
    name("streams", "_sim_streams_object"),
    name("crypto", "_sim_crypto_object"),
    name("wait_for", "_sim_wait_for"),
    name("schedule", "_sim_schedule_object"),
    name("check", "_sim_check_object"),
    name("measure", "_sim_measure_object"),
    name("figure", "_sim_figure"),
    name("watch", "_sim_watch"),
    name("invariants", "_sim_invariants"),
    name("activity", "_sim_activity"),
    name("heal", "_sim_heal_and_settle"),
    name("sleep", "_sim_sleep"),
    name("now", "_sim_now"),
    name("view", "_sim_view"),
    name("trace", "_sim_trace_object"),
    name("gather", "_sim_gather"),
    name("start", "_sim_start"),
    name("pack", "_sim_py_numbers.pack"),
    name("unpack", "_sim_py_numbers.unpack"),
    name("random", "_sim_random"),
    name("constant", "_sim_constant"),
    name("uniform", "_sim_uniform"),
    name("exponential", "_sim_exponential"),
];

/// The names that a learner's fault schedule may import.
pub const FAULT_SCHEDULE: &[Export] = &[
    name("net", "_sim_net_object"),
    name("fault", "_sim_fault_object"),
    name("clock", "_sim_clock_object"),
    name("disks", "_sim_disks_object"),
    name("wait_for", "_sim_wait_for"),
    name("sleep", "_sim_sleep"),
    name("now", "_sim_now"),
    name("gather", "_sim_gather"),
    name("random", "_sim_random"),
    name("constant", "_sim_constant"),
    name("uniform", "_sim_uniform"),
    name("exponential", "_sim_exponential"),
];

pub const DIRECTOR_PAGE: ApiPage = ApiPage {
    file: "director.md",
    title: "What a scenario may use",
    description: "A scenario imports what it uses: `from sim import scenario, cluster, net`. Functions that several \
           scenarios share are in `lib`: `from lib.evidence import happened`. Each file has its own names. Times \
           are milliseconds of simulated time, with fractions. A probability is two whole numbers: `1, 4` for \
           one in four. `await` marks the functions that you must await. If a call is wrong, the run ends, and \
           the report shows its line and what the function needs.",
    sections: &[
        setup::SCENARIO,
        setup::CLIENTS,
        setup::ACTORS,
        faults::NETWORK,
        faults::PROCESSES,
        hardware::CLOCKS,
        hardware::DISKS,
        faults::FAULT_SCHEDULES,
        checks::LOAD,
        checks::CHECKS,
        hunts::HUNTS,
        searches::SEARCHES,
    ],
    example: include_str!("director/example.py"),
};

/// Python or the check's signature already uses these names, so their keyword arguments end in `_`.
const RESERVED_NAMES: [&str; 3] = ["is", "from", "of"];

/// Returns the keyword for a setting, such as `is_` for `is`.
pub fn keyword_for_setting(setting: &str) -> String {
    if RESERVED_NAMES.contains(&setting) { format!("{setting}_") } else { setting.to_owned() }
}

/// These functions would make a fault schedule's task trivial. Most of them could break any protocol.
pub const FORBIDDEN_IN_SCHEDULE: [&str; 9] = [
    "net.replay",
    "net.authenticated",
    "net.tap",
    "net.through",
    "fault.byzantine",
    "fault.honest",
    "fault.steal",
    "fault.leave",
    "fault.replace",
];
