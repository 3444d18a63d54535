//! Errors in the files of a course. Each one has a location, a message and a suggested fix.

use std::fmt;

/// A violation of a lint rule, worded for the author of the task.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct AuthorError {
    /// The file or folder, beginning with the course's own folder: `tracks/01-messages/echo/task.toml`.
    pub path: String,
    /// The 1-based line, or `None` if the error concerns a whole file or folder.
    pub line: Option<u32>,
    pub rule: LintRule,
    pub message: String,
    /// An instruction that tells the author how to correct the error.
    pub fix: String,
}

impl AuthorError {
    pub fn new(
        rule: LintRule,
        path: impl Into<String>,
        message: impl Into<String>,
        fix: impl Into<String>,
    ) -> Self {
        Self { path: path.into(), line: None, rule, message: message.into(), fix: fix.into() }
    }

    #[must_use]
    pub const fn at_line(mut self, line: u32) -> Self {
        self.line = Some(line);
        self
    }

    /// Most rules check values that have lost their place in the file. This returns the line with the first text or
    /// field that the message quotes, or else with the field that the rule is about.
    pub(crate) fn find_line(&self, text: &str) -> Option<u32> {
        let field = self.message.split('`').nth(1).or(match self.rule {
            LintRule::Hints => Some("hints"),
            LintRule::TaskList => Some("tasks"),
            LintRule::Checks => Some("[checks]"),
            _ => None,
        });
        let lines = || (1..).zip(text.lines());
        let quoted =
            self.message.split('"').nth(1).and_then(|part| lines().find(|(_, line)| line.contains(part)));
        let found = quoted
            .or_else(|| field.and_then(|name| lines().find(|(_, line)| line.trim_start().starts_with(name))));
        found.map(|(number, _)| number)
    }
}

impl fmt::Display for AuthorError {
    /// Formats the error as `path:line: message; fix`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.path)?;
        if let Some(line) = self.line {
            write!(f, ":{line}")?;
        }
        write!(f, ": {}; {}", self.message, self.fix)
    }
}

/// The requirements for the files of a course.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LintRule {
    /// Every file is readable UTF-8 text.
    UnreadableFile,
    /// Every required file exists.
    MissingFile,
    /// No file is empty or exceeds the size limit.
    FileSize,
    /// Every file and folder is used by the course.
    UnexpectedFile,
    /// `track.toml` and `task.toml` have all required fields and no unknown ones.
    Fields,
    /// Names are kebab-case, and a track's name begins with its number.
    Naming,
    /// `track.toml` and the folders beside it name the same tasks.
    TaskList,
    /// A task has 3 to 5 hints.
    Hints,
    /// The starter and the solution define every function that the learner writes, at the top level.
    Functions,
    /// Checks are named and described.
    Checks,
    /// A lesson has a heading and stays within the word limit.
    Lesson,
    /// A task has at least 3 mistakes.
    Mistakes,
    /// A mistake says which check it fails, and why.
    MistakeHeader,
    /// No program is a copy of another.
    DuplicateProgram,
    /// Every module that a scenario imports from `lib` exists, and only once.
    Imports,
    /// No placeholder from `netsplit new` is left.
    Placeholder,
    /// The page shows all of a text. A violation is only a warning.
    ShownText,
}
