//! Tests the file that `grade` writes for Canvas, and what the command says about it.

use crate::{UserFolder, echo_solution};

const EXPORT: &str = "Student,ID,Section,Lab (400),Lab (401),Echo (501)\nPoints Possible,,,5,0,10\nA,1,S\nB,2,S\nC,3,S\nD,4,S\n";
const GRADE: &str = "grade class --task echo --seeds 1 --roster export.csv";

fn with_class(test: &str) -> UserFolder {
    let folder = UserFolder::empty(test);
    folder.write("export.csv", EXPORT);
    folder.write("class/a_1_101_echo.py", echo_solution());
    folder
}

#[test]
fn a_wrong_program_gets_no_points_and_an_unreadable_one_no_grade() {
    let folder = with_class("import-sure");
    folder.write("class/b_2_102_echo.py", "pass");
    folder.write("class/c_3_103_echo.py", "def broken(:");
    folder.write("class/d_4_104_work.7z", "7z");
    let output = folder.command(&format!("{GRADE} --roster-csv - --column echo")).output().unwrap();
    let import = String::from_utf8(output.stdout).unwrap();
    assert_eq!(
        import,
        "Student,ID,Section,Echo (501)\r\nPoints Possible,,,10\r\nA,1,S,10\r\nB,2,S,0\r\nC,3,S,0\r\n"
    );
    let notes = String::from_utf8(output.stderr).unwrap();
    assert!(notes.contains("D (4): Left out of the import. d_4_104_work.7z can't be read"), "{notes}");
    assert!(notes.contains("3 grades in the column \"Echo (501)\", out of 10 points."), "{notes}");
}

#[test]
fn an_excused_student_and_a_changed_grade_are_named() {
    let folder = with_class("import-excused");
    folder.write("export.csv", EXPORT.replace("A,1,S\nB,2,S", "A,1,S,,,7.50\nB,2,S,,,EX"));
    folder.write("class/b_2_102_echo.py", "pass");
    let text = folder.run(&format!("{GRADE} --roster-csv import.csv --column echo"), 1);
    assert!(folder.read("import.csv").ends_with("Possible,,,10\r\nA,1,S,10\r\n"));
    for part in [
        "from 7.50 to 10",
        "B (2): Left out of the import. The student is excused",
        "changes 1 existing grade.",
    ] {
        assert!(text.contains(part), "{text}");
    }
}

#[test]
fn a_program_that_the_clock_stops_gets_no_grade() {
    let folder = with_class("import-stuck");
    folder.write("class/a_1_101_echo.py", "while True:\n    x = 7 ** 30_000_000");
    folder.expect(&format!("{GRADE} --roster-csv import.csv --timeout 1"), 1, "without a verdict");
    assert!(folder.read("import.csv").ends_with("Points Possible,,,1\r\n"));
}

#[test]
fn an_unclear_column_gives_the_choices_and_no_file() {
    let folder = with_class("import-column");
    let grade = format!("{GRADE} --roster-csv import.csv");
    folder.expect(&format!("{grade} --column Lab"), 2, "--column 'Lab (400)'\n  --column 'Echo (501)'");
    assert!(!folder.0.join("import.csv").exists());
    folder.expect(&format!("{grade} --new-column =1+1"), 1, "a new column \"=1+1\", out of 1 point.");
    assert!(folder.read("import.csv").starts_with("Student,ID,Section,'=1+1\r\n"));
}

#[test]
fn no_output_replaces_an_input_or_another_output() {
    let folder = with_class("import-clash");
    for flags in ["--csv export.csv", "--roster-csv class/../export.csv", "--csv a.csv --roster-csv ./a.csv"]
    {
        folder.expect(&format!("{GRADE} {flags}"), 2, "Name another file");
    }
    assert_eq!(folder.read("export.csv"), EXPORT);
    folder.write("link.txt", crate::grade::LINK);
    folder.expect("grade class --assignment link.txt --csv link.txt", 2, "Name another file");
}

#[test]
fn a_damaged_class_gives_no_grades() {
    let folder = UserFolder::empty("import-damaged");
    folder.write("class.zip", "PK");
    folder.expect("grade class.zip --task echo", 2, "class.zip: this archive is damaged");
}
