//! Draws plain data, and checks the texts, the marks and the geometry of the drawings.

mod chart_tops;
mod history;
mod kinds;
mod pairs;
mod random;
mod step_views;

use picture::{Drawing, DrawingOptions, DrawnShape, Emphasis, Sentence, ShapeGroup, draw_picture};
use trace::Value;

fn json(text: &str) -> Value {
    Value::from_json(text).unwrap()
}

fn draw(text: &str) -> Drawing {
    draw_failed(text, None)
}

fn draw_failed(text: &str, failure: Option<&str>) -> Drawing {
    let drawing = draw_picture(&json(text), &DrawingOptions { named: failure, ..DrawingOptions::default() });
    assert_eq!(drawing.problems(), [""; 0]);
    let emphasis = Emphasis::new(&Sentence::new(failure.unwrap_or_default()), Some(&drawing), Vec::new());
    drawing.emphasized(&emphasis)
}

/// Returns a JSON list.
fn list_of(count: usize, item: impl Fn(usize) -> String) -> String {
    format!("[{}]", (0..count).map(item).collect::<Vec<_>>().join(", "))
}

fn texts(group: &ShapeGroup) -> impl Iterator<Item = &str> {
    group.shapes.iter().filter_map(|shape| match shape {
        DrawnShape::Text { text, .. } => Some(text.as_str()),
        DrawnShape::Path { .. } => None,
    })
}

fn shows(drawing: &Drawing, label: &str) -> bool {
    drawing.groups.iter().flat_map(texts).any(|text| text == label)
}

fn group<'a>(drawing: &'a Drawing, label: &str) -> &'a ShapeGroup {
    let found = drawing.groups.iter().find(|group| texts(group).any(|text| text == label));
    found.unwrap_or_else(|| panic!("{label} isn't drawn"))
}

/// Returns the sorted texts of the groups that have this class, or a path with it.
fn with_class<'a>(drawing: &'a Drawing, name: &str) -> Vec<&'a str> {
    let has_class = |group: &&ShapeGroup| {
        group.class.split(' ').any(|class| class == name)
            || group
                .shapes
                .iter()
                .any(|shape| matches!(shape, DrawnShape::Path { class, .. } if *class == name))
    };
    let mut labels: Vec<&str> = drawing.groups.iter().filter(has_class).flat_map(texts).collect();
    labels.sort_unstable();
    labels
}

#[test]
fn data_that_cannot_be_read_gives_a_sentence() {
    for (data, reason) in [
        (r#"{"kind": "rong"}"#, "\"kind\" is one of cells, logs"),
        ("7", "must be a dict"),
        (r#"{"kind": "logs", "rows": 3}"#, "\"rows\" must be a dict"),
        (r#"{"kind": "ring", "nodes": ["n1"]}"#, "the item \"n1\" needs a number in \"at\""),
    ] {
        let drawing = draw(data);
        assert!(drawing.error().unwrap().contains(reason), "{data}");
        assert_eq!(drawing.error(), Some(drawing.to_text().as_str()));
    }
    let sentence = draw(r#""No log yet.""#);
    assert!(sentence.error().is_none() && shows(&sentence, "No log yet."));
}

#[test]
fn an_empty_picture_shows_its_title_and_its_rows() {
    for kind in random::KINDS {
        let drawing = draw(&format!(r#"{{"kind": "{kind}", "title": "Jobs", "rows": {{"n1": []}}}}"#));
        assert!(drawing.error().is_none() && shows(&drawing, "Jobs"), "{kind}");
        assert_eq!(shows(&drawing, "n1"), !["ring", "tree", "graph", "chart"].contains(&kind), "{kind}");
    }
}

#[test]
fn text_stays_text_in_an_svg() {
    let svg = draw(r#"{"kind": "cells", "title": "<b>&\u0000", "rows": {"</text>": ["<i>"]}}"#).to_svg();
    assert!(svg.contains("&lt;b&gt;&amp;") && svg.contains("&lt;/text&gt;") && svg.contains("&lt;i&gt;"));
    assert!(!svg.contains("<b>") && !svg.contains("<i>") && !svg.contains('\0'));
}

#[test]
fn an_svg_has_no_variables_because_drawing_programs_ignore_them() {
    let svg = draw(r#"{"kind": "cells", "rows": ["a"]}"#).to_svg();
    assert!(!svg.contains("var("), "{svg}");
    assert!(svg.contains(".d-paper {\n  fill: #fffefc;"), "the paper is that of the light theme");
}

#[test]
fn a_title_without_spaces_fills_its_first_line_and_stays_whole() {
    for words in ["リーダーは過半数の票を待ちます。", "领导者会一直等待，直到获得多数。", "ผู้นำจะรอจนได้เสียง"]
    {
        let title = format!("n1 {}", words.repeat(3));
        let drawing = draw(&format!(r#"{{"kind": "cells", "title": "{title}", "rows": []}}"#));
        let lines: Vec<_> = drawing.groups.iter().flat_map(texts).collect();
        assert_eq!(lines.concat(), format!("empty{title}"));
    }
}

#[test]
fn problems_finds_labels_that_overlap_or_leave_the_picture() {
    let mut drawing = draw(r#"{"kind": "cells", "rows": ["a", "b"]}"#);
    drawing.groups[1].x = drawing.groups[0].x + 2.0;
    assert_eq!(drawing.problems(), ["The labels \"a\" and \"b\" overlap."]);
    drawing.groups[1].x = drawing.width;
    assert_eq!(drawing.problems(), ["The label \"b\" leaves the picture."]);
}

#[test]
fn a_failure_marks_whole_words_and_numbers_with_their_unit() {
    let data = r#"{"kind": "cells", "unit": "job", "rows": {"n1": [310, 12, 1, "milk", "a"], "n10": ["mil", "lost", "accepted"]}}"#;
    let named = |failure| with_class(&draw_failed(data, Some(failure)), "d-named").join(" ");
    assert_eq!(named("n10 lost milk after 310 ms, which is a long time."), "milk n10");
    assert_eq!(named("Job 12 ran twice on n1."), "12 n1");
    assert_eq!(named("n10 has accepted what was lost."), "n10", "an ordinary word may mean something else");
    assert_eq!(named("Job 12 ran on n1, after job 310 and before job 1.").split(' ').count(), 2);
    assert_eq!(named("The key 'a' of job 1.5 is gone."), "a");
    let table = r#"{"kind": "table", "rows": {"n1": {"term": 3, "vote": 4}, "n2": {"term": 4}}}"#;
    let drawing = draw_failed(table, Some("Two leaders in term 4 after 3 ms."));
    assert_eq!(with_class(&drawing, "d-named"), ["4"]);
    assert!(drawing.to_text().contains("n2: term = 4 (named in the text)"));
}

#[test]
fn a_failure_marks_no_common_label_and_only_a_unique_one_beside_a_bad_item() {
    let named = |items| {
        let data = format!(r#"{{"kind": "cells", "rows": {{"n1": {items}}}}}"#);
        with_class(&draw_failed(&data, Some("n1 gave tea to g1.")), "d-named").join(" ")
    };
    assert_eq!(named(r#"["g1", "g1", "g1", "g1", "tea"]"#), "n1 tea");
    assert_eq!(named(r#"[{"label": "rice", "tone": "bad"}, "g1", "g1", "tea"]"#), "n1 tea");
}

#[test]
fn a_note_wraps_without_losing_words() {
    let note =
        "The leader has appended an entry, but only one of its four followers has stored that entry so far.";
    let drawing = draw(&format!(r#"{{"kind": "logs", "note": "{note}"}}"#));
    let lines: Vec<&str> =
        drawing.groups.iter().filter(|group| group.class.contains("d-caption")).flat_map(texts).collect();
    assert_eq!((lines.len(), lines.join(" ").as_str()), (2, note));
}

#[test]
fn several_pictures_share_the_height_or_stand_side_by_side() {
    let data = json(r#"[{"kind": "chart", "title": "First"}, {"kind": "ring", "title": "Second"}]"#);
    let narrow = draw_picture(&data, &DrawingOptions::default());
    assert!(narrow.height <= 340.0 && group(&narrow, "Second").y > 100.0);
    let wide = draw_picture(&data, &DrawingOptions { width: 900.0, ..DrawingOptions::default() });
    assert_eq!((group(&wide, "Second").x, group(&wide, "Second").y), (450.0, 0.0));
}

#[test]
fn a_chart_shrinks_before_the_rows_of_another_picture_are_folded() {
    let drawing = draw(
        r#"[{"kind": "chart"}, {"kind": "cells", "rows": {"a": [], "b": [], "c": [], "d": [], "e": [], "f": [], "g": []}}]"#,
    );
    assert!(drawing.height <= 340.0 && shows(&drawing, "g"));
}

#[test]
fn the_style_sheet_has_the_font_sizes_that_the_layout_assumes() {
    let styles = include_str!("../../../../www/styles/run/picture.css");
    let sizes: Vec<&str> =
        styles.lines().filter_map(|line| line.trim().strip_prefix("font-size: ")).collect();
    assert_eq!(sizes, ["17px;", "14px;", "13px;", "12px;", "11px;"]);
}
