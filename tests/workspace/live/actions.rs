//! Tests the effect of each action.

use crate::live::viewer::*;
use trace::{EventKind, FaultKind, MessageRef, ProcessId, Time};
use worker_api::live::LiveAction::*;
use worker_api::live::Place;

#[test]
fn a_request_succeeds_fails_or_times_out() {
    let unknown = request(r#"{"type": "dance"}"#);
    let actions = [
        (0, spread(1)),
        (1, unknown),
        (30, Crash(N1)),
        (30, spread(2)),
        (200, Restart(N1)),
        (200, spread(3)),
    ];
    assert_eq!(
        TestViewer::after(actions).outcomes(),
        [(20, None), (21, Some(10)), (130, Some(0)), (220, None)]
    );
}

#[test]
fn a_message_is_dropped_or_delayed_in_the_network_and_in_an_inbox() {
    let delay = Delay { message: FIRST_REQUEST, ms: 40 };
    let in_network = |action| TestViewer::after([(0, spread(1)), (5, action)]).outcomes();
    assert_eq!(in_network(Drop(FIRST_REQUEST)), [(100, Some(0))]);
    assert_eq!(in_network(delay.clone()), [(60, None)]);
    let in_inbox = |action| {
        TestViewer::after([(0, Pause(N1)), (0, spread(1)), (20, action), (30, Resume(N1))]).outcomes()
    };
    assert_eq!(in_inbox(HealNetwork), [(40, None)]);
    assert_eq!(in_inbox(Drop(FIRST_REQUEST)), [(100, Some(0))]);
    assert_eq!(in_inbox(delay), [(70, None)]);
}

#[test]
fn cuts_add_up_and_heal_one_by_one() {
    let informed = |actions: &[_]| {
        let viewer = TestViewer::after(actions.iter().cloned().chain([spread(1)]).map(|action| (0, action)));
        [N2, N3].map(|node| viewer.has_received(node))
    };
    let split = || Split(vec![vec![N1], vec![N2], vec![N3]]);
    assert_eq!(informed(&[CutLink(N3, N1), CutLink(N2, N3)]), [true, false]);
    assert_eq!(informed(&[split()]), [false, false]);
    assert_eq!(informed(&[split(), HealLink(N3, N1)]), [false, true]);
    assert_eq!(informed(&[split(), HealNetwork]), [true, true]);
    assert_eq!(informed(&[SetLoss { percent: 100 }]), [false, false]);
    assert_eq!(informed(&[SetLoss { percent: 100 }, SetLoss { percent: 0 }]), [true, true]);
}

#[test]
fn a_new_latency_applies_only_to_later_messages() {
    let viewer = TestViewer::after([(0, spread(1)), (5, SetLatency { min_ms: 30, max_ms: 30 })]);
    assert_eq!(viewer.outcomes(), [(40, None)]);
}

#[test]
fn a_clock_skew_replaces_the_previous_one() {
    let viewer = TestViewer::after([300, -100].map(|ms| (5, SetClockSkew { process: N1, ms })));
    let jumps = viewer.run.trace.events.iter().filter_map(|event| match event.kind {
        EventKind::FaultStart { kind: FaultKind::ClockJump { offset_us, .. }, .. } => Some(offset_us),
        _ => None,
    });
    assert_eq!(jumps.collect::<Vec<_>>(), [300_000, -400_000]);
}

#[test]
fn an_action_fits_between_two_deliveries_of_one_instant() {
    let mut viewer = TestViewer::after([(0, spread(1)), (0, spread(2))]);
    viewer.run.act(Place { at: Time::from_ms(10), offset: 1 }, Crash(N1)).unwrap();
    viewer.watch(500);
    assert_eq!(viewer.outcomes(), [(20, None), (100, Some(0))]);
}

#[test]
fn impossible_actions_are_skipped_without_an_event() {
    let nobody = ProcessId(u32::MAX);
    let actions = [
        Crash(nobody),
        Crash(C1),
        Restart(N1),
        Pause(nobody),
        Resume(N1),
        CutLink(N1, N1),
        Split(vec![vec![N1], vec![nobody]]),
        Drop(MessageRef { to: nobody, ..FIRST_REQUEST }),
        Delay { message: MessageRef { from: N2, ..FIRST_REQUEST }, ms: 1 },
        request("[1]"),
        request(&"[".repeat(100_000)),
        Request { client: N2, node: N1, body: "{}".to_owned() },
        Request { client: C1, node: nobody, body: "{}".to_owned() },
        SetLoss { percent: 101 },
        SetLatency { min_ms: 2, max_ms: 1 },
        SetClockSkew { process: nobody, ms: 1 },
    ];
    let undisturbed = TestViewer::after([(0, spread(1))]).run.trace;
    for action in actions {
        let run = TestViewer::after([(0, spread(1)), (5, action.clone())]).run;
        assert!(run.skipped().count() == 1 && run.trace == undisturbed, "{action:?}");
    }
}
