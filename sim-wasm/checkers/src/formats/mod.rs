//! Parses evidence from files, with one module per format. An invalid file gives an error with a line number,
//! never a verdict.
//!
//! Jepsen's EDN, JSON and logs become the same operation maps. `normalize` completes them, `functions` names their
//! fields, and `builder` pairs calls with responses. `docs/histories.md` describes the formats.

mod awdit;
mod builder;
mod detect;
mod edn;
mod elle;
mod fields;
mod functions;
mod jepsen;
mod json;
mod kv;
mod log;
pub mod netsplit;
mod normalize;
mod pasted;
mod plume;

pub use detect::decode;

use crate::evidence::Evidence;
use spelling::nearest;
use trace::Value;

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
    /// Jepsen's log lines, named after the best-known set of such files. The module is `log`.
    Etcd,
    Kv,
    Awdit,
    Plume,
}

/// The setting `functions`: the name of a function in the file, and its name in the check.
pub type FunctionRenames<'a> = &'a [(&'a str, &'a str)];

impl Format {
    pub const ALL: [Self; 7] =
        [Self::Netsplit, Self::Jepsen, Self::Elle, Self::Etcd, Self::Kv, Self::Awdit, Self::Plume];

    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Netsplit => "netsplit",
            Self::Jepsen => "jepsen",
            Self::Elle => "elle",
            Self::Etcd => "etcd",
            Self::Kv => "kv",
            Self::Awdit => "awdit",
            Self::Plume => "plume",
        }
    }

    #[must_use]
    pub const fn description(self) -> &'static str {
        match self {
            Self::Netsplit => "Netsplit's own lines: @12 c1 calls write {\"value\": 3}",
            Self::Jepsen => "history.edn of Jepsen or Maelstrom: {:process 0, :type :invoke, :f :read}",
            Self::Elle => "JSON: an operation per line, one array, or a case with options per line",
            Self::Etcd => "history.txt or jepsen.log of any Jepsen or Maelstrom test: 0 :invoke :cas [1 2]",
            Self::Kv => {
                "Porcupine's key-value lines: {:process 0, :type :ok, :f :get, :key \"a\", :value \"b\"}"
            }
            Self::Awdit => "AWDIT's text: w K V, r K V, ----- and ===== between transactions and sessions",
            Self::Plume => "the text of Plume, PolySI and AWDIT: w(key,value,session,transaction)",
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
            "log" => "etcd",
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

    /// Parses all cases of a file.
    ///
    /// # Errors
    /// Reports the first line that is invalid or inconsistent with earlier lines.
    pub fn read(self, text: &str) -> Result<Vec<HistoryCase>, FormatError> {
        self.read_as(text, &[])
    }

    /// Works like [`Self::read`], but gives each function the fields that belong to its name in the check.
    pub fn read_as(
        self,
        text: &str,
        functions: FunctionRenames<'_>,
    ) -> Result<Vec<HistoryCase>, FormatError> {
        let text = text.trim_start_matches('\u{feff}');
        let single_case = |evidence: Result<Evidence, FormatError>| {
            evidence.map(|evidence| vec![HistoryCase::unnamed(evidence)])
        };
        match self {
            Self::Netsplit => single_case(netsplit::read(text)),
            Self::Jepsen => single_case(jepsen::read(text, functions)),
            Self::Elle => elle::read(text, functions),
            Self::Etcd => single_case(log::read(text, functions)),
            Self::Kv => {
                let absent = ("absent".to_owned(), Value::text(""));
                kv::read(text).map(|evidence| {
                    vec![HistoryCase { options: vec![absent], ..HistoryCase::unnamed(evidence) }]
                })
            }
            Self::Awdit => single_case(awdit::read(text)),
            Self::Plume => single_case(plume::read(text)),
        }
    }
}

impl HistoryCase {
    const fn unnamed(evidence: Evidence) -> Self {
        Self { name: String::new(), line: 1, options: Vec::new(), evidence, expected: None }
    }
}

/// Returns the trimmed lines that are neither empty nor `#` comments, with their numbers.
fn content_lines(text: &str) -> impl Iterator<Item = (u32, &str)> {
    (1..).zip(text.lines().map(str::trim)).filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
}

fn line_number(line: usize) -> u32 {
    u32::try_from(line).unwrap_or(u32::MAX)
}
