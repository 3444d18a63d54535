//! A hand-in that is large, deep or packed costs only its own row.

use crate::archives::{gzip, tar};
use crate::{ECHO, book, hand_ins, rows, zip, zipped};
use grading::{Upload, UploadedFile};
use std::io::Cursor;

#[test]
fn the_usual_archives_are_read_and_the_others_are_named() {
    let deep = (0..3).fold(zip(&[("echo.py", "4")]), |inner, _| zip(&[("inner.zip", inner)]));
    let files = [
        ("a.tar", tar(&[("echo.py", "1")])),
        ("b.tar.gz", gzip(&tar(&[("./lab/echo.py", "2")]))),
        ("c.7z", b"7z".to_vec()),
        ("d.zip", deep),
    ];
    assert_eq!(rows(&zipped(&files)), ["a: 1", "b: 2", "c: -", "d: -"]);
    let hand_ins = hand_ins(&zipped(&files));
    assert!(
        hand_ins[2].notes[0].contains("unpack this archive")
            && hand_ins[3].notes[0].contains("inside two others")
    );
}

#[test]
fn each_student_has_a_budget_of_their_own() {
    let sized =
        |path: String, size| UploadedFile::new(&format!("class/{path}"), size, || Ok(Cursor::new("x")));
    let mut files = Vec::from(["a", "b", "c", "d"].map(|student| sized(format!("{student}/echo.py"), 1)));
    for number in 0..28 {
        files.push(sized(format!("a/data{number}.py"), 9_900_000));
        files.push(sized(format!("b/data{number}.json"), 9_900_000));
        files.push(sized(format!("c/video{number}.bin"), 1 << 40));
    }
    let upload = Upload { folders: vec![("class".to_owned(), files)], ..Upload::default() };
    assert_eq!(rows(&upload), ["a: x", "b: -", "c: x", "d: x"]);
    let hand_ins = hand_ins(&upload);
    assert!(
        hand_ins[0].notes[1].contains("the limit is 256 kB")
            && hand_ins[1].notes[0].contains("more than 100 MB")
    );
}

#[test]
fn a_task_that_has_not_run_gets_no_point_on_gradescope() {
    let results = book(&zipped(&[("echo.py", "x")]), &[ECHO], None).to_gradescope();
    assert!(results.contains(r#""score": 0"#) && results.contains("ran out"), "{results}");
}
