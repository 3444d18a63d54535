//! Takes the note of a known mistake apart, because a learner asks for its two parts one after the other.

use crate::Mistake;

/// A note says "Your node does X, so Y happens. Do Z."
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MistakeNote<'a> {
    pub nudge: &'a str,
    /// The last sentence. A note of one sentence has no cure.
    pub cure: Option<&'a str>,
}

impl<'a> MistakeNote<'a> {
    /// Nothing in backticks ends a sentence. Nor does a full stop before a small letter, as in "e.g. a lock".
    fn parse(text: &'a str) -> Self {
        let text = text.trim();
        let begins_sentence = |start: &usize| {
            let (before, after) = text.split_at(*start);
            let is_code = before.matches('`').count() % 2 == 1;
            before.ends_with(['.', '?', '!'])
                && !is_code
                && !after.trim_start().starts_with(char::is_lowercase)
        };
        match text.rmatch_indices(' ').map(|(start, _)| start).find(begins_sentence) {
            Some(start) => Self { nudge: &text[..start], cure: Some(text[start..].trim_start()) },
            None => Self { nudge: text, cure: None },
        }
    }
}

impl Mistake {
    #[must_use]
    pub fn note(&self) -> MistakeNote<'_> {
        MistakeNote::parse(&self.explanation)
    }
}

#[cfg(test)]
mod tests {
    use super::MistakeNote;

    #[test]
    fn the_cure_is_the_last_sentence() {
        for (nudge, cure) in [
            ("It waits 1.5 s.", "Wait less."),
            ("It forgets. n2 then votes twice.", "`save` must come first."),
            ("Is it new?", "Ask first, e.g. with `in`."),
            ("It prints too much.", "Write `print(\"Done. Bye\")`."),
        ] {
            assert_eq!(
                MistakeNote::parse(&format!("{nudge} {cure}")),
                MistakeNote { nudge, cure: Some(cure) }
            );
        }
    }

    #[test]
    fn a_note_of_one_sentence_is_all_nudge() {
        for nudge in ["Your node squares the value.", "no full stop", "Your node sends `a. B`.", ""] {
            assert_eq!(MistakeNote::parse(nudge), MistakeNote { nudge, cure: None });
        }
    }
}
