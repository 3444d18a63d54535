//! Tests `netsplit run`.

use crate::{UserFolder, checkout_file, echo_solution};

#[test]
fn a_program_runs_on_the_seeds_of_the_page_unless_one_is_named() {
    let folder = UserFolder::empty("seeds");
    folder.write("mine.py", echo_solution());
    let text = folder.run("run 01-messages/echo mine.py", 0);
    assert_eq!(text.matches("Seeds 2 and 3 pass too.").count(), 2, "{text}");
    assert!(text.ends_with("\n2 passed, 0 failed\n"), "{text}");
    let text = folder.run("run echo mine.py --seed 7 --scenario one_client", 0);
    assert!(
        text.contains("seed 7,") && !text.contains("too") && text.ends_with("1 passed, 0 failed\n"),
        "{text}"
    );
}

#[test]
fn the_solution_or_a_module_can_run_in_the_place_of_a_program() {
    let folder = UserFolder::empty("swap");
    folder.write("mine.py", "");
    folder.expect("run echo --swap solution", 0, "this run doesn't solve the task");
    folder.expect("run echo mine.py --swap echo", 0, "2 passed, 0 failed");
    folder.expect("run echo mine.py --mix solution", 1, "failed");
    folder.expect("run echo mine.py --mix raft", 2, "It offers: echo, solution.");
    folder.expect("run btree-insert mine.py --mix solution", 2, "no second node");
    folder.expect("run storm mine.py --swap solution", 2, "fault schedule");
}

#[test]
fn a_failure_on_a_later_seed_fails_the_run() {
    let folder = UserFolder::empty("later-seed");
    folder.run("new 01-mine/double", 0);
    let scenarios =
        folder.read("tracks/01-mine/double/scenarios.py").replace("scenario\n", "random, scenario\n");
    let draw = "    check(\"doubled\", False, f\"drew {random.randint(0, 10**9)}.\")\n";
    folder.write("tracks/01-mine/double/scenarios.py", scenarios.clone() + draw);
    let line = "run double tracks/01-mine/double/solution.py --json";
    let reason = folder.json(&format!("{line} --seed 3"), 1)["runs"][0]["checks"].to_string();
    let drawn = reason.split("drew ").nth(1).unwrap().split('.').next().unwrap();
    let unlucky = format!("    check(\"doubled\", random.randint(0, 10**9) != {drawn}, \"Unlucky.\")\n");
    folder.write("tracks/01-mine/double/scenarios.py", scenarios + &unlucky);
    assert_eq!(folder.json(line, 1)["runs"][0]["seed"], 3);
}

#[test]
fn a_trace_shows_a_long_printed_line_to_its_end() {
    let folder = UserFolder::empty("long-line");
    folder.write("mine.py", format!("print('-' * 1500, 'end')\n{}", echo_solution()));
    let line = format!("n1 logs: {} end", "-".repeat(1500));
    folder.expect("run echo mine.py --seed 1 --trace", 0, &line);
    folder.expect("run echo mine.py --seed 1 --trace --json", 0, &line);
}

#[test]
fn an_exception_comes_first_and_leaves_one_failed_check_per_run() {
    let folder = UserFolder::empty("exception");
    folder.write("mine.py", echo_solution().replace("request[\"echo\"]", "request[\"ecko\"]"));
    let text = folder.run("run echo mine.py", 1);
    assert!(text.lines().next().unwrap().contains("KeyError"), "{text}");
    assert_eq!(text.matches("mine.py:7 in receive").count(), 1, "{text}");
    assert_eq!(text.matches("FAIL").count(), 2, "{text}");
    assert!(text.ends_with("0 passed, 2 failed\n"), "{text}");
    folder.expect("run echo mine.py --trace", 1, "FAIL  responds");
    let run = &folder.json("run echo mine.py --json", 1)["runs"][0];
    assert_eq!((&run["errors"][0]["file"], &run["errors"][0]["line"]), (&"mine.py".into(), &7.into()));
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_syntax_error_fails_the_program_in_every_mode() {
    let folder = UserFolder::empty("syntax");
    folder.write("mine.py", "def save_vote(:\n");
    for option in ["", "--story", "--seeds 2", "--search"] {
        folder.expect(&format!("run persistent-vote mine.py {option}"), 1, "mine.py:1");
        let report = folder.json(&format!("run persistent-vote mine.py --json {option}"), 1);
        assert_eq!((&report["passed"], &report["errors"][0]["line"]), (&false.into(), &1.into()));
    }
}

#[test]
fn the_first_failed_check_stands_beside_an_exception() {
    let folder = UserFolder::empty("beside");
    let raises =
        "def put(key, value):\n    pass\ndef get(key):\n    return [][0]\ndef rebuild():\n    pass\n";
    folder.write("mine.py", raises);
    let text = folder.run("run hash-index mine.py --scenario few_keys --seed 1", 1);
    let (exception, run) = text.split_once("few_keys:").unwrap();
    assert!(exception.contains("IndexError") && run.contains("read 0 bytes (expected:"), "{text}");
}

#[test]
fn an_exception_after_a_fault_is_shown_with_that_fault_and_the_checks() {
    let folder = UserFolder::empty("symptom");
    let raises = "from sim import node, now, reply\n\
        node.on('generate')(lambda msg: reply(msg, {'type': 'generate_ok', 'id': [1][int(now() > 50)]}))";
    folder.write("mine.py", raises);
    let text = folder.run("run projects/unique-ids mine.py --scenario partition --seed 1", 1);
    assert!(text.contains("last fault before it") && text.contains("FAIL"), "{text}");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn stories_seeds_and_searches_find_the_failure_of_a_starter() {
    let folder = UserFolder::empty("failures");
    folder.write("mine.py", checkout_file("tracks/06-elections/persistent-vote/starter.py"));
    let json = |option: &str| folder.json(&format!("run persistent-vote mine.py --json {option}"), 1);
    assert!(json("--story")["story"]["steps"][0]["text"].is_string());
    folder.expect(
        "run persistent-vote mine.py --story",
        1,
        "\nLooking for the shortest run that fails like this...",
    );
    assert!(json("--seeds 5")["failures"][0]["reason"].is_string());
    assert!(json("--search")["searches"][0]["checks"].to_string().contains("\"steps\""));
}

#[test]
fn a_recorded_run_is_replayed_with_another_program() {
    let folder = UserFolder::empty("record");
    folder.write("mine.py", echo_solution());
    folder.write("empty.py", "pass\n");
    folder.expect("run echo mine.py --record run.json", 2, "--scenario");
    folder.expect("run echo mine.py --record run.json --scenario one_client", 0, "are in run.json");
    folder.expect("run echo mine.py --replay run.json", 0, "is the same as the recorded one");
    folder.expect("run echo empty.py --replay run.json", 1, "differs from the recorded one");
}

#[test]
fn a_wrong_name_gets_a_suggestion() {
    let folder = UserFolder::empty("names");
    folder.write("mine.py", echo_solution());
    folder.expect("run 01-messages/ehco mine.py", 2, "Did you mean 01-messages/echo?");
    folder.expect("run echo mine.py --scenario one_clint", 2, "Did you mean one_client?");
    folder.expect("run echo other.py", 2, "other.py: there is no such file");
    folder.expect("run echo", 2, "netsplit init 01-messages/echo");
    folder.expect("verify 03-gosip", 2, "Did you mean 03-gossip?");
    folder.expect("verify demos/gosip", 2, "Did you mean demos/gossip?");
    folder.expect("mutate ehco", 2, "Did you mean 01-messages/echo?");
}

#[test]
fn watch_runs_again_after_a_save_and_survives_a_missing_file() {
    let folder = UserFolder::empty("watch");
    folder.write("mine.py", "pass\n");
    let (mut child, mut next_output) = folder.watch("run echo mine.py");
    let first = next_output();
    std::fs::remove_file(folder.0.join("mine.py")).unwrap();
    let second = next_output();
    folder.write("mine.py~", echo_solution());
    std::fs::rename(folder.0.join("mine.py~"), folder.0.join("mine.py")).unwrap();
    let third = next_output();
    child.kill().unwrap();
    child.wait().unwrap();
    assert!(first.ends_with("0 passed, 2 failed"), "{first}");
    assert!(second.contains("there is no such file"), "{second}");
    assert!(third.ends_with("2 passed, 0 failed"), "{third}");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn the_manual_pages_of_an_archive_are_no_course() {
    let folder = UserFolder::empty("archive-tracks");
    folder.write("tracks/README.md", "# Tasks");
    folder.write("tracks/demos/README.md", "# Demos");
    folder.expect("list 01-messages/echo --json", 0, "01-messages/echo");
    folder.expect("verify --bless", 2, "needs a course in a folder");
}

#[cfg(unix)]
#[test]
fn an_unreadable_course_is_not_replaced_by_the_built_in_one() {
    let folder = UserFolder::empty("unreadable-tracks");
    folder.write("program.py", echo_solution());
    // Even root can't read a link to itself.
    std::os::unix::fs::symlink("tracks", folder.0.join("tracks")).unwrap();
    folder.expect("run echo program.py", 2, "tracks: cannot be read");
    folder.expect("run echo program.py --root tracks", 2, "tracks: cannot be read");
}

#[test]
fn many_seeds_keep_to_the_scenario_and_name_it() {
    let folder = UserFolder::empty("seeds-of-scenario");
    folder.write("mine.py", checkout_file("tracks/01-messages/call/starter.py"));
    let text = folder.run("run call mine.py --seeds 4 --scenario slow_network --no-reductions", 1);
    for part in [
        "Failed scenarios: slow_network\n4 runs",
        "Found in slow_network with seed",
        "--no-reductions has no effect",
    ] {
        assert!(text.contains(part), "{text}");
    }
    folder.expect("run call mine.py --seeds 4 --scenario typo", 2, "There is no scenario called");
}

#[test]
fn many_seeds_name_the_scenarios_that_they_leave_out() {
    let folder = crate::authoring::with_written_task("seeds-left-out");
    let path = "tracks/01-mine/double/scenarios.py";
    let run = "run double tracks/01-mine/double/solution.py --seeds 4";
    assert!(!folder.run(run, 0).contains("leaves out"));
    let staged =
        "@scenario('Staged', checks=['doubled'], seeds=1)\nasync def staged():\n    cluster(nodes=1)\n";
    folder.write(path, folder.read(path) + staged);
    let text = folder.run(run, 0);
    assert_eq!(text.matches("leaves out the scenarios that ask for one seed: staged.").count(), 1, "{text}");
    let text = folder.run(&format!("{run} --scenario staged"), 0);
    assert!(text.contains("4 runs") && !text.contains("leaves out"), "{text}");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_failed_scenario_with_a_flood_ends_the_run() {
    let folder = UserFolder::empty("flood");
    let flood = "from sim import after, node, send\n\
                 for ms in range(4):\n    after(ms, lambda: [send(node.id, {'type': 'again'}) for _ in range(3000)] and None)\n";
    folder.write("mine.py", flood);
    let text = folder.run("run projects/broadcast mine.py --stage 2", 1);
    for part in
        ["flood the network: n1 sent 12000 messages to n1", "Stopped after 1 of", "0 passed, 1 failed"]
    {
        assert!(text.contains(part), "{text}");
    }
    folder.write("mine.py", "");
    assert!(!folder.run("run projects/broadcast mine.py --stage 2", 1).contains("Stopped after"));
}

#[test]
fn a_known_mistake_is_named_with_its_cure_after_the_evidence() {
    let folder = UserFolder::empty("nudge");
    folder.write(
        "mistakes/mine.py",
        checkout_file("tracks/07-consensus/commit-index/mistakes/half-is-enough.py"),
    );
    let text = folder.run("run commit-index mistakes/mine.py", 1);
    let (evidence, nudge) =
        text.split_once("A known mistake fails the same way. Is it yours?\n").expect(&text);
    assert!(evidence.contains("only 2 of 4 nodes store"), "{text}");
    assert!(nudge.contains("half of the nodes store.\n  The fix: A majority is more than half"), "{text}");
    let text = folder.run("run commit-index mistakes/mine.py --scenario four_nodes", 1);
    assert!(!text.contains("known mistake"), "{text}");
}

#[test]
fn the_note_of_every_mistake_that_can_be_recognised_has_a_cure() {
    let tasks = crate::COURSE.tracks.iter().flat_map(|track| &track.tasks);
    let mistakes = tasks.flat_map(|task| &task.mistakes).filter(|mistake| !mistake.signatures.is_empty());
    let (with_cure, without): (Vec<_>, Vec<_>) =
        mistakes.map(tracks::Mistake::note).partition(|note| note.cure.is_some());
    assert!(!with_cure.is_empty() && without.is_empty(), "{without:?}");
}
