//! Tests the drawing of process faults, network faults and instantaneous faults.

use super::*;
use picture::{DrawnInterval, DrawnPoint, DrawnSize, FaultExtent, FaultShape};
use trace::DiskFault;

fn fault_start(fault: u32, kind: FaultKind) -> EventKind {
    EventKind::FaultStart { fault: FaultId(fault), kind }
}

fn fault_end(fault: u32) -> EventKind {
    EventKind::FaultEnd { fault: FaultId(fault) }
}

fn last_event() -> (u64, EventKind) {
    (100, EventKind::Timer { process: N1 })
}

fn lasting_faults() -> Vec<FaultKind> {
    vec![
        FaultKind::Slow { process: N1, percent: 20 },
        FaultKind::ClockDrift { process: N1, ppm: 200 },
        FaultKind::Byzantine { process: N1 },
        FaultKind::Disk { process: N1, detail: DiskFault::Full },
        FaultKind::Disk { process: N1, detail: DiskFault::Unreadable { file: "log".to_owned() } },
    ]
}

fn instant_faults() -> Vec<FaultKind> {
    let file = || "log".to_owned();
    let disk = |detail| FaultKind::Disk { process: N1, detail };
    vec![
        FaultKind::ClockJump { process: N1, offset_us: -5_000 },
        disk(DiskFault::BitRot { file: file(), offset: 3 }),
        disk(DiskFault::SyncFails { file: file() }),
        disk(DiskFault::Misdirected),
        disk(DiskFault::Erased),
    ]
}

fn network_faults() -> Vec<FaultKind> {
    vec![
        FaultKind::Falsification { numerator: 1, denominator: 3 },
        FaultKind::Reordering { numerator: 1, denominator: 3, delay_max: Time::from_ms(50) },
        FaultKind::Unauthenticated,
        FaultKind::Tap { from: N1, to: N2, by: C1 },
        FaultKind::Interception { from: N1, to: N2, by: C1 },
    ]
}

/// Returns whether the shape is between this lane and the next.
fn is_below(scene: &Scene, shape: &FaultShape, lane: usize) -> bool {
    let [_, _, top, height] = shape.area;
    let next = scene.lanes.get(lane + 1).map_or(scene.height, |next| next.y);
    top > scene.lanes[lane].y && top + height < next
}

#[test]
fn a_fault_of_a_process_is_a_span_under_its_lane() {
    for kind in lasting_faults() {
        let trace = trace_of(vec![(20, fault_start(0, kind.clone())), (60, fault_end(0)), last_event()]);
        let trace_index = TraceIndex::new(&trace);
        let scene = render(&trace, None, &[]);
        assert_eq!((trace_index.fault_rows, trace_index.lanes[1].fault_rows), (0, 1), "{kind:?}");
        let shape = scene.faults[0];
        assert!(is_below(&scene, &shape, 1), "{kind:?}: {shape:?}");
        assert!((shape.area[1] - shape.area[0]) > 300.0, "{kind:?}: 40 of 100 ms");
        assert_eq!(
            trace_index.process_of(&trace, EventId(1)),
            Some(N1),
            "the end of {kind:?} belongs to the process"
        );
        let middle = shape.area[2] + shape.area[3] / 2.0;
        assert_eq!(scene.nearest(DrawnPoint::new(shape.area[0] + 5.0, middle), 5.0), Some(EventId(0)));
    }
}

#[test]
fn a_fault_of_the_network_is_a_span_above_the_lanes() {
    for kind in network_faults() {
        let trace = trace_of(vec![(20, fault_start(0, kind.clone())), (60, fault_end(0)), last_event()]);
        let trace_index = TraceIndex::new(&trace);
        let scene = render(&trace, None, &[]);
        assert_eq!((trace_index.fault_rows, trace_index.faults[0].lane), (1, None), "{kind:?}");
        assert!(scene.faults[0].area[2] < scene.top, "{kind:?}");
        assert_eq!(trace_index.process_of(&trace, EventId(0)), None);
    }
}

#[test]
fn an_instant_fault_is_a_clickable_marker() {
    for kind in instant_faults() {
        let trace = trace_of(vec![(50, fault_start(0, kind.clone())), (50, fault_end(0)), last_event()]);
        assert_eq!(TraceIndex::new(&trace).faults[0].extent, FaultExtent::Instant, "{kind:?}");
        for axis in [Axis::Time, Axis::Order] {
            let trace_index = TraceIndex::new(&trace);
            let viewport = Viewport::full_run(&trace, axis);
            let scene = draw(
                &trace,
                &trace_index,
                &RenderOptions {
                    width: 1_000.0,
                    height_max: f64::MAX,
                    viewport,
                    selected: None,
                    witness: &[],
                },
            );
            let bolt = points(path_data(&scene, StrokeKind::InstantFault));
            assert!(scene.faults.is_empty() && bolt.len() == 6, "{kind:?}, {axis:?}");
            let x = bolt[0].0 - 1.5;
            let y = bolt[0].1 + 7.0;
            assert!(y > scene.lanes[1].y && y < scene.lanes[2].y, "{kind:?} is under its lane");
            assert_eq!(scene.nearest(DrawnPoint::new(x, y), 4.0), Some(EventId(0)), "{kind:?}, {axis:?}");
        }
    }
}

#[test]
fn an_instant_fault_has_no_width_in_the_overview() {
    let kind = FaultKind::ClockJump { process: N1, offset_us: 5_000 };
    let trace = trace_of(vec![(50, fault_start(0, kind)), (50, fault_end(0)), last_event()]);
    let trace_index = TraceIndex::new(&trace);
    let viewport = Viewport::full_run(&trace, Axis::Time);
    let minimap = overview(&trace, &trace_index, &viewport, &[], DrawnSize::new(300.0, 30.0));
    let DrawnInterval { from: left, to: right } = minimap.faults[0];
    assert!(left == right && (left - 150.0).abs() < 5.0, "{left} to {right}");
}

#[test]
fn a_clock_smear_spans_its_duration() {
    let kind = FaultKind::ClockSmear { process: N1, offset_us: 5_000, duration: Time::from_ms(40) };
    let drift = FaultKind::ClockDrift { process: N1, ppm: 5 };
    let events = vec![
        (20, fault_start(0, kind)),
        (20, fault_end(0)),
        (50, fault_start(1, drift)),
        (70, fault_end(1)),
        last_event(),
    ];
    let trace = trace_of(events);
    let trace_index = TraceIndex::new(&trace);
    assert_eq!(trace_index.faults[0].extent, FaultExtent::Until(Time::from_ms(60)));
    assert_eq!(trace_index.faults.iter().map(|fault| fault.row).collect::<Vec<_>>(), [0, 1]);
    let scene = render(&trace, None, &[]);
    let [left, right, ..] = scene.faults[0].area;
    // The fault covers 40 ms of a 100 ms run, which is drawn on 1,000 pixels with a 2% margin on each side.
    assert!((right - left - 1_000.0 * 40.0 / 104.04).abs() < 1.0, "{left} to {right}");
}

#[test]
fn concurrent_process_faults_get_separate_rows_and_widen_the_lane_gap() {
    let rot = |offset| FaultKind::Disk {
        process: N1,
        detail: DiskFault::BitRot { file: "log".to_owned(), offset },
    };
    let events = vec![
        (10, fault_start(0, FaultKind::Slow { process: N1, percent: 20 })),
        (20, fault_start(1, FaultKind::Slow { process: N2, percent: 20 })),
        (30, fault_start(2, rot(1))),
        (30, fault_end(2)),
        (30, fault_start(3, rot(2))),
        (30, fault_end(3)),
        (40, fault_start(4, FaultKind::ClockDrift { process: N1, ppm: 1 })),
        last_event(),
    ];
    let trace = trace_of(events);
    let trace_index = TraceIndex::new(&trace);
    assert_eq!(trace_index.faults.iter().map(|fault| fault.row).collect::<Vec<_>>(), [0, 0, 1, 2, 1]);
    assert_eq!(trace_index.lanes.iter().map(|lane| lane.fault_rows).collect::<Vec<_>>(), [0, 3, 1]);
    let scene = render(&trace, None, &[]);
    let without_faults = render(&trace_of(vec![last_event()]), None, &[]);
    let gap = |scene: &Scene| scene.lanes[2].y - scene.lanes[1].y;
    assert!(gap(&scene) > gap(&without_faults), "three rows take more than half of the gap");
    assert!(scene.faults.iter().all(|shape| shape.area[2] + shape.area[3] < scene.height));
}

#[test]
fn a_crash_belongs_to_its_process_but_has_no_fault_bar() {
    let down = FaultKind::Down { process: N2 };
    let trace = trace_of(vec![(10, fault_start(0, down)), (60, fault_end(0)), last_event()]);
    let trace_index = TraceIndex::new(&trace);
    assert!(trace_index.faults.is_empty() && trace_index.lanes.iter().all(|lane| lane.fault_rows == 0));
    assert_eq!([0, 1].map(|event| trace_index.process_of(&trace, EventId(event))), [Some(N2), Some(N2)]);
}
