//! Tests the fault schedules that learners submit: they can only inject faults, and errors name their lines.
//! Also tests clusters whose nodes run modules.

use trace::{Origin, ScenarioReport};
use worker_api::{GivenFile, NodePrograms, Submission, TaskSpec};

const SCENARIOS: &str = r#"
from sim import activity, check, client, cluster, gather, heal, scenario, sleep, schedule, trace


async def load(caller, answered):
    for number in range(20):
        op = await caller.call("n1", {"type": "echo", "echo": number}, timeout=50)
        answered.append(op.ok)
        await sleep(50)


@scenario("Echo requests under the learner's fault schedule", checks=["breaks", "within-budget", "heals"])
async def under_faults():
    cluster(nodes=3, program="echo")
    caller, answered = client(), []
    await gather(load(caller, answered), schedule.run(until=1000))
    check("breaks", not all(answered), "every echo was answered")
    actions = schedule.actions()
    check("within-budget", len(actions) <= 3, f"{[action['name'] for action in actions]}")
    await heal(100)
    last = await caller.call("n1", {"type": "echo", "echo": 1}, timeout=50)
    check("heals", last.ok and trace.faults()[-1]["ended_at"] is not None, f"{trace.faults()}")
    activity(len(answered) == 20, "too few")
"#;

const CORRECT_SCHEDULE: &str = "
from sim import fault, wait_for, sleep


async def fault_schedule():
    answered = await wait_for(delivered='echo', nth=3, timeout=500)
    if answered:
        fault.kill('n1')
        await sleep(200)
        fault.restart('n1')
";

fn spec(submission: Submission, node_programs: NodePrograms) -> TaskSpec {
    TaskSpec { submission, node_programs, ..crate::common::spec(SCENARIOS) }
}

fn run_schedule(schedule: &str) -> ScenarioReport {
    judge::run(&spec(Submission::FaultSchedule, NodePrograms::Learner), schedule, "under_faults", 1)
        .expect("the schedule loads")
}

fn failed_checks(report: &ScenarioReport) -> Vec<&str> {
    report.checks.iter().filter(|check| check.outcome.is_fail()).map(|check| check.name.as_str()).collect()
}

#[test]
fn a_schedule_can_wait_for_a_trigger_and_is_deterministic() {
    let report = run_schedule(CORRECT_SCHEDULE);
    assert!(report.passed(), "{:?} {:?}", report.checks, report.diagnostics);
    assert_eq!(report.digest, run_schedule(CORRECT_SCHEDULE).digest);
}

#[test]
fn an_empty_schedule_breaks_nothing() {
    assert_eq!(failed_checks(&run_schedule("async def fault_schedule():\n    pass\n")), ["breaks"]);
}

#[test]
fn an_endless_schedule_is_stopped_and_its_faults_are_counted() {
    let report = run_schedule(
        "from sim import net, sleep\nasync def fault_schedule():\n    while True:\n        net.loss(1, 2, everywhere=True)\n        await sleep(100)\n",
    );
    assert_eq!(failed_checks(&report), ["within-budget"], "{:?}", report.diagnostics);
}

#[test]
fn ending_a_fault_does_not_count_against_the_budget() {
    let calls = [
        "net.loss(1, 2, everywhere=True)",
        "fault.slow('n1', 10)",
        "net.loss(chance=0, of=1)",
        "fault.slow('n1', 100)",
        "net.duplicate(0, 1)",
        "disks.full('n1', False)",
        "clock.skew('n1', 0)",
        "net.heal()",
    ];
    let program = format!(
        "from sim import clock, disks, fault, net, sleep\nasync def fault_schedule():\n    {}\n    await sleep(100)\n    {}\n",
        calls[..2].join("\n    "),
        calls[2..].join("\n    ")
    );
    assert_eq!(failed_checks(&run_schedule(&program)), [""; 0]);
    let harmful = program.replace("net.duplicate(0, 1)", "net.duplicate(1, 2)").replace("False", "True");
    assert_eq!(failed_checks(&run_schedule(&harmful)), ["within-budget"]);
}

#[test]
fn an_error_in_a_schedule_is_reported_to_the_learner_with_its_line() {
    let cases = [
        (
            "from sim import net\n\nasync def fault_schedule():\n    net.losss(1, 2)\n",
            4,
            "net has no `losss`",
        ),
        (
            "from sim import fault\n\nasync def fault_schedule():\n    fault.leave('n1')\n",
            4,
            "a fault schedule can't call fault.leave",
        ),
        (
            "from sim import fault\nasync def fault_schedule():\n    fault.restart('n1', 'echo')\n",
            3,
            "can't change a node's program",
        ),
        (
            "from sim import fault\nasync def fault_schedule():\n    fault.kill('n9')\n",
            3,
            "there is no process",
        ),
        ("async def fault_schedule():\n    return 1 / 0\n", 2, "ZeroDivisionError"),
    ];
    for (schedule, line, expected) in cases {
        let report = run_schedule(schedule);
        let diagnostic = report
            .diagnostics
            .iter()
            .find(|diagnostic| diagnostic.origin == Origin::Program)
            .expect(schedule);
        assert!(diagnostic.message.contains(expected), "{schedule}: {}", diagnostic.message);
        assert_eq!(diagnostic.line(), Some(line), "{schedule}: {}", diagnostic.message);
        assert!(!report.passed());
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn an_infinite_loop_a_missing_function_and_a_forbidden_import_are_reported() {
    let endless = run_schedule("async def fault_schedule():\n    while True:\n        pass\n");
    let diagnostic = &endless.diagnostics[0];
    assert_eq!(diagnostic.message, "the fault schedule didn't end: it computed for too long without waiting");
    assert_eq!(diagnostic.origin, Origin::Program);
    let without_function = run_schedule("def rain():\n    pass\n");
    assert_eq!(without_function.diagnostics[0].message, "this program has no function `fault_schedule`");
    let spec = spec(Submission::FaultSchedule, NodePrograms::Learner);
    let errors = judge::run(&spec, "from sim import check\n", "under_faults", 1)
        .expect_err("a schedule can't import checks");
    assert_eq!(errors[0].message, "`sim` has no `check`");
}

const ECHO_SCENARIO: &str = r#"
from sim import activity, check, client, cluster, scenario


@scenario("Each node echoes", checks=["echoed"])
async def ask():
    nodes, caller = cluster(nodes=4), client()
    for node in nodes:
        op = await caller.call(node, {"type": "echo", "echo": 7}, timeout=50)
        check("echoed", op.ok and op.body["echo"] == 7, f"{node} answered {op.body}", witness=op)
    activity(True)
"#;

#[test]
fn a_module_runs_on_all_nodes_or_every_second_one() {
    let silent = "from sim import node\n";
    let run = |node_programs| {
        let spec = TaskSpec { scenarios: ECHO_SCENARIO.into(), ..spec(Submission::Node, node_programs) };
        judge::run(&spec, silent, "ask", 1).expect("the program loads")
    };
    assert!(run(NodePrograms::Module("echo".into())).passed());
    let half = run(NodePrograms::Mixed("echo".into()));
    let responses =
        half.trace.events.iter().filter(|event| matches!(event.kind, trace::EventKind::Return { .. }));
    assert!(!half.passed() && responses.count() >= 2, "{:?}", half.checks);
    assert!(!run(NodePrograms::Learner).passed());
    let misspelt = run(NodePrograms::Module("ecko".into()));
    assert!(
        misspelt.diagnostics[0].message.contains("there is no program \"ecko\". Did you mean \"echo\"?"),
        "{:?}",
        misspelt.diagnostics
    );
}

#[test]
fn an_error_in_the_given_code_is_reported_if_nodes_run_it() {
    let given = vec![GivenFile { name: "server.py".to_owned(), text: "def serve(:\n".to_owned() }];
    let mut spec = TaskSpec { given, ..spec(Submission::FaultSchedule, NodePrograms::Learner) };
    assert!(judge::run(&spec, CORRECT_SCHEDULE, "under_faults", 1).unwrap().passed());

    spec.scenarios = SCENARIOS.replace(r#", program="echo""#, "");
    let diagnostics = judge::run(&spec, CORRECT_SCHEDULE, "under_faults", 1).unwrap().diagnostics;
    let mut frames = diagnostics.iter().flat_map(|diagnostic| &diagnostic.frames);
    assert!(frames.any(|frame| frame.file.as_deref() == Some("server.py")), "{diagnostics:#?}");
}
