//! Tests the drawing of processes that exit or leave, and of disk operations.

use super::*;
use picture::{BarKind, DowntimeReason, DrawnPoint, DrawnSize};
use trace::DiskOp;

/// Returns the (left, right) edges of all bars of one kind.
fn bars(scene: &Scene, kind: BarKind) -> Vec<(f64, f64)> {
    let matching = scene.bars.iter().filter(|bar| bar.kind == kind);
    matching.map(|bar| (bar.area[0], bar.area[1])).collect()
}

#[test]
fn an_exit_is_drawn_like_a_crash() {
    let shapes_after = |kind: EventKind| {
        let start = EventKind::Start { process: N2, incarnation: 2 };
        let trace = trace_of(vec![(20, kind), (60, start), (100, EventKind::Timer { process: N1 })]);
        let scene = render(&trace, None, &[]);
        (bars(&scene, BarKind::Down), path_data(&scene, StrokeKind::Kill).to_owned())
    };
    let exited = shapes_after(EventKind::Exit { process: N2 });
    assert_eq!(exited, shapes_after(EventKind::Kill { process: N2 }));
    assert!(exited.0.len() == 1 && !exited.1.is_empty());
}

#[test]
fn a_node_that_left_is_down_until_the_end_of_the_run() {
    let events = vec![
        (20, EventKind::Kill { process: N2 }),
        (50, EventKind::Leave { process: N2 }),
        (100, EventKind::Timer { process: N1 }),
    ];
    let trace = trace_of(events);
    let trace_index = TraceIndex::new(&trace);
    let downtimes: Vec<_> = trace_index
        .downtimes
        .iter()
        .map(|downtimes| (downtimes.reason, downtimes.to.map(|to| to.0)))
        .collect();
    assert_eq!(downtimes, [(DowntimeReason::Killed, Some(1)), (DowntimeReason::Left, None)]);
    let scene = render(&trace, None, &[]);
    let (left, right) = bars(&scene, BarKind::Down)[1];
    assert!(left < 600.0 && right >= 1_000.0, "{left} to {right}");
    assert_eq!(path_data(&scene, StrokeKind::Leave).matches('M').count(), 1);
    let viewport = Viewport::full_run(&trace, Axis::Time);
    let minimap = overview(&trace, &trace_index, &viewport, &[], DrawnSize::new(300.0, 30.0));
    assert_eq!(minimap.faults.len(), 1, "leaving is not an ongoing fault");
}

#[test]
fn disk_markers_are_below_the_lane_and_do_not_cover_arrows() {
    let append = EventKind::Disk { process: N2, op: DiskOp::Append, file: "log".to_owned(), bytes: 5 };
    let synced = |ok| EventKind::Synced { process: N2, file: "log".to_owned(), ok };
    let events = vec![
        (0, send(0, N1, N2)),
        (50, deliver(0, 0)),
        (50, append),
        (70, synced(true)),
        (90, synced(false)),
        (100, EventKind::Timer { process: N1 }),
    ];
    let trace = trace_of(events);
    assert!(TraceIndex::new(&trace).uses_disks && !TraceIndex::new(&trace_of(vec![])).uses_disks);
    let scene = render(&trace, None, &[]);
    let y = scene.lanes[2].y;
    for kind in [StrokeKind::Disk, StrokeKind::Synced, StrokeKind::SyncFailed] {
        let vertices = points(path_data(&scene, kind));
        assert!(!vertices.is_empty() && vertices.iter().all(|point| point.1 >= y), "{kind:?}: {vertices:?}");
    }
    let x = points(path_data(&scene, StrokeKind::Disk))[0].0;
    assert_eq!(
        scene.nearest(DrawnPoint::new(x, y), 3.0),
        Some(EventId(1)),
        "the arrow's tip is the delivery"
    );
    assert_eq!(scene.nearest(DrawnPoint::new(x, y + 6.0), 3.0), Some(EventId(2)));
}
