//! The dispatch table of the functions that a scenario may call. Each name has an entry on the reference
//! page, which supplies its signature.

use super::host::{DirectorHost, time_to_python};
use crate::api::aliases::method_aliases;
use crate::api::{ApiEntry, DIRECTOR, DIRECTOR_PAGE, NODE_PAGE, host_function_name};
use crate::interpreter::host::{HostResponse, HostResult};
use crate::run::arguments::{Arguments, PySignature};
use crate::run::crypto_call::CryptoCall;
use checkers::all_checks;
use engine::World;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::sync::LazyLock;
use workloads::WORKLOADS;

/// The `u32` is the ID of the host call, which a function needs to respond later.
type HostImplementation = fn(&mut DirectorHost<'_>, u32, &Arguments<'_>) -> HostResult;

pub struct HostFunction {
    pub signature: PySignature,
    pub run: HostImplementation,
}

/// The singleton objects and their generated classes. The prelude defines all other objects, whose methods
/// pass the receiver as the first argument.
const OBJECTS: [(&str, &str); 8] = [
    ("crypto", "_SimCrypto"),
    ("net", "_SimNet"),
    ("fault", "_SimFault"),
    ("clock", "_SimClock"),
    ("disks", "_SimDisks"),
    ("streams", "_SimStreams"),
    ("schedule", "_SimSchedule"),
    ("trace", "_SimTrace"),
];

/// The class whose methods are the workloads.
const WORKLOAD_CLASS: &str = "_SimWorkload";

/// The prelude objects whose methods are the checks.
const CHECK_OBJECTS: [&str; 2] = ["check", "measure"];

const FUNCTIONS: &[(&str, HostImplementation)] = &[
    ("c.call", |host, _, arguments| host.invoke(arguments)),
    ("sleep", |host, call, arguments| host.sleep(call, arguments)),
    ("now", |host, _, _| Ok(HostResponse::Value(time_to_python(host.world.now())))),
    ("wait_for", |host, call, arguments| host.wait_for_trigger(call, arguments)),
    ("heal", |host, _, arguments| host.begin_heal(arguments)),
    ("view", |host, _, arguments| host.view(arguments)),
    // Cluster, clients and actors
    ("cluster", |host, _, arguments| host.cluster(arguments)),
    ("join", |host, _, arguments| host.join(arguments)),
    ("service", |host, _, arguments| host.service(arguments)),
    ("client", |host, _, arguments| host.join_client(arguments)),
    ("c.send", |host, _, arguments| host.client_send(arguments)),
    ("c.send_text", |host, _, arguments| host.client_send_text(arguments)),
    ("c.received", |host, _, arguments| host.received(arguments)),
    ("c.connect", |host, call, arguments| host.connect(call, arguments)),
    ("conn.read", |host, call, arguments| host.read_bytes(call, arguments)),
    ("conn.write", |host, _, arguments| host.write_bytes(arguments)),
    ("conn.writable", |host, call, arguments| host.writable(call, arguments)),
    ("conn.end", |host, _, arguments| host.end_stream(arguments)),
    ("conn.reset", |host, _, arguments| host.reset_stream(arguments)),
    ("streams.open", |host, _, arguments| host.open_streams(arguments)),
    ("actor_send", |host, _, arguments| host.actor_send(arguments)),
    ("actor_reply", |host, _, arguments| host.actor_reply(arguments)),
    // Network faults
    ("net.loss", |host, _, arguments| host.set_random_fault(arguments, World::set_loss)),
    ("net.duplicate", |host, _, arguments| host.set_random_fault(arguments, World::set_duplication)),
    ("net.corrupt", |host, _, arguments| host.corrupt(arguments)),
    ("net.reorder", |host, _, arguments| host.reorder(arguments)),
    ("net.latency", |host, _, arguments| host.set_latency(arguments, World::set_latency)),
    ("net.client_latency", |host, _, arguments| host.set_latency(arguments, World::set_client_latency)),
    ("net.link", |host, _, arguments| host.set_link(arguments)),
    ("net.uplink", |host, _, arguments| host.set_uplink(arguments)),
    ("net.partition", |host, _, arguments| host.partition(arguments)),
    ("net.isolate", |host, _, arguments| host.isolate(arguments)),
    ("net.cut", |host, _, arguments| host.cut_both_ways(arguments)),
    ("net.cut_one_way", |host, _, arguments| host.cut_one_way(arguments)),
    ("net.drop", |host, _, arguments| host.start_outage(arguments)),
    ("net.only", |host, _, arguments| host.cut_all_except(arguments)),
    ("net.flap", |host, _, arguments| host.flap(arguments)),
    ("net.reset", |host, _, arguments| host.reset_connections(arguments)),
    ("net.heal", |host, _, arguments| host.heal_network(arguments)),
    ("net.tap", |host, _, arguments| host.tap(arguments)),
    ("net.through", |host, _, arguments| host.intercept(arguments)),
    ("net.authenticated", |host, _, arguments| host.set_authenticated(arguments)),
    // Process faults
    ("fault.kill", |host, _, arguments| host.kill(arguments)),
    ("fault.power_cut", |host, _, arguments| host.power_cut(arguments)),
    ("fault.restart", |host, _, arguments| host.restart(arguments)),
    ("fault.pause", |host, _, arguments| host.pause(arguments)),
    ("fault.resume", |host, _, arguments| host.apply_to_target(arguments, World::resume)),
    ("fault.slow", |host, _, arguments| host.set_speed(arguments)),
    ("fault.cores", |host, _, arguments| host.set_cores(arguments)),
    ("fault.crash", |host, _, arguments| host.schedule_crash(arguments)),
    ("fault.cancel", |host, _, arguments| host.apply_to_target(arguments, World::cancel_planned_faults)),
    ("fault.leave", |host, _, arguments| host.leave(arguments)),
    ("fault.replace", |host, _, arguments| host.replace(arguments)),
    ("fault.byzantine", |host, _, arguments| host.set_byzantine(arguments)),
    ("fault.honest", |host, _, arguments| host.set_honest(arguments)),
    ("fault.steal", |host, _, arguments| host.steal(arguments)),
    // Clocks and disks
    ("clock.date", |host, _, arguments| host.set_date(arguments)),
    ("clock.skew", |host, _, arguments| host.shift_clock(arguments, World::skew_clock)),
    ("clock.drift", |host, _, arguments| host.set_drift(arguments)),
    ("clock.jump", |host, _, arguments| host.shift_clock(arguments, World::jump_clock)),
    ("clock.smear", |host, _, arguments| host.smear_clock(arguments)),
    ("clock.uncertainty", |host, _, arguments| host.set_uncertainty(arguments)),
    ("clock.true_time", |host, _, _| host.true_time()),
    ("clock.read", |host, _, arguments| host.read_clock(arguments)),
    ("disks.rules", |host, _, arguments| host.set_disk_rules(arguments)),
    ("disks.full", |host, _, arguments| host.set_disk_full(arguments)),
    ("disks.unreadable", |host, _, arguments| host.set_unreadable(arguments)),
    ("disks.rot", |host, _, arguments| host.flip_bit(arguments)),
    ("disks.fail_sync", |host, _, arguments| host.fail_sync(arguments)),
    ("disks.misdirect", |host, _, arguments| host.misdirect_write(arguments)),
    ("disks.erase", |host, _, arguments| host.erase_disk(arguments)),
    ("disks.files", |host, _, arguments| host.disk_files(arguments)),
    ("disks.durable", |host, _, arguments| host.durable_files(arguments)),
    ("disks.counters", |host, _, arguments| host.disk_counters(arguments)),
    // Fault schedules
    ("schedule.run", |host, call, arguments| host.run_fault_schedule(call, arguments)),
    ("schedule.actions", |host, _, _| host.fault_schedule_actions()),
    ("trace.faults", |host, _, _| host.faults()),
    // Hunts
    ("trace.unusual", |host, call, arguments| host.wait_for_unusual(call, arguments)),
    ("trace.latest", |host, _, arguments| host.latest_messages(arguments)),
    ("net.replay", |host, _, arguments| host.replay_messages(arguments)),
    // Workloads
    ("workload.NAME", |host, _, arguments| host.start_load(arguments)),
    ("w.run", |host, call, arguments| host.run_load(call, arguments)),
    ("w.finish", |host, call, arguments| host.finish_load(call, arguments)),
    ("w.stop", |host, _, arguments| host.stop_load(arguments)),
    ("w.ops", |host, _, arguments| host.load_ops(arguments)),
    ("w.counts", |host, _, arguments| host.load_counts(arguments)),
    ("w.clients", |host, _, arguments| host.load_clients(arguments)),
    // Checks
    ("figure", |host, _, arguments| host.figure(arguments)),
    ("watch", |host, _, arguments| host.watch_views(arguments)),
    ("invariants", |host, _, arguments| host.check_invariants(arguments)),
    ("check.NAME", |host, _, arguments| host.run_check(arguments)),
    ("measure.NAME", |host, _, arguments| host.measure(arguments)),
    // Trace queries
    ("trace.messages", |host, _, arguments| host.messages(arguments)),
    ("trace.errors", |host, _, _| host.errors()),
    ("trace.starts", |host, _, arguments| host.starts(arguments)),
    ("trace.crashes", |host, _, arguments| host.crashes(arguments)),
    ("trace.disk_ops", |host, _, arguments| host.disk_ops(arguments)),
    ("trace.connections", |host, _, _| host.connections()),
    ("trace.segments", |host, _, arguments| host.segments(arguments)),
    ("trace.omitted_faults", |host, _, _| Ok(host.omitted_faults())),
    ("trace.stats", |host, _, _| host.stats()),
    ("trace.cause", |host, _, arguments| host.causes(arguments)),
];

/// Looks up a function by its internal name, such as `_sim_net_loss`.
pub fn host_function(internal_name: &str) -> Option<&'static HostFunction> {
    static TABLE: LazyLock<BTreeMap<String, HostFunction>> = LazyLock::new(|| {
        let build = |(name, run): &(&'static str, HostImplementation)| {
            let entry = DIRECTOR_PAGE.entry(name).expect("a test checks that every function has an entry");
            let object = name.split_once('.').map(|(object, _)| object);
            let has_receiver =
                object.is_some_and(|object| !OBJECTS.iter().any(|(known, _)| *known == object));
            (
                host_function_name(name),
                HostFunction { signature: PySignature::parse(entry, has_receiver), run: *run },
            )
        };
        let crypto = crypto_entries().map(|entry| {
            (
                host_function_name(entry.name),
                HostFunction { signature: PySignature::parse(entry, false), run: call_crypto },
            )
        });
        FUNCTIONS.iter().map(build).chain(crypto).collect()
    });
    TABLE.get(internal_name)
}

/// Scenarios share these functions with nodes. Their random values come from `random`.
fn crypto_entries() -> impl Iterator<Item = &'static ApiEntry> {
    NODE_PAGE
        .entries()
        .filter(|entry| entry.name.starts_with("crypto.") && entry.name != "crypto.random_bytes")
}

fn call_crypto(_: &mut DirectorHost<'_>, _: u32, arguments: &Arguments<'_>) -> HostResult {
    let primitive = arguments.function_name().trim_start_matches("crypto.");
    CryptoCall::default().run(primitive, arguments).map(HostResponse::Value)
}

/// Generates the Python code that defines the singleton objects, the workloads and the checks.
pub fn generated_prelude() -> &'static str {
    static TEXT: LazyLock<String> = LazyLock::new(|| {
        let mut text = String::new();
        // Writing to a String cannot fail.
        for (object, class) in OBJECTS {
            let _ = writeln!(text, "\n\nclass {class}:\n    def __init__(self):");
            for method in methods(object) {
                let _ = writeln!(
                    text,
                    "        self.{method} = {}",
                    host_function_name(&format!("{object}.{method}"))
                );
            }
            let _ = writeln!(text, "\n\n_sim_{object}_object = {class}()");
        }
        let _ = writeln!(text, "\n\nclass {WORKLOAD_CLASS}:\n    def __init__(self):");
        for workload in WORKLOADS {
            let name = workload.name;
            let _ = writeln!(text, "        self.{} = _sim_load_maker(\"{name}\")", name.replace('-', "_"));
        }
        let _ = writeln!(text, "\n\n_sim_workload_object = {WORKLOAD_CLASS}()");
        for object in CHECK_OBJECTS {
            let _ = writeln!(text, "\n");
            for check in methods(object) {
                let _ = writeln!(text, "_sim_{object}_object.{check} = _sim_{object}_maker(\"{check}\")");
            }
        }
        text + &method_aliases(DIRECTOR)
    });
    &TEXT
}

/// Returns the method names of an object, including `workload`, `check` and `measure`.
pub fn methods(object: &str) -> BTreeSet<String> {
    if CHECK_OBJECTS.contains(&object) {
        return all_checks().map(|check| check.name.to_owned()).collect();
    }
    if object == "workload" {
        return WORKLOADS.iter().map(|workload| workload.name.replace('-', "_")).collect();
    }
    let names = FUNCTIONS.iter().map(|(name, _)| *name).chain(crypto_entries().map(|entry| entry.name));
    let matching = names.filter_map(|name| name.split_once('.')).filter(|(owner, _)| *owner == object);
    matching.map(|(_, method)| method.to_owned()).collect()
}

/// Returns the public name of the object of an internal class.
pub fn object_of(class: &str) -> Option<&'static str> {
    let other_objects = [
        ("workload", WORKLOAD_CLASS),
        ("c", "_SimClient"),
        ("conn", "_SimConn"),
        ("w", "_SimLoad"),
        ("check", "_SimCheck"),
        ("measure", "_SimMeasure"),
    ];
    OBJECTS.iter().chain(&other_objects).find(|(_, known)| *known == class).map(|(object, _)| *object)
}

#[cfg(test)]
mod tests {
    use super::*;

    const DEFINED_IN_PRELUDE: &[&str] = &[
        "scenario",
        "constant",
        "uniform",
        "exponential",
        "gather",
        "start",
        "pack",
        "unpack",
        "crypto.NAME",
        "random",
        "c.name",
        "c.rpc",
        "actor",
        "check",
        "check.responses",
        "activity",
        "heal",
        "client",
        "hunt",
        "search",
        "search.request",
        "search.always",
        "search.sometimes",
        "search.eventually",
    ];

    #[test]
    fn host_functions_and_entries_match() {
        for (name, _) in FUNCTIONS {
            assert!(DIRECTOR_PAGE.entry(name).is_some(), "{name} has no entry");
        }
        for entry in DIRECTOR_PAGE.entries() {
            let has_function = FUNCTIONS.iter().any(|(name, _)| *name == entry.name);
            assert!(
                has_function || DEFINED_IN_PRELUDE.contains(&entry.name),
                "{} has no implementation",
                entry.name
            );
        }
    }

    #[test]
    fn exports_and_entries_match() {
        let first = |entry: &ApiEntry| entry.name.split('.').next().unwrap_or_default();
        for name in DIRECTOR {
            assert!(
                DIRECTOR_PAGE.entries().any(|entry| first(entry) == name.name),
                "{} has no entry",
                name.name
            );
        }
        for entry in DIRECTOR_PAGE.entries() {
            // Clients, connections and workloads are returned by functions, not imported.
            let is_returned = ["c", "conn", "w"].contains(&first(entry));
            assert!(is_returned || DIRECTOR.iter().any(|name| name.name == first(entry)), "{}", entry.name);
        }
    }

    #[test]
    fn prelude_methods_and_entries_match() {
        let prelude = include_str!("../prelude/director.py");
        for (class, object) in [("_SimClient", "c"), ("_SimConn", "conn"), ("_SimLoad", "w")] {
            let defined = crate::syntax::public_members::public_methods(prelude, class);
            let documented = DIRECTOR_PAGE.entries().filter(|entry| !entry.signature.is_empty());
            let documented =
                documented.filter_map(|entry| entry.name.strip_prefix(object)?.strip_prefix('.'));
            assert_eq!(defined, documented.map(str::to_owned).collect(), "{object}");
        }
    }

    #[test]
    fn every_callable_entry_has_an_example() {
        for entry in DIRECTOR_PAGE.entries().filter(|entry| !entry.signature.is_empty()) {
            assert!(entry.example.is_some(), "{}", entry.name);
        }
    }
}
