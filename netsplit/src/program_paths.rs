//! Maps the lines of a program to the files that the learner has. The simulator knows several files only as one text.

use std::path::Path;
use worker_api::split_files;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProgramPaths {
    main: String,
    /// The other files in order, each with the number of lines before its first one.
    others: Vec<(String, u32)>,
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
    pub fn locate(&self, line: u32) -> (&str, u32) {
        let other = self.others.iter().rfind(|(_, offset)| *offset < line);
        other.map_or((&self.main, line), |(path, offset)| (path, line - offset))
    }

    /// Turns each "line 40" in a sentence into "line 3 of ring.py".
    #[must_use]
    pub fn locate_in(&self, sentence: &str) -> String {
        let locate = |part: &str| {
            let rest = part.trim_start_matches(|next: char| next.is_ascii_digit());
            match part[..part.len() - rest.len()].parse().map(|line| self.locate(line)) {
                Ok((path, line)) if self.has_several() => format!(" line {line} of {path}{rest}"),
                _ => format!(" line {part}"),
            }
        };
        let mut parts = sentence.split(" line ");
        parts.next().map(str::to_owned).into_iter().chain(parts.map(locate)).collect()
    }
}
