//! Maps the lines of a program to the files that the learner has. The simulator knows several files only as one text.

use std::path::Path;
use trace::{Diagnostic, Origin};
use worker_api::split_files;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProgramPaths {
    main: String,
    /// The other files in order, each with the number of lines before its first one.
    others: Vec<(String, u32)>,
}

#[derive(Clone, Copy)]
pub struct PathAndLine<'a> {
    pub path: &'a str,
    pub line: u32,
}

impl ProgramPaths {
    #[must_use]
    pub fn single(main: &str) -> Self {
        Self { main: main.to_owned(), others: Vec::new() }
    }

    /// `program` joins the file `main` with the files that it imports.
    #[must_use]
    pub fn joined(main: &Path, program: &str) -> Self {
        let mut paths = Self::single(&main.display().to_string());
        for file in split_files(program).into_iter().skip(1) {
            let offset = u32::try_from(file.line_offset).unwrap_or(u32::MAX);
            paths.others.push((main.with_file_name(file.path).display().to_string(), offset));
        }
        paths
    }

    #[must_use]
    pub fn main(&self) -> &str {
        &self.main
    }

    #[must_use]
    pub const fn has_several(&self) -> bool {
        !self.others.is_empty()
    }

    /// Returns the file of a line, and the line's number in that file.
    #[must_use]
    pub fn locate(&self, line: u32) -> PathAndLine<'_> {
        let other = self.others.iter().rfind(|(_, offset)| *offset < line);
        let in_main = PathAndLine { path: &self.main, line };
        other.map_or(in_main, |(path, offset)| PathAndLine { path, line: line - offset })
    }

    /// Turns each "line 40" in a sentence into "line 3 of ring.py".
    #[must_use]
    pub fn locate_in(&self, sentence: &str) -> String {
        let locate = |part: &str| {
            let rest = part.trim_start_matches(|next: char| next.is_ascii_digit());
            match part[..part.len() - rest.len()].parse().map(|line| self.locate(line)) {
                Ok(PathAndLine { path, line }) if self.has_several() => {
                    format!(" line {line} of {path}{rest}")
                }
                _ => format!(" line {part}"),
            }
        };
        let mut parts = sentence.split(" line ");
        parts.next().map(str::to_owned).into_iter().chain(parts.map(locate)).collect()
    }

    /// Returns the message, with the lines that it mentions counted as in the learner's files. The message of an
    /// exception stays as it is, because a line in it may be one of the program's data.
    #[must_use]
    pub fn message_of(&self, diagnostic: &Diagnostic) -> String {
        let Diagnostic { message, origin, process, .. } = diagnostic;
        if *origin == Origin::Program && process.is_none() {
            self.locate_in(message)
        } else {
            message.clone()
        }
    }

    /// Returns the advice, with the lines that it mentions counted as in the learner's files.
    #[must_use]
    pub fn advice_of(&self, diagnostic: &Diagnostic) -> Option<String> {
        let advice = diagnostic.advice.as_ref()?;
        Some(if diagnostic.origin == Origin::Program { self.locate_in(advice) } else { advice.clone() })
    }
}
