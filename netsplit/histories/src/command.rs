//! Checks the files that a user named, and formats the results.

use crate::arguments::CheckArguments;
use crate::judging::{HistoryInput, judge_by_name};
use crate::request::CheckRequest;
use crate::{CaseReport, CaseVerdict, CheckFamilies, SelectedCheck, WallClock, node};
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use trace::Value;

fn display_name(path: &Path) -> String {
    path.to_string_lossy().into_owned()
}

/// Returns a report for each case, and calls `on_file` after each file.
///
/// # Errors
/// Fails if there is no such check, or if the WebAssembly can't be built or run.
pub fn check_files(
    arguments: &CheckArguments,
    checks: CheckFamilies<'_>,
    clock: WallClock<'_>,
    on_file: &dyn Fn(),
) -> Result<Vec<CaseReport>, String> {
    let check = &arguments.check;
    let options = arguments.options();
    // An unknown check is reported once, not for each file.
    SelectedCheck::resolve(checks, check, &options)?;
    if arguments.wasm {
        return check_in_wasm(arguments);
    }
    let check_file = |path: &PathBuf| match fs::read(path) {
        Ok(bytes) => {
            let input = HistoryInput { format: arguments.format, name: &display_name(path), bytes: &bytes };
            judge_by_name(checks, check, &options, input, clock)
        }
        Err(error) => vec![unreadable(path, &error)],
    };
    Ok(arguments.files.iter().map(check_file).inspect(|_| on_file()).flatten().collect())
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
        let check = arguments.check.clone();
        let options = arguments.options();
        let request = CheckRequest { check, options, format: arguments.format, name: display_name(path) };
        node::FileRequest { path: path.clone(), request }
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

/// Returns one line per report. With `long`, the whole reason follows the line.
#[must_use]
pub fn format_reports(reports: &[CaseReport], long: bool) -> String {
    let mut text = String::new();
    reports.iter().for_each(|report| print(&mut text, report, long));
    text
}

#[must_use]
pub fn reports_as_json(reports: &[CaseReport]) -> String {
    Value::List(reports.iter().map(CaseReport::as_value).collect()).to_json()
}

fn print(out: &mut String, report: &CaseReport, long: bool) {
    let CaseReport { file, case, verdict, operations, reason, ms, .. } = report;
    let case = if case.is_empty() { String::new() } else { format!(":{case}") };
    let written = write!(out, "{:<8}{ms:>10.2} ms{operations:>8} ops  {file}{case}", verdict.name());
    written.expect("writing to a string can't fail");
    let mut sentences = reason.lines();
    if long {
        out.extend(sentences.map(|sentence| format!("\n    {sentence}")));
    } else if *verdict == CaseVerdict::Pass && !reason.is_empty() {
        *out += &format!(": {}", reason.replace('\n', " "));
    } else if let Some(first) = sentences.next() {
        *out += &format!(": {}", first_sentence(first));
    }
    out.push('\n');
}

fn first_sentence(line: &str) -> &str {
    line.find(". ").map_or(line, |at| &line[..=at])
}
