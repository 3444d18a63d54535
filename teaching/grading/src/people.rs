//! Compares the names of people and groups, which platforms and file systems spell differently.

use unicode_normalization::char::{canonical_combining_class, decompose_canonical};

const APOSTROPHES: [char; 4] = ['\'', '’', 'ʼ', '`'];
/// Moodle's `clean_filename` and the programs that unpack its downloads remove or replace these.
const LOST_IN_FILE_NAMES: &str = " _&<>\"`|':\\/*?";

/// macOS stores `ë` as a letter and an accent.
fn decomposed(name: &str) -> String {
    let mut text = String::new();
    for letter in name.chars() {
        decompose_canonical(letter, |part| text.push(part));
    }
    text
}

/// Returns the words of a person's name in a fixed order, so that "Last, First" equals "First Last".
pub fn name_words(name: &str) -> Vec<String> {
    let name = decomposed(name).replace(APOSTROPHES, "");
    let is_separator = |letter: char| !letter.is_alphanumeric() && canonical_combining_class(letter) == 0;
    let words = name.split(is_separator).filter(|word| !word.is_empty());
    let mut words: Vec<String> = words.map(str::to_lowercase).collect();
    words.sort();
    words
}

/// Returns a name in lower case, without spaces, punctuation and accents.
pub fn name_letters(name: &str) -> String {
    // Greek has another sigma at the end of a word.
    let name = decomposed(name).to_lowercase().replace('ς', "σ");
    name.chars().filter(|letter| letter.is_alphanumeric()).collect()
}

/// This is enough to confirm an ID, but not to find a student. Canvas writes "Ann Lee" as `leeann`.
pub fn names_agree(in_hand_in: &str, in_export: &str) -> bool {
    let letters = name_letters(in_hand_in);
    let mut splits = in_export.match_indices([' ', ',']).map(|(offset, _)| in_export.split_at(offset));
    letters == name_letters(in_export)
        || splits.any(|(first, last)| letters == name_letters(&[last, first].concat()))
        || name_words(in_hand_in) == name_words(in_export)
}

/// Returns the part of a group's name that survives in the name of its folder.
pub fn group_key(name: &str) -> String {
    decomposed(name).replace(|letter| LOST_IN_FILE_NAMES.contains(letter), "")
}
