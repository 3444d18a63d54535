//! The files of a project's program. Everything outside the editor sees them as one text with `# file:` lines.
//!
//! While the learner types, the list of files is the original and the text is derived from it. Otherwise an
//! unfinished string would swallow the files after it.

use crate::store::tabs::SavedTabs;
use crate::strings::project::files as texts;
use std::rc::Rc;
use worker_api::{ProgramFile, join_files, split_files};

/// The loader prefers Netsplit's own modules of these names.
const RESERVED: [&str; 2] = ["sim.py", "maelstrom.py"];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EditorFile {
    /// A file gets a new key whenever its text changes outside its editor.
    pub key: u32,
    /// The path of the main file is empty.
    pub path: String,
    pub text: String,
}

/// The main file is always the first.
#[derive(Debug, Default)]
pub struct EditorFiles {
    list: Vec<EditorFile>,
    shown: usize,
    last_key: u32,
}

pub fn file_name(path: &str) -> &str {
    if path.is_empty() { texts::MAIN } else { path }
}

/// Returns the main file with an empty path, also if a `# file:` line names it, and then the others.
pub fn program_files(program: &str) -> Vec<ProgramFile<'_>> {
    let mut files = split_files(program);
    let named = files.iter().position(|file| file.path == texts::MAIN);
    if let Some(index) = named.filter(|_| files[0].text.trim().is_empty()) {
        files[0] = ProgramFile { path: "", ..files.remove(index) };
    }
    files
}

impl EditorFiles {
    fn replace(&mut self, program: &str) {
        self.list = Vec::new();
        self.shown = 0;
        program_files(program).iter().for_each(|file| self.push(file.path, file.text));
    }

    /// Takes the files from `tabs` if they make up this very program, and otherwise from its `# file:` lines.
    pub fn restore(&mut self, program: &str, tabs: Option<SavedTabs>) {
        self.list = Vec::new();
        self.shown = 0;
        tabs.iter().flatten().for_each(|(path, text)| self.push(path, text));
        if self.list.is_empty() || self.program() != program {
            self.replace(program);
        }
    }

    /// Returns the files if the program's text would come apart into others.
    pub fn hidden_tabs(&self) -> Option<SavedTabs> {
        let program = self.program();
        let paths = program_files(&program).into_iter().map(|file| file.path);
        let is_told = paths.eq(self.list.iter().map(|file| file.path.as_str()));
        (!is_told).then(|| self.list.iter().map(|file| (file.path.clone(), file.text.clone())).collect())
    }

    pub fn list(&self) -> &[EditorFile] {
        &self.list
    }

    pub fn shown(&self) -> &EditorFile {
        &self.list[self.shown]
    }

    pub fn program(&self) -> String {
        match self.list.as_slice() {
            [] => String::new(),
            [main] => main.text.clone(),
            [main, others @ ..] => {
                join_files(&main.text, others.iter().map(|file| (&*file.path, &*file.text)))
            }
        }
    }

    pub fn show(&mut self, is_wanted: impl Fn(&EditorFile) -> bool) {
        self.shown = self.list.iter().position(is_wanted).unwrap_or(self.shown);
    }

    /// A pasted `# file:` line starts a file of its own. The editor then loses its undo history, so this returns
    /// whether any file has lost text.
    pub fn edit(&mut self, key: u32, text: &str) -> bool {
        let Some(index) = self.list.iter().position(|file| file.key == key) else { return false };
        let parts = program_files(text);
        let path = self.list[index].path.clone();
        let before = std::mem::replace(&mut self.list[index].text, parts[0].text.to_owned());
        if parts[0].text == text {
            return false;
        }
        self.list[index].key = self.next_key();
        // A part with this file's own name must not replace the text above it, of which no copy exists yet.
        let (own, others): (Vec<_>, Vec<_>) = parts.into_iter().skip(1).partition(|part| part.path == path);
        self.list[index].text.extend(own.iter().map(|part| part.text));
        let replaces_file = self.merge(&others, &path);
        replaces_file || !text.contains(before.trim())
    }

    /// Adds the files of another project's program. Its main file takes that project's name, and is shown. Returns
    /// whether a file has replaced an older one.
    pub fn add_program(&mut self, project: &str, program: &str) -> bool {
        let main = format!("{}.py", project.replace('-', "_"));
        let mut parts = program_files(program);
        let path = if parts.iter().any(|part| part.path == main) { format!("main_of_{main}") } else { main };
        parts[0].path = &path;
        self.merge(&parts, &path)
    }

    fn merge(&mut self, parts: &[ProgramFile<'_>], shown: &str) -> bool {
        let is_replaced = |file: &mut EditorFile| parts.iter().any(|part| part.path == file.path);
        let older: Vec<_> = self.list.extract_if(.., is_replaced).collect();
        parts.iter().for_each(|part| self.push(part.path, part.text));
        self.shown = self.list.iter().position(|file| file.path == shown).unwrap_or(0);
        let is_kept = |old: &EditorFile| parts.iter().any(|part| part.text.trim() == old.text.trim());
        older.iter().any(|old| !old.text.trim().is_empty() && !is_kept(old))
    }

    /// Adds an empty file and shows it. The error is a sentence for the learner.
    pub fn add(&mut self, name: &str) -> Result<(), &'static str> {
        self.push(&self.free_path(name, None)?, "");
        self.shown = self.list.len() - 1;
        Ok(())
    }

    pub fn rename_shown(&mut self, name: &str) -> Result<(), &'static str> {
        self.list[self.shown].path = self.free_path(name, Some(self.shown().key))?;
        Ok(())
    }

    /// Returns whether the file had any text. The main file stays.
    pub fn delete_shown(&mut self) -> bool {
        let index = std::mem::take(&mut self.shown);
        index > 0 && !self.list.remove(index).text.trim().is_empty()
    }

    fn free_path(&self, name: &str, renamed: Option<u32>) -> Result<String, &'static str> {
        let module = name.trim().strip_suffix(".py").unwrap_or(name.trim());
        let is_identifier = |part: &str| {
            part.starts_with(|first: char| first.is_alphabetic() || first == '_')
                && part.chars().all(|next| next.is_alphanumeric() || next == '_')
        };
        let path = format!("{module}.py");
        if !module.split('/').all(is_identifier) {
            Err(texts::INVALID)
        } else if RESERVED.contains(&path.as_str()) {
            Err(texts::RESERVED)
        } else if self.list.iter().any(|file| file_name(&file.path) == path && Some(file.key) != renamed) {
            Err(texts::TAKEN)
        } else {
            Ok(path)
        }
    }

    fn push(&mut self, path: &str, text: &str) {
        let key = self.next_key();
        self.list.push(EditorFile { key, path: path.to_owned(), text: text.to_owned() });
    }

    const fn next_key(&mut self) -> u32 {
        self.last_key += 1;
        self.last_key
    }
}

/// Translates between the lines of a whole program, which the worker reports, and the lines of its files. It holds
/// each path with the number of lines before the file. The default leaves all numbers as they are.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct FileLines(Rc<[(String, u32)]>);

pub struct LineInFile<'a> {
    pub path: &'a str,
    pub line: u32,
}

#[derive(Debug, PartialEq, Eq)]
pub struct ShownLine<'a> {
    pub file: Option<&'a str>,
    pub line: u32,
}

impl FileLines {
    pub fn of(program: &str) -> Self {
        let start = |file: &ProgramFile<'_>| (file.path.to_owned(), file.line_offset.try_into().unwrap_or(0));
        Self(program_files(program).iter().map(start).collect())
    }

    /// Returns the path of a line's file, and its number there. A `# file:` line counts as the file's first line.
    pub fn locate(&self, line: u32) -> LineInFile<'_> {
        let start = self.0.iter().filter(|(_, offset)| *offset <= line).max_by_key(|(_, offset)| offset);
        start.map_or(LineInFile { path: "", line }, |(path, offset)| LineInFile {
            path,
            line: (line - offset).max(1),
        })
    }

    pub fn line_in_program(&self, path: &str, line: u32) -> u32 {
        line + self.0.iter().find(|(other, _)| other == path).map_or(0, |(_, offset)| *offset)
    }

    /// Returns the file's name and the line for the learner. A program of one file needs no name, and a line of the
    /// `given` file keeps its number.
    pub fn place<'a>(&'a self, given: Option<&'a str>, line: u32) -> ShownLine<'a> {
        if given.is_some() {
            return ShownLine { file: given, line };
        }
        let LineInFile { path, line } = self.locate(line);
        ShownLine { file: (self.0.len() > 1).then(|| file_name(path)), line }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PROGRAM: &str = "import log\n# file: log.py\nx = 1\ny = 2\n# file: ring.py\nz = 3\n";

    fn files(program: &str) -> EditorFiles {
        let mut files = EditorFiles::default();
        files.replace(program);
        files
    }

    #[test]
    fn an_unfinished_string_leaves_the_later_files_alone() {
        let mut files = files(PROGRAM);
        let key = files.shown().key;
        files.edit(key, "'''");
        assert_eq!((files.list().len(), files.shown().key), (3, key));
        files.edit(key, "import log");
        assert_eq!(files.program(), PROGRAM);
    }

    #[test]
    fn saved_tabs_count_only_for_their_own_program() {
        let mut files = files(PROGRAM);
        assert_eq!(files.hidden_tabs(), None);
        files.edit(files.shown().key, "'''");
        let tabs = files.hidden_tabs();
        files.restore(&files.program(), tabs.clone());
        assert_eq!(files.list().len(), 3);
        files.restore("x = 1", tabs);
        assert_eq!(files.program(), "x = 1");
    }

    #[test]
    fn a_pasted_program_comes_apart_and_reports_a_replaced_file() {
        let mut files = files("");
        assert!(!files.edit(files.shown().key, &format!("# file: main.py\n{PROGRAM}")));
        assert!(!files.edit(files.shown().key, PROGRAM));
        assert_eq!(files.program(), PROGRAM);
        assert!(files.edit(files.shown().key, "import ring\n# file: ring.py\nz = 4\n"));
        assert_eq!(files.program(), "import ring\n# file: log.py\nx = 1\ny = 2\n# file: ring.py\nz = 4\n");
    }

    #[test]
    fn a_paste_that_names_its_own_file_loses_no_line() {
        let mut files = files(PROGRAM);
        assert!(files.edit(files.list()[1].key, "a = 1\n# file: log.py\nb = 2\n"));
        assert_eq!(files.program(), "import log\n# file: log.py\na = 1\nb = 2\n# file: ring.py\nz = 3\n");
    }

    #[test]
    fn a_file_needs_a_free_name_that_python_can_import() {
        let mut files = files(PROGRAM);
        for name in ["", "my-log", "2pc.py", "../a", "a.txt"] {
            assert_eq!(files.add(name), Err(texts::INVALID), "{name}");
        }
        assert_eq!([files.add("main"), files.add("log.py")], [Err(texts::TAKEN); 2]);
        assert_eq!(files.add("sim"), Err(texts::RESERVED));
        assert_eq!([files.add(" store/disk "), files.rename_shown("store/disk.py")], [Ok(()); 2]);
        assert_eq!(files.program(), format!("{PROGRAM}# file: store/disk.py\n"));
    }

    #[test]
    fn a_line_of_the_program_is_found_in_its_file() {
        let lines = FileLines::of(PROGRAM);
        let found = [1, 2, 4, 6].map(|line| lines.locate(line)).map(|found| (found.path, found.line));
        assert_eq!(found, [("", 1), ("log.py", 1), ("log.py", 2), ("ring.py", 1)]);
        assert_eq!(lines.line_in_program("log.py", 2), 4);
        assert_eq!(lines.place(None, 1), ShownLine { file: Some("main.py"), line: 1 });
        assert_eq!(
            FileLines::of("# file: main.py\nx = 1\n").place(None, 2),
            ShownLine { file: None, line: 1 }
        );
    }
}
