//! The picture of a task stays true when a viewer cuts a link or crashes a node.

use super::takeover::{open, scenario_of};
use super::viewer::TestViewer;
use picture::{DrawingOptions, draw_picture, zoom_for_names};
use std::collections::BTreeMap;
use trace::{EventKind, ProcessId, ProcessKind, Time, Trace, Value};
use tracks::{CourseScan, ProgramName, Task};
use worker_api::PictureSpec;
use worker_api::live::{LiveAction, LiveRun, Place, PlacedAction, ScenarioStart, SessionRecord};

const EVENTS_MAX: usize = 600;
const LINKS_MAX: usize = 3;
const CHECKER: &str = include_str!("lost_messages.py");
const QUERIES: (&str, &str) = ("run_queries", include_str!("../../../tracks/lib/run_queries.py"));
const DRAWING: (&str, &str) = ("drawing", include_str!("../../../tracks/lib/drawing.py"));

/// Returns the links between servers that carry the most messages.
fn busiest_links(trace: &Trace) -> Vec<(ProcessId, ProcessId)> {
    let is_server = |process: &ProcessId| trace.processes[process.index()].kind != ProcessKind::Client;
    let mut counts = BTreeMap::<_, usize>::new();
    for event in trace.events.iter().take(EVENTS_MAX) {
        if let EventKind::Send { from, to, .. } = event.kind
            && from != to
            && is_server(&from)
            && is_server(&to)
        {
            *counts.entry((from.min(to), from.max(to))).or_default() += 1;
        }
    }
    let mut links = Vec::from_iter(counts.keys().copied());
    links.sort_by_key(|link| std::cmp::Reverse(counts[link]));
    links.into_iter().take(LINKS_MAX).collect()
}

fn first_node(trace: &Trace) -> Option<ProcessId> {
    (0..)
        .map(ProcessId)
        .zip(&trace.processes)
        .find(|(_, info)| info.kind == ProcessKind::Node)
        .map(|(id, _)| id)
}

fn record(start: &ScenarioStart, place: Place, action: &LiveAction) -> SessionRecord {
    SessionRecord {
        actions: vec![PlacedAction { place, action: action.clone() }],
        ..SessionRecord::new(start.clone())
    }
}

fn pictures(run: LiveRun, until: Time) -> Vec<Value> {
    let mut viewer = TestViewer { run, simulator: judge::live_simulator() };
    let mut pictures = Vec::new();
    while let Some(request) = viewer
        .run
        .request(until)
        .filter(|_| viewer.run.trace.events.len() < 4 * EVENTS_MAX || !viewer.run.is_current())
    {
        let slice = viewer.simulator.slice(request);
        let frames = slice.scenario.iter().flat_map(|part| &part.badges.pictures);
        pictures.extend(frames.filter_map(|frame| frame.part.clone()));
        viewer.run.apply(slice);
    }
    pictures
}

/// The page draws a changed run only from the action on. That must give the picture that drawing all of it gives.
fn changes_past(start: &ScenarioStart, trace: &Trace, action: &LiveAction) -> bool {
    let place = Place::after(trace, trace.events[(trace.events.len() * 2 / 3).min(EVENTS_MAX)].at);
    let record = record(start, place, action);
    let until = place.at + Time::from_ms(1);
    let from_action = pictures(LiveRun::branching_from(trace.clone(), record.clone()), until).pop();
    // The note on crashed nodes belongs to the first way only, so the second one begins with an action too.
    let mut whole = record;
    whole.actions.insert(0, PlacedAction { place: Place::default(), action: LiveAction::HealNetwork });
    let from_start = pictures(LiveRun::branching_from(trace.clone(), whole), until).pop();
    from_action.is_some() && from_action != from_start
}

fn with_checker(start: &ScenarioStart) -> ScenarioStart {
    let PictureSpec { name, mut library } = start.picture.clone().unwrap();
    let (module, function) = name.split_once('.').unwrap();
    for (name, source) in [QUERIES, DRAWING] {
        if library.iter().all(|(known, _)| known != name) {
            let at = usize::from(name == QUERIES.0 && library[0].0 == DRAWING.0);
            library.insert(at, (name.to_owned(), source.to_owned()));
        }
    }
    let checker = CHECKER
        .replace("PICTURE", function)
        .replace("\nfrom lib.", &format!("\nfrom lib.{module} import {function}\nfrom lib."));
    library.push(("lost_messages".to_owned(), checker));
    let picture = Some(PictureSpec { name: "lost_messages.check_lost_messages".to_owned(), library });
    ScenarioStart { picture, ..start.clone() }
}

/// Returns what the checker has found after a fault at the start.
fn effect_of_loss(start: &ScenarioStart, trace: &Trace, action: &LiveAction) -> Option<Value> {
    let run = LiveRun::branching_from(
        trace.clone(),
        record(&with_checker(start), Place::scenario_start(trace), action),
    );
    let until = trace.events[(trace.events.len() - 1).min(EVENTS_MAX)].at;
    pictures(run, until).into_iter().find(|found| *found != Value::Null)
}

pub fn untruths(task: &Task, judged: &LiveRun) -> Vec<String> {
    let trace = &judged.trace;
    let mut problems = Vec::new();
    let cuts =
        Vec::from_iter(busiest_links(trace).into_iter().map(|(one, other)| LiveAction::CutLink(one, other)));
    let receiver = busiest_links(trace).first().map(|(_, other)| *other);
    let crashes = Vec::from_iter(first_node(trace).into_iter().chain(receiver).map(LiveAction::Crash));
    let figures = task.figures.iter().map(|figure| figure.picture.as_str());
    for name in std::collections::BTreeSet::from_iter(task.picture.as_deref().into_iter().chain(figures)) {
        let start = ScenarioStart { picture: task.picture_spec(Some(name)), ..scenario_of(judged) };
        let mut report = |action: &LiveAction, problem: String| {
            problems.push(format!("{name} in {}, after {action:?}: {problem}", start.name));
        };
        if let Some(action) =
            cuts.iter().take(1).chain(crashes.first()).find(|action| changes_past(&start, trace, action))
        {
            report(action, "the action changes the drawn past".to_owned());
        }
        if let Some((action, found)) = cuts
            .iter()
            .chain(&crashes)
            .find_map(|action| Some((action, effect_of_loss(&start, trace, action)?)))
        {
            report(action, format!("a lost message has an effect: {found}"));
        }
    }
    problems
}

fn course() -> CourseScan {
    let course = tracks::scan_course(&std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../tracks"));
    assert_eq!(course.errors, []);
    course
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_figure_folds_nothing_that_its_caption_names() {
    // These are the sizes of the picture in an embed, in a blog's column and on a phone.
    const SIZES: [(f64, f64); 2] = [(476.0, 330.0), (358.0, 262.0)];
    let course = course();
    let mut marked = 0;
    let mut hidden = Vec::new();
    for task in netsplit::course::tasks(&course) {
        for (figure, (width, height_max)) in
            task.figures.iter().flat_map(|figure| SIZES.map(|size| (figure, size)))
        {
            let options = DrawingOptions {
                width,
                height_max,
                named: task.caption_of(figure),
                ..DrawingOptions::default()
            };
            let zoom = zoom_for_names(&figure.data, &options);
            let options = DrawingOptions { width: width * zoom, height_max: height_max * zoom, ..options };
            let drawing = draw_picture(&figure.data, &options);
            marked += drawing.names.len();
            hidden.extend(drawing.hidden_names().map(|name| format!("{} at {width}: {name}", task.id)));
        }
    }
    assert!(marked > 500 && hidden.is_empty(), "{marked} marks, of which these are hidden: {hidden:#?}");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_chain_is_repaired_after_a_viewer_has_crashed_a_node() {
    let course = course();
    let task =
        netsplit::course::tasks(&course).find(|task| task.id == "26-frontier/chain-replication").unwrap();
    let mut viewer = open(&task.named_program(&ProgramName::Solution).unwrap(), "slow_write", None);
    let process = |name: &str| {
        ProcessId(viewer.run.trace.processes.iter().position(|info| info.name == name).unwrap() as _)
    };
    let head = process("n1");
    let second = process("n2");
    let client = process("c1");
    let end = viewer.run.trace.events.last().unwrap().at.as_ms();
    viewer.act(end, LiveAction::Crash(second));
    let body = r#"{"type": "put", "key": "price", "value": 30}"#.to_owned();
    viewer.act(end + 1, LiveAction::Request { client, node: head, body });
    viewer.watch(end + 900);
    let (answered_at, error) = viewer.outcomes().pop().unwrap();
    assert!(answered_at > end + 100 && error.is_none(), "{answered_at} ms, {error:?}");
}
