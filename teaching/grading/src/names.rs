//! Reads the names that students give to their files and folders.

use crate::archives;

const MAIN_STEMS: [&str; 2] = ["main", "program"];
const SEPARATORS: [char; 4] = ['-', '_', ' ', '.'];
const TEST_WORDS: [&str; 3] = ["test", "tests", "conftest"];
const SET_ASIDE_WORDS: [&str; 12] = [
    "old", "backup", "backups", "bak", "orig", "previous", "draft", "drafts", "starter", "template",
    "example", "examples",
];
const PROJECT_FOLDERS: [&str; 8] = ["src", "lib", "app", "code", "work", "docs", "env", "solution"];
const SIDE_FILES: [&str; 12] = [
    "__init__", "common", "config", "debug", "helper", "helpers", "notes", "scratch", "setup", "tmp", "util",
    "utils",
];

pub fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Comparing the results puts `echo (10)` after `echo (9)`.
pub fn numbers_in(text: &str) -> Vec<u64> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

pub fn file_name(path: &str) -> &str {
    &path[folder_of(path).len()..]
}

/// The result ends with a slash, unless it is empty.
pub fn folder_of(path: &str) -> &str {
    path.trim_end_matches(|letter| letter != '/')
}

/// Returns the name of a file without its folder, its extensions, and the mark of a copy.
pub fn stem(path: &str) -> &str {
    let name = file_name(path);
    let lowercase = name.to_ascii_lowercase();
    let mut rest = lowercase.as_str();
    while let Some(shorter) = without_suffix(rest) {
        rest = shorter;
    }
    &name[..rest.len()]
}

fn without_suffix(name: &str) -> Option<&str> {
    let mut suffixes =
        [".txt", ".rtf", ".json", ".py", " - copy", " copy"].iter().chain(&archives::EXTENSIONS);
    suffixes.find_map(|suffix| name.strip_suffix(suffix)).or_else(|| {
        let (rest, number) = name.strip_suffix(')')?.rsplit_once('(')?;
        (is_number(number) && number.len() < 3).then(|| rest.trim_end())
    })
}

fn has_word(name: &str, words: &[&str]) -> bool {
    let name = name.to_ascii_lowercase();
    name.split(SEPARATORS).any(|word| words.contains(&word.trim_end_matches(char::is_numeric)))
}

pub fn is_test(name: &str) -> bool {
    has_word(name, &TEST_WORDS)
}

pub fn is_side_file(name: &str) -> bool {
    is_test(name) || SIDE_FILES.iter().any(|side| side.eq_ignore_ascii_case(name))
}

pub fn is_set_aside(name: &str) -> bool {
    has_word(name, &SET_ASIDE_WORDS)
}

/// Reads names such as `v2` and `attempt-3`.
pub fn version(name: &str) -> Option<u64> {
    let name = name.to_ascii_lowercase();
    let rest = ["version", "v", "attempt", "try"].iter().find_map(|word| name.strip_prefix(word))?;
    rest.trim_start_matches(SEPARATORS).parse().ok()
}

/// Returns whether this is a usual name inside one student's work.
pub fn is_part_of_work(name: &str) -> bool {
    let mut words =
        [&MAIN_STEMS[..], &TEST_WORDS, &SET_ASIDE_WORDS, &PROJECT_FOLDERS, &SIDE_FILES].into_iter().flatten();
    name.trim_matches('.').is_empty()
        || words.any(|word| word.eq_ignore_ascii_case(name))
        || version(name).is_some_and(|number| number < 100)
}

/// Returns the stem without the name of a task.
pub fn without_task(path: &str, tasks: &[&str]) -> String {
    find_task(stem(path), tasks).map_or_else(|| stem(path).to_owned(), |named| named.rest)
}

pub fn is_main(path: &str) -> bool {
    MAIN_STEMS.iter().any(|main| main.eq_ignore_ascii_case(stem(path)))
}

pub struct TaskInName<'a> {
    pub task: &'a str,
    /// The name without the task.
    pub rest: String,
}

/// Returns the task that a name has as whole words. The longest match counts, so that
/// `retry-budget` isn't taken for `retry`. If two tasks have the same slug, the name needs the track too.
pub fn find_task<'a>(name: &str, tasks: &[&'a str]) -> Option<TaskInName<'a>> {
    let words = format!("-{}-", name.to_ascii_lowercase().replace(SEPARATORS, "-"));
    let is_unique = |slug: &str| tasks.iter().filter(|id| file_name(id) == slug).count() == 1;
    let find = |(id, text): (&'a str, &str)| {
        let start = words.find(&format!("-{}-", text.replace('/', "-")))?;
        (text == id || is_unique(text)).then_some((text.len(), start, id))
    };
    let mentioned = tasks.iter().filter(|id| words.contains(file_name(id)));
    let spellings = mentioned.flat_map(|id| [(*id, *id), (*id, file_name(id))]);
    let (length, start, id) = spellings.filter_map(find).max()?;
    let rest = [name[..start].trim_end_matches(SEPARATORS), &name[start + length..]].concat();
    Some(TaskInName { task: id, rest: rest.trim_matches(SEPARATORS).to_owned() })
}
