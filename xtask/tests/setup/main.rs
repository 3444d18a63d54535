//! Runs `./dev` on simulated machines.

#![cfg(test)]
#![cfg(unix)]

mod gate;
mod machine;

use machine::FakeMachine;

const SKIPPING_CARGO: &str = r#"[ "$1 ${NETSPLIT_NO_GO:+skips}" != "test skips" ] || echo "skip unit: a_test (needs go: $NETSPLIT_NO_GO)""#;

#[test]
fn a_fresh_system_is_told_all_missing_packages_at_once() {
    for (kernel, os_release, compiler, node) in [
        ("Linux", "ID=debian", "apt install build-essential", "apt install nodejs npm"),
        ("Linux", "ID=ubuntu\nID_LIKE=debian", "apt install build-essential", "snap install node"),
        ("Linux", "ID=fedora", "dnf install gcc", "dnf install nodejs npm"),
        ("Darwin", "", "xcode-select --install", "brew install node"),
        ("Linux", "ID=arch", "install gcc or clang", "https://nodejs.org"),
    ] {
        FakeMachine::fresh("fresh", kernel, os_release).expect("serve", 1, &["rustup.rs", compiler, node]);
    }
}

#[test]
fn the_pinned_rust_is_used_although_another_one_comes_first() {
    let machine = FakeMachine::equipped("two rusts", "ID=fedora");
    machine.install("rustc", r#"echo "$HOME/pinned""#);
    machine.install("cargo", "echo pinned cargo $1 with $(command -v rustc)");
    machine.shell("mkdir -p pinned/bin; mv bin/rustc bin/cargo pinned/bin");
    machine.install("rustup", r#"echo "$HOME/pinned/bin/rustc""#);
    for other in ["cargo", "rustc"] {
        machine.install(other, "exit 9");
    }
    machine.expect("install", 0, &["pinned cargo build", "pinned cargo install", "/pinned/bin/rustc"]);
}

#[test]
fn without_rustup_a_rust_that_is_new_enough_builds_the_site() {
    let machine = FakeMachine::equipped("no rustup", "ID=fedora");
    let install_rust = |version: &str| {
        machine
            .install("rustc", &format!(r#"[ $1 = --version ] && echo rustc {version} || echo "$HOME/$4""#));
    };
    machine.shell("rm bin/rustup");
    machine.install("cargo", r#"echo "wrapper: ${RUSTC_WORKSPACE_WRAPPER:-none}""#);
    install_rust("1.79.2");
    machine.expect("serve", 1, &["bin/rustc is Rust 1.79, but Netsplit needs 1.80 or later"]);
    install_rust("1.100.0");
    machine.expect(
        "serve",
        1,
        &["lacks the target wasm32-unknown-unknown", "rust-std-wasm32-unknown-unknown"],
    );
    machine.shell("mkdir wasm32-unknown-unknown");
    machine.expect("serve", 0, &["the site will be on"]);
    assert!(!machine.expect("build", 0, &["wrapper: none", "built dist/"]).contains("clippy"));
    machine.expect("clippy", 1, &["needs the pinned version of clippy"]);
}

#[test]
fn an_old_node_without_npm_and_a_placeholder_compiler_are_reported() {
    let machine = FakeMachine::equipped("incomplete", "ID=debian");
    machine.shell("rm bin/npm");
    machine.install("node", "echo v18.19.0");
    machine.expect("build", 1, &["Node 18.19.0 is older", "apt install npm"]);
    machine.install("node", "echo v20.18.3");
    machine.expect("build", 1, &["older than version 20.19"]);
    machine.install("cc", "exit 1");
    machine.expect("build", 1, &["build-essential"]);
}

#[test]
fn tools_on_the_path_are_used_only_in_the_pinned_version() {
    let machine = FakeMachine::equipped("versions", "ID=debian");
    machine.install("curl", "exit 6");
    assert!(!machine.expect("build", 0, &["built dist/"]).contains("cargo install"));
    machine.install("trunk", "echo trunk 1.2.30");
    machine.expect("build", 0, &["cargo install trunk --version =1.2.3 "]);
}

#[test]
fn a_released_binary_is_downloaded_once_instead_of_being_built() {
    let machine = FakeMachine::equipped("download", "ID=fedora");
    machine.shell("mkdir release; mv bin/trunk release");
    machine.shell("tar -czf release.tgz -C release trunk; bin/sha256sum release.tgz >release.sha256");
    machine.install("curl", r#"case "$*" in *.sha256) cat release.sha256 ;; *) cat release.tgz ;; esac"#);
    let url = &format!("v1.2.3/trunk-{}-unknown-linux-", std::env::consts::ARCH);
    assert!(!machine.expect("build", 0, &[url]).contains("cargo install"));
    assert!(!machine.expect("build", 0, &[]).contains(url));
}

#[test]
fn a_download_with_a_wrong_checksum_is_not_used() {
    let machine = FakeMachine::equipped("checksum", "ID=fedora");
    machine.shell("mkdir release; cp bin/trunk release; tar -czf release.tgz release");
    machine.install("trunk", "echo trunk 0.0.1");
    machine.install("curl", r#"case "$*" in *.sha256) echo 0123 ;; *) cat release.tgz ;; esac"#);
    machine.expect("build", 0, &["doesn't match its checksum", "cargo install"]);
}

#[test]
fn windows_is_told_to_build_the_site_in_wsl() {
    let machine = FakeMachine::equipped("windows", "");
    machine.install("uname", "echo MINGW64_NT-10.0");
    machine.expect("serve", 1, &["WSL"]);
}

#[test]
fn run_finds_files_in_the_callers_folder_and_in_the_checkout() {
    let machine = FakeMachine::equipped("folders", "ID=fedora");
    machine.shell("mkdir -p elsewhere; touch elsewhere/mine.py");
    machine.install("netsplit", r#"cat "$3" "$5" && echo found both"#);
    machine.shell("mv bin/netsplit target/debug");
    machine.install("mine", "cd elsewhere && ../dev run a/b mine.py --replay Trunk.toml");
    machine.shell(
        "HOME=$PWD PATH=$PWD/bin NETSPLIT_CACHE= CARGO_TARGET_DIR= mine >output; grep -q 'found both' output",
    );
}

#[test]
#[cfg(target_os = "linux")]
fn the_browser_has_another_name_on_ubuntu() {
    let machine = FakeMachine::equipped("browser", "ID=ubuntu\nID_LIKE=debian");
    machine.expect("pictures", 1, &["apt install chromium-browser"]);
    machine.install("chromium-browser", "true");
    machine.expect("browser", 0, &["bin/chromium-browser"]);
}

#[test]
fn a_failed_installation_of_npm_packages_stops_every_command() {
    let machine = FakeMachine::equipped("npm", "ID=fedora");
    machine.install("npm", "exit 7");
    for command in ["bench", "pictures", "browser", "build"] {
        machine.expect(command, 7, &["installing the npm packages"]);
    }
}

#[test]
fn all_jobs_run_and_a_failed_one_fails_the_command() {
    let machine = FakeMachine::equipped("jobs", "ID=fedora");
    let all = [
        "--- fmt",
        "--- lint",
        "--- unit",
        "--- browser",
        "--- compiler",
        "--- archive",
        "--- monty",
        "6 passed, 7 failed",
    ];
    assert!(machine.expect("test --all", 1, &all).contains("=== ./dev build\n"));
    let quick =
        machine.expect("test", 1, &["=== ./dev build --quick", "verify demos", "--- solutions", "--- unit"]);
    assert!(!quick.contains("compiler") && !quick.contains("archive"), "{quick}");
    machine.expect("test --al", 1, &["only the option --all"]);
}

#[test]
fn a_missing_tool_skips_its_tests_by_name_but_stops_ci() {
    let machine = FakeMachine::equipped("skips", "ID=fedora");
    machine.install("cargo", SKIPPING_CARGO);
    assert!(!machine.expect("unit", 0, &[]).contains("skip"));
    machine.install("go", "echo go1.21.9");
    let line = "unit: a_test (needs go: sudo dnf install golang)";
    machine.expect("unit", 0, &[line]);
    machine.expect("test", 1, &[&format!("\nskipped: {line}"), "0 passed, 0 failed, 1 skipped"]);
    machine.expect_with(&[("CI", "true")], "unit", 1, &["CI skips no tests, but Go is missing"]);
}

#[test]
fn go_is_downloaded_without_root() {
    let machine = FakeMachine::equipped("go", "ID=fedora");
    machine.install("cargo", SKIPPING_CARGO);
    machine.shell("mkdir -p go/bin; mv bin/go go/bin; tar -czf go.tgz go; bin/sha256sum go.tgz >go.sha256");
    machine.install("curl", r#"case "$*" in *.sha256) cat go.sha256 ;; *) cat go.tgz ;; esac"#);
    let address = "go1.24.4.linux-";
    assert!(
        !machine.expect_with(&[("NETSPLIT_BUILD_TOOLS", "1")], "unit", 0, &["needs go"]).contains(address)
    );
    assert!(!machine.expect("unit", 0, &[address]).contains("needs go"));
    assert!(!machine.expect("unit", 0, &[]).contains(address));
}

#[test]
fn the_tests_get_the_pinned_python_although_a_later_one_is_installed() {
    let pinned = include_str!("../../../tests/cpython/version.txt").trim();
    assert!(include_str!("../../../CONTRIBUTING.md").contains(&format!("| CPython {pinned} |")));
    for (kernel, system) in [("Linux", "-unknown-linux-gnu-"), ("Darwin", "-apple-darwin-")] {
        let machine = FakeMachine::equipped("python", "ID=fedora");
        machine.install("uname", &format!("echo {kernel}"));
        machine.install("cargo", r#"echo "with ${PYTHON:-none} $NETSPLIT_NO_PYTHON""#);
        machine.shell(&format!("mkdir -p python/bin; mv bin/python3 python/bin/python{pinned}"));
        machine.shell("tar -czf python.tgz python; bin/sha256sum python.tgz >python.sha256");
        machine.install("python3", "echo Python 3.15.3");
        machine.expect("unit", 0, &["with none", "install python"]);
        machine.expect_with(&[("PYTHON", "python3")], "unit", 0, &["python/bin/python3 "]);
        machine.install("curl", r#"case "$*" in *.sha256) cat python.sha256 ;; *) cat python.tgz ;; esac"#);
        machine.expect("unit", 0, &[system, &format!("tools/bin/python{pinned} ")]);
    }
}

#[test]
fn all_texts_name_the_version_of_node_that_dev_checks() {
    let setup = include_str!("../../src/setup.rs");
    let version =
        setup.lines().find_map(|line| line.strip_prefix("const NODE_MIN")?.split('"').nth(1)).unwrap();
    assert!(include_str!("../../../package.json").contains(&format!("\">={version}\"")));
    let manual = include_str!("../../../docs/command-line.md");
    for text in [include_str!("../../../README.md"), include_str!("../../../CONTRIBUTING.md"), manual] {
        assert!(text.contains(&format!("Node {version} or later")));
    }
}

#[test]
fn a_checkout_builds_into_its_own_folder() {
    let machine = FakeMachine::equipped("checkouts", "ID=fedora");
    machine.install("cargo", r#"echo "into $CARGO_TARGET_DIR""#);
    machine.expect("clippy", 0, &["/checkouts/target\n"]);
}

#[test]
fn tidy_checks_the_folder_that_it_is_given_without_git() {
    let machine = FakeMachine::equipped("tidy", "ID=fedora");
    machine.shell(
        "mkdir -p folder/src folder/target; echo 'fn main() {}' | tee folder/src/a.rs >folder/target/b.rs",
    );
    machine.expect("tidy folder", 1, &["src/a.rs:1: ", "0 passed, 1 failed"]);
}

#[test]
fn trunk_gets_no_color_in_the_form_that_it_accepts() {
    let machine = FakeMachine::equipped("colours", "ID=fedora");
    machine.install(
        "trunk",
        r#"[ $1 = --version ] && echo trunk 1.2.3 || echo "NO_COLOR is ${NO_COLOR-unset}""#,
    );
    for (value, passed_on) in [("1", "true"), ("yes", "true"), ("false", "true"), ("", "unset")] {
        for command in ["serve", "build"] {
            machine.expect_with(&[("NO_COLOR", value)], command, 0, &[&format!("NO_COLOR is {passed_on}")]);
        }
    }
}

#[test]
fn a_change_counts_until_every_job_has_passed() {
    if testing::lacks(testing::NeededTool::Git) {
        return;
    }
    let machine = FakeMachine::with_history("history");
    let since_first = machine.commit("true");
    machine.commit("touch bug");
    machine.expect("test", 1, &[&since_first]);
    machine.commit("touch a");
    let since_last = machine.commit("touch b");
    machine.expect("test", 1, &[&since_first]);
    machine.shell("rm bug");
    machine.expect("test", 0, &[&since_first]);
    // Only the uncommitted files have passed, so the last commit is no base.
    assert!(!machine.expect("test", 0, &[]).contains(&since_last));
    let since_fix = machine.commit("true");
    let since_unproved = machine.commit("touch c");
    machine.expect_with(&[("NETSPLIT_SINCE", "HEAD")], "test", 0, &[&since_unproved]);
    machine.commit("touch d");
    machine.expect("test", 0, &[&since_fix]);
}

#[test]
fn a_change_counts_again_after_a_job_was_skipped() {
    if testing::lacks(testing::NeededTool::Git) {
        return;
    }
    let machine = FakeMachine::with_history("skipped");
    let since_first = machine.commit("true");
    let since_second = machine.commit("touch a");
    let node = |result: &str| {
        machine.install("node", &format!("[ $1 = --version ] && echo v20.19.0 || {{ {result}; }}"))
    };
    node("echo skip a test; echo 0 passed, 0 failed");
    machine.expect("test", 0, &[&since_first, "not passed, because tests were skipped: browser, journeys."]);
    node("echo skip a test; echo 1 passed, 0 failed");
    machine.expect("test", 0, &[&since_first, "not passed, because tests were skipped: browser."]);
    node("echo 1 passed, 0 failed");
    machine.expect("test", 0, &[&since_first]);
    machine.expect("test", 0, &[&since_second]);
    machine.expect_with(&[("NETSPLIT_SINCE", "mian")], "test", 1, &["mian, which is no commit"]);
}

#[test]
fn the_solutions_run_unless_only_the_page_or_its_texts_have_changed() {
    if testing::lacks(testing::NeededTool::Git) {
        return;
    }
    let machine = FakeMachine::with_history("solutions");
    machine.commit("true");
    machine.commit("mkdir -p www; touch www/a.svg README.md; git add --force www/a.svg");
    assert!(!machine.expect("test", 0, &["--- unit"]).contains("--- solutions"));
    machine.commit("mkdir sim-wasm; touch sim-wasm/a.patch; git add --force sim-wasm");
    machine.expect("test", 0, &["--- solutions"]);
}

#[test]
fn a_test_binary_runs_again_unless_it_has_passed_with_the_same_code_and_data() {
    if testing::lacks(testing::NeededTool::Git) {
        return;
    }
    let machine = FakeMachine::with_history("test-binaries");
    let both = r#"./dev test-binary bin/judge-1 && ./dev test-binary bin/module_layers-1"#;
    machine.install(
        "cargo",
        &format!("[ $1 = test ] || exit 0; export CARGO_BIN_EXE_netsplit=bin/program; {both}"),
    );
    let install_tests = |name: &str, code: &str| {
        machine.install(name, &format!("echo {name} has run; echo test result: 1 passed, 0 failed; {code}"));
    };
    let runs_judge = || {
        let output = machine.expect("test", 0, &["module_layers-1 has run", "2 passed, 0 failed, 0 skipped"]);
        output.contains("judge-1 has run")
    };
    install_tests("module_layers-1", "");
    install_tests("judge-1", "");
    machine.install("program", "");
    machine.commit("true");
    assert_eq!([runs_judge(), runs_judge()], [true, false]);
    for (change, is_needed) in [
        ("echo '//! A page.' >page.rs", false),
        ("echo text >lesson.txt", true),
        ("echo '//! A guest.' >tests/data/guest.rs; echo '!/tests/' >>.gitignore", true),
        ("echo '//! Another guest.' >tests/data/guest.rs", true),
        ("echo '# Another test.' >>bin/judge-1", true),
        ("echo '# Another program.' >>bin/program", true),
    ] {
        machine.shell(change);
        assert_eq!([runs_judge(), runs_judge()], [is_needed, false], "{change}");
    }
    install_tests("judge-1", "exit 1");
    machine.expect("test", 1, &["judge-1 has run"]);
    machine.expect("test", 1, &["judge-1 has run"]);
}

#[test]
fn sources_inside_another_repository_do_not_use_its_history() {
    if testing::lacks(testing::NeededTool::Git) {
        return;
    }
    FakeMachine::with_history("outer").commit("true");
    let machine = FakeMachine::with_history("outer/unpacked");
    machine.shell("rm -rf .git");
    machine.expect("test", 0, &["only the fixed tests"]);
    machine.shell("echo 'fn main() {}' >a.rs");
    machine.expect("tidy", 1, &["a.rs:1: "]);
}
