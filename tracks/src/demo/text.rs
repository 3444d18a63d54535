//! A demo as one text that needs no course around it: its settings, followed by its program.
//!
//! Its slug is a digest of that text.

use super::file::{DemoFile, ProgramTable};
use super::{Demo, DemoCard, DemoError};
use crate::read_text_file;
use serde::Deserialize;
use trace::Digest;

/// This limit applies to every file that an author writes. `www/embed.js` repeats it.
pub const FILE_BYTES_MAX: usize = 64 * 1024;
/// The example from which a new demo starts.
pub const NEW_DEMO: &str = include_str!("new_demo.toml");
const PROGRAM_HEADER: &str = "\n[program]";

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DemoText {
    pub settings: String,
    pub program: String,
}

#[derive(Deserialize)]
struct FileEnd {
    program: ProgramTable,
}

impl DemoText {
    /// Works even if the settings have errors. A program that can't be read stays in the settings.
    #[must_use]
    pub fn split(text: &str) -> Self {
        for (start, _) in text.match_indices(PROGRAM_HEADER) {
            if let Ok(FileEnd { program }) = toml::from_str(&text[start..]) {
                let rest = &text[start + program.code.span().end..];
                let rest = if rest.trim().is_empty() { "" } else { rest };
                return Self {
                    settings: [&text[..start], rest].concat(),
                    program: program.code.into_inner(),
                };
            }
        }
        Self { settings: text.to_owned(), program: String::new() }
    }

    #[must_use]
    pub fn join(&self) -> String {
        let Self { settings, program } = self;
        let is_control = |letter: char| letter.is_control() && !"\n\t".contains(letter);
        let escape = |letter: char| match letter {
            '"' | '\\' => format!("\\{letter}"),
            _ if is_control(letter) => format!("\\u{:04x}", u32::from(letter)),
            _ => letter.to_string(),
        };
        if program.is_empty() {
            settings.clone()
        } else if program.contains("'''") || program.contains(is_control) {
            let code: String = program.chars().map(escape).collect();
            format!("{settings}{PROGRAM_HEADER}\ncode = \"\"\"\n{code}\"\"\"\n")
        } else {
            format!("{settings}{PROGRAM_HEADER}\ncode = '''\n{program}'''\n")
        }
    }

    /// Returns the text of a demo's file. Fails if the file is too large, or is no text.
    pub fn decode(bytes: &[u8]) -> Result<String, DemoError> {
        Self::check_size(bytes.len())?;
        read_text_file(bytes).map_err(|error| DemoError {
            line: error.line,
            message: format!("{}; {}", error.message, error.fix),
        })
    }

    pub fn check_size(bytes: usize) -> Result<(), DemoError> {
        let message = format!("the file has {bytes} bytes, but the limit is {FILE_BYTES_MAX}");
        (bytes <= FILE_BYTES_MAX).then_some(()).ok_or(DemoError { line: None, message })
    }

    /// Returns a slug that depends on the whole text. So no file can claim the place where other work is saved.
    #[must_use]
    pub fn slug(text: &str) -> String {
        format!("file-{}", &Digest::of_text(text).to_string()[..16])
    }
}

impl Demo {
    /// Reads a demo that stands alone. The fields that refer to a course's files are ignored.
    pub fn from_text(text: &str) -> Result<Self, DemoError> {
        DemoText::check_size(text.len())?;
        let file = DemoFile::parse(text)?;
        let starter = file.program.as_ref().map(|program| program.code.get_ref().clone()).unwrap_or_default();
        let card = DemoCard { slug: DemoText::slug(text), is_third_party: true, ..DemoCard::default() };
        Ok(Self { task: None, thumbnail_step: None, ..file.into_demo(text, card, starter)? })
    }

    /// Like [`Self::from_text`], for an author who sees the two parts of [`DemoText`] apart. An error has a line of the settings.
    pub fn from_split_text(text: &str) -> Result<Self, DemoError> {
        // This moves the program to the end, wherever the file has it.
        let demo = Self::from_text(&DemoText::split(text).join())?;
        Ok(Self { is_split: true, ..demo })
    }

    /// Names a line of the demo's file as its author sees it.
    #[must_use]
    pub fn line_name(&self, line: u32) -> String {
        match line.checked_sub(self.starter_offset) {
            _ if !self.is_split => format!("line {line}"),
            Some(in_program @ 1..) => format!("line {in_program}"),
            _ => format!("line {line} of the settings"),
        }
    }

    /// Returns the file of a copy of a course's demo, whose nodes run the starter.
    #[must_use]
    pub fn to_text(&self) -> String {
        DemoText { settings: self.settings.clone(), program: self.starter.clone() }.join()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_program_survives_beside_unfinished_settings() {
        for program in ["", "\n\nx = 'a'", "x = ''", "s = '''\\n\n[program]\n\"\"\"'''\n", "\x0c\r\x7f é"] {
            let text =
                DemoText { settings: "title = \"open\n[program]".to_owned(), program: program.to_owned() };
            assert_eq!(DemoText::split(&text.join()), text);
        }
        let parts = DemoText::split("nodes = 1\n[program]\ncode = 'pass'\n[[steps]]\n");
        assert_eq!((&*parts.settings, &*parts.program), ("nodes = 1\n[[steps]]\n", "pass"));
    }

    #[test]
    fn only_a_pair_has_sides_and_each_has_a_short_heading_of_its_own() {
        let read = |programs: &str, sides: &str| {
            Demo::from_text(&format!(
                "title = 'Echo'\nrun = '01-messages/echo?program={programs}'\nsides = {sides}\n"
            ))
        };
        let pair = "solution&beside=starter";
        assert_eq!(read(pair, "['With', 'Without']").unwrap().cast.sides, ["With", "Without"]);
        let long = format!("['With', '{}']", "x".repeat(41));
        for (programs, sides) in [
            ("solution", "['a', 'b']"),
            (pair, "['a']"),
            (pair, "['a', ' ']"),
            (pair, "['a', 'a']"),
            (pair, &long),
        ] {
            let error = read(programs, sides).unwrap_err();
            assert!(error.line == Some(3) && error.message.contains("two different headings"), "{error}");
        }
    }

    #[test]
    fn an_error_names_its_line() {
        for (old, new, cause) in [
            ("nodes = 5", "nodes = 51", "from 1 to 50"),
            ("nodes = 5", "nodes = 1000", "from 1 to 50, but it is 1000"),
            ("nodes = 5", "nodes = -1", "from 1 to 50, but it is -1"),
            ("slowdown = 20", "slowdown = 0", "from 1 to 2000"),
            ("label = ", "lable = ", "unknown field `lable`"),
            ("label = \"", "label = “", "curly quotes"),
            ("to = \"n1\"", "to = \"n9\"", "button 1: the name n9 is not defined"),
        ] {
            let error = Demo::from_text(&NEW_DEMO.replacen(old, new, 1)).unwrap_err();
            let line = NEW_DEMO.lines().nth(error.line.unwrap() as usize - 1).unwrap();
            assert!(line.contains(old) && error.message.contains(cause), "{error}");
        }
    }

    #[test]
    fn a_field_that_is_tried_for_the_drawing_names_the_right_one() {
        for (field, way) in [
            ("services = ['db']", "`shape`"),
            ("topology = { n1 = ['n2'] }", "`looks.tiers`"),
            ("looks.colors = { query = '#e69f00' }", "write \"orange\""),
        ] {
            let error = Demo::from_text(&format!("title = 'T'\n{field}")).unwrap_err();
            assert!(error.line == Some(2) && error.message.contains(way), "{error}");
        }
    }
}
