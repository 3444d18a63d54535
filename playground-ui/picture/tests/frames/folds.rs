//! Tests which time is folded, that times stay true, and the zoom to one event.

use super::*;
use picture::{DrawnSize, TimeScale};

/// Nodes crash at 290 and 465 ms. Gossip goes on every 150 ms, until a check fails at 10.8 s.
fn long_tail() -> Trace {
    let gossip = (0..70).flat_map(|id| {
        let at = 10 + u64::from(id) * 150;
        [(at, send(id, N1, N2)), (at + 5, deliver(id, 0))]
    });
    let failure = EventKind::Violation { check: "total".to_owned(), reason: String::new() };
    let news =
        [(290, EventKind::Kill { process: N1 }), (465, EventKind::Kill { process: N2 }), (10_800, failure)];
    let mut events: Vec<_> = gossip.chain(news).collect();
    events.sort_by_key(|(ms, _)| *ms);
    trace_of(events)
}

fn event_at(trace: &Trace, ms: u64) -> EventId {
    EventId(trace.events.iter().position(|event| event.at == Time::from_ms(ms)).unwrap() as u32)
}

fn share(scale: &TimeScale, from_ms: u64, to_ms: u64) -> f64 {
    (scale.position(Time::from_ms(to_ms)) - scale.position(Time::from_ms(from_ms))) / 10_800_000.0
}

#[test]
fn periodic_gossip_is_folded_after_its_first_round() {
    let scale = TimeScale::folded(&long_tail());
    // The first gossip after the last crash arrives at 615 ms, and a margin has 3% of that.
    let folds: Vec<_> = scale.folds().map(|fold| (fold.from.as_ms(), fold.to.as_ms())).collect();
    assert_eq!(folds, [(633, 10_781)]);
    assert!((share(&scale, 290, 465) - 175.0 / (615.0 * 1.21)).abs() < 1e-3);
}

#[test]
fn polling_is_folded_until_its_response_changes_but_load_is_not() {
    let folds = |interval_ms: u64, changes_at: u32| {
        let poll = |id: u32| {
            let op = OpId(id);
            let at = u64::from(id) * interval_ms;
            let outcome = OpOutcome::Ok(body(if id < changes_at { "old" } else { "new" }));
            [
                (at, EventKind::Invoke { op, client: C1, node: N1, body: body("read") }),
                (at + 2, EventKind::Return { op, outcome }),
            ]
        };
        TimeScale::folded(&trace_of((0..50).flat_map(poll).collect())).folds().count()
    };
    assert_eq!([folds(200, 50), folds(200, 25), folds(20, 50)], [1, 2, 0]);
}

#[test]
fn an_even_rhythm_a_slow_message_and_an_empty_run_are_not_folded() {
    let rhythm = (0..5).map(|second| (second * 1_000, EventKind::Kill { process: N1 })).collect();
    let slow = vec![(5, send(0, N1, N2)), (4_000, EventKind::Kill { process: N1 }), (4_005, deliver(0, 0))];
    for events in [rhythm, slow, Vec::new()] {
        assert_eq!(TimeScale::folded(&trace_of(events)).folds().count(), 0);
    }
}

#[test]
fn each_time_has_its_own_position_whichever_event_is_magnified() {
    let trace = long_tail();
    for event in 0..=trace.events.len() as u32 {
        let scale = TimeScale::folded(&trace).magnified_at(&trace, EventId(event));
        for at in (0..12_000_000).step_by(77_777).map(Time) {
            assert_eq!(scale.time_at(scale.position(at)), at);
        }
    }
}

#[test]
fn a_hop_beside_the_selected_event_gets_room_even_inside_a_fold() {
    let trace = long_tail();
    for ms in [465, 6_015] {
        // The surroundings have six hops. They get a fifth of the slider, and the viewport without its padding.
        let scale = TimeScale::folded(&trace).magnified_at(&trace, event_at(&trace, ms));
        assert!((share(&scale, ms - 5, ms) - 0.2 / 6.0).abs() < 1e-3);
        let viewport = Viewport::folded_run(&trace, Axis::Time, TimeScale::folded(&trace))
            .zoomed_to(&trace, event_at(&trace, ms));
        let sent = viewport.fraction_of(&trace, event_at(&trace, ms - 5));
        assert!((0.5 - sent - 1.0 / 6.0 / 1.12).abs() < 1e-3);
    }
}

#[test]
fn the_diagram_and_the_overview_draw_the_fold_between_true_ticks() {
    let trace = long_tail();
    let index = TraceIndex::new(&trace);
    let viewport = Viewport::folded_run(&trace, Axis::Time, TimeScale::folded(&trace));
    let selected = Some(event_at(&trace, 10_800));
    let options = RenderOptions { width: 500.0, height_max: f64::MAX, viewport, selected, witness: &[] };
    let scene = draw(&trace, &index, &options);
    assert_eq!(
        scene.ticks.iter().map(|tick| tick.at.as_ms()).collect::<Vec<_>>(),
        [0, 200, 400, 600, 10_790]
    );
    let ten_ms = (scene.ticks[1].x - scene.ticks[0].x) / 20.0;
    assert!((scene.ticks[4].x + ten_ms - scene.cursor.unwrap()).abs() < 1e-6);
    assert!(scene.ticks[3].x < scene.folds[0].left && scene.folds[0].right < scene.ticks[4].x);
    assert_eq!(
        overview(&trace, &index, &viewport, &[], DrawnSize::new(500.0, 30.0)).folds[0].left,
        scene.folds[0].left
    );
    assert_eq!(viewport.with_axis(&trace, Axis::Order).folds().count(), 0);
}
