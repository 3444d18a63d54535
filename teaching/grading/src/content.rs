//! Reads the files of one attempt, within the limits of one student.

use crate::archives::{self, is_archive};
use crate::names::{file_name, folder_of};
use crate::saved_work::SavedWork;
use crate::students::StudentFile;
use crate::upload::{MB, UploadedFile, remove_sim_packages};
use std::collections::BTreeSet;
use tracks::read_text_file;
use worker_api::PROGRAM_BYTES_MAX;

/// This is more than a browser stores for a site.
const FILE_BYTES_MAX: u64 = 10 * MB;
/// This counts programs, saved work and archives, at every depth.
pub const STUDENT_BYTES_MAX: u64 = 100 * MB;
const STUDENT_FILES_MAX: usize = 10_000;
/// A hand-in with more programs holds installed packages.
const STUDENT_PROGRAMS_MAX: usize = 200;
const ARCHIVE_DEPTH_MAX: usize = 2;

pub enum UploadedContent {
    Saved(SavedWork),
    Python {
        text: String,
        imports: BTreeSet<String>,
    },
    /// A file such as a report or a receipt, with the reason why it is no work.
    Other(&'static str),
    Refused(String),
}

impl UploadedContent {
    pub fn of(file: &UploadedFile) -> Self {
        read(file, &mut 0).unwrap_or_else(Self::Refused)
    }

    pub const fn is_work(&self) -> bool {
        !matches!(self, Self::Other(_))
    }

    /// Returns the name that the student typed into a hand-in.
    pub fn typed_name(&self) -> Option<&str> {
        let Self::Saved(work) = self else { return None };
        Some(work.student.trim()).filter(|name| !name.is_empty())
    }

    pub fn imports(&self, module: &str) -> bool {
        matches!(self, Self::Python { imports, .. } if imports.contains(module))
    }
}

pub struct AttemptFile {
    pub place: StudentFile,
    pub content: UploadedContent,
}

/// Fails with a note if the files break a limit together, because half of them could pass for the whole work.
pub fn read_attempt(files: Vec<StudentFile>, course: &[&str]) -> Result<Vec<AttemptFile>, String> {
    let mut bytes_left = STUDENT_BYTES_MAX;
    let mut files = (0..ARCHIVE_DEPTH_MAX).try_fold(files, |files, _| unpack(files, &mut bytes_left))?;
    remove_virtual_environments(&mut files);
    remove_sim_packages(&mut files, |own| &own.file.path);
    let programs = files.iter().filter(|file| has_extension(&file.own_path, "py")).count();
    if programs > STUDENT_PROGRAMS_MAX {
        return Err(format!(
            "This hand-in has {programs} programs, but the limit is {STUDENT_PROGRAMS_MAX}."
        ));
    }
    let mut contents = Vec::new();
    let mut bytes_read = 0;
    for place in files {
        let mut content = read(&place.file, &mut bytes_read).unwrap_or_else(UploadedContent::Refused);
        if let UploadedContent::Saved(work) = &mut content {
            work.follow_renumbering(course);
        }
        if bytes_read > bytes_left {
            return Err(format!(
                "This hand-in unpacks to more than {} MB, which is the limit.",
                STUDENT_BYTES_MAX / MB
            ));
        }
        contents.push(AttemptFile { place, content });
    }
    Ok(contents)
}

/// Replaces each archive with its files, and sorts the result.
fn unpack(files: Vec<StudentFile>, bytes_left: &mut u64) -> Result<Vec<StudentFile>, String> {
    let mut unpacked = Vec::new();
    for outer in files {
        let inner = match is_archive(&outer.file.path).then(|| archives::list(&outer.file, bytes_left)) {
            Some(Ok(inner)) => inner,
            Some(Err(reason)) => vec![UploadedFile::refused(&outer.file.path, &reason)],
            None => vec![outer.file.clone()],
        };
        for file in inner.into_iter().filter(|file| !file.is_folder()) {
            let own_path = outer.own_path.clone() + &file.path[outer.file.path.len()..];
            unpacked.push(StudentFile { file, own_path, ..outer.clone() });
        }
        if unpacked.len() > STUDENT_FILES_MAX {
            return Err(format!("This hand-in has more than {STUDENT_FILES_MAX} files, which is the limit."));
        }
    }
    unpacked.sort_by(|a, b| a.file.path.cmp(&b.file.path));
    Ok(unpacked)
}

/// After `python -m venv .`, the student's own files lie in the environment too. So only its usual folders go.
fn remove_virtual_environments(files: &mut Vec<StudentFile>) {
    let markers = files.iter().filter(|file| file_name(&file.own_path) == "pyvenv.cfg");
    let roots: Vec<String> = markers.map(|file| folder_of(&file.own_path).to_owned()).collect();
    let installed = ["bin/", "Scripts/", "lib/python", "lib64", "Lib/", "include/", "share/"];
    files.retain(|file| {
        let mut inside = roots.iter().filter_map(|root| file.own_path.strip_prefix(root));
        !inside.any(|path| installed.iter().any(|folder| path.starts_with(folder)))
    });
}

/// Editors add a second extension, as in `echo.py.txt`.
pub fn has_extension(path: &str, extension: &str) -> bool {
    file_name(path).split('.').skip(1).any(|part| part.eq_ignore_ascii_case(extension))
}

pub fn check_program_size(bytes: u64) -> Result<(), String> {
    if bytes <= PROGRAM_BYTES_MAX as u64 {
        return Ok(());
    }
    Err(format!(
        "this program has {} kB, but the limit is {} kB",
        bytes.div_ceil(1024),
        PROGRAM_BYTES_MAX / 1024
    ))
}

/// Invariants never change a grade, so they don't count towards the size of a program.
pub fn graded_bytes(program: &str) -> u64 {
    let invariants =
        worker_api::split_files(program).into_iter().filter(|file| file.path == worker_api::INVARIANTS_FILE);
    (program.len() - invariants.map(|file| file.text.len()).sum::<usize>()) as u64
}

/// Saved work is recognised by its content, because browsers and editors change its extension.
fn read(file: &UploadedFile, bytes_read: &mut u64) -> Result<UploadedContent, String> {
    let other = UploadedContent::Other("this is neither a .py file nor a file that Netsplit saved");
    let is_python = has_extension(&file.path, "py");
    let is_json = has_extension(&file.path, "json");
    let may_be_saved = file.head(64)?.into_iter().find(u8::is_ascii_graphic) == Some(b'{');
    if is_archive(&file.path) {
        return Err("this archive is inside two others; unpack it".to_owned());
    }
    if !is_python && !is_json && !may_be_saved {
        return Ok(other);
    }
    // UTF-16 takes two bytes for most letters.
    if is_python && !may_be_saved && file.size / 2 > PROGRAM_BYTES_MAX as u64 {
        check_program_size(file.size)?;
    }
    if file.size <= FILE_BYTES_MAX {
        *bytes_read += file.size;
    }
    match read_text_file(&file.read(FILE_BYTES_MAX)?) {
        Ok(text) if SavedWork::is_in(&text) => SavedWork::parse(&text).map(UploadedContent::Saved),
        _ if !is_python && !is_json => Ok(other),
        Ok(text) if is_python => {
            check_program_size(graded_bytes(&text))?;
            Ok(UploadedContent::Python { imports: imported_modules(&text), text })
        }
        Ok(text) if text.trim().is_empty() => Err("this file is empty".to_owned()),
        Ok(_) => Ok(UploadedContent::Other("this file is damaged, or Netsplit didn't save it")),
        Err(error) => {
            let line = error.line.map(|line| format!(" (line {line})")).unwrap_or_default();
            Err(format!("{}{line}; {}", error.message, error.fix))
        }
    }
}

/// Returns the first name of each module. The page has no parser for Python, so this reads the statements that begin
/// with `import` or `from`.
fn imported_modules(program: &str) -> BTreeSet<String> {
    let program = program.replace("\\\n", " ");
    let code = program.lines().filter_map(|line| line.split('#').next());
    let statements = code.flat_map(|line| line.split([';', ':']));
    let lists = statements.filter_map(|statement| match statement.trim().split_once([' ', '\t'])? {
        ("import", list) => Some(list),
        ("from", rest) => rest.split_whitespace().next(),
        _ => None,
    });
    let names =
        lists.flat_map(|list| list.split(',')).filter_map(|name| name.trim().split(['.', ' ']).next());
    names.filter(|name| *name != "sim").map(str::to_owned).collect()
}
