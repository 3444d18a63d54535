//! Tests which program each student's row gets. No program runs here; the command line's tests do that.

#![cfg(test)]

mod archives;
mod classes;
mod columns;
mod doubts;
mod generated;
mod limits;
mod matching;
mod present_grades;
mod rosters;

use grading::{Grade, GradeFailure, Gradebook, GradedTask, HandIn, Roster, Upload, UploadedFile};

const ECHO: &str = "01-messages/echo";
const CALL: &str = "01-messages/call";

fn zip(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Vec<u8> {
    let files: Vec<_> =
        files.iter().map(|(name, bytes)| (name.as_ref().to_owned(), bytes.as_ref().to_vec())).collect();
    publish::zip(&files, 1).unwrap()
}

fn zipped(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Upload {
    Upload { files: vec![UploadedFile::of_bytes("class.zip", zip(files))], ..Upload::default() }
}

fn book(upload: &Upload, ids: &[&str], roster: Option<&Roster>) -> Gradebook {
    let graded = |id: &&str| {
        GradedTask::new(&tracks::Task { id: (*id).to_owned(), ..Default::default() }, None).unwrap()
    };
    Gradebook::new(ids.iter().map(graded).collect(), &[], upload, roster).unwrap()
}

fn hand_ins(upload: &Upload) -> Vec<HandIn> {
    book(upload, &[ECHO], None).rows.into_iter().map(|row| row.hand_in).collect()
}

/// Returns `STUDENT (ID): PROGRAM` for each row.
fn rows(upload: &Upload) -> Vec<String> {
    let row = |hand_in: &HandIn| {
        format!("{}: {}", hand_in.label(), hand_in.programs.get(ECHO).map_or("-", String::as_str))
    };
    hand_ins(upload).iter().map(row).collect()
}

fn saved(student: &str, program: &str) -> String {
    let tasks = serde_json::json!({ ECHO: { "program": { "current": program } } });
    serde_json::json!({ "format": "netsplit-backup", "version": 1, "student": student, "tasks": tasks })
        .to_string()
}

const CANVAS: &str = "Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (501)\nPoints Possible,,,,,10.00\n\
    \"Lee, Ann\",101,900001,alee,A,\n\"Ray, Bob\",102,900002,bray,A,\n";
const WORKSHEET: &str = "Identifier,Full name,Status,Group,Maximum grade,Last modified (grade)\n\
    Participant 11,Ann Lee,Submitted,Red,100.00,-\nParticipant 12,Bob Ray,Submitted,Red,100.00,-\n\
    Participant 13,Cy Fox,Submitted,Blue,100.00,-\n";

struct ImportedClass {
    /// The first cell and the grade of each student in the import.
    grades: Vec<String>,
    /// The label and the note of each row that is left out.
    left_out: String,
}

/// A program fails if it begins with `wrong`, and has no verdict if it is `slow`.
fn import(export: &str, files: &[(impl AsRef<str>, impl AsRef<[u8]>)], tasks: &[&str]) -> ImportedClass {
    let roster = Roster::parse(export.as_bytes()).unwrap();
    let mut book = book(&zipped(files), tasks, Some(&roster));
    for cell in book.waiting() {
        let program = book.program(cell);
        let has_verdict = program.starts_with("wrong");
        let failure = (has_verdict || program == "slow")
            .then(|| GradeFailure { has_verdict, ..GradeFailure::without_run("") });
        book.rows[cell.row].grades[cell.column] = Grade::Judged(Vec::from_iter(failure));
    }
    let column = roster.column(&roster.default_column("Lab 1"), tasks.len()).unwrap();
    let csv = roster.to_csv(&book, &column).replace('"', "");
    let lines = csv.lines().skip(1).filter(|line| !line.starts_with("Points"));
    let grade =
        |line: &str| format!("{}: {}", line.split_once(',').unwrap().0, line.rsplit_once(',').unwrap().1);
    let notes = book
        .rows
        .iter()
        .filter_map(|row| Some(format!("{}: {}\n", row.hand_in.label(), book.left_out_note(row)?)));
    ImportedClass { grades: lines.map(grade).collect(), left_out: notes.collect() }
}

impl ImportedClass {
    #[track_caller]
    fn expect(&self, grades: &[&str], reason: &str) {
        assert_eq!(self.grades, grades, "{reason}: {}", self.left_out);
        assert!(self.left_out.contains(reason), "{reason}: {}", self.left_out);
    }

    #[track_caller]
    fn expect_whole(&self, grades: &[&str]) {
        assert_eq!(self.left_out, "");
        assert_eq!(self.grades, grades);
    }
}
