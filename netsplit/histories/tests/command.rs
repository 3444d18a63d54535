//! Tests the output and exit codes of `./dev check` with a small file in every format. The two checks are
//! fakes, so that the messages of real checks can change.

use checkers::{Check, Evidence, EvidenceKind, Family, Finding, MalformedEvidence, Verdict};
use histories::command::{CommandOutput, run};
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
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/golden/histories/formats")
}

/// Runs `check` with these arguments. Those that contain a dot are files in [`folder`].
fn check(words: &str) -> CommandOutput {
    let word = |word: &str| {
        if word.contains('.') { folder().join(word).into_os_string() } else { OsString::from(word) }
    };
    run(["check".into()].into_iter().chain(words.split_whitespace().map(word)), CHECKS, &|| 0.0)
}

/// Returns the standard output with the folder removed from paths.
fn printed(output: &CommandOutput) -> String {
    output.stdout.replace(&format!("{}/", folder().display()), "")
}

/// The arguments, standard output and exit code of each command.
const EXAMPLES: &[(&str, &str, u8)] = &[
    ("cas-register etcd.log", "pass          0.00 ms       6 ops  etcd.log\n", 0),
    (
        "cas-register etcd-stale.log",
        "fail          0.00 ms       2 ops  etcd-stale.log: c1 read nothing.\n",
        1,
    ),
    (
        "cas-register --long etcd-stale.log",
        "fail          0.00 ms       2 ops  etcd-stale.log\n    c1 read nothing. That was written at 2.\n    It is gone.\n",
        1,
    ),
    (
        "register etcd-twice.log",
        "error         0.00 ms       0 ops  etcd-twice.log: line 2: c0 calls `write` before its `write` returned \
         (detected format: etcd)\n",
        2,
    ),
    ("linearizable kv.txt", "pass          0.00 ms       3 ops  kv.txt\n", 0),
    ("cas_register lin-kv.edn", "pass          0.00 ms       3 ops  lin-kv.edn\n", 0),
    (
        "register truncated.edn --format edn",
        "error         0.00 ms       0 ops  truncated.edn: line 2: the bracket that opens here has no closing `}` \
         (format: jepsen)\n",
        2,
    ),
    (
        "register netsplit.txt",
        "error         0.00 ms       3 ops  netsplit.txt: line 6: unknown function `jump`; the check judges read, write and cas.\n",
        2,
    ),
    ("list-append transactions.json", "pass          0.00 ms       2 ops  transactions.json\n", 0),
    (
        "list-append cases.jsonl",
        "pass          0.00 ms       2 ops  cases.jsonl:1 one after the other\n\
         fail          0.00 ms       2 ops  cases.jsonl:2 from the future: There is no append.\n",
        1,
    ),
    (
        "register etcd.log etcd-stale.log missing.log",
        "pass          0.00 ms       6 ops  etcd.log\n\
         fail          0.00 ms       2 ops  etcd-stale.log: c1 read nothing.\n\
         error         0.00 ms       0 ops  missing.log: can't read this file: No such file or directory (os error 2)\n",
        2,
    ),
];

#[test]
fn every_format_prints_one_line_per_case() {
    for &(words, expected, code) in EXAMPLES {
        let output = check(words);
        assert_eq!(
            (printed(&output).as_str(), output.stderr.as_str(), output.code),
            (expected, "", code),
            "{words}"
        );
    }
}

#[test]
fn options_of_a_case_apply_unless_the_user_overrides_them() {
    let results = |words: &str| {
        let path =
            std::env::temp_dir().join(format!("netsplit-histories-{}-{}", std::process::id(), words.len()));
        let mut words: Vec<OsString> =
            format!("check {words} --json").split_whitespace().map(OsString::from).collect();
        words.push(path.clone().into_os_string());
        words.push(folder().join("cases.jsonl").into_os_string());
        let output = run(words, CHECKS, &|| 0.0);
        assert_eq!(output.stderr, "");
        let lines = Value::from_json(&fs::read_to_string(&path).unwrap()).unwrap();
        fs::remove_file(path).unwrap();
        let Value::List(lines) = lines else { panic!("expected a list of reports") };
        let models = |line: &Value| line.get("results").unwrap().get("models").unwrap().to_json();
        lines.iter().map(models).collect::<Vec<String>>().join(" ")
    };
    assert_eq!(results("list_append"), r#"["serializable"] []"#);
    assert_eq!(results(r#"list_append --set models=["causal"]"#), r#"["causal"] ["causal"]"#);
}

#[test]
fn options_of_a_case_for_another_check_are_ignored() {
    let output = check("register cases.jsonl");
    assert!(output.stdout.contains("operation 0: unknown function `txn`"), "{}", output.stdout);
}

#[test]
fn an_invalid_argument_is_reported_once() {
    let table = [
        (
            "list-apend etcd.log etcd.log",
            "there is no check or model \"list-apend\"; did you mean \"list_append\"?",
        ),
        ("regster etcd.log", "did you mean \"register\"?"),
        ("register", "`register` needs at least one file"),
        ("register etcd.log --format etc", "did you mean \"etcd\"?"),
        ("register etcd.log --lng", "did you mean --long?"),
    ];
    for (words, expected) in table {
        let output = check(words);
        assert!(output.stderr.contains(expected), "{words}: {}", output.stderr);
        assert_eq!((output.stdout.as_str(), output.code), ("", 2), "{words}");
    }
    let output = check("register etcd.log --set modle=3");
    assert!(output.stdout.contains("has no option \"modle\"; did you mean \"model\"?"), "{}", output.stdout);
}

#[test]
fn help_lists_checks_models_and_formats() {
    let help = check("--help");
    assert_eq!(help.code, 0);
    for word in
        ["Exit code", "Made up: linearizable, list_append", "register, cas-register", "jepsen", "awdit"]
    {
        assert!(help.stdout.contains(word), "{word}: {}", help.stdout);
    }
}

#[test]
fn an_unknown_verdict_has_exit_code_2() {
    let path = std::env::temp_dir().join(format!("netsplit-histories-{}.txt", std::process::id()));
    fs::write(&path, "c1 calls read\nc1 ok {\"value\": 3}\n").unwrap();
    let output = run(["check".into(), "register".into(), path.clone().into_os_string()], CHECKS, &|| 0.0);
    fs::remove_file(path).unwrap();
    assert!(
        output.stdout.starts_with("unknown ") && output.stdout.ends_with(": One is too few\n"),
        "{}",
        output.stdout
    );
    assert_eq!(output.code, 2);
}
