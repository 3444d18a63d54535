//! Tests what an import does with the grades that the export already has.

use crate::{ECHO, book, zipped};
use grading::{Grade, Roster};

/// The only student passes, and so earns 10 points. Returns whether the file has their row, and what the teacher is told.
fn import(export: &str, path: &str) -> (bool, String) {
    let roster = Roster::parse(export.as_bytes()).unwrap();
    let mut book = book(&zipped(&[(path, "right")]), &[ECHO], Some(&roster));
    book.rows[0].grades[0] = Grade::Judged(Vec::new());
    let column = roster.column(&roster.default_column("Lab"), 1).unwrap();
    let report = roster.import_notes(&book, &column).concat() + &roster.import_summary(&book, &column);
    (roster.to_csv(&book, &column).contains("Ann"), report)
}

fn canvas(heading: &str, grade: &str) -> (bool, String) {
    let export =
        format!("Student;ID;Section;Quiz (4);{heading}\nPoints Possible;;;5;10\nAnn;1;S;EX;{grade}\n");
    import(&export, "ann_1_101_echo.py")
}

fn moodle(grade: &str, can_change: &str) -> (bool, String) {
    let header = "Identifier;Full name;Grade;Maximum grade;Grade can be changed;Last modified (grade)";
    let export = format!("{header}\nParticipant 1;Ann;{grade};10;{can_change};-\n");
    import(&export, "Ann_1_assignsubmission_file/echo.py")
}

#[test]
fn an_excused_student_and_a_locked_grade_are_left_out() {
    for ((is_written, report), reason) in [
        (canvas("Lab (5)", "EX"), "excused"),
        (canvas("Lab(5)", " ex "), "excused"),
        (canvas("Lab （5）", "Excused"), "excused"),
        (canvas("Lab (5)", "N/A"), "doesn't apply"),
        (moodle("3.00", "No"), "can't be changed"),
    ] {
        assert!(!is_written && report.contains(reason), "{report}");
        assert!(report.contains("gets 0 grades") && report.ends_with("0 existing grades."), "{report}");
    }
}

#[test]
fn only_a_different_grade_counts_as_changed() {
    for (grade, changes) in [("", 0), ("-", 0), ("10.00", 0), ("10,0", 0), ("0", 1), ("7,50", 1), ("B+", 1)] {
        for (is_written, report) in [canvas("Lab (5)", grade), moodle(grade, "Yes")] {
            assert!(is_written && report.contains(&format!("changes {changes} existing")), "{report}");
            assert_eq!(report.matches(&format!("from {grade} to 10.")).count(), changes, "{report}");
        }
    }
}
