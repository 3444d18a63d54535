//! Sorts uploaded files into hand-ins.

use crate::names::{FileOwner, find_task, is_main, platform_owner, stem};
use crate::saved_work::NAME_CHARS_MAX;
use crate::upload::{Upload, UploadedContent};
use std::collections::BTreeMap;

/// A folder with more programs holds installed packages, which would fill the table.
const OWNER_FILES_MAX: usize = 200;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HandIn {
    pub student: String,
    /// The paths are kept because a student can type any name.
    pub files: Vec<String>,
    /// The program of each task, by the task's ID.
    pub programs: BTreeMap<String, String>,
    /// Sentences for the teacher, such as why a file couldn't be read.
    pub notes: Vec<String>,
}

struct StudentFile<'a> {
    path: &'a str,
    /// The part of the path that the student has chosen.
    own_path: String,
    content: &'a UploadedContent,
}

/// `tasks` has the ID of each task or project once.
pub fn read_hand_ins(upload: &Upload, tasks: &[&str]) -> Vec<HandIn> {
    let folder = common_folder(upload);
    let is_task = |name: &str| find_task(stem(name), tasks).is_some_and(|(_, rest)| rest.is_empty());
    let (packages, shared) = (top_imports(upload, folder), folder.matches('/').count());
    let by_folder = |path: &String| {
        let (name, _) = path.strip_prefix(folder)?.split_once('/')?;
        let owner = FileOwner { name: stem(name).to_owned(), id: name.to_owned() };
        (!is_task(name) && !packages.contains(&name)).then(|| (owner, path.clone()))
    };
    let mut groups: BTreeMap<Option<FileOwner>, Vec<StudentFile<'_>>> = BTreeMap::new();
    for (path, content) in &upload.files {
        let (owner, own_path) = platform_owner(path, shared).or_else(|| by_folder(path)).unzip();
        let own_path = own_path.unwrap_or_else(|| path.clone());
        groups.entry(owner).or_default().push(StudentFile { path, own_path, content });
    }
    let of_platform = platform_owner(folder, 0).map(|(owner, _)| owner.name).unwrap_or_default();
    let mut names = [of_platform.as_str(), &upload.name].into_iter().chain(folder.rsplit('/'));
    let fallback = names.find(|name| !name.trim_matches('.').is_empty() && !is_task(name)).map(stem);
    let read = |(owner, files): (&Option<FileOwner>, &Vec<StudentFile<'_>>)| {
        FileGroup { owner: owner.as_ref().map(|owner| owner.name.as_str()), fallback, files, tasks }
            .hand_ins()
    };
    groups.iter().flat_map(read).collect()
}

/// Returns what a main file directly in `folder` imports. A folder of such a name is a package, and no student.
fn top_imports<'a>(upload: &'a Upload, folder: &str) -> Vec<&'a str> {
    let imports = |(path, content): &'a (String, UploadedContent)| match content {
        UploadedContent::Python(text) if is_main(path) && !path[folder.len()..].contains('/') => {
            imported_modules(text)
        }
        _ => Vec::new(),
    };
    upload.files.iter().flat_map(imports).collect()
}

/// Returns the deepest folder that holds all files, with its last slash. Loose files beside the only folder with work
/// don't count, if they are no work themselves.
fn common_folder(upload: &Upload) -> &str {
    let is_beside =
        |path: &str, folder: &str| folder.starts_with(path.trim_end_matches(|letter| letter != '/'));
    let holds_all = |folder: &&str| {
        let mut files = upload.files.iter();
        files.all(|(path, content)| {
            path.starts_with(folder) || (!content.is_work() && is_beside(path, folder))
        })
    };
    let first =
        upload.files.iter().min_by_key(|(_, content)| !content.is_work()).map_or("", |(path, _)| path);
    first.rmatch_indices('/').map(|(end, _)| &first[..=end]).find(holds_all).unwrap_or_default()
}

/// The files of one owner, or all files that have none.
struct FileGroup<'a> {
    owner: Option<&'a str>,
    /// The student of a file whose name says nothing but the task.
    fallback: Option<&'a str>,
    files: &'a [StudentFile<'a>],
    tasks: &'a [&'a str],
}

impl FileGroup<'_> {
    fn hand_ins(&self) -> Vec<HandIn> {
        if let (Some(owner), count) =
            (self.owner, self.files.iter().filter(|file| file.content.is_work()).count())
            && count > OWNER_FILES_MAX
        {
            let note = format!("This hand-in has {count} programs, but the limit is {OWNER_FILES_MAX}.");
            return vec![HandIn { student: owner.to_owned(), notes: vec![note], ..HandIn::default() }];
        }
        let imported: Vec<&str> =
            self.files.iter().flat_map(|file| self.imports(file)).map(|(path, ..)| path).collect();
        let work =
            || self.files.iter().filter(|file| file.content.is_work() && !imported.contains(&file.path));
        // A report beside a program needs no note, but a student who hands in only a report needs a row.
        let is_one_student =
            self.owner.is_some() || work().all(|file| Some(&*self.student_of(file)) == self.fallback);
        let needs_row = |file: &&StudentFile<'_>| match is_one_student {
            true => work().next().is_none(),
            false => ![".md", ".pyi", ".csv"].iter().any(|end| file.path.ends_with(end)),
        };
        let parts = work().chain(self.files.iter().filter(|file| !file.content.is_work()).filter(needs_row));
        let (programs, problems): (Vec<_>, Vec<_>) =
            parts.map(|file| self.read(file)).partition(|part| !part.programs.is_empty());
        programs.into_iter().chain(problems).fold(Vec::new(), |rows, part| self.merge(rows, part))
    }

    /// Adds one file to its student's row. A second program for the same task starts another row.
    fn merge(&self, mut rows: Vec<HandIn>, part: HandIn) -> Vec<HandIn> {
        // The owner's only row may have the name that the student has typed.
        let is_of_owner = rows.len() == 1 && part.programs.is_empty() && self.owner == Some(&part.student);
        let fits = |row: &&mut HandIn| {
            (is_of_owner || row.student == part.student)
                && part.programs.keys().all(|task| !row.programs.contains_key(task))
        };
        match rows.iter_mut().find(fits) {
            Some(row) => {
                row.files.extend(part.files);
                row.programs.extend(part.programs);
                row.notes.extend(part.notes);
            }
            None => rows.push(part),
        }
        rows
    }

    fn read(&self, file: &StudentFile<'_>) -> HandIn {
        let mut programs = BTreeMap::new();
        let problem = match (file.content, self.task_of(file)) {
            (UploadedContent::Saved(work), _) => {
                programs.extend(
                    self.tasks.iter().filter_map(|task| Some(((*task).to_owned(), work.program(task)?))),
                );
                "this file has no program for any of these tasks"
            }
            (UploadedContent::Python(text), task) => {
                let others: Vec<_> =
                    self.imports(file).into_iter().map(|(_, name, text)| (name, text)).collect();
                let program =
                    if others.is_empty() { text.clone() } else { protocol::join_files(text, others) };
                programs.extend(task.map(|task| (task.to_owned(), program)));
                let example = self.tasks.first().map(|task| task.replace('/', "-")).unwrap_or_default();
                &format!("the name doesn't say which of the tasks this is; rename the file like {example}.py")
            }
            (UploadedContent::Other, _) => "this is neither a .py file nor a file that Netsplit saved",
            (UploadedContent::Refused(reason), _) => reason,
        };
        let note = programs
            .is_empty()
            .then(|| format!("{}: {problem}.", file.path.rsplit('/').next().unwrap_or_default()));
        let student = self
            .student_of(file)
            .chars()
            .map(|letter| if letter.is_control() { ' ' } else { letter })
            .take(NAME_CHARS_MAX)
            .collect();
        HandIn { student, files: vec![file.path.to_owned()], programs, notes: Vec::from_iter(note) }
    }

    fn student_of(&self, file: &StudentFile<'_>) -> String {
        let name = stem(file.path);
        let rest = find_task(name, self.tasks).map_or_else(|| name.to_owned(), |(_, rest)| rest);
        match (file.content, self.owner) {
            (UploadedContent::Saved(work), _) if !work.student.trim().is_empty() => {
                work.student.trim().to_owned()
            }
            (_, Some(owner)) => owner.to_owned(),
            (UploadedContent::Saved(_), _) if name.starts_with("netsplit-") => {
                // All backups of one day have the same name, so only the browser's number tells several apart.
                let numbered = file.path.rsplit('/').next().unwrap_or_default().trim_end_matches(".json");
                self.fallback.filter(|_| self.files.len() == 1).unwrap_or(numbered).to_owned()
            }
            _ if rest.is_empty() || is_main(name) || name == "solution" => {
                self.fallback.unwrap_or(name).to_owned()
            }
            _ => rest,
        }
    }

    /// If only one task is graded, a file needn't name it, unless another file of its owner does.
    fn task_of(&self, file: &StudentFile<'_>) -> Option<&str> {
        let named = |file: &StudentFile<'_>| {
            let mut names = file
                .own_path
                .rsplit('/')
                .take(2)
                .filter(|_| matches!(file.content, UploadedContent::Python(_)));
            names.find_map(|name| find_task(stem(name), self.tasks)).map(|(task, _)| task)
        };
        let is_taken = || self.owner.is_some() && self.files.iter().any(|other| named(other).is_some());
        named(file).or_else(|| (self.tasks.len() == 1 && !is_taken()).then(|| self.tasks[0]))
    }

    /// Returns the files that a main file imports, also through each other: the whole path, the path from the main
    /// file, and the text. A loose file can't import the file of another student.
    fn imports(&self, main: &StudentFile<'_>) -> Vec<(&str, &str, &str)> {
        let (mut found, mut done) = (Vec::new(), 0);
        let is_root = is_main(&main.own_path)
            || (self.owner.is_some() && find_task(stem(&main.own_path), self.tasks).is_some());
        let (UploadedContent::Python(text), true) = (main.content, is_root) else { return found };
        let (folder, mut next) =
            (main.own_path.trim_end_matches(|letter| letter != '/'), Some(text.as_str()));
        while let Some(modules) = next.map(imported_modules) {
            for file in self.files.iter().filter(|file| file.path != main.path && !is_main(&file.own_path)) {
                if let (UploadedContent::Python(text), Some(name)) =
                    (file.content, file.own_path.strip_prefix(folder))
                    && modules.contains(&name.split(['/', '.']).next().unwrap_or_default())
                    && found.iter().all(|(_, known, _)| *known != name)
                {
                    found.push((file.path, name, text.as_str()));
                }
            }
            (next, done) = (found.get(done).map(|(.., text)| *text), done + 1);
        }
        found
    }
}

/// The page has no parser for Python, so this reads the lines that begin with `import` or `from`.
fn imported_modules(program: &str) -> Vec<&str> {
    let lists = program.lines().filter_map(|line| match line.trim().split_once(' ')? {
        ("import", list) => Some(list),
        ("from", rest) => rest.split_whitespace().next(),
        _ => None,
    });
    let names =
        lists.flat_map(|list| list.split(',')).filter_map(|name| name.trim().split(['.', ' ']).next());
    names.filter(|name| *name != "sim").collect()
}
