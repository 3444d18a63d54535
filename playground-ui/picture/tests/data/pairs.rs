//! Tests the pictures of two runs that stand side by side.

use super::*;

fn bar(length: u32) -> Value {
    json(&format!(
        r#"{{"kind": "intervals", "rows": {{"n1": [{{"label": "a", "from": 0, "to": {length}}}, {{"label": "b", "from": 0, "to": 40}}]}}}}"#
    ))
}

fn side_by_side(one: &Value, other: &Value) -> [Drawing; 2] {
    let draw = |data, beside| {
        draw_picture(data, &DrawingOptions { beside: Some(beside), ..DrawingOptions::default() })
    };
    [draw(one, other), draw(other, one)]
}

#[test]
fn equal_numbers_have_equal_lengths_on_both_sides() {
    let (short, long) = (bar(43), bar(254));
    let [left, right] = side_by_side(&short, &long);
    assert_eq!(group(&left, "b"), group(&right, "b"));
    assert_ne!(group(&draw_picture(&short, &DrawingOptions::default()), "b"), group(&right, "b"));
}

#[test]
fn a_difference_counts_only_if_it_can_be_seen() {
    let differs = |one, other| {
        let [left, right] = side_by_side(&bar(one), &bar(other));
        left.differs_visibly(&right)
    };
    assert_eq!([differs(250, 250), differs(250, 251), differs(200, 250)], [false, false, true]);
}
