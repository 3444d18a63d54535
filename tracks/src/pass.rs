//! What the page shows after a pass: one of the learner's runs, the moment that the task is about, and a sentence.
//! `docs/drawing.md` describes the table `pass`.

use crate::{Poster, Task};
use serde::{Deserialize, Serialize};
use trace::{EventId, EventKind, ScenarioReport, Value};
use worker_api::failure::counted;
use worker_api::{PassMoment, PictureSpec};

/// The table `pass` of a task or a stage. Reading a task fills in the defaults.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PassTable {
    /// Without it, the run is that of the first scenario, or in a project of the last one.
    pub scenario: Option<String>,
    /// The function that returns the sentence at the right moment, as `module.function`.
    pub sentence: Option<String>,
    /// The function that draws this run, unless it is the task's.
    pub picture: Option<String>,
}

/// Everything that is needed to find the moment of one run that has passed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PassPlan {
    pub sentence: Option<PictureSpec>,
    /// Without a sentence of its own, the moment is the one that looks most like this.
    poster: Option<Poster>,
    /// The moment of the poster in the solution's run, if it is a figure of the lesson.
    pub figure_event: Option<EventId>,
    /// The last event, with a sentence that is true of every run that passes.
    end: PassMoment,
}

/// The picture of a run that looks most like another one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PosterMatch {
    pub event: EventId,
    pub is_same: bool,
}

impl PassTable {
    pub fn functions(&self) -> impl Iterator<Item = &String> {
        self.sentence.iter().chain(&self.picture)
    }

    /// Takes the names of the scenarios in their order.
    #[must_use]
    pub fn choose<'a>(&self, scenarios: &[&'a str], is_project: bool) -> Option<&'a str> {
        let named = scenarios.iter().find(|name| Some(**name) == self.scenario.as_deref());
        named.or(if is_project { scenarios.last() } else { scenarios.first() }).copied()
    }
}

impl Task {
    /// Takes the run of the scenario that [`PassTable::choose`] returns.
    #[must_use]
    pub fn pass_plan(&self, report: &ScenarioReport) -> PassPlan {
        let last = EventId(report.trace.events.len().saturating_sub(1) as u32);
        let figure = self.poster_figure().filter(|figure| figure.scenario == report.scenario);
        PassPlan {
            sentence: self.pass.sentence.as_deref().and_then(|name| self.picture_spec(Some(name))),
            poster: self.poster.clone(),
            figure_event: figure.map(|figure| figure.event),
            end: PassMoment { event: last, sentence: plain_sentence(report) },
        }
    }

    /// Returns the sentences of a run's checks. One with a number is a formula, which means nothing without the lesson.
    pub(crate) fn claims(&self, report: &ScenarioReport) -> impl Iterator<Item = &str> {
        let is_declared = |name: &String| report.checks.iter().any(|check| check.name == *name);
        let has_number = |sentence: &str| {
            sentence.split(' ').any(|word| word.starts_with(|first: char| first.is_ascii_digit()))
        };
        let declared = self.checks.iter().filter(move |(name, _)| is_declared(name));
        declared.map(|(_, sentence)| sentence.as_str()).filter(move |sentence| !has_number(sentence))
    }
}

/// Counts what the program has come through. The sentence of a check can seem to contradict the picture, but these are facts of the run.
fn plain_sentence(report: &ScenarioReport) -> String {
    let kills = report.trace.events.iter().filter(|event| matches!(event.kind, EventKind::Kill { .. }));
    let counts = [
        (report.statistics.operations, "request", "requests"),
        (kills.count() as u64, "crash", "crashes"),
        (report.statistics.dropped, "lost message", "lost messages"),
    ];
    let happened = counts.into_iter().filter(|(count, ..)| *count > 0);
    let parts = Vec::from_iter(happened.map(|(count, one, several)| counted(count, one, several)));
    if parts.is_empty() {
        return "Your program has passed every check.".to_owned();
    }
    format!("Your program has passed every check, in a run with {}.", trace::join_with_and(&parts))
}

impl PassPlan {
    /// `told` comes from the task's own sentence. The caption of a figure is true only of the same picture.
    #[must_use]
    pub fn moment(
        &self,
        told: Option<PassMoment>,
        find: impl FnOnce(&Value) -> Option<PosterMatch>,
    ) -> PassMoment {
        let like_poster = || {
            let poster = self.poster.as_ref()?;
            let PosterMatch { event, is_same } = find(&poster.data)?;
            let sentence =
                if is_same && self.figure_event.is_some() { &poster.caption } else { &self.end.sentence };
            Some(PassMoment { event, sentence: sentence.clone() })
        };
        told.or_else(like_poster).unwrap_or_else(|| self.end.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn moment(event: u32, sentence: &str) -> PassMoment {
        PassMoment { event: EventId(event), sentence: sentence.to_owned() }
    }

    #[test]
    fn only_the_same_picture_gets_the_caption_of_the_figure() {
        let poster = Some(Poster { data: Value::Null, caption: "figure".to_owned() });
        let plan =
            PassPlan { sentence: None, poster, figure_event: Some(EventId(3)), end: moment(9, "plain") };
        let found = |is_same| move |_: &Value| Some(PosterMatch { event: EventId(4), is_same });
        assert_eq!(plan.moment(Some(moment(1, "own")), found(true)), moment(1, "own"));
        assert_eq!(plan.moment(None, found(true)), moment(4, "figure"));
        assert_eq!(plan.moment(None, found(false)), moment(4, "plain"));
        assert_eq!(plan.moment(None, |_| None), moment(9, "plain"));
        assert_eq!(PassPlan { figure_event: None, ..plan }.moment(None, found(true)), moment(4, "plain"));
    }
}
