//! Sorts an upload into students. A student's name comes only from the top-level files and folders of the upload. So no
//! file inside one student's folder or archive can reach another's row.

use crate::attempts::AttemptMark;
use crate::class_folder::{ClassFolder, classes_of_named, is_surely_hand_in, platform_name};
use crate::content::UploadedContent;
use crate::names::{file_name, folder_of, is_main, is_part_of_work, is_set_aside, stem, without_task};
use crate::platforms::PlatformNames;
use crate::upload::{Upload, UploadedFile};
use std::collections::{BTreeMap, BTreeSet};

const STUDENTS_MAX: usize = 20_000;
/// Platforms and teachers keep such files beside the hand-ins.
const LIST_EXTENSIONS: [&str; 7] = [".md", ".pyi", ".csv", ".xls", ".xlsx", ".yml", ".html"];

#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Student {
    pub name: String,
    /// The ID on the learning platform. It is empty if there is none.
    pub id: String,
    pub is_from_moodle: bool,
}

impl Student {
    pub fn named(name: &str) -> Self {
        Self { name: name.to_owned(), ..Self::default() }
    }
}

/// The source of a student's name. The paths keep students of one name apart.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum NamedBy {
    Platform,
    Folder { class: String },
    File { place: String },
}

#[derive(Clone)]
pub struct StudentFile {
    pub file: UploadedFile,
    /// The part of the path that the student has chosen.
    pub own_path: String,
    /// The folder or archive of the class.
    pub download: String,
    pub attempt: AttemptMark,
}

pub type FilesByStudent = BTreeMap<(Student, NamedBy), Vec<StudentFile>>;

/// `tasks` has the ID of each task or project once.
pub fn sort_by_student(upload: &Upload, tasks: &[&str]) -> Result<FilesByStudent, String> {
    let mut named = upload.files.clone();
    named.retain(|file| !Upload::ignores(file_name(&file.path)));
    let mut classes = Vec::new();
    for (path, files) in &upload.folders {
        if is_surely_hand_in(file_name(path)) {
            named.extend(files.iter().cloned().chain([UploadedFile::folder(path)]));
        } else {
            classes.push(ClassFolder::new(path, files.clone()));
        }
    }
    let mut sorter = StudentSorter { tasks, students: BTreeMap::new() };
    if upload.is_one_student {
        for class in classes.iter().chain([&ClassFolder::of_named(named)]) {
            class.entries.values().for_each(|files| sorter.add("", NamedBy::Platform, class, files));
        }
        return Ok(sorter.students);
    }
    let named = classes_of_named(named);
    classes.extend(named.classes);
    sorter.sort_classes(classes, &named.unreadable)?;
    if sorter.students.len() > STUDENTS_MAX {
        return Err(format!(
            "There are {} hand-ins, but the limit is {STUDENTS_MAX}.",
            sorter.students.len()
        ));
    }
    sorter
        .students
        .values_mut()
        .for_each(|files| files.sort_by_key(|own| (own.file.path.clone(), own.file.size)));
    Ok(sorter.students)
}

struct StudentSorter<'a> {
    tasks: &'a [&'a str],
    students: FilesByStudent,
}

impl StudentSorter<'_> {
    /// An archive that can't be read counts as one student's only beside other single students. Otherwise it may hold a
    /// class, so it is an error.
    fn sort_classes(&mut self, classes: Vec<ClassFolder>, unreadable: &[String]) -> Result<(), String> {
        let is_alone = classes.len() == 1;
        let mut has_whole_class = false;
        for class in classes {
            let outer = class.path.clone();
            let class = class.innermost();
            if is_alone {
                class.check_only_archive()?;
            }
            let owner = self.sole_owner(&outer, &class.path, is_alone);
            let is_chosen = class.is_chosen;
            let known = self.students.len();
            self.sort(class, &owner)?;
            has_whole_class |= !is_chosen && self.students.len() > known + 1;
        }
        if !unreadable.is_empty() && (has_whole_class || self.students.len() <= unreadable.len()) {
            return Err(unreadable.join("\n"));
        }
        Ok(())
    }

    fn is_nameless(&self, name: &str) -> bool {
        is_part_of_work(&without_task(name, self.tasks))
    }

    /// Returns the student of the files that name none. Several students' archives can all hold a folder `lab1`, so a
    /// folder inside names the student only if the upload is alone.
    fn sole_owner(&self, outer: &str, inner: &str, is_alone: bool) -> Student {
        let given = file_name(outer.trim_end_matches('/'));
        if let Some(mut named) = platform_name(given) {
            return named.students.remove(0);
        }
        let inside = inner[outer.len()..].split('/').filter(|name| stem(name) != stem(given));
        let inside = inside.filter(|_| is_alone && !outer.is_empty());
        let name = inside.chain([given]).chain(inner.rsplit('/')).find(|name| !self.is_nameless(name));
        Student::named(stem(name.unwrap_or(given)))
    }

    fn sort(&mut self, mut class: ClassFolder, owner: &Student) -> Result<(), String> {
        self.take_platform_files(&mut class)?;
        for name in Vec::from_iter(class.entries.keys().cloned()) {
            if let Some(mut download) = class.open(&name).filter(ClassFolder::is_download) {
                self.take_platform_files(&mut download)?;
                self.sort_by_names(&download, &Student::named(stem(&name)));
                class.entries.remove(&name);
            }
        }
        self.sort_by_names(&class, owner);
        Ok(())
    }

    fn take_platform_files(&mut self, class: &mut ClassFolder) -> Result<(), String> {
        let names = PlatformNames::read(&class.entries)?;
        class.entries.retain(|name, files| {
            let Some(named) = names.parse(name) else { return true };
            let own_files = files.iter().map(|file| {
                let own_path = named.own_name.clone() + &file.path[class.path.len() + name.len()..];
                let own_path = own_path.trim_start_matches('/').to_owned();
                StudentFile {
                    file: file.clone(),
                    own_path,
                    download: class.path.clone(),
                    attempt: named.attempt.clone(),
                }
            });
            for student in &named.students {
                self.students
                    .entry((student.clone(), NamedBy::Platform))
                    .or_default()
                    .extend(own_files.clone());
            }
            false
        });
        Ok(())
    }

    fn sort_by_names(&mut self, class: &ClassFolder, owner: &Student) {
        let own = self.own_entries(class);
        let mut others = Vec::new();
        let mut has_folders = false;
        let mut has_loose_work = false;
        for (name, files) in &class.entries {
            if own.contains(name.as_str()) {
                let mut owner = owner.clone();
                if owner.name.is_empty() {
                    owner.name = own.first().map_or("", |name| stem(name)).to_owned();
                }
                self.add_for(owner, NamedBy::Folder { class: class.path.clone() }, class, files);
            } else if class.is_container(name) {
                has_folders = true;
                self.add(stem(name), NamedBy::Folder { class: class.path.clone() }, class, files);
            } else if class.content(name).is_work() {
                has_loose_work = true;
                files.iter().for_each(|file| self.add_loose(class, file, owner));
            } else if !LIST_EXTENSIONS.iter().any(|extension| name.ends_with(extension)) {
                others.extend(files);
            }
        }
        // Among students' single files, a report is a student's too. Among folders, it is the teacher's.
        if has_loose_work || (!has_folders && self.students.is_empty()) {
            others.into_iter().for_each(|file| self.add_loose(class, file, owner));
        }
    }

    /// Returns the entries that make the folder itself one student's work, such as `main.py` with its imports and `tests`.
    fn own_entries<'c>(&self, class: &'c ClassFolder) -> BTreeSet<&'c str> {
        let names = || class.entries.keys().map(String::as_str);
        let is_unsigned_work = |name: &str| {
            let content = class.content(name);
            content.is_work() && content.typed_name().is_none()
        };
        let nameless = names().filter(|name| self.is_nameless(name));
        let mut own: BTreeSet<&str> =
            nameless.filter(|name| class.is_container(name) || is_unsigned_work(name)).collect();
        let has_program = own.iter().any(|name| is_main(name) || without_task(name, self.tasks).is_empty());
        let has_students = names().any(|name| class.is_container(name) && !own.contains(name));
        // A teacher who chooses `solution.py` and `starter.py` wants a grade for each.
        let is_trial =
            class.is_chosen && own.iter().any(|name| is_set_aside(name) && !class.is_container(name));
        if !has_program && (has_students || is_trial) {
            return BTreeSet::new();
        }
        let mut unread: Vec<&str> = own.iter().copied().collect();
        while let Some(importer) = unread.pop() {
            for content in class.entries[importer].iter().map(UploadedContent::of) {
                let imported =
                    names().filter(|name| content.imports(stem(name)) && !self.is_hand_in(class, name));
                unread.extend(imported.filter(|name| own.insert(name)));
            }
        }
        own
    }

    /// An import must not turn another student's folder into a package.
    fn is_hand_in(&self, class: &ClassFolder, name: &str) -> bool {
        let is_program = |path: &str| is_main(path) || without_task(path, self.tasks) != stem(path);
        class.is_folder(name) && class.entries[name].iter().any(|file| is_program(&file.path))
    }

    fn add_loose(&mut self, class: &ClassFolder, file: &UploadedFile, owner: &Student) {
        let content = UploadedContent::of(file);
        let is_saved = matches!(content, UploadedContent::Saved(_));
        // All backups of one day have the same name, so only the browser's number tells several apart.
        let is_backup = is_saved && file_name(&file.path).starts_with("netsplit-");
        let name = match content.typed_name() {
            Some(name) => name.to_owned(),
            None if is_backup && class.entries.len() == 1 && !owner.name.is_empty() => owner.name.clone(),
            None if is_backup => file_name(&file.path).trim_end_matches(".json").to_owned(),
            None => without_task(&file.path, self.tasks),
        };
        let name = if name.is_empty() { stem(&file.path) } else { &name };
        let place = if is_saved { file.path.clone() } else { class.path.clone() };
        self.add(name, NamedBy::File { place }, class, std::slice::from_ref(file));
    }

    fn add(&mut self, name: &str, named_by: NamedBy, class: &ClassFolder, files: &[UploadedFile]) {
        self.add_for(Student::named(name), named_by, class, files);
    }

    /// The own path begins with the class's name, which can be a task's.
    fn add_for(&mut self, student: Student, named_by: NamedBy, class: &ClassFolder, files: &[UploadedFile]) {
        let start = folder_of(class.path.trim_end_matches('/')).len();
        let own_files = files.iter().map(|file| StudentFile {
            file: file.clone(),
            own_path: file.path[start..].to_owned(),
            download: class.path.clone(),
            attempt: AttemptMark::None,
        });
        self.students.entry((student, named_by)).or_default().extend(own_files);
    }
}
