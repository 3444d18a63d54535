//! Turns an upload into one hand-in per student: first the students, then their latest attempts, then the programs.

use crate::attempts::{FilesByAttempt, split_latest};
use crate::content::{AttemptFile, UploadedContent, read_attempt};
use crate::doubts::{FileDoubt, is_second_task, may_hold_program};
use crate::names::{file_name, is_side_file, without_task};
use crate::people::{name_letters, name_words};
use crate::programs::{candidates, imports, named_task, without_tests};
use crate::saved_work::NAME_CHARS_MAX;
use crate::students::{NamedBy, Student, StudentFile, sort_by_student};
use crate::upload::Upload;
use std::collections::{BTreeMap, BTreeSet};

/// These keep a row within what a spreadsheet can show.
const LISTED_MAX: usize = 20;
const PATH_CHARS_MAX: usize = 300;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HandIn {
    pub student: String,
    /// The student's ID on the learning platform. It is empty if there is none.
    pub id: String,
    /// The paths of the graded files. Each main file comes before its imports.
    pub files: Vec<String>,
    /// The paths of the student's other files.
    pub skipped: Vec<String>,
    /// The program of each task, by the task's ID.
    pub programs: BTreeMap<String, String>,
    /// Sentences for the teacher, such as why a file couldn't be read.
    pub notes: Vec<String>,
    /// The ID is then the number of a participant or of a group.
    pub(crate) is_from_moodle: bool,
    /// The names under which the graded files were saved.
    pub(crate) typed_names: BTreeSet<String>,
    pub(crate) doubts: Vec<FileDoubt>,
}

/// `tasks` has the ID of each task or project once.
pub fn read_hand_ins(upload: &Upload, tasks: &[&str], course: &[&str]) -> Result<Vec<HandIn>, String> {
    let mut hand_ins = Vec::new();
    let mut loose = Vec::<HandIn>::new();
    for ((student, named_by), files) in sort_by_student(upload, tasks)? {
        for hand_in in read_student(&student, &named_by, &files, tasks, course) {
            match (&named_by, loose.last_mut()) {
                (NamedBy::File { .. }, Some(last)) if last.agrees_with(&hand_in) => last.merge(hand_in),
                (NamedBy::File { .. }, _) => loose.push(hand_in),
                _ => hand_ins.push(hand_in),
            }
        }
    }
    hand_ins.extend(loose);
    for hand_in in &mut hand_ins {
        shorten(&mut hand_in.skipped);
        shorten(&mut hand_in.notes);
    }
    Ok(hand_ins)
}

/// Returns the tasks and stages that most hand-ins name. Without hand-ins, backups and the names of programs count.
pub fn named_tasks(upload: &Upload, course: &[&str]) -> Result<Vec<String>, String> {
    let mut votes = BTreeMap::<String, usize>::new();
    let mut others = BTreeMap::<String, usize>::new();
    for files in sort_by_student(upload, course)?.values() {
        // The student's row will name the limit.
        let Ok(files) = read_attempt(split_latest(files).latest, course) else { continue };
        let programs = without_tests(&files, course);
        let helpers: Vec<_> = programs.iter().flat_map(|file| imports(file, &files)).collect();
        let mut assigned = BTreeSet::new();
        let mut named = BTreeSet::new();
        for file in programs {
            match &file.content {
                UploadedContent::Saved(work) if file.content.typed_name().is_some() => {
                    assigned.extend(work.task_ids())
                }
                UploadedContent::Saved(work) => named.extend(work.task_ids()),
                _ if helpers.iter().any(|(_, helper)| std::ptr::eq(*helper, file)) => {}
                _ => named.extend(named_task(file, course).map(str::to_owned)),
            }
        }
        assigned.into_iter().for_each(|id| *votes.entry(id).or_default() += 1);
        named.into_iter().for_each(|id| *others.entry(id).or_default() += 1);
    }
    // A hand-in for another assignment would add its tasks to every row, and so lower every grade.
    let most = votes.values().copied().max().unwrap_or(0);
    votes.retain(|_, count| 2 * *count > most);
    // Students leave out the files of hard tasks, so only a task that a single student of a class names is a stray.
    if others.values().any(|count| *count > 2) {
        others.retain(|_, count| *count > 1);
    }
    let position = |id: &String| course.iter().position(|known| *known == tracks::split_stage(id).task);
    let mut ids = Vec::from_iter(if votes.is_empty() { others.into_keys() } else { votes.into_keys() });
    ids.retain(|id| position(id).is_some());
    ids.sort_by_key(position);
    Ok(ids)
}

/// A folder with hand-ins of several names is a teacher's, unless it has one of them. Each name then gets a row.
fn read_student(
    student: &Student,
    named_by: &NamedBy,
    files: &[StudentFile],
    tasks: &[&str],
    course: &[&str],
) -> Vec<HandIn> {
    let mut hand_in =
        HandIn { is_from_moodle: student.is_from_moodle, ..HandIn::of(&student.name, &student.id) };
    let FilesByAttempt { latest, earlier } = split_latest(files);
    hand_in.skipped = earlier.iter().filter(|own| !own.file.is_folder()).map(shown_path).collect();
    if !hand_in.skipped.is_empty() {
        let names = earlier.iter().filter(|own| !own.file.is_folder()).map(shown_name);
        hand_in
            .notes
            .push(format!("Only the latest attempt counts. Skipped from earlier attempts: {}.", list(names)));
    }
    let files = match read_attempt(latest, course) {
        Ok(files) => files,
        Err(note) => {
            hand_in.notes.push(note);
            return vec![hand_in];
        }
    };
    let typed: BTreeSet<_> =
        files.iter().filter_map(|file| file.content.typed_name()).map(name_words).collect();
    if typed.len() < 2 || *named_by == NamedBy::Platform || typed.contains(&name_words(&student.name)) {
        let mut hand_in = hand_in.with_programs(&files, tasks);
        hand_in.doubt_earlier_attempts(&earlier, tasks);
        return vec![hand_in];
    }
    let mut by_name: BTreeMap<String, Vec<AttemptFile>> = BTreeMap::new();
    for file in files.into_iter().filter(|file| file.content.is_work()) {
        by_name.entry(file.content.typed_name().unwrap_or(&student.name).to_owned()).or_default().push(file);
    }
    by_name.iter().map(|(name, files)| HandIn::of(name, "").with_programs(files, tasks)).collect()
}

impl HandIn {
    pub(crate) fn of(student: &str, id: &str) -> Self {
        Self { student: one_line(student), id: one_line(id), ..Self::default() }
    }

    /// Returns the student's name, with the ID if that says more.
    #[must_use]
    pub fn label(&self) -> String {
        if self.student.contains(&self.id) {
            self.student.clone()
        } else {
            format!("{} ({})", self.student, self.id)
        }
    }

    /// Says which files were graded, and which were skipped.
    #[must_use]
    pub fn file_lines(&self) -> Vec<String> {
        let lists = [("Graded", &self.files), ("Skipped", &self.skipped)];
        let lists = lists.iter().filter(|(_, paths)| !paths.is_empty());
        lists.map(|(label, paths)| format!("{label}: {}", paths.join(", "))).collect()
    }

    pub(crate) fn may_have_program(&self) -> bool {
        !self.programs.is_empty() || !self.doubts.is_empty()
    }

    fn with_programs(mut self, files: &[AttemptFile], tasks: &[&str]) -> Self {
        let unreadable = files.iter().find(|file| matches!(file.content, UploadedContent::Refused(_)));
        self.doubts.extend(unreadable.map(|file| FileDoubt::Unreadable { file: shown_name(&file.place) }));
        tasks.iter().for_each(|task| self.choose_program(files, task, tasks));
        tasks.iter().for_each(|task| self.doubt_other_files(files, task, tasks));
        let unnamed = without_tests(files, tasks);
        let is_complete = self.programs.len() == tasks.len();
        for file in files {
            let path = shown_path(&file.place);
            let is_graded = self.files.contains(&path);
            let lacks_task = || {
                unnamed.iter().any(|other| std::ptr::eq(*other, file)) && named_task(file, tasks).is_none()
            };
            match &file.content {
                UploadedContent::Refused(reason) => self.note(file, reason),
                _ if is_graded => self.compare_typed_name(file),
                _ if is_complete => {}
                UploadedContent::Saved(work) if tasks.iter().all(|task| work.program(task).is_none()) => {
                    self.note(file, "this file has no program for any of these tasks");
                }
                UploadedContent::Python { .. } if tasks.len() > 1 && lacks_task() => {
                    let example = tasks[0].replace('/', "-");
                    self.note(file, &format!("the name doesn't say which of the tasks this is; rename the file like {example}.py"));
                }
                UploadedContent::Other(reason) if unnamed.is_empty() => self.note(file, reason),
                _ => {}
            }
            self.skipped.extend((!is_graded).then_some(path));
        }
        if files.is_empty() {
            self.notes.push("This hand-in has no files.".to_owned());
        }
        self
    }

    /// If the best file can't be read, no other one takes its place.
    fn choose_program(&mut self, files: &[AttemptFile], task: &str, tasks: &[&str]) {
        let candidates = candidates(files, task, tasks);
        let Some((best, others)) = candidates.split_first() else { return };
        let program = match best.program(task) {
            Ok(program) => program,
            Err(reason) => return self.note(best.file, &reason),
        };
        for file in [best.file].into_iter().chain(best.imports.iter().map(|(_, file)| *file)) {
            let path = shown_path(&file.place);
            if !self.files.contains(&path) {
                self.files.push(path);
            }
        }
        if is_side_file(&without_task(&best.file.place.own_path, tasks)) {
            self.doubts
                .push(FileDoubt::SideFile { task: task.to_owned(), file: shown_name(&best.file.place) });
        }
        let rivals = others.iter().filter(|other| other.program(task).as_ref() != Ok(&program));
        let best_rank = best.rank_by_name(files, tasks);
        if rivals.clone().any(|other| other.rank_by_name(files, tasks) == best_rank) {
            self.doubts.push(FileDoubt::Tie { task: task.to_owned() });
        }
        let rivals = rivals.filter(|other| !self.files.contains(&shown_path(&other.file.place)));
        let rivals = list(rivals.map(|other| shown_name(&other.file.place)));
        if !rivals.is_empty() {
            let task = file_name(task);
            let graded = shown_name(&best.file.place);
            self.notes.push(format!(
                "Several files could be the program for {task}. Graded: {graded}. Skipped: {rivals}."
            ));
        }
        self.programs.insert(task.to_owned(), program);
    }

    fn doubt_other_files(&mut self, files: &[AttemptFile], task: &str, tasks: &[&str]) {
        let program = self.programs.get(task);
        let is_doubtful = |file: &&AttemptFile| match file.content {
            UploadedContent::Python { .. } if self.files.contains(&shown_path(&file.place)) => {
                program.is_none() && is_second_task(file, task, tasks)
            }
            _ => may_hold_program(file, files, task, program, tasks),
        };
        if let Some(file) = files.iter().find(is_doubtful) {
            self.doubts.push(FileDoubt::NotGraded { task: task.to_owned(), file: shown_name(&file.place) });
        }
    }

    /// Some students upload one task per attempt.
    fn doubt_earlier_attempts(&mut self, earlier: &[StudentFile], tasks: &[&str]) {
        let missing = tasks.iter().find(|task| !self.programs.contains_key(**task));
        if let Some(task) = missing.filter(|_| !earlier.is_empty()) {
            self.doubts.push(FileDoubt::EarlierAttempt { task: (*task).to_owned() });
        }
    }

    /// Canvas joins the words of a name, so they needn't stand apart.
    fn compare_typed_name(&mut self, file: &AttemptFile) {
        let Some(typed) = file.content.typed_name().map(one_line) else { return };
        self.typed_names.insert(typed.clone());
        let known = name_letters(&self.student);
        if !known.is_empty() && !name_words(&typed).iter().all(|word| known.contains(&name_letters(word))) {
            self.note(file, &format!("this file was saved under the name {typed}"));
        }
    }

    fn note(&mut self, file: &AttemptFile, text: &str) {
        let note = format!("{}: {text}.", shown_name(&file.place));
        if !self.notes.contains(&note) {
            self.notes.push(note);
        }
    }

    /// Two people can have one name, so different programs for a task keep their own rows.
    fn agrees_with(&self, other: &Self) -> bool {
        let agrees = |(task, program)| self.programs.get(task).is_none_or(|own| own == program);
        self.student == other.student && other.programs.iter().all(agrees)
    }

    fn merge(&mut self, other: Self) {
        self.files.extend(other.files);
        self.skipped.extend(other.skipped);
        self.programs.extend(other.programs);
        self.notes.extend(other.notes);
        self.typed_names.extend(other.typed_names);
        self.doubts.extend(other.doubts);
    }
}

fn one_line(name: &str) -> String {
    name.chars().map(|letter| if letter.is_control() { ' ' } else { letter }).take(NAME_CHARS_MAX).collect()
}

fn shown_path(own: &StudentFile) -> String {
    end_of(&own.file.path)
}

fn shown_name(own: &StudentFile) -> String {
    end_of(&own.file.path[own.download.len()..])
}

fn end_of(path: &str) -> String {
    match path.char_indices().nth_back(PATH_CHARS_MAX) {
        Some((start, _)) => format!("…{}", &path[start..]),
        None => path.to_owned(),
    }
}

fn shorten(items: &mut Vec<String>) {
    if items.len() > LISTED_MAX {
        let more = items.split_off(LISTED_MAX).len();
        items.push(format!("and {more} more"));
    }
}

fn list(items: impl Iterator<Item = String>) -> String {
    let mut items = items.collect();
    shorten(&mut items);
    items.join(", ")
}
