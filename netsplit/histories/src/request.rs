//! The protocol that the native and WebAssembly builds share. A JSON request and the bytes of a file result
//! in one JSON response.

use crate::judging::{HistoryInput, judge_by_name};
use crate::{CaseReport, CheckFamilies, WallClock};
use checkers::formats::Format;
use trace::Value;

/// A request to check a file.
#[derive(Debug, Clone, PartialEq)]
pub struct CheckRequest {
    /// The name of a check or of a model.
    pub check: String,
    pub options: Vec<(String, Value)>,
    /// With `None`, the format is detected.
    pub format: Option<Format>,
    /// The path of the file as the user gave it.
    pub name: String,
}

impl CheckRequest {
    #[must_use]
    pub fn to_json(&self) -> String {
        let text = |text: &str| Value::text(text);
        Value::map([
            ("check", text(&self.check)),
            ("options", Value::Map(self.options.clone())),
            ("format", self.format.map_or(Value::Null, |format| text(format.name()))),
            ("name", text(&self.name)),
        ])
        .to_json()
    }

    fn from_json(json: &str) -> Result<Self, String> {
        let fields = Value::from_json(json).map_err(|error| error.to_string())?;
        let text = |name: &str| fields.get(name).and_then(Value::as_text).map(str::to_owned);
        let options = match fields.get("options") {
            Some(Value::Map(options)) => options.clone(),
            _ => Vec::new(),
        };
        let format = text("format").map(|name| Format::by_name(&name)).transpose()?;
        let required = |name: &str| text(name).ok_or_else(|| format!("a request needs a `{name}`"));
        Ok(Self { check: required("check")?, options, format, name: required("name")? })
    }
}

/// Responds with a list of [`CaseReport`]s. The response to an invalid request is `{"error": ...}`.
#[must_use]
pub fn respond(request: &[u8], file: &[u8], checks: CheckFamilies<'_>, clock: WallClock<'_>) -> String {
    let request =
        str::from_utf8(request).map_err(|error| error.to_string()).and_then(CheckRequest::from_json);
    let result = request.map(|request| {
        let input = HistoryInput { format: request.format, name: &request.name, bytes: file };
        let reports = judge_by_name(checks, &request.check, &request.options, input, clock);
        Value::List(reports.iter().map(CaseReport::as_value).collect())
    });
    result.unwrap_or_else(|message| Value::map([("error", Value::text(message))])).to_json()
}
