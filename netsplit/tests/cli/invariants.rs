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
#[ignore = "slow: ./dev test --all runs it"]
fn a_broken_invariant_is_shown_but_fails_only_a_hunt() {
    let folder = with_invariants("invariant-broken", BELOW_TWO);
    folder.expect(RUN, 0, "count  1 → 2");
    assert_eq!(folder.json(&format!("{RUN} --json"), 0)["runs"][0]["broken_invariant"]["name"], "small");
    folder.expect(&format!("{RUN} --story"), 0, "This step breaks the invariant.");
    folder.expect(&format!("{RUN} --hunt"), 1, "an invariant is already broken");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_syntax_error_is_a_note_with_its_line_and_leaves_other_stories_whole() {
    let folder = with_invariants("invariant-syntax", &BELOW_TWO.replace("(node):", "(node)"));
    folder.expect(RUN, 0, "invariants.py:3");
    folder.write("student/my_generator.py", PROGRAM.replace("+= 1", "+= {}[0]"));
    folder.expect(&format!("{RUN} --story"), 1, "Read these lines first");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_grade_ignores_invariants_in_a_file_and_in_a_program() {
    let folder = UserFolder::empty("invariant-grade");
    folder.write("class/first/my_long_named_generator.py", PROGRAM);
    folder.write("class/first/invariants.py", BELOW_TWO);
    folder.write("class/second/main.py", worker_api::join_files(PROGRAM, [("invariants.py", BELOW_TWO)]));
    folder.write("class/third/my_long_named_generator.py", PROGRAM);
    folder.write("class/third/invariants.py", b"# caf\xe9");
    let long = "count = {}\n".repeat(25_000);
    folder.write("class/fourth/main.py", worker_api::join_files(PROGRAM, [("invariants.py", &*long)]));
    folder.run("grade class --task projects/unique-ids:2 --hunt --budget 5k", 0);
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn invariants_that_hold_are_listed_and_take_no_memory_from_the_nodes() {
    // Together, the two texts exceed the 256 MB of a run.
    let invariants = BELOW_TWO.replace("< 2", ">= 0") + "kept = 'y' * 110_000_000";
    let folder = with_invariants("invariant-memory", &invariants);
    folder.write("student/my_generator.py", format!("{PROGRAM}\nbig = 'x' * 170_000_000"));
    folder.expect(&format!("{RUN} --scenario one_node --seed 1"), 0, "1 invariant held over");
}

#[test]
fn another_encoding_gives_a_note_and_other_line_ends_hide_no_file() {
    let folder = with_invariants("invariant-encoding", "");
    folder.write("student/invariants.py", b"# caf\xe9");
    folder.expect(RUN, 0, "Save the file as UTF-8");
    let joined = worker_api::join_files(PROGRAM, [("invariants.py", BELOW_TWO)]);
    folder.write("student/my_generator.py", joined.replace('\n', "\r"));
    folder.expect(RUN, 0, "broke the invariant small");
}
