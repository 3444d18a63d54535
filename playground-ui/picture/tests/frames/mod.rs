//! Draws small traces and checks the resulting shapes.

mod arena;
mod cast;
mod cluster;
mod connections;
mod exchange;
mod faults;
mod folds;
mod looks;
mod operations;
mod pace;
mod processes;
mod tiers;

use picture::{
    Axis, DrawnPoint, DrawnSize, RenderOptions, Scene, StrokeKind, TraceIndex, TransmissionOutcome, Viewport,
    draw, overview,
};
use std::sync::Arc;
use trace::{
    DropReason, Event, EventId, EventKind, FaultId, FaultKind, MessageId, OpId, OpOutcome, Payload, Phase,
    ProcessId, ProcessInfo, ProcessKind, Time, Trace, Value,
};

const N1: ProcessId = ProcessId(0);
const N2: ProcessId = ProcessId(1);
const C1: ProcessId = ProcessId(2);

/// Builds a trace with two nodes and a client from (milliseconds, event) pairs.
fn trace_of(events: Vec<(u64, EventKind)>) -> Trace {
    let process = |name: &str, kind| ProcessInfo { name: name.to_owned(), kind };
    let kinds = [("n1", ProcessKind::Node), ("n2", ProcessKind::Node), ("c1", ProcessKind::Client)];
    Trace {
        processes: kinds.into_iter().map(|(name, kind)| process(name, kind)).collect(),
        events: events
            .into_iter()
            .map(|(ms, kind)| Event { at: Time::from_ms(ms), cause: None, kind })
            .collect(),
    }
}

fn body(kind: &str) -> Arc<Payload> {
    Arc::new(Payload::Body(Value::map([("type", Value::text(kind))])))
}

fn send(id: u32, from: ProcessId, to: ProcessId) -> EventKind {
    EventKind::Send { message: MessageId(id), from, to, payload: body("echo") }
}

fn deliver(id: u32, copy: u32) -> EventKind {
    EventKind::Deliver { message: MessageId(id), copy, altered: None }
}

fn drop_message(id: u32, reason: DropReason) -> EventKind {
    EventKind::Drop { message: MessageId(id), copy: 0, reason }
}

fn render(trace: &Trace, selected: Option<u32>, witness: &[EventId]) -> Scene {
    let trace_index = TraceIndex::new(trace);
    let viewport = Viewport::full_run(trace, Axis::Time);
    draw(
        trace,
        &trace_index,
        &RenderOptions {
            width: 1_000.0,
            height_max: f64::MAX,
            viewport,
            selected: selected.map(EventId),
            witness,
        },
    )
}

fn path_data(scene: &Scene, kind: StrokeKind) -> &str {
    scene.strokes.iter().find(|stroke| stroke.kind == kind).map_or("", |stroke| stroke.data.as_str())
}

/// Parses the points of SVG path data.
fn points(data: &str) -> Vec<(f64, f64)> {
    let parse_point = |point: &str| {
        let (x, y) = point.trim_end_matches('Z').split_once(' ').unwrap();
        (x.parse().unwrap(), y.parse().unwrap())
    };
    data.split(['M', 'L']).filter(|point| !point.is_empty()).map(parse_point).collect()
}

/// Works like [`trace_of`], but takes (milliseconds, cause, event).
fn trace_with_causes(events: Vec<(u64, Option<u32>, EventKind)>) -> Trace {
    let causes: Vec<_> = events.iter().map(|(_, cause, _)| cause.map(EventId)).collect();
    let mut trace = trace_of(events.into_iter().map(|(ms, _, kind)| (ms, kind)).collect());
    trace.events.iter_mut().zip(causes).for_each(|(event, cause)| event.cause = cause);
    trace
}

#[test]
fn clients_are_drawn_above_nodes() {
    let scene = render(&trace_of(vec![(0, EventKind::Timer { process: N1 })]), None, &[]);
    let names: Vec<_> = scene.lanes.iter().map(|lane| lane.name.as_str()).collect();
    assert_eq!(names, ["c1", "n1", "n2"]);
    assert!(scene.lanes.windows(2).all(|pair| pair[0].y < pair[1].y));
}

#[test]
fn an_arrow_goes_from_send_to_delivery() {
    let scene = render(&trace_of(vec![(0, send(0, N1, N2)), (100, deliver(0, 0))]), None, &[]);
    let n1 = scene.lanes[1].y;
    let n2 = scene.lanes[2].y;
    // The viewport has a margin on both sides.
    assert_eq!(
        path_data(&scene, StrokeKind::Message),
        format!("M19.6 {n1:.1}L980.8 {n2:.1}").replace(".0", "")
    );
    assert_eq!(scene.labels.iter().map(|label| label.text.as_str()).collect::<Vec<_>>(), ["echo"]);
    assert_eq!(scene.nearest(DrawnPoint::new(19.6, n1), 5.0), Some(EventId(0)));
    assert_eq!(scene.nearest(DrawnPoint::new(980.0, n2), 5.0), Some(EventId(1)));
}

#[test]
fn messages_of_clients_look_different() {
    let scene = render(&trace_of(vec![(0, send(0, C1, N1)), (100, deliver(0, 0))]), None, &[]);
    assert!(path_data(&scene, StrokeKind::Message).is_empty());
    assert!(!path_data(&scene, StrokeKind::Request).is_empty());
}

#[test]
fn a_dropped_message_ends_in_a_cross() {
    let reasons = [
        DropReason::Loss,
        DropReason::Cut,
        DropReason::ReceiverDown,
        DropReason::Corrupted,
        DropReason::Overflow,
        DropReason::Intercepted,
    ];
    for reason in reasons {
        let scene = render(
            &trace_of(vec![(0, send(0, N1, N2)), (50, drop_message(0, reason)), (100, send(1, N1, N2))]),
            None,
            &[],
        );
        assert!(!path_data(&scene, StrokeKind::Cross).is_empty(), "{reason:?}");
        assert!(path_data(&scene, StrokeKind::MessageHead).is_empty(), "{reason:?}");
    }
}

#[test]
fn the_position_of_the_cross_depends_on_the_drop_reason() {
    let cross = |reason| {
        let events = vec![(0, send(0, N1, N2)), (50, drop_message(0, reason)), (100, send(1, N1, N2))];
        let scene = render(&trace_of(events), None, &[]);
        let arms: Vec<f64> =
            points(path_data(&scene, StrokeKind::Cross)).iter().map(|point| point.1).collect();
        let middle = arms.iter().sum::<f64>() / arms.len() as f64;
        (middle - scene.lanes[1].y) / (scene.lanes[2].y - scene.lanes[1].y)
    };
    for reason in [DropReason::Loss, DropReason::Overflow, DropReason::Intercepted] {
        assert!((cross(reason) - 0.55).abs() < 0.01, "{reason:?}: {}", cross(reason));
    }
    for reason in [DropReason::Cut, DropReason::ReceiverDown, DropReason::Corrupted] {
        assert!((0.85..1.0).contains(&cross(reason)), "{reason:?}: {}", cross(reason));
    }
}

#[test]
fn each_duplicate_is_a_separate_transmission() {
    let copy = EventKind::Copy { message: MessageId(0), copy: 1 };
    let trace = trace_of(vec![(0, send(0, N1, N2)), (0, copy), (40, deliver(0, 1)), (90, deliver(0, 0))]);
    let transmissions = TraceIndex::new(&trace).transmissions;
    let spans: Vec<_> = transmissions
        .iter()
        .map(|transmission| (transmission.copy, transmission.sent.0, transmission.ended.0))
        .collect();
    assert_eq!(spans, [(0, 0, 3), (1, 1, 2)]);
    assert!(
        transmissions
            .iter()
            .all(|transmission| transmission.outcome == TransmissionOutcome::Delivered
                && transmission.to == N2)
    );
}

#[test]
fn a_crashed_node_is_down_until_it_restarts() {
    let events = vec![
        (0, EventKind::Start { process: N2, incarnation: 1 }),
        (20, EventKind::Kill { process: N2 }),
        (20, EventKind::FaultStart { fault: FaultId(0), kind: FaultKind::Down { process: N2 } }),
        (60, EventKind::Start { process: N2, incarnation: 2 }),
        (60, EventKind::FaultEnd { fault: FaultId(0) }),
        (100, EventKind::Timer { process: N1 }),
    ];
    let trace_index = TraceIndex::new(&trace_of(events));
    let downtimes: Vec<_> =
        trace_index.downtimes.iter().map(|downtime| (downtime.from.0, downtime.to.map(|to| to.0))).collect();
    assert_eq!(downtimes, [(1, Some(3))]);
    assert_eq!(trace_index.fault_rows, 0, "a crash needs no row among the network faults");
}

#[test]
fn concurrent_faults_get_separate_rows() {
    let loss = |numerator| FaultKind::Loss { numerator, denominator: 3 };
    let events = vec![
        (0, EventKind::FaultStart { fault: FaultId(0), kind: loss(1) }),
        (10, EventKind::FaultStart { fault: FaultId(1), kind: loss(2) }),
        (20, EventKind::FaultEnd { fault: FaultId(0) }),
        (30, EventKind::FaultStart { fault: FaultId(2), kind: loss(3) }),
    ];
    let trace_index = TraceIndex::new(&trace_of(events));
    assert_eq!(trace_index.faults.iter().map(|fault| fault.row).collect::<Vec<_>>(), [0, 1, 0]);
    assert_eq!(trace_index.fault_rows, 2);
}

#[test]
fn operations_that_overlap_are_stacked() {
    let invoke = |op| EventKind::Invoke { op: OpId(op), client: C1, node: N1, body: body("read") };
    let returned = |op, outcome| EventKind::Return { op: OpId(op), outcome };
    let events = vec![
        (0, invoke(0)),
        (1, invoke(1)),
        (5, returned(0, OpOutcome::Ok(body("read_ok")))),
        (6, invoke(2)),
        (9, returned(1, OpOutcome::Unknown { code: 0 })),
    ];
    let trace_index = TraceIndex::new(&trace_of(events));
    assert_eq!(trace_index.operations.iter().map(|op| op.level).collect::<Vec<_>>(), [0, 1, 0]);
    assert_eq!(
        trace_index.operations.iter().map(|op| op.succeeded).collect::<Vec<_>>(),
        [Some(true), None, None]
    );
    assert_eq!(trace_index.lanes[0].levels, 2);
}

#[test]
fn selection_and_witness_are_drawn_on_top() {
    let trace =
        trace_of(vec![(0, send(0, N1, N2)), (50, deliver(0, 0)), (100, EventKind::Timer { process: N1 })]);
    let scene = render(&trace, Some(2), &[EventId(1)]);
    let last: Vec<_> = scene.strokes.iter().rev().take(3).map(|stroke| stroke.kind).collect();
    assert_eq!(last, [StrokeKind::SelectedMark, StrokeKind::WitnessMark, StrokeKind::Witness]);
    assert!(scene.cursor.is_some());
}

#[test]
fn phases_follow_each_other() {
    let events =
        vec![(0, EventKind::Phase(Phase::Run)), (50, EventKind::Phase(Phase::Heal)), (100, send(0, N1, N2))];
    let scene = render(&trace_of(events), None, &[]);
    assert_eq!(scene.phases.iter().map(|shape| shape.phase).collect::<Vec<_>>(), [Phase::Run, Phase::Heal]);
    assert!(scene.phases[0].area[1] <= scene.phases[1].area[0] + 0.1);
}

#[test]
fn only_the_viewport_is_drawn() {
    let events = (0..2_000).flat_map(|id| {
        let at = u64::from(id) * 10;
        [(at, send(id, N1, N2)), (at + 5, deliver(id, 0))]
    });
    let trace = trace_of(events.collect());
    let trace_index = TraceIndex::new(&trace);
    let viewport = Viewport::full_run(&trace, Axis::Time).around(&trace, EventId(2_000));
    let options =
        RenderOptions { width: 1_000.0, height_max: f64::MAX, viewport, selected: None, witness: &[] };
    let scene = draw(&trace, &trace_index, &options);
    let arrows = path_data(&scene, StrokeKind::Message).matches('M').count();
    assert!((20..40).contains(&arrows), "{arrows} arrows for a window of 48 events");
    assert_eq!(scene.hidden_count, 0);
}

#[test]
fn too_many_messages_are_thinned_out_and_counted() {
    let events =
        (0..8_000).flat_map(|id| [(u64::from(id), send(id, N1, N2)), (u64::from(id), deliver(id, 0))]);
    let scene = render(&trace_of(events.collect()), None, &[]);
    let arrows = path_data(&scene, StrokeKind::Message).matches('M').count();
    assert!(arrows <= 1_500);
    assert_eq!(arrows + scene.hidden_count, 8_000);
    assert!(scene.labels.is_empty());
}

#[test]
fn the_overview_shows_the_viewport_and_the_errors() {
    let error = EventKind::ProgramError { process: N1, message: "KeyError".to_owned(), line: Some(3) };
    let trace = trace_of(vec![(0, send(0, N1, N2)), (50, error), (100, deliver(0, 0))]);
    let trace_index = TraceIndex::new(&trace);
    let viewport = Viewport::full_run(&trace, Axis::Time).zoomed(0.5, 0.0);
    let minimap = overview(&trace, &trace_index, &viewport, &[EventId(2)], DrawnSize::new(300.0, 30.0));
    assert_eq!((minimap.errors.len(), minimap.witness.len()), (1, 1));
    assert!(
        minimap.window.from < 4.0 && (minimap.window.to - 150.0).abs() < 5.0,
        "the first half: {:?}",
        minimap.window
    );
}

#[test]
fn an_empty_run_can_be_drawn() {
    let scene = render(&Trace::default(), Some(3), &[EventId(9)]);
    assert!(scene.lanes.is_empty() && scene.labels.is_empty());
}
