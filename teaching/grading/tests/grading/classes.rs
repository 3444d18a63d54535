//! Students, attempts and programs in classes as they really arrive.

use crate::{CALL, ECHO, book, hand_ins, rows, saved, zip, zipped};
use grading::{Upload, UploadedFile, named_tasks};

/// The text of each file is its position.
fn numbered(paths: &[&str]) -> Upload {
    zipped(&Vec::from_iter(paths.iter().enumerate().map(|(index, path)| (path, index.to_string()))))
}

const CLASSES: &[(&[&str], &[&str])] = &[
    (&["a_101_5001_echo.py", "a_101_5090_main.py"], &["a (101): 1"]),
    (&["a_101_5001_echo.py", "a_LATE_202_5002_echo-1.py"], &["a (101): 0", "a (202): 1"]),
    (&["team_a_303_7004_echo.py", "team_1_304_7005_echo.py"], &["team_1 (304): 1", "team_a (303): 0"]),
    (&["anon_12345_5004_echo.py", "LATE_anon_mN2pW_5003_echo.py"], &["anon_12345: 0", "anon_mN2pW: 1"]),
    (&["Participant_13_assignsubmission_file/echo.py"], &["Participant 13: 0"]),
    (
        &["Lab_1_a_attempt_2026-03-01-10-00-00_echo.py", "Lab_1_a_attempt_2026-03-02-10-00-00_report.pdf"],
        &["a: -"],
    ),
    (&["a_b@example.edu_10_handin.py", "a_b@example.edu_9_echo.py"], &["a_b@example.edu: 0"]),
    (
        &[
            "Lab/grades.csv",
            "Lab/B, A(user)/Submission attachment(s)/echo.py",
            "Lab/B, C(other)/timestamp.txt",
        ],
        &["B, A (user): 1", "B, C (other): -"],
    ),
    (
        &["one/a_1_101_echo.py", "one/b_2_102_echo.py", "two/a_1_201_echo-1.py", "two/b_2_102_echo.py"],
        &["a (1): 2", "b (2): 1"],
    ),
    (&["a_101_5001_echo.py", "a_101_5002_main.py"], &["a (101): 0"]),
    (&["a/v1/echo.py", "a/v2/final.py"], &["a: 1"]),
    (&["a/echo.py"], &["a: 0"]),
    (&["a/src/main.py", "a/tests/test_echo.py"], &["a: 0"]),
    (&["a/echo.py", "b/.gitignore", "syllabus.pdf"], &["a: 0", "b: -"]),
    (&["a/main.py", "a/test_echo.py", "b/main.py", "b/echo_old.py"], &["a: 0", "b: 2"]),
    (&["a/old/echo.py", "a/main.py", "b/v1/echo.py", "b/v2/main.py"], &["a: 1", "b: 3"]),
    (&["a/main.py", "a/env/pyvenv.cfg", "a/env/bin/echo.py", "test/echo.py"], &["a: 0", "test: 3"]),
    (&["a-echo.py", "a-echo (2).py", "b-echo.py"], &["a: 1", "b: 2"]),
    (&["a/lab_2026_101_echo.py", "b/lab_2026_101_echo.py"], &["a: 0", "b: 1"]),
];

#[test]
fn each_student_gets_one_row_with_the_latest_program() {
    for (paths, expected) in CLASSES {
        assert_eq!(rows(&numbered(paths)), *expected, "{paths:?}");
    }
}

#[test]
fn a_starter_gets_its_own_row_only_if_the_teacher_has_chosen_it() {
    for folder in ["", "course/double/"] {
        let file = |name: &str| UploadedFile::of_bytes(&format!("{folder}{name}.py"), name.into());
        let chosen = Upload { files: vec![file("solution"), file("starter")], ..Upload::default() };
        assert_eq!(rows(&chosen), ["solution: solution", "starter: starter"]);
    }
    assert_eq!(rows(&numbered(&["a/solution.py", "a/starter.py"])), ["a: 0"]);
}

#[test]
fn a_row_names_its_files_and_the_programs_that_compete() {
    let hand_in = hand_ins(&numbered(&["a/main.py", "a/echo.py", "a/test_echo.py", "b/echo.py"])).remove(0);
    assert_eq!(hand_in.files, ["class.zip/a/echo.py"]);
    assert_eq!(hand_in.skipped, ["class.zip/a/main.py", "class.zip/a/test_echo.py"]);
    assert_eq!(
        hand_in.notes,
        ["Several files could be the program for echo. Graded: a/echo.py. Skipped: a/main.py."]
    );
}

#[test]
fn an_older_file_never_replaces_one_that_is_unreadable_or_missing() {
    let files: [(&str, &[u8]); 4] = [
        ("a/echo.py", b"# caf\xe9"),
        ("a/echo_old.py", b"old"),
        ("b@example.edu_1_helper.py", b"old"),
        ("b@example.edu_2_main.py", b"import helper"),
    ];
    assert_eq!(rows(&zipped(&files)), ["a: -", "b@example.edu: import helper"]);
}

#[test]
fn the_platforms_own_lists_name_the_students() {
    let list = "---\nsubmission_1:\n  :submitters:\n  - :name: Student A\n    :sid: '97'\n  - :name: 'Student ''B'''\n    :sid:\n    \
                :email: b@example.edu\n  :history:\n  - :submitters:\n    - :name: Student C\n";
    let gradescope = [("export/submission_metadata.yml", list), ("export/submission_1/echo.py", "1")];
    assert_eq!(rows(&zipped(&gradescope)), ["Student 'B' (b@example.edu): 1", "Student A (97): 1"]);
    let blackboard = [
        ("My_Lab_s_a_attempt_2026-03-01-10-00-00.txt", "Name: Student A (s_a)\r\n"),
        ("My_Lab_s_a_attempt_2026-03-01-10-00-00_echo.py", "1"),
    ];
    assert_eq!(rows(&zipped(&blackboard)), ["s_a: 1"]);
}

#[test]
fn no_name_inside_a_hand_in_reaches_another_row() {
    let files = [
        ("a_1_101_echo.py", b"own".to_vec()),
        ("b_2_102_work.zip", zip(&[("a_1_999_echo.py", "forged")])),
        ("c_3_103_work.json", saved("a", "typed").into()),
    ];
    assert_eq!(rows(&zipped(&files)), ["a (1): own", "b (2): forged", "c (3): typed"]);
    assert_eq!(
        hand_ins(&zipped(&files))[2].notes,
        ["c_3_103_work.json: this file was saved under the name a."]
    );
}

#[test]
fn imports_reach_the_folders_above_but_no_other_student() {
    let files =
        [("a/echo/main.py", "import common, b.secret"), ("a/common.py", "own"), ("b/secret.py", "other")];
    assert_eq!(rows(&zipped(&files))[0], "a: import common, b.secret\n# file: ../common.py\nown\n");
}

#[test]
fn the_files_of_one_student_import_each_other() {
    for is_one_student in [true, false] {
        let upload = Upload { is_one_student, ..zipped(&[("echo.py", "import util"), ("util.py", "x")]) };
        let rows = book(&upload, &[ECHO, CALL], None).rows;
        assert_eq!((rows.len(), rows[0].hand_in.files.len(), rows[0].hand_in.notes.len()), (1, 2, 0));
    }
}

#[test]
fn hand_ins_and_file_names_give_the_tasks() {
    let course = [ECHO, CALL, "projects/broadcast"];
    let named = |files: &[(&str, &str)]| named_tasks(&zipped(files), &course).unwrap();
    assert_eq!(
        named(&[("a/call.py", "import broadcast"), ("a/broadcast.py", ""), ("b/echo.py", "")]),
        [ECHO, CALL]
    );
    assert_eq!(named(&["a/echo.py", "b/echo.py", "c/echo.py", "c/call.py"].map(|path| (path, ""))), [ECHO]);
    let with_stage =
        saved("a", "").replacen('{', r#"{"assigned": ["projects/broadcast?stage=2", "gone/task"],"#, 1);
    assert_eq!(named(&[("a.json", &with_stage)]), ["projects/broadcast?stage=2"]);
    assert_eq!(named(&[("a.json", &saved("a", ""))]), [ECHO]);
    let with_stray = [("a.json", &*with_stage), ("b.json", &saved("b", "")), ("c.json", &saved("c", ""))];
    assert_eq!(named(&with_stray), [ECHO]);
}

#[test]
fn a_hand_in_of_release_0_3_gives_its_tasks_and_programs() {
    let upload = zipped(&[("work.json", include_str!("hand-in-ee4c9253.json"))]);
    let tasks = [ECHO, "projects/broadcast"];
    assert_eq!(named_tasks(&upload, &[ECHO, CALL, tasks[1]]).unwrap(), tasks);
    let hand_in = &book(&upload, &tasks, None).rows[0].hand_in;
    assert_eq!(hand_in.student, "Student A");
    for task in tasks {
        assert_eq!(hand_in.programs[task], format!("print(\"{task}\")\n"));
    }
}
