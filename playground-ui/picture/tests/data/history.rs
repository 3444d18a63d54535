//! Adds parts to a history, and checks the joined picture at each event.

use super::{json, with_class};
use picture::{DrawingOptions, PictureHistory, PictureMatch, draw_picture, draw_tightly, draw_within};
use std::collections::BTreeSet;
use std::sync::Arc;
use trace::{
    DiskFault, Event, EventId, EventKind, FaultId, FaultKind, MessageId, Payload, ProcessId, ProcessInfo,
    ProcessKind, Time, Trace, Value,
};

/// A run with a part at every event, 10 ms apart.
struct PictureRun {
    trace: Trace,
    history: PictureHistory,
}

impl PictureRun {
    /// Each part comes with its node's number. Node 0 is the task's function, and an empty part is a crash.
    /// The node's next part is its restart.
    fn of(parts: &[(u32, &str)]) -> Self {
        let process = |name: &str| ProcessInfo { name: name.to_owned(), kind: ProcessKind::Node };
        let mut trace = Trace { processes: vec![process("n1"), process("n2")], events: Vec::new() };
        let mut history = PictureHistory::default();
        let mut crashed = BTreeSet::new();
        for (event, (node, part)) in (0..).zip(parts) {
            let at = Time::from_ms(10 * u64::from(event));
            let process = ProcessId(node.saturating_sub(1));
            let kind = if part.is_empty() {
                crashed.insert(node);
                EventKind::Kill { process }
            } else if crashed.remove(node) {
                EventKind::Start { process, incarnation: 2 }
            } else {
                EventKind::Timer { process }
            };
            trace.events.push(Event { at, cause: None, kind });
            history.add(
                EventId(event),
                at,
                node.checked_sub(1).map(ProcessId),
                (!part.is_empty()).then(|| json(part)),
            );
        }
        Self { trace, history }
    }

    fn data(&self, events: usize) -> Value {
        self.history.data(&self.trace, events).unwrap()
    }

    fn text(&self, events: usize) -> String {
        draw_picture(&self.data(events), &DrawingOptions::default()).to_text()
    }
}

#[test]
fn parts_join_in_the_order_of_nodes_and_the_latest_running_one_wins() {
    let run = PictureRun::of(&[
        (2, r#"{"kind": "cells", "rows": {"n2": ["b"]}, "note": "first"}"#),
        (1, r#"{"kind": "cells", "rows": {"n1": ["a"]}, "note": "second", "notes": {"n1": "leader"}}"#),
        (1, ""),
    ]);
    assert_eq!(run.history.data(&run.trace, 0), None);
    assert_eq!(run.text(1), "n2: b\nfirst");
    assert_eq!(run.text(2), "n1 (leader): a (changed)\nn2: b\nsecond");
    assert_eq!(run.text(3), "n1 (down): a (last known)\nn2: b\nfirst");
}

const BALANCER: &str =
    r#"{"kind": "cells", "rows": {"n2": ["a"]}, "notes": {"n2": "busy"}, "note": "All is well."}"#;

#[test]
fn a_crash_says_nothing_about_the_processes_whose_rows_the_node_drew() {
    let run = PictureRun::of(&[(1, BALANCER), (1, "")]);
    assert_eq!(run.text(2), "n2: a (last known)\nn1 is down. This is what it last knew.");
    let drawing = draw_picture(&run.data(2), &DrawingOptions::default());
    assert_eq!(with_class(&drawing, "d-down"), ["a"]);
}

#[test]
fn a_tight_picture_drops_an_ordinary_note_but_not_that_it_is_outdated() {
    let part = r#"{"kind": "cells", "rows": {"a": [1], "b": [2], "c": [3]}, "note": "All is well."}"#;
    let run = PictureRun::of(&[(1, part), (1, "")]);
    let options = DrawingOptions { height_max: 110.0, ..DrawingOptions::default() };
    for (events, notes) in [(1, &[][..]), (2, &["n1 is down. This is what it last knew."])] {
        let data = run.data(events);
        for drawing in [draw_tightly(&data, &options, 0.0), draw_within(&data, &options)] {
            assert_eq!(with_class(&drawing, "d-caption"), notes);
        }
    }
}

#[test]
fn a_row_takes_the_state_of_the_process_that_it_names() {
    let mut run = PictureRun::of(&[(1, BALANCER), (2, ""), (2, "null")]);
    assert_eq!(run.text(2), "n2 (down): a\nAll is well.");
    assert_eq!(run.text(3), "n2 (busy): a\nAll is well.");
    run.trace.events[1].kind = EventKind::Pause { process: ProcessId(1) };
    assert_eq!(run.text(2), "n2 (busy): a\nAll is well.", "that is how n1 sees the pause");
    let mut own = PictureRun::of(&[(2, BALANCER), (2, BALANCER), (2, BALANCER)]);
    own.trace.events[1].kind = EventKind::Pause { process: ProcessId(1) };
    own.trace.events[2].kind = EventKind::Resume { process: ProcessId(1) };
    assert_eq!([own.text(2), own.text(3)], ["n2 (paused): a\nAll is well.", "n2 (busy): a\nAll is well."]);
}

#[test]
fn the_words_of_a_crashed_node_are_gone() {
    let run = PictureRun::of(&[
        (2, r#"{"kind": "cells", "rows": {"n2": []}}"#),
        (1, r#"[{"kind": "cells", "rows": {"n1": []}, "note": "n1 leads."}, "n1 waits."]"#),
        (1, ""),
    ]);
    assert_eq!(run.text(3), "n1 (down): empty\nn2: empty\nn1 is down.");
}

#[test]
fn a_node_that_restarts_without_a_picture_has_none() {
    let run = PictureRun::of(&[(1, BALANCER), (1, ""), (1, "null")]);
    assert_eq!(run.history.data(&run.trace, 3), None);
}

#[test]
fn a_newer_part_without_a_field_does_not_decide_that_field() {
    let run = PictureRun::of(&[
        (2, r#"{"kind": "ring", "note": "old"}"#),
        (3, r#"{"kind": "ring", "note": "new"}"#),
        (1, r#"{"kind": "ring"}"#),
    ]);
    assert_eq!(run.data(3).get("note"), Some(&Value::text("new")));
}

#[test]
fn lists_join_without_duplicates_and_titles_keep_pictures_apart() {
    let run = PictureRun::of(&[
        (1, r#"{"kind": "graph", "title": "A", "nodes": ["x", "y"], "changes": false}"#),
        (2, r#"[{"kind": "graph", "title": "A", "nodes": ["y", "z"]}, {"kind": "graph", "title": "B"}]"#),
    ]);
    assert_eq!(run.text(2), "A\nnodes: x, y, z\nB\nnodes: empty");
}

#[test]
fn a_picture_of_a_node_replaces_that_of_the_task() {
    let run = PictureRun::of(&[(0, r#""task""#), (1, r#""own""#), (0, r#""task again""#)]);
    assert_eq!([run.text(1), run.text(3)], ["task", "own"]);
    assert_eq!(run.history.version(2), run.history.version(3));
}

#[test]
fn only_what_is_new_is_marked() {
    let ring = |more| {
        format!(
            r#""size": 9, "keys": [{{"id": "A", "at": 1}}, {{"id": "B", "at": 5}}], "nodes": [{{"id": "x", "at": 8}}{more}]"#
        )
    };
    for (kind, before, after, changed) in [
        ("cells", r#""rows": ["a", "b"]"#, r#""rows": ["b", {"label": "a", "tone": "solid"}, "c"]"#, "c"),
        ("cells", r#""rows": [1, 1, 0]"#, r#""rows": [0, 1, 1]"#, "0 1"),
        ("logs", r#""rows": {"n": ["a", "b", "c"]}"#, r#""rows": {"n": ["b", "a"]}, "first": 2"#, "a"),
        ("table", r#""rows": {"n": {"x": 1, "y": 2}}"#, r#""rows": {"n": {"y": 2, "x": 3}}"#, "3"),
        (
            "tree",
            r#""roots": [{"id": "r", "children": ["a"]}]"#,
            r#""roots": [{"id": "r", "children": ["a", "b"]}]"#,
            "b",
        ),
        ("ring", &ring(""), &ring(r#", {"id": "y", "at": 3}"#), "A y"),
    ] {
        let [before, after] = [before, after].map(|fields| format!(r#"{{"kind": "{kind}", {fields}}}"#));
        let drawing =
            draw_picture(&PictureRun::of(&[(1, &before), (1, &after)]).data(2), &DrawingOptions::default());
        assert_eq!(with_class(&drawing, "d-changed").join(" "), changed, "{after}");
    }
}

#[test]
fn a_colour_stays_when_earlier_items_go() {
    let run = PictureRun::of(&[
        (
            1,
            r#"{"kind": "cells", "rows": [{"label": "a", "color": "read"}, {"label": "b", "color": "write"}]}"#,
        ),
        (1, r#"{"kind": "cells", "rows": [{"label": "b", "color": "write"}]}"#),
    ]);
    assert_eq!(with_class(&draw_picture(&run.data(2), &DrawingOptions::default()), "d-color-2"), ["b"]);
}

#[test]
fn values_become_a_line_that_reaches_the_present() {
    let parts = [1, 5, 5, 5].map(|value| format!(r#"{{"kind": "chart", "values": {{"queue": {value}}}}}"#));
    let run = PictureRun::of(&parts.each_ref().map(|part| (1, part.as_str())));
    assert_eq!(
        run.data(4).get("series"),
        Some(&json(r#"{"queue": {"points": [[0, 1], [10, 5], [30, 5]]}}"#))
    );
    assert_ne!(run.history.version(3), run.history.version(4));
}

#[test]
fn a_line_breaks_while_its_node_is_down() {
    let part = r#"{"kind": "chart", "values": {"queue": 5}}"#;
    let run = PictureRun::of(&[(1, part), (1, ""), (2, r#""other""#), (1, part), (1, part)]);
    let chart = json(r#"{"queue": {"points": [[0, 5], [30, 5], [40, 5]], "gaps": [10]}}"#);
    let Value::List(pictures) = run.data(5) else { panic!("there are two pictures") };
    assert_eq!(pictures[0].get("series"), Some(&chart));
    let drawing = draw_picture(&pictures[0], &DrawingOptions::default());
    let shapes = drawing.groups.iter().flat_map(|group| &group.shapes);
    let lines = shapes.filter(|shape| matches!(shape, picture::DrawnShape::Path { class: "d-line", .. }));
    assert_eq!(lines.count(), 2);
}

#[test]
fn a_stamp_that_a_message_has_caused_gets_an_arrow() {
    let stamp = |node, clock| format!(r#"{{"kind": "timeline", "stamps": {{"n{node}": {clock}}}}}"#);
    let mut run = PictureRun::of(&[(1, &stamp(1, 1)), (2, &stamp(2, 2)), (2, &stamp(2, 3))]);
    let (message, payload) = (MessageId(0), Arc::new(Payload::Text(String::new())));
    run.trace.events[0].kind = EventKind::Send { message, from: ProcessId(0), to: ProcessId(1), payload };
    run.trace.events[1].kind = EventKind::Deliver { message, copy: 0, altered: None };
    assert_eq!(run.text(3), "n1: 1 at 0\nn2: 2 at 10, 3 (changed) at 20\narrows: from n1 at 0 to n2 at 10");
    // A durable node changes its stamp again when the sync for that message has finished.
    run.trace.events[2].kind = EventKind::Synced { process: ProcessId(1), file: "log".to_owned(), ok: true };
    run.trace.events[2].cause = Some(EventId(1));
    assert!(run.text(3).ends_with("to n2 at 10"));
    let mut late = PictureRun::of(&[(1, &stamp(1, 1)), (1, &stamp(1, 1)), (2, &stamp(2, 2))]);
    late.trace = run.trace;
    assert!(late.text(3).ends_with("arrows: from n1 at 0 to n2 at 20"));
}

#[test]
fn a_version_changes_with_the_data_and_is_not_reused_after_truncation() {
    let mut run = PictureRun::of(&[(1, r#""a""#), (1, r#""a""#), (1, r#""b""#)]);
    let versions = [0, 1, 2, 3].map(|events| run.history.version(events));
    assert!(versions[0] != versions[1] && versions[1] == versions[2] && versions[2] != versions[3]);
    run.history.truncate(2);
    assert_eq!(run.text(3), "a");
    run.history.add(EventId(2), Time::from_ms(20), Some(ProcessId(0)), Some(json(r#""c""#)));
    assert!(!versions.contains(&run.history.version(3)));
    run.history.truncate(0);
    assert!(run.history.is_empty());
}

#[test]
fn the_node_that_starts_last_is_not_marked_as_a_change() {
    let mut run = PictureRun::of(&[
        (1, r#"{"kind": "cells", "rows": {"n1": ["a"]}}"#),
        (2, r#"{"kind": "cells", "rows": {"n2": ["b"]}}"#),
    ]);
    assert!(run.data(2).to_json().contains("changed"));
    run.trace.events[1].at = Time::ZERO;
    assert!(!run.data(2).to_json().contains("changed"));
}

#[test]
fn the_moment_most_like_a_figure_is_the_same_picture_or_else_the_closest_one() {
    let cells = |row: &str| format!(r#"{{"kind": "cells", "changes": false, "rows": {{"n1": {row}}}}}"#);
    let parts = ["[]", r#"["tea"]"#, r#"["tea", "milk"]"#, r#"["rice"]"#].map(cells);
    let run = PictureRun::of(&parts.each_ref().map(|part| (0, part.as_str())));
    let find = |row: &str| run.history.most_like(&run.trace, &json(&cells(row)), Some(EventId(90)));
    assert_eq!(find(r#"["tea"]"#), Some(PictureMatch { event: EventId(1), is_same: true }));
    assert_eq!(find(r#"["milk", "tea"]"#), Some(PictureMatch { event: EventId(2), is_same: false }));
}

#[test]
fn a_line_survives_a_crash_but_not_a_reset() {
    let chart = |value| format!(r#"{{"kind": "chart", "values": {{"queue": {value}}}}}"#);
    let mut run = PictureRun::of(&[(1, &chart(25)), (1, ""), (1, ""), (1, &chart(1))]);
    assert_eq!(run.text(4), "queue: first 25, lowest 1, highest 25, last 1");
    let kind = FaultKind::Disk { process: ProcessId(0), detail: DiskFault::Erased };
    run.trace.events[2].kind = EventKind::FaultStart { fault: FaultId(0), kind };
    assert_eq!(run.text(4), "queue: first 1, lowest 1, highest 1, last 1");
    assert_eq!(run.text(1), "queue: first 25, lowest 25, highest 25, last 25");
}

fn cells(row: &str) -> String {
    format!(r#"{{"kind": "cells", "rows": {{"n1": {row}}}}}"#)
}

#[test]
fn the_most_telling_picture_has_the_most_things_and_not_the_longest_text() {
    let parts = ["[]", r#"["a", "b"]"#, r#"["nothing has arrived yet"]"#].map(cells);
    let run = PictureRun::of(&parts.each_ref().map(|part| (0, part.as_str())));
    assert_eq!(run.history.most_telling(&run.trace), Some(EventId(1)));
}

#[test]
fn the_most_telling_moment_never_comes_before_the_first_fault() {
    let parts = [r#"["a", "b", "c"]"#, r#"["a"]"#, r#"["a", "b"]"#, "[]"].map(cells);
    let mut run = PictureRun::of(&parts.each_ref().map(|part| (0, part.as_str())));
    assert_eq!(run.history.most_telling(&run.trace), Some(EventId(0)));
    run.trace.events[1].kind = EventKind::Kill { process: ProcessId(1) };
    assert_eq!(run.history.most_telling(&run.trace), Some(EventId(2)));
}
