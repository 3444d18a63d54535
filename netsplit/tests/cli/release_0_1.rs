//! Runs every command and option in the usage text of the first release (commit 516774d) on that release's course.

use crate::UserFolder;
use std::process::Command;

#[test]
fn old_command_lines_do_their_work() {
    if testing::lacks(testing::NeededTool::Git) {
        return;
    }
    let folder = UserFolder::empty("first-release");
    let course = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/data/release_0_1/course");
    let mut copy = Command::new("sh");
    copy.args(["-ec", "cp -R \"$0\" c; git init --quiet", course]).current_dir(&folder.0);
    assert!(copy.status().unwrap().success());

    let options = "--seeds 2 --shard 1/2 --changed --solutions --bless --json a.json --table a.md --root c";
    let mut verify = folder.command(&format!("verify 01-canary/double {options}"));
    let output = verify.env("PATH", std::env::var_os("PATH").unwrap()).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    assert!(folder.read("a.json").contains("double") && folder.read("a.md").contains("double"));

    let run = "run 01-canary/double c/01-canary/double/solution.py --root c";
    folder.expect(&format!("{run} --seed 2 --scenario killed --trace --record a.json"), 0, "n1 starts");
    folder.expect(&format!("{run} --storm a.json"), 0, "is the same as the recorded one");
    folder.expect("mutate 01-canary/double --root c", 0, "caught");
    folder.expect("new 01-canary/triple --root c", 0, "Created");
}

fn check_old_histories(name: &str, options: &str) {
    let folder = UserFolder::empty(name);
    for (file, value) in [("a.edn", 1), ("b.edn", 2)] {
        let read = "{:process 0, :f :get, :key 1, :type";
        folder.write(file, format!("{read} :invoke, :value nil}}\n{read} :ok, :value {value}}}\n"));
    }
    let line =
        format!("check kv a.edn --format edn --set absent=1 b.edn --budget 5 --long {options} --json a.json");
    let output = folder.command(&line).envs(std::env::vars_os()).output().unwrap();
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    let verdicts = folder.read("a.json");
    assert!(verdicts.contains("\"pass\"") && verdicts.contains("\"fail\""), "{verdicts}");
}

#[test]
fn the_old_command_line_checks_histories() {
    check_old_histories("first-release-check", "");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn the_old_command_line_checks_histories_in_node() {
    if !testing::lacks(testing::NeededTool::Node) {
        check_old_histories("first-release-node", "--wasm");
    }
}
