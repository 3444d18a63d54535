//! Turns a typed sentence into one step, which repeats what the author has done since the step before it.

use super::step_writer::record_sentence;
use super::{Demo, DemoStep, Guide, StepMoment, placeholders};
use trace::ProcessInfo;
use worker_api::live::{LiveRun, Place};

const INSIDE_STEP: &str =
    "This moment lies within a step that acts or waits for a goal. Play that step to its end first.";
const ACTS_BEFORE_STEP: &str =
    "Your action would change the run of the later steps. Undo it, or remove those steps.";
/// Every demo has these placeholders.
const BUILT_IN_NAMES: [&str; 3] = ["n", "elapsed", "response"];

#[derive(Debug)]
pub struct NewStep {
    /// Its index among the steps of the demo.
    pub index: usize,
    /// Its table for the demo's file.
    pub text: String,
}

impl Guide {
    /// Returns the step that shows `result` at the cursor. `opening` is the place at which the first step starts.
    ///
    /// # Errors
    /// Returns a sentence for the author if no step can be added there.
    pub fn new_step(
        &mut self,
        run: &LiveRun,
        opening: Place,
        cursor: Place,
        result: &str,
    ) -> Result<NewStep, &'static str> {
        let record = run.record();
        let scripted = record.steps.last().map_or(0, |step| step.actions.end);
        let reach = record.actions.get(scripted).map_or(cursor, |own| own.place.min(cursor));
        let end_of = |index| self.outcome(run, index).end().filter(|end| *end <= reach);
        let ends = Vec::from_iter((0..record.steps.len()).map_while(end_of));
        let index = ends.len();
        let next = self.demo.steps.get(index);
        if self.demo.slider_position(record).is_some() || !next.is_none_or(DemoStep::is_plain_stop) {
            return Err(INSIDE_STEP);
        }
        let ended = &record.steps[..index];
        let first = ended.last().map_or(0, |step| step.actions.end);
        let performed = record.actions.iter().zip(&run.results).skip(first);
        let performed = performed.filter(|(action, result)| action.place <= cursor && !result.is_skipped);
        let actions = Vec::from_iter(performed.map(|(action, _)| action.clone()));
        let has_acted_between_steps = first > ended.iter().map(|step| step.actions.len()).sum();
        if has_acted_between_steps || (next.is_some() && !actions.is_empty()) {
            return Err(ACTS_BEFORE_STEP);
        }
        let earlier_moments = self.demo.steps[..index].iter().filter_map(|step| step.stop_at);
        let end = earlier_moments.fold(StepMoment::of_place(&run.trace, cursor), Ord::max);
        let start = ends.last().copied().unwrap_or(opening);
        Ok(NewStep { index, text: record_sentence(&run.trace, &actions, start, end, result)? })
    }
}

impl Demo {
    /// Returns a typed sentence as the file needs it. Braces around a word that names nothing in this demo stay text.
    #[must_use]
    pub fn text_for_file(&self, typed: &str, processes: &[ProcessInfo]) -> String {
        placeholders::escape(typed, &|name| self.has_name(name, processes))
    }

    /// Reverses [`Self::text_for_file`].
    #[must_use]
    pub fn text_as_typed(&self, text: &str, processes: &[ProcessInfo]) -> String {
        placeholders::unescape(text, &|name| self.has_name(name, processes))
    }

    fn has_name(&self, name: &str, processes: &[ProcessInfo]) -> bool {
        let mut defined = self.names.iter().chain(self.steps.iter().flat_map(|step| &step.remember));
        BUILT_IN_NAMES.contains(&name)
            || defined.any(|(defined, _)| defined == name)
            || processes.iter().any(|process| process.name == name)
    }
}
