//! Tests who is on the stage and where: hidden processes, clients beside their nodes, and the room for text.

use super::cluster::{at_ms, indexed, view};
use super::stage::{cluster_of, cut, staged};
use super::*;
use picture::{ClusterCast, ClusterLayout, Playhead, ROW_HEIGHT, StageSize};

/// Returns the events of requests that follow each other, from pairs of a client and a node.
fn calls(pairs: impl IntoIterator<Item = (u32, u32)>) -> Vec<(u64, EventKind)> {
    let call = |(op, (client, node))| {
        let (op, client, node) = (OpId(op), ProcessId(client), ProcessId(node));
        let outcome = OpOutcome::Ok(body("read_ok"));
        [
            (1, EventKind::Invoke { op, client, node, body: body("read") }),
            (1, EventKind::Return { op, outcome }),
        ]
    };
    (0..).zip(pairs).flat_map(call).collect()
}

#[test]
fn a_hidden_client_has_no_seat_and_the_clock_skips_its_messages() {
    let trace =
        trace_of(vec![(0, send(0, C1, N1)), (5, deliver(0, 0)), (5, send(1, N1, N2)), (9, deliver(1, 0))]);
    let mut index = indexed(&trace);
    for (hidden, is_shown, first_step) in [(vec!["c1".to_owned()], false, 3), (Vec::new(), true, 1)] {
        index.set_cast(&trace, ClusterCast { hidden, ..ClusterCast::default() });
        let layout =
            ClusterLayout::new(&index, &index.state(&trace, 4), StageSize::from_pixels(600.0, 360.0), &[]);
        assert_eq!(layout.seat(C1).is_taken(), is_shown);
        assert_eq!([2, 7].map(|ms| index.in_flight(at_ms(&trace, ms)).count()), [usize::from(is_shown), 1]);
        assert_eq!(Playhead::default().neighbour(&index, true).unwrap().events, first_step);
    }
}

#[test]
fn a_client_stands_on_the_side_of_the_node_that_it_calls_and_moves_no_node() {
    for (width, height) in [(304.0, 330.0), (358.0, 170.0), (800.0, 400.0)] {
        let mut places = Vec::new();
        for pairs in (0..25).map(|both| [(5, both / 5), (6, both % 5)]) {
            let split = (1, cut(5, |from, to| (from < 2) != (to < 2)));
            let trace = cluster_of([5, 2, 0], [vec![split], calls(pairs)].concat());
            let (index, size) = (indexed(&trace), StageSize::from_pixels(width, height));
            let layout = ClusterLayout::new(&index, &index.state(&trace, 5), size, &[]);
            let is_left = |process| layout.seat(ProcessId(process)).centre.x < layout.walls[0].0.x;
            assert!(
                pairs.iter().all(|(client, node)| is_left(*client) == is_left(*node)),
                "{pairs:?} at {width}"
            );
            places.push(layout.seats[..5].iter().map(|seat| seat.centre).collect::<Vec<_>>());
        }
        assert!(places.iter().all(|other| *other == places[0]));
    }
}

#[test]
fn a_busy_client_comes_to_rest_until_it_keeps_calling_one_node() {
    let nodes = (0..60).map(|request| request % 3).chain([3; 8]);
    let trace = cluster_of([4, 1, 0], calls(nodes.map(|node| (4, node))));
    let index = indexed(&trace);
    let home = |events| index.state(&trace, events).processes[4].home.unwrap().0;
    let mut homes: Vec<_> = (0..=trace.events.len()).map(home).collect();
    homes.dedup();
    assert_eq!(homes, [0, 1, 2, 0, 1, 3]);
}

#[test]
fn a_request_goes_around_the_node_in_its_way() {
    let split = (1, cut(5, |from, to| (from < 2) != (to < 2)));
    let (_, layout) = staged(&cluster_of([5, 1, 0], [vec![split], calls([(5, 1)])].concat()), 400.0);
    let [client, near, far] = [ProcessId(5), N1, N2].map(|process| layout.seat(process));
    assert!(layout.detour(client.centre, far.centre).unwrap().distance(near.centre) > near.radius);
    assert_eq!(layout.detour(client.centre, near.centre), None);
}

#[test]
fn the_widest_rows_stay_on_the_stage() {
    for (width, height) in [(304.0, 330.0), (358.0, 132.0), (358.0, 220.0), (620.0, 370.0)] {
        for counts in [[1, 1, 0], [3, 3, 0], [4, 2, 1], [5, 1, 0]] {
            let trace = cluster_of(counts, vec![(1, EventKind::Timer { process: N1 })]);
            let mut index = indexed(&trace);
            index.add_view(view(
                &trace,
                0,
                N1,
                r#"{"role": "leader", "delivered": "a long text of a badge"}"#,
            ));
            let layout = ClusterLayout::new(
                &index,
                &index.state(&trace, 1),
                StageSize::from_pixels(width, height),
                &[],
            );
            for seat in layout.seats.iter().filter(|seat| seat.rows > 0) {
                let left = seat.centre.x + seat.row_shift(seat.row_width()) - seat.row_width() / 2.0;
                let top = seat.centre.y + seat.rows_top(seat.rows);
                assert!(left >= 0.0 && left + seat.row_width() <= width, "{seat:?}");
                assert!(top >= 0.0 && top + seat.rows as f64 * ROW_HEIGHT <= height, "{seat:?}");
                assert!(seat.row_width() >= seat.text_width("leader"), "{seat:?}");
            }
        }
    }
}

#[test]
fn a_node_with_a_log_shows_its_term_and_a_chosen_queue_is_drawn() {
    let trace = trace_of(vec![(1, EventKind::Timer { process: N1 })]);
    for (chosen, queue) in [("store", None), ("queue", Some(2))] {
        let mut index = indexed(&trace);
        index.set_badges(vec![chosen.to_owned()]);
        index.add_view(view(&trace, 0, N1, r#"{"store": 7, "queue": ["a", "b"], "log": [1], "term": 2}"#));
        let look = &index.state(&trace, 1).processes[0].look;
        assert_eq!(look.badges.iter().map(|badge| &badge.name).collect::<Vec<_>>(), ["term", chosen]);
        assert_eq!(look.queue, queue);
    }
}

#[test]
fn a_stage_without_room_has_no_seat_of_negative_size() {
    let trace = cluster_of([5, 2, 1], calls([(5, 0)]));
    let index = indexed(&trace);
    for (width, height) in [(700.0, 0.0), (700.0, 10.0), (0.0, 300.0), (4.0, 4.0)] {
        let size = StageSize::from_pixels(width, height);
        let layout = ClusterLayout::new(&index, &index.state(&trace, 2), size, &[]);
        assert!(layout.seats.iter().all(|seat| seat.radius >= 0.0 && seat.half_width >= 0.0));
    }
}
