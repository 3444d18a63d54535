//! The files that a teacher has collected. A file is read only when its student's turn comes, so its size costs no other
//! student anything.

use crate::names::folder_of;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::io::{self, Cursor, Read, Seek};
use std::rc::Rc;
use tracks::is_clutter;
use zip::ZipArchive;

pub const MB: u64 = 1_000_000;

/// Learning platforms, package managers and `netsplit init` put these beside the work.
const IGNORED_NAMES: [&str; 9] = [
    "given",
    "cluster.toml",
    "venv",
    "site-packages",
    "dist-packages",
    "node_modules",
    "index.html",
    "pyrightconfig.json",
    "Feedback Attachment(s)",
];

/// Removes the package `sim` of saved folders. A student can have that name too, so one of its modules identifies it.
pub fn remove_sim_packages<F>(files: &mut Vec<F>, path_of: impl Fn(&F) -> &str) {
    let folders = files.iter().filter_map(|file| path_of(file).strip_suffix("/sim/simulated.py"));
    let packages: BTreeSet<String> = folders.map(|folder| format!("{folder}/sim/")).collect();
    files.retain(|file| !packages.contains(folder_of(path_of(file))));
}

pub trait ReadSeek: Read + Seek {}
impl<T: Read + Seek> ReadSeek for T {}

/// Making an `Rc<[u8]>` would copy the bytes, and the page has no room for a large file twice.
#[derive(Clone)]
struct SharedBytes(Rc<Vec<u8>>);

impl AsRef<[u8]> for SharedBytes {
    fn as_ref(&self) -> &[u8] {
        &self.0
    }
}

#[derive(Clone)]
pub enum UploadSource {
    Opener(Rc<dyn Fn() -> io::Result<Box<dyn ReadSeek>>>),
    ZipEntry(Rc<RefCell<ZipArchive<Box<dyn ReadSeek>>>>, usize),
    Refused(String),
}

#[derive(Clone)]
pub struct UploadedFile {
    /// The path of a folder ends with a slash.
    pub(crate) path: String,
    /// An archive may declare a wrong number of bytes.
    pub(crate) size: u64,
    pub(crate) source: UploadSource,
}

impl UploadedFile {
    pub fn new<R: Read + Seek + 'static>(
        path: &str,
        size: u64,
        open: impl Fn() -> io::Result<R> + 'static,
    ) -> Self {
        let source = UploadSource::Opener(Rc::new(move || Ok(Box::new(open()?))));
        Self { path: path.to_owned(), size, source }
    }

    #[must_use]
    pub fn of_bytes(path: &str, bytes: Vec<u8>) -> Self {
        let bytes = SharedBytes(Rc::new(bytes));
        Self::new(path, bytes.0.len() as u64, move || Ok(Cursor::new(bytes.clone())))
    }

    /// Stands for a folder, so that a student without files gets a row.
    #[must_use]
    pub fn folder(path: &str) -> Self {
        Self::of_bytes(&format!("{}/", path.trim_end_matches('/')), Vec::new())
    }

    /// Stands for a file that can't be read. The reason becomes a note.
    #[must_use]
    pub fn refused(path: &str, reason: &str) -> Self {
        Self { path: path.to_owned(), size: 0, source: UploadSource::Refused(reason.to_owned()) }
    }

    /// A symbolic link in a student's repository could lead to another student's work, so none is followed.
    #[must_use]
    pub fn link(path: &str) -> Self {
        Self::refused(path, "this is a symbolic link, which isn't followed")
    }

    pub(crate) fn is_folder(&self) -> bool {
        self.path.ends_with('/')
    }

    /// Reads at most this many bytes from the start.
    pub(crate) fn head(&self, bytes: u64) -> Result<Vec<u8>, String> {
        let mut content = Vec::new();
        let result = match &self.source {
            UploadSource::Opener(open) => open().and_then(|file| file.take(bytes).read_to_end(&mut content)),
            UploadSource::ZipEntry(archive, index) => match archive.borrow_mut().by_index(*index) {
                Ok(entry) => entry.take(bytes).read_to_end(&mut content),
                Err(error) => return Err(format!("this file can't be unpacked ({error})")),
            },
            UploadSource::Refused(reason) => return Err(reason.clone()),
        };
        result.map(|_| content).map_err(unreadable)
    }

    pub(crate) fn read(&self, bytes_max: u64) -> Result<Vec<u8>, String> {
        if self.size > bytes_max {
            return Err(format!(
                "this file has {} MB, but the limit is {} MB",
                self.size.div_ceil(MB),
                bytes_max / MB
            ));
        }
        let content = self.head(self.size + 1)?;
        if content.len() as u64 > self.size {
            return Err("this file is damaged, because it is larger than it declares".to_owned());
        }
        Ok(content)
    }
}

pub fn unreadable(error: io::Error) -> String {
    format!("this file can't be read ({error})")
}

/// Everything that a teacher has named or dropped, in any order.
#[derive(Clone, Default)]
pub struct Upload {
    pub files: Vec<UploadedFile>,
    /// The path of each folder, and all files below it.
    pub folders: Vec<(String, Vec<UploadedFile>)>,
    /// All files belong to one student, as in a submission to Gradescope.
    pub is_one_student: bool,
}

impl Upload {
    /// Returns whether a file or folder of this name is never a student's work.
    #[must_use]
    pub fn ignores(name: &str) -> bool {
        name != "." && name != ".." && (is_clutter(name) || IGNORED_NAMES.contains(&name))
    }
}
