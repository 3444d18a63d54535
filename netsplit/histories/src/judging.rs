//! Checks a file and returns one report for each case in it.

use crate::{CheckFamilies, SelectedCheck, WallClock};
use checkers::formats::{Format, HistoryCase, decode};
use checkers::{Check, CheckError, FAMILIES, Verdict};
use trace::{Time, Value};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CaseVerdict {
    Pass,
    Fail,
    /// The check could not decide, for example because it reached its limit.
    Unknown,
    /// The case can't be read, or is not valid evidence for this check.
    Error,
}

impl CaseVerdict {
    const ALL: [Self; 4] = [Self::Pass, Self::Fail, Self::Unknown, Self::Error];

    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Pass => "pass",
            Self::Fail => "fail",
            Self::Unknown => "unknown",
            Self::Error => "error",
        }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct CaseReport {
    /// The path as the user gave it.
    pub file: String,
    /// The line and name of the case. It is empty if the whole file is one case.
    pub case: String,
    pub verdict: CaseVerdict,
    pub operations: u64,
    /// The reason for the verdict. For a pass, these are its blind spots, one per line.
    pub reason: String,
    /// The results of the check, starting with `valid`. This is null after an error.
    pub results: Value,
    /// The witness, anomalies and picture. This is null after an error.
    pub explanation: Value,
    /// The duration of the check in milliseconds, without reading the file.
    pub ms: f64,
}

/// Checks every case of a file. `check` names a check (`linearizable`) or one of its models (`queue`).
/// Without a format, the format is detected. An unreadable file gives one error report.
#[must_use]
pub fn judge(
    check: &str,
    options: &[(String, Value)],
    format: Option<Format>,
    name: &str,
    bytes: &[u8],
) -> Vec<CaseReport> {
    judge_by_name(FAMILIES, check, options, HistoryInput { format, name, bytes }, &|| 0.0)
}

/// A file of histories.
#[derive(Clone, Copy)]
pub struct HistoryInput<'a> {
    /// Without a format, it is detected.
    pub format: Option<Format>,
    pub name: &'a str,
    pub bytes: &'a [u8],
}

/// Works like [`judge`], but with the given checks and clock.
pub(crate) fn judge_by_name(
    checks: CheckFamilies<'_>,
    check: &str,
    options: &[(String, Value)],
    input: HistoryInput<'_>,
    clock: WallClock<'_>,
) -> Vec<CaseReport> {
    match SelectedCheck::resolve(checks, check, options) {
        Ok(SelectedCheck { check, options }) => judge_with(check, &options, input, clock),
        Err(reason) => vec![CaseReport::error(input.name, reason)],
    }
}

/// Checks every case of a file with a check that is already resolved.
#[must_use]
pub fn judge_with(
    check: &Check,
    options: &[(String, Value)],
    input: HistoryInput<'_>,
    clock: WallClock<'_>,
) -> Vec<CaseReport> {
    let HistoryInput { format, name, bytes } = input;
    let cases = match read_cases(format, name, bytes, options) {
        Ok(cases) => cases,
        Err(reason) => return vec![CaseReport::error(name, reason)],
    };
    let line_count = bytes.iter().filter(|byte| **byte == b'\n').count() + 1;
    cases.iter().map(|case| judge_case(check, options, name, line_count, case, clock)).collect()
}

/// Parses a file.
///
/// # Errors
/// Returns the parse error together with the format that was used.
fn read_cases(
    format: Option<Format>,
    name: &str,
    bytes: &[u8],
    options: &[(String, Value)],
) -> Result<Vec<HistoryCase>, String> {
    let text = decode(bytes).map_err(|error| error.message)?;
    if text.trim().is_empty() {
        return Err("this file is empty".to_owned());
    }
    let chosen = format.unwrap_or_else(|| Format::detect(name, &text));
    let label = if format.is_none() { "detected format" } else { "format" };
    let functions = match options.iter().rfind(|(name, _)| name == "functions") {
        Some((_, Value::Map(names))) => {
            names.iter().filter_map(|(from, to)| Some((from.as_str(), to.as_text()?))).collect()
        }
        _ => Vec::new(),
    };
    chosen.read_as(&text, &functions).map_err(|error| format!("{error} ({label}: {})", chosen.name()))
}

/// Combines the options in a case with the user's, which take precedence. If the check accepts none of the
/// case's options, they are meant for another check and ignored.
fn merge_settings(check: &Check, case: &HistoryCase, overrides: &[(String, Value)]) -> Vec<(String, Value)> {
    let accepts = |name: &str| check.all_settings().iter().any(|setting| setting.name == name);
    let applies = case.options.iter().any(|(name, _)| accepts(name));
    let from_case =
        case.options.iter().filter(|(name, _)| applies && overrides.iter().all(|(set, _)| set != name));
    from_case.chain(overrides).cloned().collect()
}

/// Without times, every duration would be 0 and pass any limit. Netsplit's own files have a trace with times.
fn lacks_times(check: &Check, HistoryCase { evidence, .. }: &HistoryCase) -> bool {
    let mut times = evidence.history.operations.iter().filter_map(|operation| operation.returned_at);
    ["latency", "staleness"].contains(&check.name)
        && evidence.trace.events.is_empty()
        && times.all(|time| time == Time::ZERO)
}

fn judge_case(
    check: &Check,
    options: &[(String, Value)],
    file: &str,
    line_count: usize,
    case: &HistoryCase,
    clock: WallClock<'_>,
) -> CaseReport {
    if lacks_times(check, case) {
        return CaseReport::error(
            file,
            "this check needs times, but no operation has a number as its `time`",
        );
    }
    let settings = merge_settings(check, case, options);
    let start = clock();
    let result = check.judge(&case.evidence, &settings);
    let ms = clock() - start;
    let (results, explanation) = result
        .as_ref()
        .map_or((Value::Null, Value::Null), |finding| (finding.as_value(), finding.explanation_value()));
    let (verdict, reason) = match result.map(|finding| (finding.verdict, finding.blind_spots)) {
        Ok((Verdict::Pass, blind_spots)) => (CaseVerdict::Pass, blind_spots.join("\n")),
        Ok((Verdict::Fail(failure), _)) => (CaseVerdict::Fail, failure.reason),
        Ok((Verdict::Unknown { reason }, _)) => (CaseVerdict::Unknown, reason),
        Err(CheckError::Settings(reason)) => (CaseVerdict::Error, reason),
        Err(CheckError::Evidence(error)) => {
            let is_line =
                |position: u32| case.name.is_empty() && (1..=line_count).contains(&(position as usize));
            let unit = |position: u32| if is_line(position) { "line" } else { "operation" };
            let position =
                error.location.map_or(String::new(), |mark| format!("{} {}: ", unit(mark.0), mark.0));
            (CaseVerdict::Error, format!("{position}{}", error.message))
        }
    };
    let name = if case.name.is_empty() { String::new() } else { format!("{} {}", case.line, case.name) };
    let operations = case.evidence.history.operations.len() as u64;
    CaseReport { file: file.to_owned(), case: name, verdict, operations, reason, results, explanation, ms }
}

impl CaseReport {
    /// Returns the report for a file that could not be checked at all.
    pub(crate) fn error(file: &str, reason: impl Into<String>) -> Self {
        Self {
            file: file.to_owned(),
            case: String::new(),
            verdict: CaseVerdict::Error,
            operations: 0,
            reason: reason.into(),
            results: Value::Null,
            explanation: Value::Null,
            ms: 0.0,
        }
    }

    /// The keys are those of `netsplit check --json`, so they don't follow the names of the fields.
    #[must_use]
    pub fn as_value(&self) -> Value {
        Value::map([
            ("file", Value::text(self.file.as_str())),
            ("case", Value::text(self.case.as_str())),
            ("verdict", Value::text(self.verdict.name())),
            ("operations", Value::Int(self.operations.cast_signed())),
            ("says", Value::text(self.reason.as_str())),
            ("results", self.results.clone()),
            ("shown", self.explanation.clone()),
            ("ms", Value::Float(self.ms)),
        ])
    }

    /// Reverses [`Self::as_value`]. Returns `None` for any other value.
    #[must_use]
    pub fn from_value(value: &Value) -> Option<Self> {
        let text = |name: &str| value.get(name).and_then(Value::as_text).map(str::to_owned);
        let verdict = text("verdict")?;
        Some(Self {
            file: text("file")?,
            case: text("case")?,
            verdict: CaseVerdict::ALL.into_iter().find(|known| known.name() == verdict)?,
            operations: value.get("operations")?.as_int()?.cast_unsigned(),
            reason: text("says")?,
            results: value.get("results")?.clone(),
            explanation: value.get("shown")?.clone(),
            ms: match value.get("ms")? {
                Value::Float(ms) => *ms,
                other => other.as_int()? as f64,
            },
        })
    }
}
