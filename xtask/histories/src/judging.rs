//! A file in, a line for each case in it out.

use crate::{CheckFamilies, SelectedCheck, WallClock};
use checkers::formats::{Format, HistoryCase, decode_utf8};
use checkers::{Check, CheckError, FAMILIES, Verdict};
use trace::Value;

/// What came of a case.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CaseVerdict {
    /// It held.
    Pass,
    /// It did not.
    Fail,
    /// Nobody can say.
    Unknown,
    /// It could not be judged: it cannot be read, or is no evidence for this check.
    Error,
}

impl CaseVerdict {
    const ALL: [Self; 4] = [Self::Pass, Self::Fail, Self::Unknown, Self::Error];

    /// Its name.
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

/// What is said of one case of a file.
#[derive(Debug, Clone, PartialEq)]
pub struct CaseReport {
    /// The file, as it was named.
    pub file: String,
    /// The case in it: its line and its name; empty when the file is the case.
    pub case: String,
    /// What came of it.
    pub verdict: CaseVerdict,
    /// How many operations it has.
    pub operations: u64,
    /// Why it did not hold, cannot be said or cannot be judged; empty when it held.
    pub reason: String,
    /// What the check gave besides, `valid` first; null when it could not be judged.
    pub results: Value,
    /// What shows the verdict: witness, anomalies and picture; null when it could not be judged.
    pub explanation: Value,
    /// How long judging took, in milliseconds, reading apart.
    pub ms: f64,
}

/// Judges every case of a file by a check (`linearizable`) or a model of `linearizable` (`queue`). Without a format it
/// is guessed. What cannot be judged is one line that says so.
#[must_use]
pub fn judge(
    check: &str,
    options: &[(String, Value)],
    format: Option<Format>,
    name: &str,
    bytes: &[u8],
) -> Vec<CaseReport> {
    judge_by_name(FAMILIES, check, options, (format, name, bytes), &|| 0.0)
}

/// The same, of whatever checks there are, and timed.
pub(crate) fn judge_by_name(
    checks: CheckFamilies<'_>,
    check: &str,
    options: &[(String, Value)],
    (format, name, bytes): (Option<Format>, &str, &[u8]),
    clock: WallClock<'_>,
) -> Vec<CaseReport> {
    match SelectedCheck::resolve(checks, check, options) {
        Ok(SelectedCheck { check, options }) => judge_with(check, &options, (format, name, bytes), clock),
        Err(reason) => vec![CaseReport::error(name, reason)],
    }
}

/// Judges every case of a file by a check that is at hand.
#[must_use]
pub fn judge_with(
    check: &Check,
    options: &[(String, Value)],
    (format, name, bytes): (Option<Format>, &str, &[u8]),
    clock: WallClock<'_>,
) -> Vec<CaseReport> {
    let cases = match read_cases(format, name, bytes) {
        Ok(cases) => cases,
        Err(reason) => return vec![CaseReport::error(name, reason)],
    };
    let line_count = bytes.iter().filter(|byte| **byte == b'\n').count() + 1;
    cases.iter().map(|case| judge_case(check, options, (name, line_count), case, clock)).collect()
}

/// The cases of a file.
///
/// # Errors
/// Why it cannot be read, and as what.
pub(crate) fn read_cases(
    format: Option<Format>,
    name: &str,
    bytes: &[u8],
) -> Result<Vec<HistoryCase>, String> {
    let text = decode_utf8(bytes).map_err(|error| error.to_string())?;
    let chosen = format.unwrap_or_else(|| Format::detect(name, text));
    let label = if format.is_none() { "detected format" } else { "format" };
    chosen.read(text).map_err(|error| format!("{error} ({label}: {})", chosen.name()))
}

/// What is set for a case: what it brings itself, then what was asked. What it brings is meant for the checks that take
/// it; another takes none of it.
pub(crate) fn merge_settings(
    check: &Check,
    case: &HistoryCase,
    overrides: &[(String, Value)],
) -> Vec<(String, Value)> {
    let accepts = |name: &str| check.all_settings().iter().any(|setting| setting.name == name);
    let applies = case.options.iter().any(|(name, _)| accepts(name));
    let from_case =
        case.options.iter().filter(|(name, _)| applies && overrides.iter().all(|(set, _)| set != name));
    from_case.chain(overrides).cloned().collect()
}

fn judge_case(
    check: &Check,
    options: &[(String, Value)],
    (file, line_count): (&str, usize),
    case: &HistoryCase,
    clock: WallClock<'_>,
) -> CaseReport {
    let settings = merge_settings(check, case, options);
    let start = clock();
    let result = check.judge(&case.evidence, &settings);
    let ms = clock() - start;
    let (results, explanation) = result
        .as_ref()
        .map_or((Value::Null, Value::Null), |finding| (finding.as_value(), finding.explanation_value()));
    let (verdict, reason) = match result.map(|finding| finding.verdict) {
        Ok(Verdict::Pass) => (CaseVerdict::Pass, String::new()),
        Ok(Verdict::Fail(failure)) => (CaseVerdict::Fail, failure.reason),
        Ok(Verdict::Unknown { reason }) => (CaseVerdict::Unknown, reason),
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
    /// A file that could not be judged at all.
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

    /// As a map.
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

    /// From such a map; nothing when it is none.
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
