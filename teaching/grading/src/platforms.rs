//! Reads the names that learning platforms give to hand-ins, and the lists that come with them. `docs/grading.md` has
//! the forms.

use crate::attempts::AttemptMark;
use crate::names::{is_number, numbers_in};
use crate::students::Student;
use crate::upload::{MB, UploadedFile};
use std::collections::BTreeMap;

const GRADESCOPE_LIST: &str = "submission_metadata.yml";
/// The list has the autograder's output for every attempt.
const GRADESCOPE_LIST_BYTES_MAX: u64 = 200 * MB;
const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

pub struct PlatformName {
    /// A group has several.
    pub students: Vec<Student>,
    pub attempt: AttemptMark,
    /// The name that the student gave to the file. It is empty for the platform's own folders and receipts.
    pub own_name: String,
}

impl PlatformName {
    fn new(name: &str, id: &str, attempt: AttemptMark, own_name: &str) -> Self {
        let student = Student { id: id.to_owned(), ..Student::named(name) };
        Self { students: vec![student], attempt, own_name: own_name.to_owned() }
    }
}

/// The students in a download whose names don't follow from one file's name alone.
#[derive(Default)]
pub struct PlatformNames {
    /// The submitters of each of Gradescope's folders.
    submitters: BTreeMap<String, Vec<Student>>,
    /// The user in each of Blackboard's `ASSIGNMENT_USER`. Both can contain underscores.
    users: BTreeMap<String, String>,
}

impl PlatformNames {
    /// Takes the files and folders at the top of a download.
    pub fn read(entries: &BTreeMap<String, Vec<UploadedFile>>) -> Result<Self, String> {
        let mut names = Self::default();
        if let Some(files) = entries.get(GRADESCOPE_LIST) {
            let list = files[0].read(GRADESCOPE_LIST_BYTES_MAX);
            let list = list.map_err(|reason| format!("{}: {reason}.", files[0].path))?;
            names.submitters = gradescope_submitters(&String::from_utf8_lossy(&list));
        }
        let mut owners: Vec<&str> =
            entries.keys().filter_map(|name| Some(split_blackboard(name)?.owner)).collect();
        owners.dedup();
        let shared = shared_words(&owners);
        if shared > 0 {
            names.users =
                owners.iter().map(|owner| ((*owner).to_owned(), owner[shared..].to_owned())).collect();
        }
        for (name, files) in entries {
            if let Some(BlackboardName { owner, own_name: "", .. }) = split_blackboard(name)
                && let Some(user) = user_in_receipt(&files[0]).filter(|user| owner.ends_with(user))
            {
                names.users.insert(owner.to_owned(), user);
            }
        }
        Ok(names)
    }

    /// Canvas's form is only a pair of numbers, so it comes last.
    pub fn parse(&self, name: &str) -> Option<PlatformName> {
        if let Some(students) = self.submitters.get(name) {
            return Some(PlatformName {
                students: students.clone(),
                attempt: AttemptMark::None,
                own_name: String::new(),
            });
        }
        let marked = moodle(name)
            .or_else(|| self.blackboard(name))
            .or_else(|| brightspace(name))
            .or_else(|| sakai(name));
        marked.or_else(|| by_address(name)).or_else(|| canvas(name)).or_else(|| canvas_entry(name))
    }

    fn blackboard(&self, name: &str) -> Option<PlatformName> {
        let BlackboardName { owner, date, own_name } = split_blackboard(name)?;
        let mut guess = owner.split_once('_')?.1;
        while let Some((_, rest)) = guess.split_once('_').filter(|(word, _)| is_number(word)) {
            guess = rest;
        }
        let user = self.users.get(owner).map_or(guess, String::as_str);
        Some(PlatformName::new(user, user, AttemptMark::ordered(owner, numbers_in(date)), own_name))
    }
}

struct BlackboardName<'a> {
    /// The assignment and the user.
    owner: &'a str,
    date: &'a str,
    own_name: &'a str,
}

/// `ASSIGNMENT_USER_attempt_2026-01-31-12-00-00_FILE`
fn split_blackboard(name: &str) -> Option<BlackboardName<'_>> {
    let (owner, rest) = name.split_once("_attempt_")?;
    let (date, own_name) = rest.split_once('_').unwrap_or((rest, ""));
    (date.get(..4).is_some_and(is_number) && date.contains('-')).then_some(BlackboardName {
        owner,
        date,
        own_name,
    })
}

/// Returns the length of the words with which all of several names begin.
fn shared_words(names: &[&str]) -> usize {
    let [first, _, ..] = names else { return 0 };
    let mut ends = first.rmatch_indices('_').map(|(index, _)| index + 1);
    ends.find(|&end| names.iter().all(|name| name.starts_with(&first[..end]))).unwrap_or(0)
}

/// The first line is `Name: FULL NAME (USER)`. Without it, the names of the files decide.
fn user_in_receipt(receipt: &UploadedFile) -> Option<String> {
    let head = receipt.head(1_000).ok()?;
    let text = String::from_utf8_lossy(&head);
    let (_, user) = text.lines().next()?.trim_end().strip_suffix(')')?.rsplit_once('(')?;
    Some(user.to_owned())
}

/// `NAME_123_assignsubmission_file_FILE`
fn moodle(name: &str) -> Option<PlatformName> {
    let (owner, rest) = name.split_once("_assignsubmission_")?;
    let (student, id) = owner.rsplit_once('_').filter(|(_, id)| is_number(id)).unwrap_or((owner, ""));
    let student = if student == "Participant" { &format!("{student} {id}") } else { student };
    let own_name = rest.split_once('_').map_or("", |(_, file)| file);
    let mut named = PlatformName::new(student, id, AttemptMark::None, own_name);
    named.students[0].is_from_moodle = true;
    Some(named)
}

/// `LAST, FIRST(USER)`
fn sakai(name: &str) -> Option<PlatformName> {
    let (student, user) = name.strip_suffix(')')?.rsplit_once('(')?;
    (student.contains(", ") && user.len() > 2)
        .then(|| PlatformName::new(student.trim_end(), user, AttemptMark::None, ""))
}

/// `123-456 - NAME - Jan 31, 2026 930 PM - FILE`
fn brightspace(name: &str) -> Option<PlatformName> {
    let mut fields = name.splitn(4, " - ");
    let (id, assignment) = fields.next()?.split_once('-').filter(|(a, b)| is_number(a) && is_number(b))?;
    let student = fields.next()?;
    let time = time_in_words(&fields.next()?.to_ascii_lowercase());
    let attempt = time.map_or(AttemptMark::None, |time| AttemptMark::ordered(assignment, time));
    Some(PlatformName::new(student, id, attempt, fields.next().unwrap_or_default()))
}

fn time_in_words(text: &str) -> Option<Vec<u64>> {
    let month = MONTHS.iter().position(|month| text.contains(month))?;
    let (day, year, hour, minute) = match numbers_in(text)[..] {
        [day, year, time] => (day, year, time / 100, time % 100),
        [day, year, hour, minute, ..] => (day, year, hour, minute),
        _ => return None,
    };
    let hour = match (text.contains("am"), text.contains("pm")) {
        (true, _) => hour % 12,
        (_, true) => hour % 12 + 12,
        _ => hour,
    };
    Some(vec![year, month as u64, day, hour, minute])
}

/// Autolab writes `ADDRESS_VERSION_FILE`, and PrairieLearn `ADDRESS_1_QUESTION_VARIANT_SUBMISSION_FILE`.
fn by_address(name: &str) -> Option<PlatformName> {
    let (user, rest) = name.split_once('@').filter(|(user, _)| canvas(user).is_none())?;
    let words: Vec<&str> = rest.split('_').collect();
    let [host, version, _, ..] = words[..] else { return None };
    let version = version.parse().ok()?;
    let submission =
        (4..words.len() - 1).find(|&index| is_number(words[index - 1]) && is_number(words[index]));
    let (attempt, start) = match submission {
        Some(index) => {
            let question = words[2..index - 1].join("_");
            (AttemptMark::ordered(&question, vec![version, words[index].parse().ok()?]), index + 1)
        }
        None => (AttemptMark::ordered("", vec![version]), 2),
    };
    let address = format!("{user}@{host}");
    Some(PlatformName::new(&address, &address, attempt, &words[start..].join("_")))
}

/// `NAME_LATE_123_4567_FILE-1.py`, or `LATE_anon_aB3xZ_4567_FILE-1.py` with anonymous grading. The numbers are the
/// student's ID, the file's ID, and a count of files of that name.
fn canvas(name: &str) -> Option<PlatformName> {
    let words: Vec<&str> = name.trim_start_matches("LATE_").split('_').collect();
    // The month of a date has only two digits.
    let is_file_id =
        |index: usize| index + 1 < words.len() && words[index].len() > 2 && is_number(words[index]);
    let is_anonymous = words[0] == "anon" && is_file_id(2);
    let is_student_id = |&index: &usize| {
        let numbers_a_group = words[index].len() <= 2 && is_file_id(index + 2);
        is_number(words[index]) && is_file_id(index + 1) && !numbers_a_group
    };
    let id = if is_anonymous { 1 } else { (1..words.len()).find(is_student_id)? };
    let student = words[..id + usize::from(is_anonymous)].join("_");
    let student = student.trim_end_matches("_LATE").trim_end_matches("_late");
    let attempt = AttemptMark::FileId(words[id + 1].parse().ok()?);
    Some(PlatformName::new(student, words[id], attempt, &without_count(&words[id + 2..].join("_"))))
}

/// `NAME_123_link.html` or `NAME_123_text.html`, for a student who has entered an address or a text. It has no file's ID.
fn canvas_entry(name: &str) -> Option<PlatformName> {
    let (owner, own_name) =
        name.rsplit_once('_').filter(|(_, end)| ["link.html", "text.html"].contains(end))?;
    let (student, id) = owner.rsplit_once('_').filter(|(_, id)| is_number(id))?;
    Some(PlatformName::new(student.trim_end_matches("_LATE"), id, AttemptMark::FileId(0), own_name))
}

fn without_count(name: &str) -> String {
    let parts = name.split('.').map(|part| match part.rsplit_once('-') {
        Some((stem, count)) if is_number(count) => stem,
        _ => part,
    });
    parts.collect::<Vec<_>>().join(".")
}

/// Gradescope always writes this YAML in one layout. Earlier attempts and the output of programs are indented further.
fn gradescope_submitters(list: &str) -> BTreeMap<String, Vec<Student>> {
    let mut submitters: BTreeMap<String, Vec<Student>> = BTreeMap::new();
    let mut folder = "";
    let mut section = "";
    for line in list.trim_start_matches('\u{feff}').lines().map(str::trim_end) {
        if line.starts_with("submission_") {
            folder = line.trim_end_matches(':');
        } else if let Some(key) = line.strip_prefix("  :") {
            section = key;
        } else if section == "submitters:" {
            let students = submitters.entry(folder.to_owned()).or_default();
            if line.starts_with("  - ") {
                students.push(Student::default());
            }
            let field = line.trim_start_matches([' ', '-', ':']).split_once(": ");
            let Some(student) = students.last_mut() else { continue };
            let Some((key, value)) = field else { continue };
            match (key, unquote(value)) {
                ("name", name) => student.name = name,
                ("sid" | "email", id) if student.id.is_empty() => student.id = id,
                _ => {}
            }
        }
    }
    submitters.retain(|_, students| !students.is_empty());
    submitters
}

fn unquote(value: &str) -> String {
    match value.strip_prefix('\'').and_then(|rest| rest.strip_suffix('\'')) {
        Some(text) => text.replace("''", "'"),
        None => serde_json::from_str(value).unwrap_or_else(|_| value.to_owned()),
    }
}
