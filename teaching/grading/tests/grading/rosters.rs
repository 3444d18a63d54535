//! The exports of Canvas and Moodle, and the files that go back to them.

use crate::{CALL, ECHO, book, zipped};
use grading::{Grade, Roster};

/// Every program passes. Returns the students of the table, and the lines to import.
fn import(export: &str, paths: &[&str]) -> (Vec<String>, Vec<String>) {
    let roster = Roster::parse(export.as_bytes()).unwrap();
    let mut book =
        book(&zipped(&Vec::from_iter(paths.iter().map(|path| (path, "x")))), &[ECHO, CALL], Some(&roster));
    for cell in book.waiting() {
        book.rows[cell.row].grades[cell.column] = Grade::Judged(Vec::new());
    }
    let students = book.rows.iter().map(|row| row.hand_in.label()).collect();
    let column = roster.column(&roster.default_column("Lab 1"), 2).unwrap();
    (students, roster.to_csv(&book, &column).lines().map(str::to_owned).collect())
}

#[test]
fn canvas_gets_the_points_of_its_assignment_by_id() {
    let export = "\u{feff}Student;ID;SIS User ID;Section;Lab 1 (77);Final Score\r\n;;;;Manual Posting;\r\n    Points Possible;;;;10,00;(read only)\r\n\
                  A, Student;101;007;=1;;\r\nA, Student;102;008;S;3;\r\n";
    let (students, lines) = import(export, &["astudent_101_501_echo.py", "astudent_999_502_echo.py"]);
    assert_eq!(students, ["A, Student (101)", "A, Student (102)", "astudent (999)"]);
    assert_eq!(
        lines,
        [
            "Student,ID,SIS User ID,Section,Lab 1 (77)",
            "Points Possible,,,,10",
            "\"A, Student\",101,007,'=1,5"
        ]
    );
}

#[test]
fn moodles_worksheet_works_with_blind_marking() {
    let export = "Identifier,Status,Grade,\"Maximum Grade\",\"Last modified (grade)\"\n\"Participant 13\",Submitted,,100.00,-\n";
    let (_, lines) = import(export, &["Participant_13_assignsubmission_file/echo.py"]);
    assert_eq!(lines, ["Identifier,Maximum grade,Last modified (grade),Grade", "Participant 13,100.00,-,50"]);
}

#[test]
fn a_name_that_two_students_have_gives_neither_a_grade() {
    let export = "First name,Last name,Email address\nStudent,A,a@example.edu\nStudent,B,b@example.edu\nStudent,B,c@example.edu\n";
    let (_, lines) = import(
        export,
        &["Student A_1_assignsubmission_file/echo.py", "Student B_2_assignsubmission_file/echo.py"],
    );
    assert_eq!(lines, ["First name,Last name,Email address,Lab 1", "Student,A,a@example.edu,1"]);
    assert!(Roster::parse(b"student,passed").unwrap_err().contains("an export of a class"));
}

#[test]
fn an_export_from_a_spreadsheet_gives_the_same_import_or_names_its_damage() {
    let export = "LAB 1 (77),SECTION,id,student\n10,,,Points\u{a0}Possible\n,S,101.0,A\n";
    let (_, lines) = import(export, &["a_101_501_echo.py"]);
    assert_eq!(lines, ["Student,ID,Section,LAB 1 (77)", "Points Possible,,,10", "A,101,S,5"]);
    for (right, wrong, cause) in
        [("101.0", "", "no student"), ("101.0", "1.01E+14", "the ID"), ("Points", "", "is missing")]
    {
        assert!(
            Roster::parse(export.replace(right, wrong).as_bytes()).unwrap_err().contains(cause),
            "{cause}"
        );
    }
}

#[test]
fn moodle_gets_its_own_spelling_of_the_headings() {
    let export = "IDENTIFIER,FULL NAME,GRADE,MAXIMUM GRADE,LAST MODIFIED （GRADE）\nParticipant 13,A,,10,-\n";
    let (_, lines) = import(export, &["A_13_assignsubmission_file/echo.py"]);
    assert_eq!(
        lines,
        ["Identifier,Full name,Maximum grade,Last modified (grade),Grade", "Participant 13,A,10,-,5"]
    );
}
