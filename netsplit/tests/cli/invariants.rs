//! Tests the file `invariants.py` beside a program.

use crate::UserFolder;

const PROGRAM: &str = r#"from sim import node, reply
count = 0

@node.on("generate")
def generate(msg):
    global count
    count += 1
    reply(msg, {"type": "generate_ok", "id": f"{node.id}-{count}"})"#;

const BELOW_TWO: &str =
    "\u{FEFF}from sim import invariant\r\n@invariant\r\ndef small(node):\r\n    assert node.count < 2\r\n";

const RUN: &str = "run projects/unique-ids --stage 2 student/my_generator.py";

fn with_invariants(test: &str, invariants: &str) -> UserFolder {
    let folder = UserFolder::empty(test);
    folder.write("student/my_generator.py", PROGRAM);
    folder.write("student/invariants.py", invariants);
    folder
}

#[test]
fn a_broken_invariant_is_shown_but_fails_only_a_hunt() {
    let folder = with_invariants("invariant-broken", BELOW_TWO);
    folder.expect(RUN, 0, "count  1 → 2");
    assert_eq!(folder.json(&format!("{RUN} --json"), 0)["runs"][0]["broken_invariant"]["name"], "small");
    folder.expect(&format!("{RUN} --story"), 0, "This step breaks the invariant.");
    folder.expect(&format!("{RUN} --hunt"), 1, "an invariant is already broken");
}

#[test]
fn a_syntax_error_is_a_note_with_its_line_and_leaves_other_stories_whole() {
    let folder = with_invariants("invariant-syntax", &BELOW_TWO.replace("(node):", "(node)"));
    folder.expect(RUN, 0, "invariants.py:3");
    folder.write("student/my_generator.py", PROGRAM.replace("+= 1", "+= {}[0]"));
    folder.expect(&format!("{RUN} --story"), 1, "Read these lines first");
}

#[test]
fn a_grade_ignores_invariants_in_a_file_and_in_a_program() {
    let folder = UserFolder::empty("invariant-grade");
    folder.write("class/first/my_long_named_generator.py", PROGRAM);
    folder.write("class/first/invariants.py", BELOW_TWO);
    folder.write("class/second/main.py", protocol::join_files(PROGRAM, [("invariants.py", BELOW_TWO)]));
    folder.run("grade class --task projects/unique-ids:2 --hunt --budget 5k", 0);
}
