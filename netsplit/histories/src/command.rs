//! Runs a command line and produces its output and exit code.

use crate::arguments::{CheckArguments, HistoriesCommand, USAGE, parse};
use crate::judging::judge_by_name;
use crate::request::CheckRequest;
use crate::{CaseReport, CaseVerdict, CheckFamilies, SelectedCheck, WallClock, list_checks, node};
use std::ffi::OsString;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use trace::Value;

const ALL_PASS: u8 = 0;
const SOME_FAIL: u8 = 1;
/// The exit code for an unknown verdict, an unreadable history or an invalid command line.
const NOT_JUDGED: u8 = 2;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CommandOutput {
    pub stdout: String,
    pub stderr: String,
    pub code: u8,
}

#[must_use]
pub fn run(
    arguments: impl IntoIterator<Item = OsString>,
    checks: CheckFamilies<'_>,
    clock: WallClock<'_>,
) -> CommandOutput {
    let out = |stdout: String| CommandOutput { stdout, stderr: String::new(), code: ALL_PASS };
    let err = |stderr: String| CommandOutput { stdout: String::new(), stderr, code: NOT_JUDGED };
    match parse(arguments) {
        Err(message) => err(format!("{message}\nRun ./dev check --help for the usage.\n")),
        Ok(HistoriesCommand::Help) => out(format!("{USAGE}\n\n{}\n", list_checks(checks))),
        Ok(HistoriesCommand::List) => out(format!("{}\n", list_checks(checks))),
        Ok(HistoriesCommand::Check(arguments)) => match check_files(&arguments, checks, clock) {
            Ok(reports) => render(&arguments, &reports),
            Err(message) => err(format!("{message}\n")),
        },
    }
}

fn display_name(path: &Path) -> String {
    path.to_string_lossy().into_owned()
}

fn check_files(
    arguments: &CheckArguments,
    checks: CheckFamilies<'_>,
    clock: WallClock<'_>,
) -> Result<Vec<CaseReport>, String> {
    // An unknown check is reported once, not for each file.
    SelectedCheck::resolve(checks, &arguments.check, &arguments.options)?;
    if arguments.wasm { check_in_wasm(arguments) } else { Ok(check_natively(arguments, checks, clock)) }
}

fn check_natively(
    arguments: &CheckArguments,
    checks: CheckFamilies<'_>,
    clock: WallClock<'_>,
) -> Vec<CaseReport> {
    let check_file = |path: &PathBuf| match fs::read(path) {
        Ok(bytes) => judge_by_name(
            checks,
            &arguments.check,
            &arguments.options,
            (arguments.format, &display_name(path), &bytes),
            clock,
        ),
        Err(error) => vec![unreadable(path, &error)],
    };
    arguments.files.iter().flat_map(check_file).collect()
}

fn unreadable(path: &Path, error: &std::io::Error) -> CaseReport {
    if path.is_dir() {
        return CaseReport::error(
            &display_name(path),
            "this is a folder; name a file, such as its history.edn",
        );
    }
    CaseReport::error(&display_name(path), format!("can't read this file: {error}"))
}

fn check_in_wasm(arguments: &CheckArguments) -> Result<Vec<CaseReport>, String> {
    let request = |path: &PathBuf| {
        let (check, options) = (arguments.check.clone(), arguments.options.clone());
        let request = CheckRequest { check, options, format: arguments.format, name: display_name(path) };
        (path.clone(), request)
    };
    // Only readable files go to Node. The others get their error report here.
    let open_error = |path: &PathBuf| fs::read(path).err().map(|error| unreadable(path, &error));
    let files: Vec<(&PathBuf, Option<CaseReport>)> =
        arguments.files.iter().map(|path| (path, open_error(path))).collect();
    let readable = files.iter().filter(|(_, open_error)| open_error.is_none());
    let requests: Vec<_> = readable.map(|(path, _)| request(path)).collect();
    let mut responses = node::send_requests(&node::build()?, &requests)?.into_iter();
    let mut reports = Vec::new();
    for (_, open_error) in files {
        match open_error {
            Some(report) => reports.push(report),
            None => reports.extend(responses.next().unwrap_or_default()),
        }
    }
    Ok(reports)
}

fn render(arguments: &CheckArguments, reports: &[CaseReport]) -> CommandOutput {
    let mut stdout = String::new();
    for report in reports {
        print(&mut stdout, report, arguments.long);
    }
    let code = reports.iter().map(|report| exit_code(report.verdict)).max().unwrap_or(NOT_JUDGED);
    if let Some(path) = &arguments.json {
        let all = Value::List(reports.iter().map(CaseReport::as_value).collect());
        if let Err(error) = fs::write(path, all.to_json()) {
            return CommandOutput {
                stdout,
                stderr: format!("can't write {}: {error}\n", path.display()),
                code: NOT_JUDGED,
            };
        }
    }
    CommandOutput { stdout, stderr: String::new(), code }
}

const fn exit_code(verdict: CaseVerdict) -> u8 {
    match verdict {
        CaseVerdict::Pass => ALL_PASS,
        CaseVerdict::Fail => SOME_FAIL,
        CaseVerdict::Unknown | CaseVerdict::Error => NOT_JUDGED,
    }
}

fn print(out: &mut String, report: &CaseReport, long: bool) {
    let CaseReport { file, case, verdict, operations, reason, ms, .. } = report;
    let case = if case.is_empty() { String::new() } else { format!(":{case}") };
    let written = write!(out, "{:<8}{ms:>10.2} ms{operations:>8} ops  {file}{case}", verdict.name());
    written.expect("writing to a string can't fail");
    let mut sentences = reason.lines();
    if long {
        out.extend(sentences.map(|sentence| format!("\n    {sentence}")));
    } else if let Some(first) = sentences.next() {
        *out += &format!(": {}", first_sentence(first));
    }
    out.push('\n');
}

fn first_sentence(line: &str) -> &str {
    line.find(". ").map_or(line, |at| &line[..=at])
}
