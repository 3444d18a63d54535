//! Puts counts and lists into words, so that checks, stories, the page and the terminal all write them alike.

/// Formats a count with its noun: `1 read`, `3 reads`.
pub fn pluralize(count: impl TryInto<u64>, noun: &str) -> String {
    let count = count.try_into().unwrap_or(u64::MAX);
    if count == 1 { format!("1 {noun}") } else { format!("{count} {noun}s") }
}

/// Formats a number as `1,194,428`.
#[must_use]
pub fn with_commas(number: u64) -> String {
    let mut digits = number.to_string();
    for end in (1..digits.len()).rev().skip(2).step_by(3) {
        digits.insert(end, ',');
    }
    digits
}

/// Formats a list as `1`, `1 and 2` or `1, 2 and 3`.
pub fn join_with_and<S: AsRef<str>>(names: &[S]) -> String {
    join_with(names, "and", "")
}

/// Joins the last two names with `conjunction`, and the others with commas.
pub fn join_with<S: AsRef<str>>(names: &[S], conjunction: &str, if_empty: &str) -> String {
    match names {
        [] => if_empty.to_owned(),
        [one] => one.as_ref().to_owned(),
        [leading @ .., last] => {
            let leading: Vec<&str> = leading.iter().map(AsRef::as_ref).collect();
            format!("{} {conjunction} {}", leading.join(", "), last.as_ref())
        }
    }
}

#[must_use]
pub fn capitalize(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| first.to_uppercase().chain(chars).collect())
}
