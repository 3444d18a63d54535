//! Finds the folders and archives that hold a class, below those that only wrap it.

use crate::archives::{self, is_archive};
use crate::content::{STUDENT_BYTES_MAX, UploadedContent};
use crate::platforms::{PlatformName, PlatformNames};
use crate::upload::{MB, UploadedFile, remove_sim_packages};
use std::collections::{BTreeMap, BTreeSet};

/// This applies only to an archive of a class that has to be unpacked as a whole.
const CLASS_BYTES_MAX: u64 = 200 * MB;
/// A class may lie this deep in folders and archives that hold nothing else.
const WRAPPERS_MAX: usize = 32;

pub struct NamedClasses {
    pub classes: Vec<ClassFolder>,
    /// An error for each archive of a class that can't be read.
    pub unreadable: Vec<String>,
}

/// Each archive counts as a class, unless a platform has named it. The name of a class can look like Canvas's, so that
/// takes two such files.
pub fn classes_of_named(files: Vec<UploadedFile>) -> NamedClasses {
    let is_hand_in =
        |file: &UploadedFile| file.path.rsplit('/').take(2).any(|name| platform_name(name).is_some());
    let has_hand_ins = files.iter().filter(|file| is_hand_in(file)).count() > 1;
    let mut classes = Vec::new();
    let mut loose = Vec::new();
    let mut unreadable = Vec::new();
    for file in files {
        let is_class =
            is_archive(&file.path) && !is_surely_hand_in(&file.path) && !(has_hand_ins && is_hand_in(&file));
        match is_class.then(|| archives::list(&file, &mut { CLASS_BYTES_MAX })) {
            Some(Ok(inner)) => classes.push(ClassFolder::new(&file.path, inner)),
            Some(Err(reason)) => {
                unreadable.push(format!("{}: {reason}.", file.path));
                loose.push(UploadedFile::refused(&file.path, &reason));
            }
            None => loose.push(file),
        }
    }
    classes.extend((!loose.is_empty()).then(|| ClassFolder::of_named(loose)));
    NamedClasses { classes, unreadable }
}

pub fn is_surely_hand_in(path: &str) -> bool {
    path.split('/').filter_map(platform_name).any(|name| name.attempt.file_id().is_none())
}

pub fn platform_name(name: &str) -> Option<PlatformName> {
    PlatformNames::default().parse(name)
}

/// A folder or an archive that may hold several students.
pub struct ClassFolder {
    /// It ends with a slash, unless it is empty.
    pub path: String,
    /// Each file or folder at the top, with all files below it.
    pub entries: BTreeMap<String, Vec<UploadedFile>>,
    /// Whether the teacher has chosen these files one by one.
    pub is_chosen: bool,
}

impl ClassFolder {
    pub fn new(path: &str, files: Vec<UploadedFile>) -> Self {
        Self::at(format!("{}/", path.trim_end_matches('/')), files)
    }

    pub fn of_named(files: Vec<UploadedFile>) -> Self {
        Self { is_chosen: true, ..Self::at(String::new(), files) }
    }

    fn at(path: String, mut files: Vec<UploadedFile>) -> Self {
        remove_sim_packages(&mut files, |file| &file.path);
        let mut entries: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for file in files.into_iter().filter(|file| file.path.len() > path.len()) {
            let name = file.path[path.len()..].split('/').next().unwrap_or_default();
            entries.entry(name.to_owned()).or_default().push(file);
        }
        Self { path, entries, is_chosen: false }
    }

    pub fn is_folder(&self, name: &str) -> bool {
        self.entries[name].iter().any(|file| file.path.len() > self.path.len() + name.len())
    }

    pub fn is_container(&self, name: &str) -> bool {
        self.is_folder(name) || is_archive(name)
    }

    pub fn content(&self, name: &str) -> UploadedContent {
        UploadedContent::of(&self.entries[name][0])
    }

    /// An archive that can't be opened stays a student's file, and its row gives the reason.
    pub fn open(&self, name: &str) -> Option<Self> {
        let files = match (self.is_folder(name), is_archive(name)) {
            (true, _) => self.entries[name].clone(),
            (_, true) => archives::list(&self.entries[name][0], &mut { STUDENT_BYTES_MAX }).ok()?,
            _ => return None,
        };
        let is_chosen = self.is_chosen && self.is_folder(name);
        Some(Self { is_chosen, ..Self::at(format!("{}{name}/", self.path), files) })
    }

    /// Goes down as long as one folder or archive holds all the work.
    pub fn innermost(mut self) -> Self {
        for _ in 0..WRAPPERS_MAX {
            let Some(inner) = self.only_container() else { break };
            self = inner;
        }
        self
    }

    fn only_entry(&self) -> Option<&String> {
        let matters = |name: &&String| {
            self.is_container(name) || platform_name(name).is_some() || self.content(name).is_work()
        };
        let [only] = self.entries.keys().filter(matters).take(2).collect::<Vec<_>>()[..] else { return None };
        Some(only)
    }

    /// Fails if all the work is in one archive that can't be read.
    pub fn check_only_archive(&self) -> Result<(), String> {
        let is_class =
            |name: &&String| is_archive(name) && !self.is_folder(name) && platform_name(name).is_none();
        if let Some(name) = self.only_entry().filter(is_class) {
            let archive = &self.entries[name][0];
            archives::list(archive, &mut { STUDENT_BYTES_MAX })
                .map_err(|reason| format!("{}: {reason}.", archive.path))?;
        }
        Ok(())
    }

    fn only_container(&self) -> Option<Self> {
        let only = self.only_entry()?;
        let inner = self.open(only).filter(|inner| !inner.entries.is_empty())?;
        // `StudentSorter::sort` reports a list that can't be read.
        let is_student = PlatformNames::read(&self.entries).ok()?.parse(only).is_some_and(|named| {
            named.attempt.file_id().is_none() || is_archive(only) && !inner.is_download()
        });
        (!is_student).then_some(inner)
    }

    /// One file that looks like Canvas's may have that name by chance.
    pub fn is_download(&self) -> bool {
        let names: Vec<_> = self.entries.keys().filter_map(|name| platform_name(name)).collect();
        let students: BTreeSet<_> = names.iter().map(|name| &name.students).collect();
        let is_certain = students.len() > 1 || names.iter().any(|name| name.attempt.file_id().is_none());
        is_certain && 2 * names.len() > self.entries.len()
    }
}
