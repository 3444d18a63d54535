//! Tests guided tasks on the command line. Most tests add one defect to the task of `netsplit new --parts`, which `verify` must name.

use crate::{COURSE, UserFolder, checkout_file, echo_solution};
use tracks::{FileTree, PLACEHOLDER};

const TASK: &str = "tracks/01-mine/double";

fn with_guided_task(test: &str) -> UserFolder {
    let folder = UserFolder::empty(test);
    folder.run("new 01-mine/double --parts", 0);
    for path in FileTree::Folder(folder.0.clone()).paths().unwrap() {
        folder.write(&path, folder.read(&path).replace(PLACEHOLDER, "Written"));
    }
    folder.expect("verify double --bless", 0, "1 passed, 0 failed");
    folder
}

/// Replaces a text in a file of the task, and restores the file afterwards.
#[track_caller]
fn expect_problem(folder: &UserFolder, file: &str, [old, new]: [&str; 2], problem: &str) {
    let path = format!("{TASK}/{file}");
    let text = folder.read(&path);
    assert!(text.contains(old), "{file} lacks {old}");
    folder.write(&path, text.replacen(old, new, 1));
    folder.expect("verify double --seeds 1", 1, problem);
    folder.write(&path, text);
}

#[test]
fn verify_names_each_flaw_in_the_text_of_a_part() {
    let folder = with_guided_task("parts-text");
    let long = format!("{}\n\n> ", "word. ".repeat(80));
    for (edit, problem) in [
        (["> ", ""], "lesson.md:5: this part has no rule"),
        (["> ", &long], "words before its rule, but the limit is 80"),
        (["- [ ]", "- [x]"], "this part's question has 2 right answers"),
        (["?**", "?"], "this part has choices, but no question"),
        (["; trap: adds-one at 1", ""], "this part has a question, but no run that shows the answer"),
        (["trap:", "trip:"], "unknown field \"trip: adds-one at 1\""),
        (["at 1", "at 1 until 1"], "unknown field \"trap: adds-one at 1 until 1\""),
        (["adds-one", "adds-two"], "the trap adds-two is not in mistakes/"),
        (["goal: isolated", "goal: isolatet"], "goal names isolatet, which is no scenario"),
        (["part_one", "part_one; ours: triple"], "`ours` names triple, which the learner doesn't write"),
        (["goal: part_one", "goal: isolated"], "Run skips the scenario part_one, and no part has it"),
    ] {
        expect_problem(&folder, "lesson.md", edit, problem);
    }
    let late = "@scenario(\"Late\", checks=[\"doubled\"])\nasync def late():\n    pass\n";
    let end = "happened(operations=1)\n";
    expect_problem(
        &folder,
        "scenarios.py",
        [end, &format!("{end}\n\n{late}")],
        "`late` follows a scenario of a part",
    );
}

#[test]
fn verify_names_a_missing_attempt() {
    let folder = with_guided_task("parts-no-attempt");
    std::fs::remove_file(folder.0.join(TASK).join("attempts/1.py")).unwrap();
    folder.expect("verify double", 1, "In part 1, attempts/1.py is missing");
    folder.expect(&format!("run double {TASK}/solution.py --part 1"), 0, "1 passed");
}

#[test]
fn verify_proves_that_goals_traps_and_attempts_fit_together() {
    let folder = with_guided_task("parts-runs");
    let wrong = "msg[\"body\"][\"value\"] + 1";
    let right = "2 * msg[\"body\"][\"value\"]";
    for (file, edit, problem) in [
        ("scenarios.py", ["happened(operations=1)", "happened(operations=2)"], "part_one"),
        (
            "lesson.md",
            ["part_one", "part_one; ours: double"],
            "In part 1, the starter already meets the goal",
        ),
        (
            "lesson.md",
            ["goal: isolated", "goal: part_one"],
            "In part 2, the trap mistakes/adds-one.py passes part_one",
        ),
        (
            "lesson.md",
            ["adds-one", "wrong-value"],
            "must pass all earlier parts, but fails part 1 in part_one",
        ),
        ("lesson.md", ["at 1 ", "at 99000 "], "the trap's run is over by 99000 ms"),
        ("scenarios.py", ["\"], seeds=1", "\", \"quick\"], seeds=1"], "quick"),
        ("attempts/1.py", [wrong, right], "In part 2, attempts/1.py already meets the goal"),
        ("attempts/1.py", [wrong, "7"], "In part 1, attempts/1.py must meet the goal"),
    ] {
        expect_problem(&folder, file, edit, problem);
    }
    folder.write(
        "tests/data/right_programs/01-mine/double/odd.py",
        folder.read(&format!("{TASK}/attempts/1.py")),
    );
    folder.expect("verify double", 1, "In part 2, the goal refuses right_programs/01-mine/double/odd.py");
}

#[test]
fn a_new_guided_task_can_be_drawn() {
    with_guided_task("parts-new-picture").expect("draw double --parts", 0, "double_ok from n1");
}

#[test]
fn a_paused_picture_must_be_up_to_date() {
    let folder = with_guided_task("parts-picture");
    let settings = format!("{TASK}/task.toml");
    folder.write(
        &settings,
        folder.read(&settings).replace("drawing.messages", "request_pictures.correlation_ids"),
    );
    folder.run("verify double --bless", 0);
    expect_problem(
        &folder,
        "lesson.md",
        ["at 1 ", "at 1000 "],
        "The figure part-2 differs from figures.json",
    );
}

#[test]
fn only_a_task_with_parts_skips_scenarios() {
    let folder = with_guided_task("parts-skipped");
    let run = format!("run double {TASK}/solution.py");
    folder.expect(&run, 0, "1 passed");
    folder.expect(&format!("{run} --part 1"), 0, "part_one");
    folder.expect(&format!("{run} --part 3"), 2, "has the parts 1 to 2");
    folder.write(
        &format!("{TASK}/lesson.md"),
        "# Double\n\n## Idea\n<!-- goal: explain it -->\n\n> A quote.\n",
    );
    folder.expect(&run, 0, "2 passed");
}

#[test]
fn draw_shows_each_question_and_the_failure_after_it() {
    let text = UserFolder::empty("parts-draw").run("draw request-vote --parts", 0);
    let (pause, failure) = text.split_once("n1 and n2 both lead term 1").unwrap();
    assert!(pause.contains("How many leaders") && !pause.contains("n2 (leader"), "{text}");
    assert!(failure.contains("n2 (leader"), "{text}");
}

#[test]
fn a_guided_task_without_hints_still_names_a_known_mistake() {
    let folder = UserFolder::empty("parts-nudge");
    folder.write(
        "mine.py",
        checkout_file("tracks/01-messages/echo/attempts/1.py").replace(
            "def receive(text):",
            "def receive(text):\n    if 'echo_ok' in text or 'chat' in text:\n        return",
        ),
    );
    folder.expect("run echo mine.py", 1, "The fix: Copy the request's `msg_id`.");
    folder.write("mine.py", echo_solution());
    assert!(!folder.run("run echo mine.py", 0).contains("part_"));
}

#[test]
fn each_guided_task_of_the_course_has_an_attempt_between_any_two_parts() {
    let guided = Vec::from_iter(
        netsplit::course::tasks(&COURSE).filter_map(|task| Some((task, task.guided_lesson()?))),
    );
    assert!(!guided.is_empty());
    for (task, lesson) in guided {
        for part in 1..lesson.parts.len() {
            assert!(
                task.attempts.iter().any(|attempt| attempt.part == part),
                "{}/attempts/{part}.py",
                task.id
            );
        }
    }
}

#[test]
fn a_trap_plays_until_its_stated_time_or_else_its_next_failure() {
    let drawn = UserFolder::empty("parts-until").run("draw commit-index --parts", 0);
    for stop in ["in figure_8, at 168 ms: n1 leads", "in part_stale_tail, at 218 ms: At index 12"] {
        assert!(drawn.contains(stop), "{drawn}");
    }
}
