//! Tests the exit codes and the JSON of `netsplit check`. The crate `histories` tests its lines.

use crate::{UserFolder, checkout_file};

fn with_histories(test: &str) -> UserFolder {
    let folder = UserFolder::empty(test);
    for (name, source) in [("good.log", "etcd.log"), ("stale.log", "etcd-stale.log")] {
        folder.write(name, checkout_file(&format!("tests/data/golden/histories/formats/{source}")));
    }
    folder
}

#[test]
fn the_worst_verdict_is_the_exit_code() {
    let folder = with_histories("check");
    folder.expect("check cas-register good.log", 0, "pass ");
    folder.expect("check cas-register good.log stale.log", 1, "fail ");
    folder.expect("check cas-register good.log stale.log missing.log", 2, "can't read this file");
    folder.expect("check cas-register good.log --budget 1", 2, "unknown ");
    folder.expect("check cas-register", 2, "<FILE>");
    for line in ["check --list", "check --help", "check"] {
        folder.expect(line, 0, "Models of linearizable");
    }
}

#[test]
fn json_goes_to_a_file_or_to_the_output_but_never_over_a_history() {
    let folder = with_histories("check-json");
    assert_eq!(folder.json("check cas-register stale.log --json", 1)[0]["verdict"], "fail");
    for _ in 0..2 {
        folder.expect("check cas-register good.log --json report", 0, "pass ");
    }
    assert_eq!(
        serde_json::from_str::<serde_json::Value>(&folder.read("report")).unwrap()[0]["verdict"],
        "pass"
    );
    let history = folder.read("good.log");
    folder.expect("check cas-register --json good.log stale.log", 2, "would replace good.log");
    assert_eq!(folder.read("good.log"), history);
}

#[test]
fn a_closed_pipe_does_not_change_the_verdict() {
    let (_, writer) = std::io::pipe().unwrap();
    let output =
        with_histories("check-pipe").command("check cas-register stale.log").stdout(writer).output().unwrap();
    assert_eq!((output.status.code(), output.stderr), (Some(1), Vec::new()));
}

#[test]
fn elles_names_of_anomalies_work_as_plain_words() {
    let folder = UserFolder::empty("check-anomalies");
    let read_skew = "{:process 0 :type :invoke :f :txn :value [[:append 1 7] [:append 2 7]]}
        {:process 0 :type :ok :f :txn :value [[:append 1 7] [:append 2 7]]}
        {:process 1 :type :invoke :f :txn :value [[:r 1 nil] [:r 2 nil]]}
        {:process 1 :type :ok :f :txn :value [[:r 1 [7]] [:r 2 []]]}";
    folder.write("skew.edn", read_skew);
    for (setting, code, part) in [
        ("anomalies=G0,G-SI", 1, "G-single"),
        ("anomalies=GSIb", 1, "G-single"),
        ("anomalies=PL-3-cycle-exists", 1, "serializable"),
        ("anomalies=G-SIa", 2, "doesn't look for G-SIa"),
        ("models=read-committed", 0, "pass"),
    ] {
        folder.expect(&format!("check list-append skew.edn --set {setting}"), code, part);
    }
}

#[test]
fn two_transactions_that_read_each_other_after_writing_are_not_read_committed() {
    let folder = UserFolder::empty("check-later-reads");
    let history = "{:process 0 :type :invoke :f :txn :value [[:w 1 5] [:r 1 nil]]}
        {:process 1 :type :invoke :f :txn :value [[:w 1 6] [:r 1 nil]]}
        {:process 0 :type :ok :f :txn :value [[:w 1 5] [:r 1 6]]}
        {:process 1 :type :ok :f :txn :value [[:w 1 6] [:r 1 5]]}";
    folder.write("cycle.edn", history);
    let text = folder.run("check rw-register cycle.edn --set models=read-committed --long", 1);
    assert!(text.contains("(G1c)") && text.contains("T2 read 5 from"), "{text}");
}

/// The limit is 30 MB. The history's 3 million values take at least 16 bytes each, and a judge's stack takes 256 MB.
#[cfg(target_os = "linux")]
#[test]
fn a_lack_of_memory_is_an_error_and_no_crash() {
    let folder = UserFolder::empty("check-memory");
    let values = "[] ".repeat(3_000_000);
    folder.write("large.edn", format!("{{:process 0, :type :invoke, :f :write, :value [{values}]}}"));
    folder.write("echo.py", "pass");
    for arguments in ["check cas-register large.edn", "run echo echo.py"] {
        let script = format!("ulimit -d 30000; exec \"$0\" {arguments}");
        let mut shell = std::process::Command::new("sh");
        shell.args(["-c", &script, env!("CARGO_BIN_EXE_netsplit")]).current_dir(&folder.0);
        let output = shell.output().unwrap();
        assert_eq!(output.status.code(), Some(2), "{output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains("out of memory"), "{output:?}");
    }
}
