//! Takes over the runs of tasks, as the page does: from a judged trace, with a worker that has never seen that run.

use super::viewer::TestViewer;
use digests::random_sessions::random_action;
use links::SessionLink;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;
use trace::{EventId, EventKind, Origin, PartSelection, ProcessId, Time, Value};
use tracks::Task;
use worker_api::TaskSpec;
use worker_api::debug::{DebugAnswer, DebugQuery, DebugRequest, RepeatedRun};
use worker_api::failure::{RunPlan, TaskProgram};
use worker_api::live::{
    LiveAction, LiveRun, LiveTrace, Place, RunStart, ScenarioStart, SessionRecord, scenario_requests,
};

const ACTIONS: usize = 4;
/// Each action repeats the run up to its place, so the quick tier acts only among this many events.
const QUICK_EVENTS_MAX: usize = 1_500;

pub fn open(program: &TaskProgram, name: &str, task: Option<&Task>) -> TestViewer {
    let report = judge::run_plan(program, &RunPlan::whole(name, 1)).unwrap();
    let picture = task.and_then(|task| task.picture_spec(None));
    let events = report.statistics.events;
    let program = program.clone();
    let name = name.to_owned();
    let parts = PartSelection::All;
    branching(
        report.trace,
        SessionRecord::new(ScenarioStart { program, name, seed: 1, parts, picture, events }),
    )
}

pub fn branching(judged: impl Into<LiveTrace>, record: SessionRecord) -> TestViewer {
    TestViewer { run: LiveRun::branching_from(judged, record), simulator: judge::live_simulator() }
}

/// Returns the index of the event before the last action.
fn act_at_random(viewer: &mut TestViewer, rng: &mut impl Rng) -> usize {
    let requests = scenario_requests(&viewer.run.trace);
    let reach = if testing::is_full_tier() { usize::MAX } else { QUICK_EVENTS_MAX };
    let mut index = rng.gen_range(0..viewer.run.trace.events.len().min(reach));
    for _ in 0..ACTIONS {
        index = (index + rng.gen_range(1..20)).min(viewer.run.trace.events.len() - 1);
        let place = Place::new(&viewer.run.trace, viewer.run.trace.events[index].at, index + 1);
        let request =
            requests.choose(rng).filter(|_| rng.gen_ratio(1, 3)).map(|request| request.action.clone());
        let action = request.unwrap_or_else(|| random_action(rng, &viewer.run, place));
        viewer.run.act(place, action).unwrap();
        viewer.watch(place.at.as_ms() + 20);
    }
    index
}

/// Returns the first thing that goes wrong.
fn take_over(task: &Task, rng: &mut impl Rng) -> Result<(), String> {
    let name = task.program_names().choose(rng).unwrap().clone();
    let program = task.named_program(&name).unwrap();
    let [scenarios, _, hunts] = judge::list_all(&program.spec).unwrap();
    let scenario = hunts.choose(rng).filter(|_| rng.gen_ratio(1, 5)).or(scenarios.choose(rng)).unwrap();
    let ensure = |holds: bool, claim: &str| {
        holds.then_some(()).ok_or(format!("{} with {name} in {}: {claim}", task.id, scenario.name))
    };
    let mut viewer = open(&program, &scenario.name, Some(task));
    let judged = viewer.run.trace.clone();
    let index = act_at_random(&mut viewer, rng);
    // The scenario's open requests time out during this second.
    let end_ms = viewer.run.known_until().as_ms() + 1_100;
    let end = viewer.watch(end_ms);
    let run = &viewer.run;
    let changed = run.results.first().map_or(&[][..], |first| &run.trace.events[first.event_count..]);
    ensure(!changed.iter().any(|event| matches!(event.kind, EventKind::Violation { .. })), "a check judges")?;
    ensure(
        run.diagnostics.iter().all(|found| found.origin != Origin::Scenario),
        "a scenario's error is shown",
    )?;
    let may_stop = !matches!(name, tracks::ProgramName::Solution | tracks::ProgramName::Module(_));
    ensure(run.end.is_none() || may_stop, &format!("the run stops: {:?}", run.end))?;
    let text = SessionLink::new(run, end).encode().unwrap().text;
    let link = SessionLink::decode_for(&without_picture(run), &text).unwrap();
    // This viewer has no judged trace, so its worker sends every event.
    let mut reader = TestViewer::open(link.record);
    reader.watch(end_ms);
    ensure(Some(reader.run.digest(link.position)) == link.digest, "the link gives another run")?;
    while viewer.run.undo().is_some() {}
    let until_ms = (judged.events[index.min(judged.events.len() - 1)].at + Time::from_ms(50)).as_ms();
    viewer.watch(until_ms);
    let original = branching(judged, viewer.run.record().clone()).run;
    let place = Place::after(&original.trace, Time::from_ms(until_ms).min(original.known_until()));
    ensure(viewer.run.digest(place) == original.digest(place), "undo gives another run")
}

pub fn scenario_of(run: &LiveRun) -> ScenarioStart {
    let RunStart::Scenario(scenario) = &run.record().start else { panic!("expected the run of a task") };
    ScenarioStart::clone(scenario)
}

fn without_picture(run: &LiveRun) -> RunStart {
    ScenarioStart { picture: None, ..scenario_of(run) }.into()
}

#[test]
fn a_run_of_every_task_survives_random_actions() {
    let course = netsplit::course::built_in_course().scan();
    let tasks: Vec<_> = netsplit::course::tasks(&course).collect();
    let seeded = testing::share_of((0..).zip(&tasks).collect());
    let results = netsplit::judging::in_parallel(&seeded, |(seed, task)| {
        take_over(task, &mut Xoshiro256PlusPlus::seed_from_u64(*seed))
    });
    let problems: Vec<_> = results.into_iter().filter_map(Result::err).collect();
    assert!(tasks.len() > 363 && problems.is_empty(), "{problems:#?}");
}

const PROXY: &str = r#"
from sim import node, reply, rpc

@node.on("read")
async def read(msg):
    response = await rpc("store", {"type": "read"})
    reply(msg, {"type": "read_ok", "value": response["value"]})
"#;

const SCENARIOS: &str = r#"
from sim import actor, actor_reply, check, client, cluster, net, scenario, sleep

@scenario("Two reads", checks=["right"])
async def reads():
    cluster(nodes=3)
    reader = client()
    actor("store", lambda msg: actor_reply(msg, {"type": "read_ok", "value": 7}))
    net.partition(["n1"], ["n2", "n3"])
    for _ in range(2):
        response = await reader.call("n1", {"type": "read"}, timeout=100)
        check("right", response.ok, "no response")
        assert response.ok
        await sleep(200)
"#;

const N1: ProcessId = ProcessId(0);

fn proxy() -> TestViewer {
    let spec = TaskSpec { scenarios: SCENARIOS.to_owned(), ..TaskSpec::default() };
    open(&TaskProgram { spec, source: PROXY.to_owned() }, "reads", None)
}

fn codes(viewer: &TestViewer) -> Vec<Option<i64>> {
    viewer.outcomes().into_iter().map(|(_, code)| code).collect()
}

#[test]
fn actors_outlast_a_scenario_that_cannot_continue() {
    let mut viewer = proxy();
    let read = scenario_requests(&viewer.run.trace).remove(0).action;
    viewer.act(150, LiveAction::Crash(N1));
    viewer.act(1_000, LiveAction::Restart(N1));
    viewer.act(1_100, read);
    viewer.watch(1_500);
    assert_eq!(codes(&viewer), [None, Some(0), None]);
    assert_eq!((&viewer.run.end, &viewer.run.diagnostics), (&None, &Vec::new()));
    assert!(!viewer.run.trace.events.iter().any(|event| matches!(event.kind, EventKind::Violation { .. })));
}

#[test]
fn a_repeated_request_takes_the_next_id_of_its_client() {
    let mut viewer = proxy();
    let read = scenario_requests(&viewer.run.trace).remove(0).action;
    viewer.act(150, read);
    viewer.watch(1_000);
    let ids = viewer.run.trace.events.iter().filter_map(|event| match &event.kind {
        EventKind::Invoke { body, .. } if let trace::Payload::Body(body) = &**body => {
            body.get("msg_id")?.as_int()
        }
        _ => None,
    });
    assert_eq!((Vec::from_iter(ids), codes(&viewer)), (vec![1, 2, 3], vec![None; 3]));
}

#[test]
fn healing_one_link_of_a_scenario_leaves_its_other_links_cut() {
    let mut viewer = proxy();
    viewer.act(150, LiveAction::HealLink(N1, ProcessId(1)));
    viewer.watch(160);
    let trace = &viewer.run.trace;
    let mut index = picture::ClusterIndex::default();
    index.extend(trace, usize::MAX);
    let cuts = index.state(trace, trace.events.len()).cuts;
    assert_eq!(Vec::from_iter(cuts.iter().map(|cut| (cut.from, cut.to))), [(N1, ProcessId(2))]);
}

#[test]
fn the_debugger_follows_a_request_of_the_viewer() {
    let mut viewer = proxy();
    let read = scenario_requests(&viewer.run.trace).remove(0).action;
    viewer.act(2_000, read);
    viewer.watch(2_100);
    let events = &viewer.run.trace.events;
    let is_it =
        |event: &trace::Event| event.at.as_ms() >= 2_000 && matches!(event.kind, EventKind::Deliver { .. });
    let query = DebugQuery::Handlers(vec![EventId(events.iter().position(is_it).unwrap() as u32)]);
    let request = DebugRequest {
        run: RepeatedRun::Live(Box::new(viewer.run.record().clone())),
        events: events.len() as u64,
        query,
    };
    let Ok(DebugAnswer::Handlers(handlers)) = judge::debug(&request) else { panic!("expected a handler") };
    assert!(handlers[0].steps[1].code.contains("\"store\""), "{handlers:?}");
}

/// Returns the last picture of the next 50 ms, or the first text that stands in for one.
fn picture_after(viewer: &mut TestViewer, ms: u64, action: LiveAction) -> Option<Value> {
    viewer.run.act(Place { at: Time::from_ms(ms), offset: u32::MAX }, action).unwrap();
    let mut pictures = Vec::new();
    while let Some(request) = viewer.run.request(Time::from_ms(ms + 50)) {
        let slice = viewer.simulator.slice(request);
        pictures.extend(
            slice
                .scenario
                .iter()
                .flat_map(|part| &part.badges.pictures)
                .filter_map(|frame| frame.part.clone()),
        );
        viewer.run.apply(slice);
    }
    pictures.iter().find(|picture| is_failure(picture)).or(pictures.last()).cloned()
}

fn is_failure(picture: &Value) -> bool {
    picture.as_text() == Some("The picture can't show this state.")
}

/// Repeats a request and crashes the servers in the middle of a task's run.
pub fn failures_of_picture(mut viewer: TestViewer) -> Vec<String> {
    let trace = viewer.run.trace.clone();
    let start_ms = trace.events[(trace.events.len() / 2).min(QUICK_EVENTS_MAX)].at.as_ms();
    let request = scenario_requests(&trace).into_iter().rfind(|request| request.at.as_ms() <= start_ms);
    let servers = (0..).zip(&trace.processes).filter(|(_, info)| info.kind != trace::ProcessKind::Client);
    let mut actions = Vec::from_iter(request.map(|request| request.action));
    actions.extend([LiveAction::Crash(N1), LiveAction::Restart(N1)]);
    actions.extend(servers.map(|(id, _)| LiveAction::Crash(ProcessId(id))).take(9));
    let mut failures = Vec::new();
    for (ms, action) in (start_ms..).step_by(51).zip(actions) {
        if picture_after(&mut viewer, ms, action.clone()).as_ref().is_some_and(is_failure) {
            failures.push(format!("the picture fails after {action:?}"));
        }
    }
    failures
}

#[test]
fn a_picture_names_crashed_nodes_and_knows_their_last_variables() {
    let library = vec![(
        "last".to_owned(),
        "def draw(run):\n    return {'note': run.crashed['n1']['words']}\n".to_owned(),
    )];
    let judged = proxy().run;
    let picture = Some(worker_api::PictureSpec { name: "last.draw".to_owned(), library });
    let mut scenario = ScenarioStart { picture, ..scenario_of(&judged) };
    scenario.program.source += "words = 'Bye.'\n";
    let mut viewer = branching(judged.trace, SessionRecord::new(scenario));
    let noted = |text| Some(Value::map([("note", Value::text(text))]));
    assert_eq!(picture_after(&mut viewer, 100, LiveAction::Crash(N1)), noted("n1 is down. Bye."));
    assert_eq!(
        picture_after(&mut viewer, 120, LiveAction::Crash(ProcessId(1))),
        noted("n1 and n2 are down. Bye.")
    );
}
