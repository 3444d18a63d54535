//! Collects files, and unpacks zip files in memory. A file that breaks a limit is kept as its reason.

use crate::saved_work::SavedWork;
use std::io::{Cursor, Read as _};
use tracks::{is_clutter, read_text_file};
use zip::ZipArchive;

const MB: u64 = 1_000_000;
/// This is more than a browser stores for a site.
const FILE_BYTES_MAX: u64 = 10 * MB;
const CLASS_ZIP_BYTES_MAX: u64 = 500 * MB;
/// The numbers of files and of unpacked bytes: in the zip of a class, and in a student's zip inside it.
const ZIP_LIMITS: [(usize, u64); 2] = [(20_000, CLASS_ZIP_BYTES_MAX), (1_000, FILE_BYTES_MAX)];
/// Learning platforms, editors and `netsplit init` put these beside the work.
const IGNORED_NAMES: [&str; 6] =
    ["given", "venv", "node_modules", "index.html", "pyrightconfig.json", "submission_metadata.yml"];

pub enum UploadedContent {
    Saved(SavedWork),
    Python(String),
    /// A file such as a report or a receipt.
    Other,
    Refused(String),
}

impl UploadedContent {
    pub const fn is_work(&self) -> bool {
        !matches!(self, Self::Other)
    }
}

/// One folder, one zip file, or several loose files.
#[derive(Default)]
pub struct Upload {
    /// The name of the folder or zip file.
    pub(crate) name: String,
    pub(crate) files: Vec<(String, UploadedContent)>,
}

impl Upload {
    #[must_use]
    pub fn named(name: &str) -> Self {
        Self { name: name.to_owned(), files: Vec::new() }
    }

    #[must_use]
    pub fn is_zip(path: &str) -> bool {
        path.to_ascii_lowercase().ends_with(".zip")
    }

    #[must_use]
    pub fn ignores(name: &str) -> bool {
        name != "." && name != ".." && (is_clutter(name) || IGNORED_NAMES.contains(&name))
    }

    /// Fails if a file of this size must not be read.
    pub fn check_size(path: &str, bytes: u64) -> Result<(), String> {
        check_size(bytes, if Self::is_zip(path) { CLASS_ZIP_BYTES_MAX } else { FILE_BYTES_MAX })
    }

    /// Takes the files that a teacher has named one by one, each with its content or the reason why it has none.
    pub fn of_files(files: impl IntoIterator<Item = (String, Result<Vec<u8>, String>)>) -> Vec<Self> {
        let mut uploads = vec![Self::default()];
        for (path, bytes) in files {
            if Self::is_zip(&path) {
                let mut upload = Self::named(path.rsplit('/').next().unwrap_or_default());
                upload.add(&path, bytes);
                uploads.push(upload);
            } else if !Self::ignores(path.rsplit('/').next().unwrap_or_default()) {
                uploads[0].add(&path, bytes);
            }
        }
        uploads
    }

    pub fn add(&mut self, path: &str, bytes: Result<Vec<u8>, String>) {
        self.add_at_depth(path, bytes, 0);
    }

    fn add_at_depth(&mut self, path: &str, bytes: Result<Vec<u8>, String>, depth: usize) {
        let known = self.files.len();
        let content = match bytes {
            Ok(bytes) if Self::is_zip(path) => {
                // Half a zip file could pass for the whole work of a student or a class.
                let refusal = self.unpack(path, &bytes, depth).err();
                refusal.inspect(|_| self.files.truncate(known)).map(UploadedContent::Refused)
            }
            _ => Some(
                bytes.and_then(|bytes| content_of(path, &bytes)).unwrap_or_else(UploadedContent::Refused),
            ),
        };
        self.files.extend(content.map(|content| (path.to_owned(), content)));
    }

    fn unpack(&mut self, path: &str, bytes: &[u8], depth: usize) -> Result<(), String> {
        let &(files_max, bytes_max) =
            ZIP_LIMITS.get(depth).ok_or("this zip file is inside two others; unpack it first")?;
        let mut archive =
            ZipArchive::new(Cursor::new(bytes)).or(Err("this zip file is damaged or incomplete"))?;
        if archive.len() > files_max {
            return Err(format!("this zip file holds {} files, but the limit is {files_max}", archive.len()));
        }
        let (mut total, known) = (0, self.files.len());
        for index in 0..archive.len() {
            let name = entry_name(&mut archive, index).unwrap_or_else(|| format!("file {}", index + 1));
            if name.ends_with('/') || name.split('/').any(Self::ignores) {
                continue;
            }
            let mut content = Vec::new();
            let result = read_entry(&mut archive, index, &mut content);
            total += content.len() as u64;
            if total > bytes_max {
                return Err(format!(
                    "this zip file unpacks to more than {} MB, which is the limit",
                    bytes_max / MB
                ));
            }
            self.add_at_depth(&format!("{path}/{name}"), result.map(|()| content), depth + 1);
        }
        (self.files.len() > known).then_some(()).ok_or_else(|| "this zip file is empty".to_owned())
    }
}

/// macOS writes names in UTF-8 without saying so, and PowerShell writes backslashes.
fn entry_name(archive: &mut ZipArchive<Cursor<&[u8]>>, index: usize) -> Option<String> {
    let entry = archive.by_index_raw(index).ok()?;
    let name = str::from_utf8(entry.name_raw()).map(Into::into).or_else(|_| entry.name()).ok()?;
    Some(name.replace('\\', "/"))
}

/// The size that an entry declares may be wrong, so the limit is checked again.
fn read_entry(
    archive: &mut ZipArchive<Cursor<&[u8]>>,
    index: usize,
    content: &mut Vec<u8>,
) -> Result<(), String> {
    let entry = archive.by_index(index).map_err(|error| format!("this file can't be unpacked ({error})"))?;
    check_size(entry.size(), FILE_BYTES_MAX)?;
    entry
        .take(FILE_BYTES_MAX + 1)
        .read_to_end(content)
        .or(Err("this file is damaged inside its zip file"))?;
    check_size(content.len() as u64, FILE_BYTES_MAX)
}

fn check_size(bytes: u64, max: u64) -> Result<(), String> {
    (bytes <= max)
        .then_some(())
        .ok_or_else(|| format!("this file has {} MB, but the limit is {} MB", bytes.div_ceil(MB), max / MB))
}

/// Saved work is recognised by its content, because browsers and editors change its extension.
fn content_of(path: &str, bytes: &[u8]) -> Result<UploadedContent, String> {
    let name = path.rsplit('/').next().unwrap_or_default().to_ascii_lowercase();
    let has_extension = |extension| name.split('.').skip(1).any(|part| part == extension);
    match read_text_file(bytes) {
        Ok(text) if SavedWork::is_in(&text) => SavedWork::parse(&text).map(UploadedContent::Saved),
        _ if !has_extension("py") && !has_extension("json") => Ok(UploadedContent::Other),
        Ok(text) if has_extension("py") => Ok(UploadedContent::Python(text)),
        Ok(text) if text.trim().is_empty() => Err("this file is empty".to_owned()),
        Ok(_) => Err("this file is damaged, or Netsplit didn't save it".to_owned()),
        Err(error) => {
            let line = error.line.map(|line| format!(" (line {line})")).unwrap_or_default();
            Err(format!("{}{line}; {}", error.message, error.fix))
        }
    }
}
