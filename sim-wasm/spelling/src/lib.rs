//! Finds the closest match for a misspelled name, for "did you mean" suggestions.

/// Returns the candidate with the smallest edit distance to `word`. The first one wins a tie. Without
/// candidates, the result is empty.
pub fn nearest<'a>(word: &str, candidates: impl IntoIterator<Item = &'a str>) -> &'a str {
    candidates.into_iter().min_by_key(|other| distance(word, other)).unwrap_or_default()
}

/// Returns the Levenshtein distance: the number of characters to replace, insert or delete to turn `a` into
/// `b`.
#[must_use]
pub fn distance(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, letter) in a.chars().enumerate() {
        let mut diagonal = row[0];
        row[0] = i + 1;
        for (j, other) in b.iter().enumerate() {
            let substitution = diagonal + usize::from(letter != *other);
            diagonal = row[j + 1];
            row[j + 1] = substitution.min(diagonal + 1).min(row[j] + 1);
        }
    }
    row[b.len()]
}

#[cfg(test)]
mod tests {
    use super::{distance, nearest};

    #[test]
    fn distances_match_the_textbook_examples() {
        assert_eq!(distance("kitten", "sitting"), 3);
        assert_eq!(distance("", "abc"), 3);
        assert_eq!(distance("abc", "abc"), 0);
    }

    #[test]
    fn a_typo_leads_to_the_intended_word() {
        assert_eq!(nearest("gird", ["line", "grid", "total"]), "grid");
        assert_eq!(nearest("broadcst", ["echo", "broadcast"]), "broadcast");
    }
}
