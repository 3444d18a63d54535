//! Parses evidence from files, with one module per format. An invalid file gives an error with a line number,
//! never a verdict.

pub mod awdit;
mod builder;
pub mod edn;
pub mod elle;
pub mod etcd;
mod functions;
pub mod jepsen;
pub mod kv;
pub mod netsplit;

use crate::evidence::Evidence;
use crate::verdict::Location;
use trace::{Value, nearest};

/// A syntax or consistency error in a history file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FormatError {
    /// The line, from 1.
    pub line: u32,
    /// The problem and the expected form, in one sentence without a full stop.
    pub message: String,
}

impl std::fmt::Display for FormatError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "line {}: {}", self.line, self.message)
    }
}

impl std::error::Error for FormatError {}

/// One history with its options. Most files contain one case, but Elle's files may contain several.
#[derive(Debug, Clone, PartialEq)]
pub struct HistoryCase {
    /// The name is empty if the file gives none.
    pub name: String,
    /// The line on which it begins.
    pub line: u32,
    /// The options for the check, translated to Netsplit's setting names.
    pub options: Vec<(String, Value)>,
    pub evidence: Evidence,
    /// The result that the file's authors expect, in their own format.
    pub expected: Option<Value>,
}

/// A file format. The module of the same name describes it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    Netsplit,
    Jepsen,
    Elle,
    Etcd,
    Kv,
    Awdit,
}

/// Format detection reads at most this many bytes.
const DETECTION_BYTES_MAX: usize = 4_096;

impl Format {
    pub const ALL: [Self; 6] = [Self::Netsplit, Self::Jepsen, Self::Elle, Self::Etcd, Self::Kv, Self::Awdit];

    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Netsplit => "netsplit",
            Self::Jepsen => "jepsen",
            Self::Elle => "elle",
            Self::Etcd => "etcd",
            Self::Kv => "kv",
            Self::Awdit => "awdit",
        }
    }

    #[must_use]
    pub const fn description(self) -> &'static str {
        match self {
            Self::Netsplit => "Netsplit's own lines: @12 c1 calls write {\"value\": 3}",
            Self::Jepsen => "history.edn of Jepsen or Maelstrom: {:process 0, :type :invoke, :f :read}",
            Self::Elle => "JSON: an operation per line, one array, or a case with options per line",
            Self::Etcd => "logs of Jepsen's etcd test: INFO jepsen.util - 0 :invoke :cas [1 2]",
            Self::Kv => {
                "Porcupine's key-value lines: {:process 0, :type :ok, :f :get, :key \"a\", :value \"b\"}"
            }
            Self::Awdit => "AWDIT's text: w K V, r K V, ----- and ===== between transactions and sessions",
        }
    }

    /// Looks up a format by its name or an alias.
    ///
    /// # Errors
    /// Returns a message that suggests the closest name if there is no such format.
    pub fn by_name(name: &str) -> Result<Self, String> {
        let canonical = match name {
            "edn" | "maelstrom" => "jepsen",
            "json" | "jsonl" => "elle",
            other => other,
        };
        Self::ALL.into_iter().find(|format| format.name() == canonical).ok_or_else(|| {
            let names = Self::ALL.map(Self::name);
            let suggestion = nearest(name, names);
            format!(
                "there is no format \"{name}\"; did you mean \"{suggestion}\"? The formats are {}",
                names.join(", ")
            )
        })
    }

    /// Detects the format from the start of the text, then from the file extension. The default is Netsplit's
    /// own format.
    #[must_use]
    pub fn detect(name: &str, text: &str) -> Self {
        let text = text.trim_start_matches('\u{feff}').trim_start();
        let text = &text[..text.floor_char_boundary(DETECTION_BYTES_MAX)];
        let first_line = text.lines().next().unwrap_or_default();
        let after_brackets =
            text.trim_start_matches(|character: char| character.is_whitespace() || "[({".contains(character));
        let has_bracket = text.starts_with(['[', '{', '(']);
        let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
        if first_line.starts_with("INFO") && first_line.contains("jepsen") {
            Self::Etcd
        } else if has_bracket && after_brackets.starts_with('"') {
            Self::Elle
        } else if has_bracket && after_brackets.starts_with(':') && first_line.contains(":key ") {
            Self::Kv
        } else if (has_bracket && after_brackets.starts_with([':', '#'])) || is_edn(text) {
            Self::Jepsen
        } else if first_line.starts_with("-----") || first_line.starts_with("=====") || is_awdit(first_line) {
            Self::Awdit
        } else {
            match extension {
                "edn" => Self::Jepsen,
                "json" | "jsonl" => Self::Elle,
                "log" => Self::Etcd,
                _ => Self::Netsplit,
            }
        }
    }

    /// Parses all cases of a file.
    ///
    /// # Errors
    /// Reports the first line that is invalid or inconsistent with earlier lines.
    pub fn read(self, text: &str) -> Result<Vec<HistoryCase>, FormatError> {
        let text = text.trim_start_matches('\u{feff}');
        let single_case = |evidence: Result<Evidence, FormatError>| {
            evidence.map(|evidence| vec![HistoryCase::unnamed(evidence)])
        };
        match self {
            Self::Netsplit => single_case(netsplit::read(text)),
            Self::Jepsen => single_case(jepsen::read(text)),
            Self::Elle => elle::read(text),
            Self::Etcd => single_case(etcd::read(text)),
            Self::Kv => {
                let absent = ("absent".to_owned(), Value::text(""));
                kv::read(text).map(|evidence| {
                    vec![HistoryCase { options: vec![absent], ..HistoryCase::unnamed(evidence) }]
                })
            }
            Self::Awdit => single_case(awdit::read(text)),
        }
    }
}

impl HistoryCase {
    const fn unnamed(evidence: Evidence) -> Self {
        Self { name: String::new(), line: 1, options: Vec::new(), evidence, expected: None }
    }
}

/// Returns whether the text starts with an EDN comment, tag or discard. A plain `# ` starts a comment in
/// Netsplit's format.
fn is_edn(text: &str) -> bool {
    text.starts_with(';') || text.starts_with("#jepsen") || text.starts_with("#_")
}

fn is_awdit(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    matches!(words.as_slice(), ["w" | "r", key, _] if key.bytes().all(|byte| byte.is_ascii_digit()))
}

/// Decodes a file's bytes. An error names the line of the first invalid byte.
pub fn decode_utf8(bytes: &[u8]) -> Result<&str, FormatError> {
    str::from_utf8(bytes).map_err(|error| {
        let before = bytes.get(..error.valid_up_to()).unwrap_or_default();
        let line = before.iter().filter(|byte| **byte == b'\n').count() + 1;
        let message = "this line is not valid UTF-8 text".to_owned();
        FormatError { line: line_number(line), message }
    })
}

fn line_number(line: usize) -> u32 {
    u32::try_from(line).unwrap_or(u32::MAX)
}

/// Assigns a location to each operation: its line if no two share a line, else its `index`, else its position
/// in the list.
fn locations(operations: &[(u32, Value)]) -> Vec<Location> {
    if operations.windows(2).all(|pair| pair[0].0 < pair[1].0) {
        return operations.iter().map(|(line, _)| Location(*line)).collect();
    }
    let index = |operation: &Value| operation.get("index").and_then(Value::as_int);
    let location = |position: usize, operation: &Value| {
        index(operation).and_then(|index| u32::try_from(index).ok()).unwrap_or(line_number(position))
    };
    operations
        .iter()
        .enumerate()
        .map(|(position, (_, operation))| Location(location(position, operation)))
        .collect()
}
