//! Finds students and tasks in the names of files. `docs/grading.md` lists the forms.

const MAIN_STEMS: [&str; 2] = ["main", "program"];
const SEPARATORS: [char; 4] = ['-', '_', ' ', '.'];

/// The student to whom a learning platform or a folder assigns a file.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct FileOwner {
    pub name: String,
    /// This tells students of the same name apart.
    pub id: String,
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns the owner of a path that a learning platform has named, and the path as the student had named it.
/// The zip file of a class can look like Canvas's names, so those don't count in the first `shared` parts of the path.
pub fn platform_owner(path: &str, shared: usize) -> Option<(FileOwner, String)> {
    let parts: Vec<&str> = path.split('/').collect();
    parts.iter().enumerate().find_map(|(index, part)| {
        let (name, id, file) = moodle(part)
            .or_else(|| blackboard(part))
            .or_else(|| brightspace(part))
            .or_else(|| canvas(part).filter(|_| index >= shared))?;
        let rest = [file.as_str()].into_iter().chain(parts[index + 1..].iter().copied());
        let rest = rest.filter(|part| !part.is_empty()).collect::<Vec<_>>().join("/");
        Some((FileOwner { name: name.to_owned(), id: id.to_owned() }, rest))
    })
}

/// `NAME_123_assignsubmission_file_FILE`
fn moodle(part: &str) -> Option<(&str, &str, String)> {
    let (owner, rest) = part.split_once("_assignsubmission_")?;
    let name = owner.rsplit_once('_').filter(|(_, id)| is_number(id)).map_or(owner, |(name, _)| name);
    Some((name, owner, rest.split_once('_').unwrap_or_default().1.to_owned()))
}

/// `ASSIGNMENT_USER_attempt_2026-01-31-12-00-00_FILE`
fn blackboard(part: &str) -> Option<(&str, &str, String)> {
    let (owner, rest) =
        part.split_once("_attempt_").filter(|(_, rest)| rest.get(..4).is_some_and(is_number))?;
    Some((owner.split_once('_')?.1, owner, rest.split_once('_').unwrap_or_default().1.to_owned()))
}

/// `123-456 - NAME - DATE - FILE`
fn brightspace(part: &str) -> Option<(&str, &str, String)> {
    let mut fields = part.splitn(4, " - ");
    let id =
        fields.next().filter(|id| id.split_once('-').is_some_and(|(a, b)| is_number(a) && is_number(b)))?;
    let (name, _date) = (fields.next()?, fields.next()?);
    Some((name, id, fields.next().unwrap_or_default().to_owned()))
}

/// `NAME_LATE_123_456_FILE-1.py`, where the last number counts the uploads of that file.
fn canvas(part: &str) -> Option<(&str, &str, String)> {
    let (name, rest) = part.split_once('_')?;
    let mut fields = rest.trim_start_matches("LATE_").trim_start_matches("late_").splitn(3, '_');
    // The month of a date has only two digits.
    let (id, upload, file) =
        (fields.next()?, fields.next().filter(|upload| upload.len() > 2)?, fields.next()?);
    let (stem, extension) = file.rsplit_once('.')?;
    let stem = stem.rsplit_once('-').filter(|(_, count)| is_number(count)).map_or(stem, |(stem, _)| stem);
    (is_number(id) && is_number(upload)).then(|| (name, id, format!("{stem}.{extension}")))
}

/// Returns the name of a file without its folder, its extensions, and the mark of a copy.
pub fn stem(path: &str) -> &str {
    let mut name = path.rsplit('/').next().unwrap_or_default();
    for suffix in [".txt", ".rtf", ".zip", ".json", ".py", " - copy", " copy"] {
        while name.to_ascii_lowercase().ends_with(suffix) {
            name = &name[..name.len() - suffix.len()];
        }
    }
    let numbered = name.strip_suffix(')').and_then(|rest| rest.rsplit_once('('));
    numbered
        .filter(|(_, number)| is_number(number) && number.len() < 3)
        .map_or(name, |(name, _)| name.trim_end())
}

pub fn is_main(path: &str) -> bool {
    MAIN_STEMS.iter().any(|main| main.eq_ignore_ascii_case(stem(path)))
}

/// Returns the task that a name has as whole words, and the rest of the name. The longest match counts, so that
/// `retry-budget` isn't taken for `retry`. If two tasks have the same slug, the name needs the track too.
pub fn find_task<'a>(name: &str, tasks: &[&'a str]) -> Option<(&'a str, String)> {
    let words = format!("-{}-", name.to_ascii_lowercase().replace(SEPARATORS, "-"));
    let is_unique = |slug: &&str| tasks.iter().filter(|id| stem(id) == *slug).count() == 1;
    let spellings = tasks
        .iter()
        .flat_map(|id| [Some(*id), Some(stem(id)).filter(is_unique)].map(|text| Some((*id, text?))));
    let find = |(id, text): (&'a str, &str)| {
        Some((text.len(), words.find(&format!("-{}-", text.replace('/', "-")))?, id))
    };
    let (length, start, id) = spellings.flatten().filter_map(find).max()?;
    let rest = [name[..start].trim_end_matches(SEPARATORS), &name[start + length..]].concat();
    Some((id, rest.trim_matches(SEPARATORS).to_owned()))
}
