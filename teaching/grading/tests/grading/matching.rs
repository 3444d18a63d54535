//! The students and groups to whom the grades of a hand-in go.

use crate::{CANVAS, ECHO, ImportedClass, WORKSHEET, import, saved};

fn passing(export: &str, paths: &[&str]) -> ImportedClass {
    import(export, &Vec::from_iter(paths.iter().map(|path| (path, "right"))), &[ECHO])
}

/// The first folder has a right program, and the second a wrong one.
fn moodle(export: &str, folders: [&str; 2]) -> ImportedClass {
    let [first, second] = folders.map(|folder| format!("{folder}_assignsubmission_file/echo.py"));
    import(export, &[(first, "right"), (second, "wrong")], &[ECHO])
}

#[test]
fn all_members_get_their_groups_grade_whatever_its_number() {
    let grades = ["Participant 11: 100", "Participant 12: 100", "Participant 13: 0"];
    moodle(WORKSHEET, ["Red_41", "Blue_42"]).expect_whole(&grades);
    moodle(WORKSHEET, ["Red_13", "Blue_12"]).expect_whole(&grades);
    moodle(&WORKSHEET.replace("Red", "R&D_1"), ["RD 1_13", "Blue_12"]).expect_whole(&grades);
    moodle(&WORKSHEET.replace("Red", "1.2").replace("Blue", "2.1"), ["1.2_13", "2.1_12"])
        .expect_whole(&grades);
}

#[test]
fn a_members_own_folder_counts_only_for_that_member() {
    for folder in ["Ann Lee_11", "Red-Ann Lee_11", "Participant_11"] {
        let grades = ["Participant 11: 100", "Participant 13: 0"];
        moodle(WORKSHEET, [folder, "Cy Fox_13"]).expect(&grades, "No hand-in");
    }
}

#[test]
fn an_unclear_group_gets_no_grade() {
    for (old, new, folders, reason) in [
        ("Group", "Other", ["Red_13", "Blue_12"], "this ID for Cy Fox"),
        ("Blue", "Red", ["Red_41", "Red_42"], "2 hand-ins"),
        ("Blue", "Red:", ["Red_41", "Other_42"], "Several groups"),
        ("Submitted,Blue", "No submission,Red", ["Red_41", "Other_42"], "has no submission"),
        ("Red", "Cy Fox", ["Cy Fox_13", "Other_42"], "a student and a group"),
        ("Red", "Default group", ["Default group", "Other_42"], "not in exactly one group"),
    ] {
        moodle(&WORKSHEET.replace(old, new), folders).expect(&[], reason);
    }
}

#[test]
fn an_id_counts_only_with_its_name() {
    for name in ["red", "lee", "leeanna", "raybob", "anon"] {
        let paths = [&format!("{name}_101_701_echo.py"), "raybob_102_702_echo.py"];
        passing(CANVAS, &paths).expect(&["Ray: 10"], "this ID for Lee, Ann");
    }
    passing(CANVAS, &["leeann_999_701_echo.py"]).expect(&[], "No student in the export has this ID");
    passing(CANVAS, &["Lab_101_attempt_2026-03-01-10-00-00_echo.py"]).expect(&[], "this ID for Lee, Ann");
}

#[test]
fn canvas_may_join_the_words_of_a_name() {
    for (name, joined) in
        [("Ann Mary O'Dell-Lee", "odellleeannmary"), ("Zoë Ray", "rayzoe\u{308}"), ("李 明", "李明")]
    {
        let export = format!("Student,ID,Section\n{name},101,A\n");
        passing(&export, &[&format!("{joined}_LATE_101_701_echo.py")]).expect_whole(&[&format!("{name}: 1")]);
    }
}

#[test]
fn gradescopes_ids_are_found_among_the_logins() {
    let with_id = |export, id| {
        let list = format!("submission_1:\n  :submitters:\n  - :name: Ann Lee\n    :sid: '{id}'\n");
        import(export, &[("submission_metadata.yml", &*list), ("submission_1/echo.py", "right")], &[ECHO])
    };
    for id in ["900001", "ALEE", "ann@example.org"] {
        assert_eq!(with_id(CANVAS, id).grades, ["Lee: 10"]);
    }
    with_id(CANVAS, "900002").expect(&[], "this ID for Ray, Bob");
    assert_eq!(with_id(WORKSHEET, "12").grades, ["Participant 11: 100"]);
}

#[test]
fn apostrophes_and_the_encoding_of_accents_do_not_matter() {
    let export =
        "First name,Last name,ID number,Email address\nAnn,O'Dell,12,a@x\nZoë,Ray,11,b@x\nZoe,Ray,,c@x\n";
    moodle(export, ["Ann ODell_11", "Zoe\u{308} Ray_12"]).expect(&["Ann: 1", "Zoë: 0"], "Zoe Ray (c@x)");
}

#[test]
fn students_whom_the_export_does_not_tell_apart_get_no_grade() {
    for (other, reason) in [("Ann,Lee,", "Several students"), ("Bob,Ray,a@x", "no unique ID")] {
        let export = format!("First name,Last name,Email address\nAnn,Lee,a@x\n{other}\n");
        passing(&export, &["Ann Lee/echo.py"]).expect(&[], reason);
    }
}

#[test]
fn a_student_with_two_possible_hand_ins_gets_no_grade() {
    for other in ["Ann Lee/echo.py", "red_101_701_echo.py", "alee-final.py", "alee-part2.7z"] {
        passing(CANVAS, &["alee.py", "bray.py", other]).expect(&["Ray: 10"], "2 hand-ins");
    }
    assert_eq!(passing(CANVAS, &["alee.py", "alee-report.pdf"]).grades, ["Lee: 10"]);
}

#[test]
fn a_file_that_a_classmate_has_saved_gives_no_grade() {
    let files = [
        ("leeann_101_701_a.json", saved("Bob Ray", "right")),
        ("raybob_102_702_b.json", saved("Bobby", "right")),
    ];
    import(CANVAS, &files, &[ECHO]).expect(&["Ray: 10"], "the name of Bob Ray");
}
