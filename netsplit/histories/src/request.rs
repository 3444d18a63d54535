//! The protocol that the native and WebAssembly builds share. A JSON request and the bytes of a file result
//! in one JSON response.

use crate::judging::{judge_by_name, merge_settings, read_cases};
use crate::{CheckFamilies, SelectedCheck, WallClock, samples};
use checkers::formats::{Format, HistoryCase};
use checkers::{Evidence, Verdict};
use trace::Value;

/// A request to check a file or a generated history.
#[derive(Debug, Clone, PartialEq)]
pub struct CheckRequest {
    /// The name of a check or of a model.
    pub check: String,
    pub options: Vec<(String, Value)>,
    /// With `None`, the format is detected.
    pub format: Option<Format>,
    /// The path of the file as the user gave it.
    pub name: String,
    pub mode: RequestMode,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RequestMode {
    /// The response is a list of [`crate::CaseReport`]s.
    Reports,
    /// The file has one case. The response has `operations`, `verdict`, and the `ms` of the fastest round.
    Benchmark {
        rounds: u32,
        /// The kind and length of a generated history to use instead of a file.
        sample: Option<(String, u32)>,
    },
}

impl CheckRequest {
    #[must_use]
    pub fn to_json(&self) -> String {
        let text = |text: &str| Value::text(text);
        let mut fields = vec![
            ("check", text(&self.check)),
            ("options", Value::Map(self.options.clone())),
            ("format", self.format.map_or(Value::Null, |format| text(format.name()))),
            ("name", text(&self.name)),
        ];
        if let RequestMode::Benchmark { rounds, sample } = &self.mode {
            fields.push(("rounds", Value::Int(i64::from(*rounds))));
            if let Some((kind, operations)) = sample {
                fields.extend([("sample", text(kind)), ("operations", Value::Int(i64::from(*operations)))]);
            }
        }
        Value::map(fields).to_json()
    }

    fn from_json(json: &str) -> Result<Self, String> {
        let fields = Value::from_json(json).map_err(|error| error.to_string())?;
        let text = |name: &str| fields.get(name).and_then(Value::as_text).map(str::to_owned);
        let number =
            |name: &str| fields.get(name).and_then(Value::as_int).and_then(|int| u32::try_from(int).ok());
        let mode = match number("rounds") {
            None => RequestMode::Reports,
            Some(rounds) => {
                RequestMode::Benchmark { rounds, sample: text("sample").zip(number("operations")) }
            }
        };
        let options = match fields.get("options") {
            Some(Value::Map(options)) => options.clone(),
            _ => Vec::new(),
        };
        let format = text("format").map(|name| Format::by_name(&name)).transpose()?;
        let required = |name: &str| text(name).ok_or_else(|| format!("a request needs a `{name}`"));
        Ok(Self { check: required("check")?, options, format, name: required("name")?, mode })
    }
}

/// Handles a request about a file. The response to an invalid request is `{"error": ...}`.
#[must_use]
pub fn respond(request: &[u8], file: &[u8], checks: CheckFamilies<'_>, clock: WallClock<'_>) -> String {
    let request =
        str::from_utf8(request).map_err(|error| error.to_string()).and_then(CheckRequest::from_json);
    let result = request.and_then(|request| match &request.mode {
        RequestMode::Reports => {
            let input = (request.format, request.name.as_str(), file);
            let reports = judge_by_name(checks, &request.check, &request.options, input, clock);
            Ok(Value::List(reports.iter().map(crate::CaseReport::as_value).collect()))
        }
        RequestMode::Benchmark { rounds, sample } => {
            benchmark(&request, (*rounds, sample.as_ref()), file, checks, clock)
        }
    });
    let response = result.unwrap_or_else(|message| Value::map([("error", Value::text(message))]));
    response.to_json()
}

fn benchmark(
    request: &CheckRequest,
    (rounds, sample): (u32, Option<&(String, u32)>),
    file: &[u8],
    checks: CheckFamilies<'_>,
    clock: WallClock<'_>,
) -> Result<Value, String> {
    let SelectedCheck { check, options } = SelectedCheck::resolve(checks, &request.check, &request.options)?;
    let case = match sample {
        None => read_cases(request.format, &request.name, file, &options)?.into_iter().next(),
        Some((kind, operations)) => {
            let evidence = Evidence { history: samples::by_name(kind, *operations)?, ..Evidence::default() };
            Some(HistoryCase { name: String::new(), line: 1, options: Vec::new(), evidence, expected: None })
        }
    };
    let case = case.ok_or("the file contains no history")?;
    let settings = merge_settings(check, &case, &options);
    let mut ms = f64::INFINITY;
    let mut verdict = "";
    for _ in 0..rounds.max(1) {
        let start = clock();
        let finding = check.judge(&case.evidence, &settings).map_err(|error| format!("{error:?}"))?;
        ms = ms.min(clock() - start);
        verdict = match finding.verdict {
            Verdict::Pass => "pass",
            Verdict::Fail(_) => "fail",
            Verdict::Unknown { .. } => "unknown",
        };
    }
    let operations = i64::try_from(case.evidence.history.operations.len()).unwrap_or(i64::MAX);
    Ok(Value::map([
        ("operations", Value::Int(operations)),
        ("verdict", Value::text(verdict)),
        ("ms", Value::Float(ms)),
    ]))
}
