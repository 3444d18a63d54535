//! Tests the drawing of connections: segments are arrows, and open sides are bands.

use super::*;
use picture::{BarKind, DrawnPoint, TransmissionKind};
use trace::{ConnectionId, StreamEvent};

/// Returns an event of connection 0.
fn stream_event(detail: StreamEvent) -> EventKind {
    EventKind::Stream { connection: ConnectionId(0), detail }
}

fn connect() -> EventKind {
    stream_event(StreamEvent::Connect { from: N1, to: N2 })
}

fn arrive(to: ProcessId, text: &str) -> EventKind {
    stream_event(StreamEvent::Arrive { to, data: text.as_bytes().to_vec() })
}

fn timer(process: ProcessId) -> EventKind {
    EventKind::Timer { process }
}

/// Returns a trace with one request and its response, after which both sides close the connection.
fn request_and_response() -> Trace {
    trace_with_causes(vec![
        (0, None, connect()),
        (10, None, stream_event(StreamEvent::Accept)),
        (20, None, stream_event(StreamEvent::Handle { by: N1 })),
        (40, Some(2), arrive(N2, "GET /")),
        (40, Some(2), stream_event(StreamEvent::End { to: N2 })),
        (40, Some(3), stream_event(StreamEvent::Handle { by: N2 })),
        (60, Some(5), arrive(N1, "hello")),
        (70, Some(5), stream_event(StreamEvent::End { to: N1 })),
        (100, None, timer(N1)),
    ])
}

fn transmissions(trace: &Trace) -> Vec<(TransmissionKind, u32, u32, TransmissionOutcome)> {
    let transmissions = TraceIndex::new(trace).transmissions;
    transmissions
        .iter()
        .map(|transmission| {
            (transmission.kind, transmission.sent.0, transmission.ended.0, transmission.outcome)
        })
        .collect()
}

#[test]
fn a_segment_goes_from_its_cause_to_its_arrival() {
    let expected = [
        (TransmissionKind::Connect, 0, 1, TransmissionOutcome::Delivered),
        (TransmissionKind::Bytes, 2, 3, TransmissionOutcome::Delivered),
        (TransmissionKind::End, 2, 4, TransmissionOutcome::Delivered),
        (TransmissionKind::Bytes, 5, 6, TransmissionOutcome::Delivered),
        (TransmissionKind::End, 5, 7, TransmissionOutcome::Delivered),
    ];
    assert_eq!(transmissions(&request_and_response()), expected);
    let ends: Vec<_> = TraceIndex::new(&request_and_response())
        .transmissions
        .iter()
        .map(|transmission| (transmission.from, transmission.to))
        .collect();
    assert_eq!(ends, [(N1, N2), (N1, N2), (N1, N2), (N2, N1), (N2, N1)]);
}

#[test]
fn segments_connect_the_lanes_and_are_labelled_with_their_data() {
    let scene = render(&request_and_response(), None, &[]);
    let lines = points(path_data(&scene, StrokeKind::Segment));
    let n1 = scene.lanes[1].y;
    let n2 = scene.lanes[2].y;
    assert_eq!(lines.len(), 10);
    for line in lines.chunks(2) {
        let mut lanes = [line[0].1, line[1].1];
        lanes.sort_by(f64::total_cmp);
        assert!((lanes[0] - n1).abs() < 0.1 && (lanes[1] - n2).abs() < 0.1, "{line:?}");
    }
    assert!(path_data(&scene, StrokeKind::Message).is_empty());
    let mut names: Vec<_> = scene.labels.iter().map(|label| label.text.as_str()).collect();
    names.sort_unstable();
    assert_eq!(names, ["GET /", "hello"]);
    assert_eq!(
        path_data(&scene, StrokeKind::EndOfStream).matches('M').count(),
        2,
        "both directions are closed"
    );
    assert_eq!(path_data(&scene, StrokeKind::Notification).matches('M').count(), 2);
}

#[test]
fn clicking_a_segment_selects_its_arrival() {
    let trace = trace_with_causes(vec![
        (0, None, connect()),
        (10, None, stream_event(StreamEvent::Accept)),
        (20, None, timer(N1)),
        (80, Some(2), arrive(N2, "x")),
        (100, None, timer(N1)),
    ]);
    let scene = render(&trace, None, &[]);
    let line = points(path_data(&scene, StrokeKind::Segment));
    let quarter =
        |from: (f64, f64), to: (f64, f64)| (from.0 + (to.0 - from.0) / 4.0, from.1 + (to.1 - from.1) / 4.0);
    let (x, y) = quarter(line[2], line[3]);
    assert_eq!(scene.nearest(DrawnPoint::new(x, y), 3.0), Some(EventId(3)));
}

#[test]
fn an_open_connection_is_a_band_on_both_lanes_until_both_directions_have_ended() {
    let scene = render(&request_and_response(), None, &[]);
    let x = |ms: f64| 1_000.0 * (ms + 2.04) / 104.04;
    let bands: Vec<_> = scene.bars.iter().filter(|bar| bar.kind == BarKind::Connected).collect();
    assert_eq!(bands.len(), 2);
    for (band, (lane, from, to)) in bands.iter().zip([(1, 0.0, 70.0), (2, 10.0, 70.0)]) {
        let [left, right, top, height] = band.area;
        assert!((left - x(from)).abs() < 1.0 && (right - x(to)).abs() < 1.0, "{band:?}");
        assert!((top + height / 2.0 - scene.lanes[lane].y).abs() < 0.1, "{band:?}");
    }
}

#[test]
fn a_refusal_is_a_cross_at_the_responder() {
    let events = vec![(0, connect()), (40, stream_event(StreamEvent::Refuse)), (100, timer(N1))];
    let trace = trace_of(events);
    let trace_index = TraceIndex::new(&trace);
    assert_eq!(transmissions(&trace), [(TransmissionKind::Connect, 0, 1, TransmissionOutcome::Refused)]);
    assert_eq!(trace_index.connections[0].ended, [Some(EventId(1)), None]);
    assert_eq!(trace_index.process_of(&trace, EventId(1)), Some(N2), "the responder refuses");
    let scene = render(&trace, Some(1), &[]);
    assert!(
        !path_data(&scene, StrokeKind::ConnectionFailure).is_empty()
            && path_data(&scene, StrokeKind::SegmentHead).is_empty()
    );
    assert_eq!(scene.bars.iter().filter(|bar| bar.kind == BarKind::Connected).count(), 1);
}

#[test]
fn a_connection_request_that_times_out_is_drawn_as_lost() {
    let events = vec![(0, connect()), (90, stream_event(StreamEvent::Reset { to: N1 })), (100, timer(N1))];
    let trace = trace_of(events);
    assert_eq!(transmissions(&trace), [(TransmissionKind::Connect, 0, 1, TransmissionOutcome::TimedOut)]);
    let scene = render(&trace, None, &[]);
    assert!(
        !path_data(&scene, StrokeKind::Lost).is_empty() && !path_data(&scene, StrokeKind::Cross).is_empty()
    );
    let y = scene.lanes[1].y;
    let cross = points(path_data(&scene, StrokeKind::ConnectionFailure));
    assert!(cross.iter().all(|point| (point.1 - y).abs() < 5.0), "the cross is at the initiator: {cross:?}");
}

#[test]
fn a_pending_connection_request_stays_in_flight() {
    let trace = trace_of(vec![(0, connect()), (100, timer(N1))]);
    assert_eq!(transmissions(&trace), [(TransmissionKind::Connect, 0, 0, TransmissionOutcome::InFlight)]);
    assert!(!path_data(&render(&trace, None, &[]), StrokeKind::InFlight).is_empty());
}

/// Returns a trace in which a timer of `process` causes a reset at `n1`.
fn reset_by(process: ProcessId) -> Trace {
    trace_with_causes(vec![
        (0, None, connect()),
        (10, None, stream_event(StreamEvent::Accept)),
        (30, None, timer(process)),
        (60, Some(2), stream_event(StreamEvent::Reset { to: N1 })),
        (100, None, timer(C1)),
    ])
}

#[test]
fn a_reset_from_the_peer_is_transmitted_and_closes_both_sides() {
    let trace = reset_by(N2);
    assert_eq!(transmissions(&trace)[1], (TransmissionKind::Reset, 2, 3, TransmissionOutcome::Delivered));
    assert_eq!(TraceIndex::new(&trace).connections[0].ended, [Some(EventId(3)); 2]);
    assert!(!path_data(&render(&trace, None, &[]), StrokeKind::ConnectionFailure).is_empty());
}

#[test]
fn a_local_reset_leaves_the_connection_half_open() {
    let trace = reset_by(N1);
    assert_eq!(transmissions(&trace).len(), 1);
    let trace_index = TraceIndex::new(&trace);
    assert_eq!(trace_index.connections[0].ended, [Some(EventId(3)), None]);
    let scene = render(&trace, None, &[]);
    let y = scene.lanes[1].y;
    assert!(
        points(path_data(&scene, StrokeKind::ConnectionFailure))
            .iter()
            .all(|point| (point.1 - y).abs() < 5.0)
    );
    let bands = scene.bars.iter().filter(|bar| bar.kind == BarKind::Connected);
    assert_eq!(bands.filter(|bar| bar.area[1] >= 1_000.0).count(), 1);
}

#[test]
fn a_terminated_process_has_no_open_connections() {
    for termination in
        [EventKind::Kill { process: N2 }, EventKind::Exit { process: N2 }, EventKind::Leave { process: N2 }]
    {
        let events = vec![
            (0, connect()),
            (10, stream_event(StreamEvent::Accept)),
            (50, termination),
            (100, timer(N1)),
        ];
        assert_eq!(TraceIndex::new(&trace_of(events)).connections[0].ended, [None, Some(EventId(2))]);
    }
    let paused =
        vec![(0, connect()), (10, stream_event(StreamEvent::Accept)), (50, EventKind::Pause { process: N2 })];
    assert_eq!(TraceIndex::new(&trace_of(paused)).connections[0].ended, [None, None]);
}

#[test]
fn an_event_without_cause_or_connection_is_a_marker_on_its_lane() {
    let events = vec![
        (0, connect()),
        (10, stream_event(StreamEvent::Accept)),
        (50, arrive(N2, "x")),
        (100, timer(N1)),
    ];
    let trace = trace_of(events);
    assert_eq!(transmissions(&trace).len(), 1);
    let scene = render(&trace, None, &[]);
    let x = 1_000.0 * 52.04 / 104.04;
    assert_eq!(scene.nearest(DrawnPoint::new(x, scene.lanes[2].y), 2.0), Some(EventId(2)));
    let unknown_connection =
        trace_of(vec![(50, arrive(N2, "x")), (60, stream_event(StreamEvent::Accept)), (100, timer(N1))]);
    assert_eq!(TraceIndex::new(&unknown_connection).point_events.len(), 3);
    assert!(!path_data(&render(&unknown_connection, None, &[]), StrokeKind::SegmentHead).is_empty());
}

#[test]
fn a_process_can_be_connected_to_itself() {
    let trace = trace_with_causes(vec![
        (0, None, stream_event(StreamEvent::Connect { from: N1, to: N1 })),
        (10, None, stream_event(StreamEvent::Accept)),
        (30, Some(1), arrive(N1, "me")),
        (60, None, stream_event(StreamEvent::Reset { to: N1 })),
        (100, None, timer(N1)),
    ]);
    let trace_index = TraceIndex::new(&trace);
    assert_eq!((trace_index.transmissions[1].from, trace_index.transmissions[1].to), (N1, N1));
    assert_eq!(trace_index.connections[0].ended, [Some(EventId(3)); 2]);
}
