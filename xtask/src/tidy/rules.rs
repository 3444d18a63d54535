//! Style rules for files in any language.

use crate::tidy::{StyleRule, StyleViolation};

pub struct RepositoryFile<'a> {
    /// The path is relative to the repository's root.
    pub path: &'a str,
    pub text: &'a str,
}

const LINES_MAX: usize = 399;

/// All rules apply to these files.
const CODE_EXTENSIONS: [&str; 6] = ["rs", "mjs", "js", "ts", "css", "py"];

/// These files are only checked for machine paths and work markers.
const TEXT_EXTENSIONS: [&str; 7] = ["md", "toml", "html", "json", "yml", "yaml", "sh"];

const GENERATED_FILES: [&str; 2] = ["Cargo.lock", "package-lock.json"];

/// These programs are the data of a benchmark. They keep the shape that their authors gave them.
const MEASURED_PROGRAMS: &str = "benches/unseen/";

/// Each path is split in two, so that this file doesn't match itself.
const MACHINE_FOLDERS: [(&str, &str); 5] =
    [("/ho", "me/"), ("/Use", "rs/"), ("/ro", "ot/"), ("/wo", "rk/"), ("C:", "\\Users\\")];

/// Each marker is split in two for the same reason.
const WORK_MARKERS: [(&str, &str); 2] = [("TO", "DO"), ("FIX", "ME")];

/// These values need Chrome 118, and esbuild doesn't translate them for older browsers.
const NEW_CSS: [&str; 4] =
    ["float:inline-start", "float:inline-end", "clear:inline-start", "clear:inline-end"];

const PAGE_SOURCES: &str = "playground-ui/";
const ADDRESS_OWNER: &str = "playground-ui/src/address/bar.rs";
/// These lead to the browser's address or its history. The simulator's histories have methods of the same name.
const ADDRESS_ACCESS: [&str; 8] = [
    ".location()",
    "window.history()",
    "()?.history()",
    ".document_uri()",
    "js_namespace = netsplitAddress)",
    "netsplitTyping",
    "netsplitHistoryEntry",
    "prerender::fragment()",
];

impl RepositoryFile<'_> {
    pub fn extension(&self) -> &str {
        let name = self.path.rsplit('/').next().unwrap_or(self.path);
        // A file with a shebang and no extension counts as a shell script.
        let fallback = if self.text.starts_with("#!") { "sh" } else { "" };
        name.rsplit_once('.').map_or(fallback, |(_, extension)| extension)
    }

    /// Returns the lines with their 1-based numbers.
    pub fn lines(&self) -> impl Iterator<Item = (usize, &str)> {
        (1..).zip(self.text.lines())
    }

    pub fn violation(&self, line: usize, rule: StyleRule, message: impl Into<String>) -> StyleViolation {
        StyleViolation { path: self.path.to_owned(), line, rule, message: message.into() }
    }
}

pub fn check(source: &RepositoryFile<'_>) -> Vec<StyleViolation> {
    let is_code = CODE_EXTENSIONS.contains(&source.extension());
    if GENERATED_FILES.contains(&source.path) || !(is_code || TEXT_EXTENSIONS.contains(&source.extension())) {
        return Vec::new();
    }
    let mut violations = Vec::new();
    if is_code && !source.path.starts_with(MEASURED_PROGRAMS) {
        violations.extend(check_header(source));
        violations.extend(check_length(source));
    }
    for (number, line) in source.lines() {
        violations.extend(check_machine_path(source, number, line));
        violations.extend(check_work_marker(source, number, line));
        violations.extend(check_new_css(source, number, line));
        violations.extend(check_address_owner(source, number, line));
    }
    violations
}

/// Starters, solutions, mistakes and attempts imitate a learner's code, so they need no header.
fn is_learner_code(path: &str) -> bool {
    ["/starter.py", "/solution.py"].iter().any(|name| path.ends_with(name))
        || ["/mistakes/", "/attempts/"].iter().any(|folder| path.contains(folder))
}

fn check_header(source: &RepositoryFile<'_>) -> Option<StyleViolation> {
    if is_learner_code(source.path) {
        return None;
    }
    let mut lines = source.text.lines().skip_while(|line| line.starts_with("#!"));
    let first = lines.next().unwrap_or_default().trim_start();
    let starts: &[&str] = if source.path.ends_with(".py") { &["#", "\"\"\"", "'''"] } else { &["//", "/*"] };
    let is_comment = starts.iter().any(|start| first.starts_with(start));
    let message = "the file has no header; begin it with a comment that describes its purpose";
    (!is_comment).then(|| source.violation(1, StyleRule::Header, message))
}

fn check_length(source: &RepositoryFile<'_>) -> Option<StyleViolation> {
    let lines = source.text.lines().count();
    let message = format!("the file has {lines} lines, but the limit is {LINES_MAX}; split it by topic");
    (lines > LINES_MAX).then(|| source.violation(lines, StyleRule::FileLength, message))
}

fn check_machine_path(source: &RepositoryFile<'_>, number: usize, line: &str) -> Option<StyleViolation> {
    let folders = MACHINE_FOLDERS.map(|(a, b)| [a, b].concat());
    let folder = folders.iter().find(|folder| has_absolute_path(line, folder))?;
    let message = format!("{folder} is specific to one machine; use a path relative to the repository");
    Some(source.violation(number, StyleRule::MachinePath, message))
}

/// Ignores matches in the middle of a longer path or URL.
fn has_absolute_path(line: &str, folder: &str) -> bool {
    let before = |at: usize| line[..at].chars().next_back();
    let is_path_character = |character: char| character.is_alphanumeric() || "._-~}/".contains(character);
    line.match_indices(folder).any(|(at, _)| !before(at).is_some_and(is_path_character))
}

fn check_work_marker(source: &RepositoryFile<'_>, number: usize, line: &str) -> Option<StyleViolation> {
    let words = WORK_MARKERS.map(|(a, b)| [a, b].concat());
    let is_word = |word: &String| {
        line.split(|character: char| !character.is_alphanumeric() && character != '_')
            .any(|part| part == word)
    };
    let word = words.iter().find(|word| is_word(word))?;
    let message = format!("{word} marks open work; finish the work, or move the note to an issue");
    Some(source.violation(number, StyleRule::WorkMarker, message))
}

fn check_new_css(source: &RepositoryFile<'_>, number: usize, line: &str) -> Option<StyleViolation> {
    if source.extension() != "css" {
        return None;
    }
    let compact: String = line.split_whitespace().collect();
    let declaration = NEW_CSS.iter().find(|declaration| compact.contains(**declaration))?;
    let message = format!("Chrome 108 ignores {declaration}; use left or right");
    Some(source.violation(number, StyleRule::NewCss, message))
}

fn check_address_owner(source: &RepositoryFile<'_>, number: usize, line: &str) -> Option<StyleViolation> {
    if !source.path.starts_with(PAGE_SOURCES) || source.path == ADDRESS_OWNER {
        return None;
    }
    let access = ADDRESS_ACCESS.iter().find(|access| line.contains(**access))?;
    let message = format!("{access} reaches the browser's address; use `Address`, `amend` or `use_address`");
    Some(source.violation(number, StyleRule::AddressOwner, message))
}
