//! Recognizes the encoding and the format of a file.

use super::{Format, FormatError, content_lines, log, pasted};
use std::borrow::Cow;
use trace::{EncodingError, decode_text};

/// Formats are recognized by this many bytes at the start. Logs are the exception, because their first
/// operation follows the whole setup of a cluster.
const DETECTION_BYTES_MAX: usize = 4_096;

/// Decodes a file. Bytes that are not Unicode are read as Latin-1, which keeps different values different.
///
/// # Errors
/// Fails for a binary file, and says how to get its history as text.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, FormatError> {
    let text = match decode_text(bytes) {
        Ok(text) => text,
        Err(EncodingError::NotUnicode { .. }) => bytes.iter().copied().map(char::from).collect(),
        Err(EncodingError::Binary) => {
            return Err(FormatError { line: 1, message: describe_binary(bytes).to_owned() });
        }
    };
    let text = if text.contains('\n') { text } else { text.replace('\r', "\n").into() };
    Ok(pasted::clean(text))
}

const fn describe_binary(bytes: &[u8]) -> &'static str {
    match bytes {
        [0x1f, 0x8b, ..] | [b'P', b'K', ..] => "this file is compressed; unpack it first",
        _ => {
            "this file is binary; for a Jepsen test, use its history.edn, and convert a history of DBCop or Cobra \
             to the plume format with `awdit convert`"
        }
    }
}

impl Format {
    /// Detects the format from the text, then from the file extension. The default is Netsplit's own format.
    #[must_use]
    pub fn detect(name: &str, text: &str) -> Self {
        let text = text.trim_start_matches('\u{feff}').trim_start();
        let start = &text[..text.floor_char_boundary(DETECTION_BYTES_MAX)];
        let first_line = content_lines(start).next().map_or("", |(_, line)| line);
        let after_brackets = start
            .trim_start_matches(|character: char| character.is_whitespace() || "[({".contains(character));
        let has_bracket = start.starts_with(['[', '{', '(']);
        if has_bracket && after_brackets.starts_with('"') {
            Self::Elle
        } else if (has_bracket && after_brackets.starts_with([':', '#', ';'])) || is_edn(start) {
            if is_kv(start) { Self::Kv } else { Self::Jepsen }
        } else if is_awdit(first_line) {
            Self::Awdit
        } else if first_line.starts_with("r(") || first_line.starts_with("w(") {
            Self::Plume
        } else if log::has_operations(text) {
            Self::Etcd
        } else if is_clojure(start) {
            if is_kv(start) { Self::Kv } else { Self::Jepsen }
        } else {
            match name.rsplit_once('.').map_or("", |(_, extension)| extension) {
                "edn" => Self::Jepsen,
                "json" | "jsonl" => Self::Elle,
                "log" => Self::Etcd,
                _ => Self::Netsplit,
            }
        }
    }
}

/// Returns whether the text starts with an EDN comment, tag or discard. A plain `# ` starts a comment in
/// Netsplit's format.
fn is_edn(text: &str) -> bool {
    [";", "#jepsen", "#knossos", "#_"].iter().any(|start| text.starts_with(start))
}

/// Returns whether the text is code, or has the keyword `:type` outside of a comment of Netsplit's format.
fn is_clojure(text: &str) -> bool {
    let has_type = |word: &str| word.contains(':') && (word.ends_with(":type") || word.ends_with("/type"));
    let mut lines =
        text.lines().filter(|line| !line.trim_start().starts_with("# ") && !line.contains(" calls "));
    text.starts_with(['(', '\'', '^']) || lines.any(|line| line.split_whitespace().any(has_type))
}

fn is_kv(text: &str) -> bool {
    let words = text.split(|character: char| character.is_whitespace() || ",{}".contains(character));
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    words.contains(&":key")
        && words.windows(2).any(|pair| matches!(pair, [":f", ":get" | ":put" | ":append"]))
}

fn is_awdit(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    line.starts_with("---")
        || line.starts_with("===")
        || matches!(words.as_slice(), ["w" | "r", key, _] if key.bytes().all(|byte| byte.is_ascii_digit()))
}
