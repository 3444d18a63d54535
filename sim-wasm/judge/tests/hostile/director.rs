//! Tests that an invalid call in a scenario is reported with its line and a helpful message, and never
//! crashes or hangs the judge.

use super::resources::on_worker_stack;
use crate::director_api::support::{NODE, assert_passes, spec};
use trace::{Origin, ScenarioReport};
use worker_api::TaskSpec;

/// This code runs before each call.
const SETUP: &str = "cluster(nodes=3)\nc = client()\nactor('spy', print)\nawait c.rpc('n1', {'type': 'put', 'file': 'wal', 'text': 'abc'})";

/// Each call with a substring of its expected error message.
const INVALID_CALLS: &[(&str, &str)] = &[
    // ---- names
    ("net.isolate('n9')", "there is no process \"n9\". Available: n1, n2, n3, c1, spy"),
    ("net.isolate(5)", "`name` must be a str, but was 5"),
    ("net.cut('n1')", "`b` is missing. Usage: net.cut(a, b), for example cut = net.cut(\"n1\", \"n2\")"),
    ("net.cut('n1', 'n2', 'n3')", "takes 2 arguments, not 3"),
    ("net.cut('n1', 'n2', a='n3')", "was given \"a\" twice"),
    (
        "net.loss(1, 4, scope='all')",
        "has no argument called \"scope\". Usage: net.loss(chance, of, everywhere=False), for example net.loss(1, 4)",
    ),
    ("net.losss(1, 4)", "net has no `losss`"),
    ("fault.explode('n1')", "fault has no `explode`"),
    ("await c.call('n9', {'type': 'x'})", "there is no process \"n9\""),
    (
        "await c.call('n1', {'type': 'x'}, timeout=-1)",
        "`timeout` must be a number of milliseconds, 0 to a day, but was -1",
    ),
    ("await c.call('n1', [1])", "`body` must be a dict, but was [1]"),
    ("await c.call('n1', {'type': {1, 2}})", "`body` cannot hold a set"),
    ("await c.call('n1')", "`body` is missing"),
    ("c.send_text('n1', 5)", "`text` must be a str, but was 5"),
    ("fault.leave('n3'); fault.kill('n3')", "\"n3\" has left the cluster"),
    // ---- checks
    ("check.linearisable('x')", "check has no `linearisable`"),
    ("measure.latncy()", "measure has no `latncy`"),
    ("check.linearizable()", "missing"),
    ("check.linearizable('x', 5)", "`of` must be a workload, a list of operations, or a list of facts"),
    ("check.linearizable('x', 'abc')", "a workload, a list of operations, or a list of facts"),
    ("check.linearizable('x', [1])", "`of` must be a list of operations"),
    ("check.linearizable('x', [], model='qeue')", "did you mean \"queue\"?"),
    ("check.linearizable('x', [], modl='queue')", "has no option \"modl\"; did you mean \"model\"?"),
    ("check.linearizable('x', [], budget=-1)", "it takes a whole number"),
    ("check.linearizable('x', [], model={1})", "`model` cannot be a set"),
    ("check.availability('x')", "needs at_most= or at_least=; measure.availability only measures"),
    ("check.one_leader_a_term('x')", "no views were recorded: call watch() after cluster(...)"),
    ("check.one_leader_a_term('x', [5])", "a list of facts"),
    ("check.one_leader_a_term('x', workload.echo(ops_max=1))", "a list of facts"),
    ("watch('n9')", "there is no process \"n9\""),
    ("await c.call('n1', {'type': 'sing'}); check.linearizable('x', model='register')", "unknown function `"),
    // ---- probabilities
    ("net.loss(5, 3)", "a probability is two whole numbers, such as 1, 4 for one in four; 5, 3 is invalid"),
    ("net.loss(-1, 3)", "-1, 3 is invalid"),
    ("net.loss(0.1, 1)", "0.1, 1 is invalid"),
    ("net.duplicate(1, 0)", "1, 0 is invalid"),
    ("net.corrupt(10 ** 30, 10 ** 31)", "is invalid"),
    ("net.corrupt(1, 5, detected='no')", "`detected` must be True or False, but was \"no\""),
    ("net.reorder(1, 2)", "`by_ms` is missing"),
    ("net.reorder(1, 2, -5)", "`by_ms` must be a number of milliseconds"),
    // ---- latencies and links
    ("net.latency(10)", "`latency` must be a latency: constant(ms), uniform(low, high) or exponential(mean)"),
    ("net.latency(constant(-1))", "of 0 ms to a day, but was ['constant', -1, -1]"),
    ("net.latency(uniform(9, 3))", "`latency` must be a latency"),
    ("net.latency(exponential('x'))", "`latency` must be a latency"),
    ("net.latency(None)", "`latency` is missing"),
    ("net.link('n1', 'n2')", "pass a latency or another setting"),
    ("net.link('n1', 'n2', bandwidth=0)", "`bandwidth` must be a whole number, 1 to 1000000, but was 0"),
    ("net.link('n1', 'n2', bandwidth=1, per_second=1)", "`bandwidth` or `per_second`, not both"),
    (
        "net.link('n1', 'n2', loss=0.5)",
        "`loss` must be a probability: two whole numbers, (1, 4) is one in four, but was 0.5",
    ),
    (
        "net.link('n1', 'n2', chunk=(5, 1))",
        "the minimum and maximum bytes of a segment, such as (1, 100), but was (5, 1)",
    ),
    ("net.link('n1', 'n2', ordered=1)", "`ordered` must be True or False"),
    ("net.uplink('n1', per_second=10 ** 12)", "`per_second` must be a whole number"),
    // ---- cuts
    ("net.partition()", "name the groups to separate: lists of names, or one of \"one\", \"minority\""),
    ("net.partition('slices')", "\"slices\" is not a shape. Available: \"one\""),
    ("net.partition(['n1'])", "a partition needs at least two groups"),
    ("net.partition([], [])", "this cuts no link"),
    ("net.partition(['n1'], ['n1', 'n2'])", "n1 is named twice"),
    ("net.partition('n1', 'n2')", "a group is a list of names"),
    ("net.partition(['n1'], ['x'])", "there is no process \"x\""),
    ("net.only('n1')", "`links` must be a list of pairs of names, but was \"n1\""),
    ("net.only([('n1', 'n2', 'n3')])", "`links` must be a list of pairs of names"),
    ("net.flap('halves')", "`on` is missing. Usage: net.flap(*groups, on, off)"),
    ("net.flap('halves', on=0, off=10)", "`on` must be a number of milliseconds, 1 to a day, but was 0"),
    ("cut = net.cut('n1', 'n2'); net.heal(cut); net.heal(cut)", "this cut is already healed"),
    (
        "net.heal(77)",
        "`cut` must be a result of net.cut, isolate, partition, only, flap, drop, tap or through, but was 77",
    ),
    ("net.heal('n1')", "`cut` must be a result of net.cut"),
    ("net.tap('n1', 'n2', 'n1')", "name three different processes"),
    ("net.through('n1', 'n2', 'nobody')", "there is no process \"nobody\""),
    ("actor_send('n1', 'n2', {'type': 'x'})", "n1 is not an actor: you can only forward its messages"),
    ("actor('spy', print)", "\"spy\" is taken"),
    // ---- processes
    ("fault.kill('c1')", "c1 is a client: this acts on nodes and services"),
    ("fault.power_cut(['n1', 'c1'])", "c1 is a client"),
    ("fault.power_cut('n1')", "`names` must be a list of names, but was \"n1\""),
    ("fault.kill('n1', disk='melt')", "`disk` must be one of \"keep\", \"erase\", but was \"melt\""),
    ("fault.restart('n1', program='v2')", "n1 runs: kill it before it starts with another program"),
    ("fault.kill('n1'); fault.restart('n1', program='v2')", "there is no program \"v2\". Did you mean \""),
    ("fault.slow('n1', 0)", "`percent` must be a whole number, 1 to 1000, but was 0"),
    ("fault.cores('n1', 0)", "`n` must be a whole number, 1 to 1000, but was 0"),
    ("fault.slow('spy', 50)", "spy is an actor of the scenario: it has no machine"),
    ("fault.crash('n1')", "name the crash point in either `after` or `before`"),
    ("fault.crash('n1', after='disk.append', before='send')", "name the crash point"),
    (
        "fault.crash('n1', after='disk.chew')",
        "\"disk.chew\" is not a crash point. Available: send, receive, synced, disk, disk.append",
    ),
    (
        "fault.crash('n1', before='synced')",
        "\"synced\" is not a crash point. Available: send, receive, disk, disk.append",
    ),
    ("fault.crash('n1', after='send', file='wal')", "`file` doesn't apply to \"send\""),
    ("fault.crash('n1', after='send', nth=0)", "`nth` must be a whole number, 1 to 4294967295, but was 0"),
    ("fault.replace('spy')", "spy is not a node: only nodes can be replaced"),
    ("fault.replace('n1', as_='n2')", "\"n2\" is taken"),
    ("fault.byzantine('n1')", "choose at least one behaviour: silent, equivocate, replay or forge"),
    ("fault.byzantine('n1', silent=1)", "`silent` must be a probability"),
    ("fault.steal('c1')", "c1 is a client"),
    // ---- clocks and disks
    (
        "clock.date('tomorrow')",
        "a date of 1970 to 2999 as YYYY-MM-DD HH:MM or HH:MM:SS, but was \"tomorrow\"",
    ),
    ("clock.date('2026-03-01 12:00')", "call it before any time passes"),
    (
        "clock.skew('n1', 'much')",
        "`ms` must be a number of milliseconds, forward or (negative) back, up to 30 years",
    ),
    ("clock.jump('n1', 10 ** 20)", "`ms` must be a number of milliseconds"),
    ("clock.jump('n1', float('nan'))", "`ms` must be a number of milliseconds"),
    ("clock.drift('n1', -1000000)", "`ppm` must be a whole number, -900000 to 9000000, but was -1000000"),
    ("clock.smear('n1', 5, over=0)", "`over` must be a number of milliseconds, 1 to a day, but was 0"),
    ("clock.read('spy')", "spy is an actor"),
    ("disks.rules(crash='burnt')", "`crash` must be one of \"lost\", \"kept\", \"torn\", but was \"burnt\""),
    ("disks.rules(capacity=10 ** 12)", "`capacity` must be a whole number, 0 to 268435456"),
    ("disks.rules('n1', sector=1)", "`names` must be a list of names"),
    ("disks.rot('n1', 'wal', 99)", "\"wal\" has 3 bytes, counted from 0: there is no byte 99"),
    ("disks.rot('n1', 'wal', -1)", "`at` must be a whole number"),
    ("disks.rot('n1', 'wal', 0, bit=8)", "`bit` must be a whole number, 0 to 7, but was 8"),
    ("disks.rot('n1', 'log', 0)", "n1 has no file \"log\"; there is wal"),
    ("disks.unreadable('n2', 'wal')", "n2 has no file \"wal\"; its disk is empty"),
    ("disks.misdirect('n1', 0)", "`sectors` must be a whole number that is not 0"),
    // ---- cluster membership
    ("cluster(0)", "cluster(nodes=...) makes 1 to 100 nodes, but was 0"),
    ("cluster(1000)", "makes 1 to 100 nodes, but was 1000"),
    ("cluster(nodes='three')", "makes 1 to 100 nodes, but was \"three\""),
    ("cluster(10 ** 40)", "makes 1 to 100 nodes"),
    ("cluster(100); cluster(100)", "there are too many processes: a run has at most 200"),
    ("cluster(latency=5)", "`latency` must be a latency"),
    ("cluster(without='rpc')", "`without` must be a list of names of the node API"),
    (
        "cluster(neighbours='moebius')",
        "`neighbours` must be one of grid, line, total, tree, tree2, tree3, tree4, or a dict",
    ),
    ("cluster(neighbours={'n1': 'n2'})", "`neighbours` must be a dict of lists of names"),
    ("cluster(neighbours={'n1': ['n77']})", "there is no process \"n77\""),
    ("cluster(cores=0)", "`cores` must be a whole number, 1 to 1000"),
    ("cluster(workers=-3)", "`workers` must be a whole number, 1 to 512"),
    ("cluster(programs={'n4': 'reference'})", "there is no program \"reference\". Did you mean \""),
    ("cluster(programs=['n4'])", "`programs` must be a dict of nodes and programs"),
    ("cluster(programs={'n77': 'reference'})", "`programs` names \"n77\", and there is no such node"),
    ("cluster(colour='red')", "has no argument called \"colour\""),
    ("join('n1')", "\"n1\" is taken"),
    ("service('zookeeper')", "there is no service \"zookeeper\". Available: lin-kv, seq-kv, lww-kv, lin-tso"),
    ("service('lin-kv'); service('lin-kv')", "\"lin-kv\" is taken"),
    ("service('auditor', after=3)", "module \"auditor\" has no option \"after\"; did you mean \"after_ms\"?"),
    ("from sim import schedule; schedule.run(until='soon')", "`until` must be a number of milliseconds"),
    ("from sim import figure; figure('cost', 'much')", "`value` must be a number"),
    ("client('n1')", "\"n1\" is taken"),
    ("for _ in range(10 ** 9): client()", "there are too many processes: a run has at most 200"),
    // ---- triggers and time
    ("await wait_for()", "name one of sent, delivered, disk, synced, started, logged"),
    ("await wait_for(sent=True, disk=True)", "name one of sent, delivered"),
    ("await wait_for(sent=5)", "`sent` must be True or a str, but was 5"),
    ("await wait_for(disk='chew')", "`disk` must be True or one of append, write, read"),
    ("await wait_for(logged=True)", "`logged` must be a str, but was True"),
    ("await wait_for(started='n9')", "there is no process \"n9\""),
    ("await wait_for(started=True, file='wal')", "`file` doesn't apply to started"),
    ("await wait_for(sent=True, nth=0)", "`nth` must be a whole number"),
    ("await wait_for(sent=True, timeout='x')", "`timeout` must be a number of milliseconds"),
    ("await sleep(-1)", "`ms` must be a number of milliseconds, 0 to a day, but was -1"),
    ("await sleep(10 ** 12)", "`ms` must be a number of milliseconds"),
    ("await heal('long')", "`settle` must be a number of milliseconds"),
    // ---- connections
    ("await c.connect('n9')", "there is no process \"n9\""),
    ("await c.connect('n1')", "the connection was refused"),
    ("streams.open('n9')", "there is no process \"n9\""),
    // ---- load
    ("workload.lin_kw()", "workload has no `lin_kw`"),
    ("workload.lin_kv(vales=3)", "workload \"lin-kv\" has no option \"vales\"; did you mean \"values\"?"),
    ("workload.lin_kv(values=0)", "it takes a whole number from 1 to 1000"),
    ("workload.lin_kv(values={1})", "`values` cannot be a set"),
    ("workload.echo(clients=10 ** 9)", "`clients` must be a whole number, 1 to 100, but was 1000000000"),
    ("workload.echo(rate=-1)", "`rate` must be a whole number, 0 to 100000, but was -1"),
    ("workload.echo(rate=1, think=constant(1))", "`rate` or `think`, not both"),
    ("workload.echo(arrivals='every')", "`arrivals` requires a `rate`"),
    ("workload.echo(rate=1, arrivals='tidal')", "`arrivals` must be one of \"staggered\", \"poisson\""),
    ("workload.echo(rate=1, arrivals='ramp')", "a ramp needs `to_rate` and `over`"),
    ("workload.echo(nodes=[])", "there is no node to send requests to"),
    ("await workload.echo(until=5000).finish()", "operations are under way: await w.run() first"),
    // ---- judging
    ("check(5, True)", "a check's name is a str, not 5"),
    ("check('works', False, 5)", "a check's reason is a str, not 5"),
    ("view('n9')", "there is no process \"n9\""),
    ("trace.messages(kind='x')", "has no argument called \"kind\""),
    ("trace.cause(10 ** 9)", "`event` must be a whole number"),
    ("trace.starts()", "`name` is missing. Usage: trace.starts(name)"),
    ("undefined", "undefined"),
];

const HARMLESS_CALLS: &[&str] = &[
    "await heal(0); await heal(0)",
    "net.heal(); net.heal(); fault.honest('n1'); net.authenticated(True)",
    "fault.kill('n1'); fault.kill('n1'); fault.restart('n1'); fault.restart('n1'); fault.resume('n1')",
    "fault.pause('n1'); fault.pause('n1'); fault.kill('n1'); fault.pause('n1')",
    "fault.leave('n1'); fault.power_cut(); await heal(10)",
    "fault.kill('spy'); fault.pause('spy'); await heal(10)",
    "works(await wait_for(sent='never', timeout=5) is False, 'it never comes')",
    "net.loss(0, 5); net.reorder(0, 1, 0); net.uplink('n1')",
    "disks.full('n1', False); disks.fail_sync('n1', 'nothing'); disks.counters('n1', 'nothing')",
    "fault.crash('n1', after='disk.append', nth=4294967295); await heal(10)",
    "clock.drift('n1', -900000); await sleep(100); clock.drift('n1', 9000000); await sleep(100)",
    "net.tap('n1', 'n2', 'spy'); net.tap('n1', 'n2', 'spy'); net.through('n1', 'n2', 'spy'); await heal(10)",
    "net.link('n1', 'n1', constant(1)); net.cut('n1', 'n1')",
    "fault.byzantine('n1', forge=(1, 1)); fault.byzantine('n1', silent=(0, 1)); await c.call('n1', {'type': 'notify', 'to': ['n2']})",
    "workload.echo(clients=1, rate=0, until=50); workload.echo(clients=1, until=0)",
];

fn run(spec: TaskSpec, label: &str) -> ScenarioReport {
    on_worker_stack(label, move || judge::run(&spec, NODE, "play", 1)).expect("the scenario loads")
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn every_invalid_call_is_reported_with_its_line_and_the_expected_form() {
    assert!(INVALID_CALLS.len() >= 50);
    let mut failures = Vec::new();
    for (call, expected) in INVALID_CALLS {
        let spec = spec(&format!("{SETUP}\n{call}"));
        // The call is on the second-to-last line, before `activity`.
        let line = spec.scenarios.lines().count() - 1;
        let report = run(spec, call);
        let diagnostic = report.fatal_error();
        let is_reported = diagnostic.is_some_and(|diagnostic| {
            diagnostic.message.contains(expected)
                && diagnostic.origin == Origin::Scenario
                && diagnostic.line() == u32::try_from(line).ok()
        });
        if !is_reported || report.passed() {
            failures.push(format!("{call}\n  expected: {expected}\n  at line {line}: {diagnostic:?}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn redundant_and_extreme_calls_are_harmless() {
    for calls in HARMLESS_CALLS {
        assert_passes(&format!("{SETUP}\n{calls}\nworks(True, '')"));
    }
}

fn fatal_message(report: &ScenarioReport) -> String {
    let diagnostic =
        report.fatal_error().unwrap_or_else(|| panic!("no fatal error was reported: {:#?}", report.checks));
    format!("{} | {}", diagnostic.message, diagnostic.advice.as_deref().unwrap_or_default())
}

#[test]
fn a_trigger_that_never_fires_is_reported_when_events_run_out() {
    let report = run(spec("cluster(nodes=1)\nawait wait_for(sent='never')"), "a trigger that never fires");
    assert!(fatal_message(&report).contains("ran out of events"), "{}", fatal_message(&report));
    assert!(fatal_message(&report).contains("something that may never happen"), "{}", fatal_message(&report));
    assert!(!report.passed());
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn endless_scenarios_are_stopped() {
    let cases = [
        ("while True:\n    now()", "it makes calls without waiting"),
        ("while True:\n    await sleep(0)", "waits again and again at the same instant"),
        ("while True:\n    await sleep(0.001)", "waited a million times"),
        ("def deeper(n):\n    return deeper(n + 1)\ndeeper(0)", "RecursionError"),
        ("x = ['x']\nwhile True:\n    x = x + x", "ran out of memory"),
    ];
    for (body, expected) in cases {
        let report = run(spec(body), body);
        assert!(fatal_message(&report).contains(expected), "{body}: {}", fatal_message(&report));
        assert!(!report.passed());
    }
}

#[test]
fn infinite_loops_in_a_scenario_and_at_the_top_level_are_stopped() {
    let top_level = TaskSpec { scenarios: "while True:\n    pass\n".to_owned(), ..spec("pass") };
    let (in_scenario, in_run, in_listing) =
        python::with_instruction_percent(super::cases::ENDLESS_LOOP_PERCENT, || {
            let run = |spec: &TaskSpec| judge::run(spec, NODE, "play", 1).unwrap();
            (run(&spec("while True:\n    pass")), run(&top_level), judge::list(&top_level))
        });
    for (report, expected) in [(in_scenario, "it computed for too long"), (in_run, "does not come to an end")]
    {
        assert!(fatal_message(&report).contains(expected), "{}", fatal_message(&report));
        assert!(!report.passed());
    }
    let errors = in_listing.expect_err("the top level loops forever");
    assert!(errors[0].message.contains("does not come to an end"), "{errors:?}");
}

#[test]
fn an_exception_in_an_actor_and_an_unknown_scenario_are_reported() {
    let report = run(
        spec(
            "def broken(msg):\n    return msg['nope']\nactor('spy', broken)\nclient().send('spy', {'type': 'x'})\nawait sleep(10)",
        ),
        "an actor that raises",
    );
    assert!(fatal_message(&report).contains("KeyError"), "{}", fatal_message(&report));
    for name in ["nope", "a\"b", ""] {
        let spec = spec("pass");
        let report = on_worker_stack(name, move || judge::run(&spec, NODE, name, 1)).expect("the file loads");
        assert!(fatal_message(&report).contains("there is no scenario"), "{}", fatal_message(&report));
    }
}

#[test]
fn invalid_imports_and_syntax_errors_are_reported_at_load_time() {
    let cases = [
        ("from sim import scenaro\n", "`sim` has no `scenaro`"),
        ("from sim import node\n", "`sim` has no `node`"),
        ("import sim\n", "`import sim` doesn't work"),
        ("from sim import *\n", "`sim` has no `*`"),
        ("from lib.nothing import x\n", "there is no module tracks/lib/nothing.py"),
        ("def f(:\n    pass\n", "SyntaxError"),
    ];
    for (scenarios, expected) in cases {
        let spec = TaskSpec { scenarios: scenarios.to_owned(), ..spec("pass") };
        let errors = judge::list(&spec).expect_err("the source is invalid");
        assert!(errors[0].message.contains(expected), "{scenarios}: {errors:?}");
    }
}
