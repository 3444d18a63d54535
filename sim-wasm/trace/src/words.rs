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

/// Prints the times in a sentence as labels do, such as `1,200 to 1,350.5 ms`. The messages of built-in checks can't have the
/// commas themselves, because they are part of the digests of stored runs.
#[must_use]
pub fn with_commas_in_times(sentence: &str) -> String {
    let words: Vec<&str> = sentence.split(' ').collect();
    let is_unit = |word: &str| word.split(|letter: char| !letter.is_alphanumeric()).next() == Some("ms");
    let printed = (0..words.len()).map(|index| match words[index..] {
        [time, unit, ..] | [time, "to", _, unit, ..] if is_unit(unit) => {
            let whole = time.trim_start_matches('(').split('.').next().unwrap_or(time);
            whole.parse().map_or_else(|_| time.to_owned(), |ms| time.replacen(whole, &with_commas(ms), 1))
        }
        _ => words[index].to_owned(),
    });
    printed.collect::<Vec<_>>().join(" ")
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
