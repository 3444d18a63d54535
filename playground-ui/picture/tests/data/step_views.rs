//! Chooses the one view of a step, and fits a picture into it without shrinking.

use super::{json, shows};
use picture::{ClusterCast, DrawingOptions, StepSubject, StepView, draw_picture, draw_within};
use trace::{Trace, Value};

const PRICES: &str = r#"{"kind": "table", "title": "Prices", "rows": {"shop": {"tea": 4}}}"#;
const PROBES: &str = r#"{"kind": "cells", "title": "Health probes", "rows": {"s1": ["failed"]}}"#;
const QUEUE: &str = r#"{"kind": "cells", "title": "Waiting jobs", "rows": {"s1": ["backup"]}}"#;

fn pictures(list: &[&str]) -> Value {
    json(&format!("[{}]", list.join(", ")))
}

fn choose(words: &str, data: &Value, cast: &ClusterCast, is_pair: bool) -> StepView {
    StepView::choose(&Trace::default(), cast, &StepSubject { words, data, is_pair })
}

#[test]
fn a_step_shows_the_view_that_holds_what_its_words_are_about() {
    let shows_cluster = |words| choose(words, &json(PRICES), &ClusterCast::default(), false).shows_cluster;
    assert!(!shows_cluster("Which price of tea does the shop have?"));
    assert!(shows_cluster("A partition cuts the shop off, and its messages are lost."));
    assert!(!shows_cluster("After the crash, the leader's entry stays dashed."));
    assert!(choose("Which price?", &Value::Null, &ClusterCast::default(), false).shows_cluster);
}

#[test]
fn a_pair_and_a_picture_that_comes_first_show_their_data() {
    let first = ClusterCast { is_picture_first: true, ..ClusterCast::default() };
    let alone = ClusterCast { is_picture_alone: true, ..ClusterCast::default() };
    for (cast, is_pair) in [(first, false), (alone, false), (ClusterCast::default(), true)] {
        assert!(!choose("The network loses a message.", &json(PRICES), &cast, is_pair).shows_cluster);
    }
}

#[test]
fn too_many_pictures_are_shown_one_at_a_time() {
    let view = |data, is_pair| choose("Three probes have failed.", data, &ClusterCast::default(), is_pair);
    let two = pictures(&[PROBES, PRICES]);
    let three = pictures(&[PRICES, PROBES, QUEUE]);
    assert_eq!(view(&two, false).only_picture(&two), None);
    assert_eq!(view(&two, false).next_picture(&two), None);
    assert_eq!(view(&two, true).only_picture(&two), Some(&json(PROBES)));
    let views = std::iter::successors(Some(view(&three, false)), |view| view.next_picture(&three));
    let shown = Vec::from_iter(views.take(4).map(|view| view.only_picture(&three).unwrap().clone()));
    assert_eq!(shown, [PROBES, QUEUE, PRICES, PROBES].map(json));
}

#[test]
fn a_view_keeps_its_picture_when_another_appears_or_its_title_changes() {
    let view = choose("Which price?", &pictures(&[PRICES, PROBES]), &ClusterCast::default(), true);
    let renamed = PRICES.replace("Prices", "Prices of today");
    assert_eq!(view.only_picture(&pictures(&[QUEUE, PRICES, PROBES])), Some(&json(PRICES)));
    assert_eq!(view.only_picture(&pictures(&[QUEUE, &renamed])), Some(&json(&renamed)));
}

#[test]
fn a_low_picture_drops_second_lines_and_then_the_rows_that_nothing_marks() {
    let data = json(
        r#"{"kind": "cells", "rows": {"a1": [1], "b1": [2], "c1": [3], "d1": [4]}, "notes": {"d1": "leader"}}"#,
    );
    // Four rows take 119 px with their gaps and margins, and 16 more if a name has a second line.
    let drawn = [135.0, 119.0, 90.0].map(|height_max| {
        let options = DrawingOptions { height_max, named: Some("d1"), ..DrawingOptions::default() };
        let drawing = draw_within(&data, &options);
        assert!(drawing.height <= height_max);
        assert_eq!(drawing.to_text(), draw_picture(&data, &options).to_text());
        ["leader", "a1", "d1"].map(|label| shows(&drawing, label))
    });
    assert_eq!(drawn[..2], [[true, true, true], [false, true, true]]);
    assert_eq!(drawn[2][1..], [false, true]);
}
