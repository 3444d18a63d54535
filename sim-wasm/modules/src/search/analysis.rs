//! Turns a text into terms: lower case, no stop words, and one suffix rule per word.

use super::texts;
use crate::kit::bodies::items;
use trace::Value;

/// These are the English stop words of Lucene.
const STOP_WORDS: &str = "a an and are as at be but by for if in into is it no not of on or such that the their \
                          then there these they this to was will with";
const SUFFIXES: [(&str, &str); 5] = [("ies", "y"), ("ss", "ss"), ("ing", ""), ("ed", ""), ("s", "")];
const STEM_LETTERS_MIN: usize = 3;
const RULES_MAX: usize = 500;
const REPLACEMENT_BYTES_MAX: usize = 32;
/// Later words of a text are ignored.
const WORDS_MAX: usize = 2000;

#[derive(Clone, Debug)]
struct SuffixRule {
    suffix: String,
    /// Replaces the suffix.
    ending: String,
}

#[derive(Debug, Clone)]
pub struct TextAnalyzer {
    stop_words: Vec<String>,
    suffixes: Vec<SuffixRule>,
}

impl Default for TextAnalyzer {
    fn default() -> Self {
        Self {
            stop_words: STOP_WORDS.split(' ').map(str::to_owned).collect(),
            suffixes: SUFFIXES
                .iter()
                .map(|&(suffix, ending)| SuffixRule { suffix: suffix.to_owned(), ending: ending.to_owned() })
                .collect(),
        }
    }
}

fn suffix_rule(rule: &Value) -> Option<SuffixRule> {
    let Value::List(pair) = rule else { return None };
    let ending = pair.get(1)?.as_text().filter(|ending| ending.len() <= REPLACEMENT_BYTES_MAX)?;
    Some(SuffixRule { suffix: pair.first()?.as_text()?.to_owned(), ending: ending.to_owned() })
}

pub struct TermPosition {
    pub term: String,
    pub position: usize,
}

impl TextAnalyzer {
    pub fn configure(&mut self, settings: &Value) {
        if settings.get("stop_words").is_some() {
            self.stop_words = texts(settings, "stop_words");
            self.stop_words.truncate(RULES_MAX);
        }
        if settings.get("suffixes").is_some() {
            self.suffixes =
                items(settings, "suffixes").iter().filter_map(suffix_rule).take(RULES_MAX).collect();
        }
    }

    fn stem(&self, word: &str) -> String {
        let stemmed = self.suffixes.iter().find_map(|SuffixRule { suffix, ending }| {
            let rest = word.strip_suffix(suffix.as_str())?;
            (rest.len() >= STEM_LETTERS_MIN).then(|| format!("{rest}{ending}"))
        });
        stemmed.unwrap_or_else(|| word.to_owned())
    }

    /// Returns each term with its position. Stop words count for the positions.
    pub fn analyze(&self, text: &str) -> Vec<TermPosition> {
        let text = text.to_ascii_lowercase();
        let words =
            text.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
        let kept = words
            .take(WORDS_MAX)
            .enumerate()
            .filter(|(_, word)| !self.stop_words.iter().any(|stop| stop == word));
        kept.map(|(position, word)| TermPosition { term: self.stem(word), position }).collect()
    }
}
