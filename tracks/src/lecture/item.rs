//! One thing that a lecture presents, as a link or a file names it.

use crate::{RunAddress, parameter, split_address};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LectureItem {
    /// A puzzle and a challenge are demos too.
    Demo {
        slug: String,
        steps: Option<StepRange>,
    },
    Run(RunAddress),
}

/// The numbers of the first and the last step, counted from 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StepRange {
    pub first: usize,
    pub last: usize,
}

impl StepRange {
    /// Word processors turn a hyphen between numbers into a dash.
    fn parse(text: &str) -> Option<Self> {
        let (first, last) = text.split_once(['-', '–', '—', '−']).unwrap_or((text, text));
        let range = Self { first: first.trim().parse().ok()?, last: last.trim().parse().ok()? };
        (1..=range.last).contains(&range.first).then_some(range)
    }
}

impl LectureItem {
    /// Reads `raft-log`, `raft-log:1-5`, the address of a demo, or that of a task's run. Fails with the cause.
    pub fn parse(text: &str) -> Result<Self, String> {
        let text = text.trim().trim_matches(['`', '"', '<', '>']);
        let crate::AddressParts { path, query } = split_address(text);
        if parameter(&query, "program").is_some() {
            return RunAddress::parse(text).map(Self::Run);
        }
        let name = path.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
        let (slug, range) = name.split_once(':').map_or((name, None), |(slug, range)| (slug, Some(range)));
        let slug = slug.trim().trim_end_matches(".toml").to_lowercase();
        let is_name =
            !slug.is_empty() && slug.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '-');
        if !is_name {
            return Err(format!("{text:?} isn't the name of a demo, such as raft-log or raft-log:1-5"));
        }
        let read = |range| {
            StepRange::parse(range)
                .ok_or_else(|| format!("{range:?} names no steps of {slug}; write them like 3 or 1-5"))
        };
        let steps = range.map(read).transpose()?;
        Ok(Self::Demo { slug, steps })
    }
}
