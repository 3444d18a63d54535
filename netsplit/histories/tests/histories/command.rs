//! Tests the output of `netsplit check` with a small file in every format. The two checks are
//! fakes, so that the messages of real checks can change.

use checkers::{Check, Evidence, EvidenceKind, Family, Finding, MalformedEvidence, Verdict};
use clap::{Args as _, FromArgMatches as _};
use histories::arguments::CheckArguments;
use histories::command::{check_files, format_reports};
use histories::{CaseReport, CaseVerdict, list_checks};
use settings::{Setting, SettingType, Settings};
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use trace::Value;

const MODEL: Setting = Setting {
    name: "model",
    value_type: SettingType::Choice { default: "register", choices: &["register", "cas-register"] },
    description: "The object.",
};
const MODELS: Setting = Setting { name: "models", value_type: SettingType::Words, description: "Models." };
const ANOMALIES: Setting =
    Setting { name: "anomalies", value_type: SettingType::Words, description: "Anomalies." };

const fn fake_check(
    name: &'static str,
    settings: &'static [Setting],
    run: fn(&Evidence, &Settings) -> Result<Finding, MalformedEvidence>,
) -> Check {
    Check {
        name,
        needs: EvidenceKind::History,
        settings,
        description: "Made up.",
        is_measurement: false,
        run,
    }
}

/// Fails if a read returns null after a write. The verdict for a single operation is unknown.
fn registers(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let history = &evidence.history;
    let mut written = None;
    for operation in &history.operations {
        match operation.function.as_str() {
            "read" | "get" => {
                let is_null = operation.response_field("value")? == Some(&Value::Null);
                if let (Some(write), true) = (written, is_null) {
                    let reason = format!(
                        "{} read nothing. That was written at {write}.\nIt is gone.",
                        history.process(operation)
                    );
                    return Ok(Finding::fail(reason, operation.locations().collect()));
                }
            }
            "write" | "append" => written = operation.returned.map(|mark| mark.0),
            "cas" => {}
            _ => return Err(operation.unknown_function(&["read", "write", "cas"])),
        }
    }
    let finding =
        if history.operations.len() == 1 { Finding::unknown("One is too few") } else { Finding::pass() };
    Ok(finding.with("model", Value::text(settings.choice("model"))))
}

/// Fails if nothing was appended, and returns the `models` setting as a result.
fn lists(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let appends = evidence.history.operations.iter().filter(|operation| !operation.is_failed());
    let appends = appends.filter(|operation| operation.input.to_json().contains("append")).count();
    let finding = if appends == 0 {
        Finding::fail("There is no append.", Vec::new())
    } else {
        Finding::new(Verdict::Pass)
    };
    Ok(finding.with("models", settings.value("models").clone()))
}

const CHECKS: &[Family] = &[Family {
    name: "Made up",
    description: "",
    checks: &[
        fake_check("linearizable", &[MODEL], registers),
        fake_check("list_append", &[MODELS, ANOMALIES], lists),
    ],
}];

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/data/golden/histories/formats")
}

/// Runs `check` with these arguments. Those that contain a dot are files in [`folder`].
fn check(words: &str) -> Result<Vec<CaseReport>, String> {
    let word = |word: &str| {
        if word.contains('.') { folder().join(word).into_os_string() } else { OsString::from(word) }
    };
    check_arguments(words.split_whitespace().map(word))
}

fn check_arguments(arguments: impl IntoIterator<Item = OsString>) -> Result<Vec<CaseReport>, String> {
    let parser = CheckArguments::augment_args(clap::Command::new("check").no_binary_name(true));
    let matches = parser.try_get_matches_from(arguments).map_err(|error| error.to_string())?;
    check_files(&CheckArguments::from_arg_matches(&matches).unwrap(), CHECKS, &|| 0.0, &|| ())
}

/// Returns the output with the folder removed from paths.
fn printed(words: &str) -> String {
    let text = format_reports(&check(words).unwrap(), words.contains("--long"));
    text.replace(&format!("{}/", folder().display()), "")
}

/// The arguments and the output of each command.
const EXAMPLES: &[(&str, &str)] = &[
    ("cas-register etcd.log", "pass          0.00 ms       6 ops  etcd.log\n"),
    ("cas-register etcd-stale.log", "fail          0.00 ms       2 ops  etcd-stale.log: c1 read nothing.\n"),
    (
        "cas-register --long etcd-stale.log",
        "fail          0.00 ms       2 ops  etcd-stale.log\n    c1 read nothing. That was written at 2.\n    It is gone.\n",
    ),
    (
        "register etcd-twice.log",
        "error         0.00 ms       0 ops  etcd-twice.log: line 2: c0 calls `write` before its `write` returned \
         (detected format: etcd)\n",
    ),
    ("linearizable kv.txt", "pass          0.00 ms       3 ops  kv.txt\n"),
    ("cas_register lin-kv.edn", "pass          0.00 ms       3 ops  lin-kv.edn\n"),
    (
        "register truncated.edn --format edn",
        "error         0.00 ms       0 ops  truncated.edn: line 2: the bracket that opens here has no closing `}` \
         (format: jepsen)\n",
    ),
    (
        "register netsplit.txt",
        "error         0.00 ms       3 ops  netsplit.txt: line 6: unknown function `jump`; the check judges read, write and cas.\n",
    ),
    ("list-append transactions.json", "pass          0.00 ms       2 ops  transactions.json\n"),
    (
        "list-append cases.jsonl",
        "pass          0.00 ms       2 ops  cases.jsonl:1 one after the other\n\
         fail          0.00 ms       2 ops  cases.jsonl:2 from the future: There is no append.\n",
    ),
    (
        "register etcd.log etcd-stale.log missing.log",
        "pass          0.00 ms       6 ops  etcd.log\n\
         fail          0.00 ms       2 ops  etcd-stale.log: c1 read nothing.\n\
         error         0.00 ms       0 ops  missing.log: can't read this file: No such file or directory (os error 2)\n",
    ),
];

#[test]
fn every_format_prints_one_line_per_case() {
    for &(words, expected) in EXAMPLES {
        assert_eq!(printed(words), expected, "{words}");
    }
}

#[test]
fn options_of_a_case_apply_unless_the_user_overrides_them() {
    let results = |words: &str| {
        let reports = check(&format!("{words} cases.jsonl")).unwrap();
        let models =
            |report: &CaseReport| report.as_value().get("results").unwrap().get("models").unwrap().to_json();
        reports.iter().map(models).collect::<Vec<String>>().join(" ")
    };
    assert_eq!(results("list_append"), r#"["serializable"] []"#);
    assert_eq!(results(r#"list_append --set models=["causal"]"#), r#"["causal"] ["causal"]"#);
}

#[test]
fn options_of_a_case_for_another_check_are_ignored() {
    assert!(printed("register cases.jsonl").contains("operation 0: unknown function `txn`"));
}

#[test]
fn an_invalid_argument_is_reported_once() {
    let table = [
        (
            "list-apend etcd.log etcd.log",
            "there is no check or model \"list-apend\"; did you mean \"list_append\"?",
        ),
        ("regster etcd.log", "did you mean \"register\"?"),
        ("register", "<FILE>"),
        ("register etcd.log --format etc", "did you mean \"etcd\"?"),
        ("register etcd.log --lng", "'--long'"),
        ("register etcd.log --set model", "write NAME=JSON"),
    ];
    for (words, expected) in table {
        let message = check(words).unwrap_err();
        assert!(message.contains(expected), "{words}: {message}");
    }
    assert!(
        printed("register etcd.log --set modle=3")
            .contains("has no option \"modle\"; did you mean \"model\"?")
    );
    assert!(printed("register etcd.log --budget 5").contains("has no option \"budget\""));
}

#[test]
fn the_list_has_checks_models_and_formats() {
    for word in ["Made up: linearizable, list_append", "register, cas-register", "jepsen", "awdit"] {
        assert!(list_checks(CHECKS).contains(word), "{word}");
    }
}

#[test]
fn an_undecided_check_is_unknown() {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("one operation.txt");
    fs::write(&path, "c1 calls read\nc1 ok {\"value\": 3}\n").unwrap();
    let reports = check_arguments(["register".into(), path.into()]).unwrap();
    assert_eq!(reports[0].verdict, CaseVerdict::Unknown);
    let text = format_reports(&reports, false);
    assert!(text.starts_with("unknown ") && text.ends_with(": One is too few\n"), "{text}");
}
