//! The column that gets the grades, and its points.

use crate::WORKSHEET;
use grading::ColumnChoice::{Existing, New};
use grading::{GradeColumn, Roster};

fn canvas(headings: &str, points: &str) -> Roster {
    Roster::parse(format!("Student;ID;Section;{headings}\nPoints Possible;;;{points}\nA;1;S\n").as_bytes())
        .unwrap()
}

fn by_title(roster: &Roster, title: &str) -> Result<GradeColumn, String> {
    roster.column(&roster.default_column(title), 3)
}

#[test]
fn only_the_column_with_the_title_needs_points() {
    for (headings, maxima, points) in [
        ("Lab 1 (501);Current Score (2026)", "10.00;(read only)", 10.0),
        ("Lab 10 (7);Quiz (8);Lab 1 (501)", "0;n/a;7,5", 7.5),
        ("Lab 1（501）", "1.000,00", 1_000.0),
    ] {
        let choice = Existing("Lab 1 (501)".to_owned());
        assert_eq!(by_title(&canvas(headings, maxima), " lab  1"), Ok(GradeColumn { choice, points }));
    }
}

#[test]
fn an_unclear_column_is_refused_with_its_cause() {
    for (headings, maxima, cause) in [
        ("Lab 1 (501)", "0.00", "0 points"),
        ("Lab 1 (501)", "", "no maximum"),
        ("Lab 1 (501)", "n/a", "the maximum"),
        ("Lab 1 (501)", "-5", "the maximum"),
        ("Lab 1 (501)", "10.000", "the maximum"),
        ("Lab 1 (501)", "1.5.26", "the maximum"),
        ("Lab 1 (400);LAB 1 (501)", "5;10", "2 assignments"),
        ("Lab 1: Echo (501)", "10", "no assignment"),
        ("Lab 1 [501]", "10", "no assignment"),
    ] {
        let error = by_title(&canvas(headings, maxima), "Lab 1").unwrap_err();
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn a_worksheet_needs_one_maximum_in_points() {
    for (export, cause) in [
        (WORKSHEET.replace("Maximum grade", "Scale").replace("100.00", "\"Fail\nPass\""), "uses a scale"),
        (WORKSHEET.replace("100.00", ""), "no maximum"),
        (WORKSHEET.replace("100.00", "0"), "0 points"),
        (WORKSHEET.replace("Blue,100.00", "Blue,"), "the same maximum"),
    ] {
        let error = by_title(&Roster::parse(export.as_bytes()).unwrap(), "Lab 1").unwrap_err();
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn the_teacher_chooses_among_the_assignments_and_a_new_column() {
    let roster = canvas("Lab 1 (400);Lab 1 (501);Final Score (2026)", "5;10;(read only)");
    let describe = |choice| format!("{:?} {}", choice, roster.column(&choice, 3).unwrap().points);
    let offered: Vec<String> = roster.column_choices("Lab 1").into_iter().map(describe).collect();
    assert_eq!(
        offered,
        [r#"Existing("Lab 1 (400)") 5"#, r#"Existing("Lab 1 (501)") 10"#, r#"New("Netsplit") 3"#]
    );
}

#[test]
fn a_new_column_never_replaces_an_existing_one() {
    let roster = canvas("Netsplit (400)", "5");
    assert!(by_title(&roster, "").unwrap_err().contains("already has"));
    assert!(roster.column(&New("Lab (400)".to_owned()), 3).unwrap_err().contains("for an ID"));
}
