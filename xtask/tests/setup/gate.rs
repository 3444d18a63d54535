//! Runs `./dev gate` on simulated machines.

use crate::machine::FakeMachine;

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// `tests` is the script that stands for the browser tests.
fn with_site(name: &str, tests: &str) -> FakeMachine {
    let machine = FakeMachine::equipped(name, "ID=fedora");
    machine.install("node", &format!("[ $1 = --version ] && echo v20.19.0 && exit; {tests}"));
    machine.shell("mkdir dist; touch dist/index.html.br");
    machine
}

#[test]
fn a_shard_tests_the_whole_course_on_the_published_site() {
    let machine =
        with_site("shard", r#"echo "$2 of $NETSPLIT_SAMPLE [$NETSPLIT_TIER]"; echo 5 passed, 0 failed"#);
    let smaller = [("NETSPLIT_SAMPLE", "03-gossip"), ("NETSPLIT_TIER", "quick")];
    let parts = ["--shard=3/8 of all []", "./dev gate took 0m", "\n5 passed, 0 failed, 0 skipped\n"];
    assert!(!machine.expect_with(&smaller, "gate 3/8", 0, &parts).contains("./dev build"));
    machine.expect("gate shards", 0, &["browser 8/8", "\n40 passed, 0 failed, 0 skipped\n"]);
    machine.expect("gate 9/8", 1, &["no part 9/8"]);
    machine.shell("rm dist/index.html.br");
    machine.expect("gate 3/8", 1, &["Run ./dev build first"]);
}

#[test]
fn a_skipped_test_or_a_missing_tool_does_not_pass_the_gate() {
    let machine = with_site("gate skips", "echo skip a test; echo 4 passed, 0 failed, 1 skipped");
    let parts = ["skipped: a test", "\n4 passed, 0 failed, 1 skipped\n", "not passed"];
    machine.expect("gate 1/8", 1, &parts);
    for part in ["gate pages", "gate full"] {
        machine.expect(part, 1, &["publishing skips no tests", "is missing"]);
    }
}

#[test]
fn after_a_failed_shard_only_the_other_shards_run() {
    let machine =
        with_site("failed shard", "case $2 in *=2/8) exit 1 ;; --shard*) echo 1 passed, 0 failed ;; esac");
    machine.expect("gate shards archive", 1, &["stopped before the part archive", "\n7 passed, 1 failed"]);
}

#[test]
fn the_gate_begins_with_the_version_of_the_changelog_and_the_tag() {
    let machine = FakeMachine::equipped("gate version", "ID=fedora");
    machine.shell("echo '## 0.0.1' >CHANGELOG.md");
    machine.expect("gate", 1, &["CHANGELOG.md has no section", "stopped before the part pages"]);
    machine.shell(&format!("echo '## {VERSION}' >CHANGELOG.md"));
    for (kind, name, code) in
        [("tag", &*format!("v{VERSION}"), 0), ("tag", "v0.0.1", 1), ("branch", "main", 0)]
    {
        machine.expect_with(
            &[("GITHUB_REF_TYPE", kind), ("GITHUB_REF_NAME", name)],
            "gate version",
            code,
            &[],
        );
    }
}
