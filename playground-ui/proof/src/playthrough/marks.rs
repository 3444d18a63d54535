//! Finds out what becomes of the `marks` of a step: the page marks a word only if the sentence has it, and something drawn has that name.

use super::Playthrough;
use picture::{ArenaSize, DrawnSize, RunCursor, Sentence, draw_scene};
use trace::template::UNKNOWN_VALUE;
use tracks::demo::DemoStep;
use worker_api::live::Place;

/// The marks are tested in an arena of this size, in pixels.
const ARENA_SIZE: DrawnSize = DrawnSize::new(460.0, 340.0);

/// How near a mark has come to being shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkFate {
    /// One of its placeholders names nothing.
    Unfilled,
    NotInSentence,
    NotDrawn,
    Shown,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlayedMark {
    /// The positions of the slider count as further steps.
    pub step_index: usize,
    pub mark_index: usize,
    pub fate: MarkFate,
}

impl Playthrough {
    /// Returns the text and the question, as the page shows them before the step runs.
    pub(super) fn introduction(&mut self, step: &DemoStep) -> String {
        let template = format!("{} {}", step.text, step.question.as_deref().unwrap_or_default());
        self.guide.text(&self.run, self.place, &template)
    }

    /// The step must have just reached its goal. It began at `start`, with this `introduction`.
    pub(super) fn note_marks(
        &mut self,
        step_index: usize,
        step: &DemoStep,
        start: Place,
        introduction: &str,
    ) {
        let Some(marks) = &step.marks else { return };
        let answer = self.guide.text(&self.run, self.place, step.answer.as_deref().unwrap_or_default());
        let result = format!("{} {answer}", self.results.last().expect("the step has reached its goal"));
        let scene = self.guide.scene(&self.run, step_index).map_or(start, |scene| scene.place);
        // The introduction stays while the step runs.
        let sentences = [(scene, introduction), (self.place, introduction), (self.place, &result)];
        let drawable = self.drawable();
        for (mark_index, mark) in marks.iter().enumerate() {
            for (place, text) in sentences {
                let word = self.guide.text(&self.run, place, mark);
                let is_drawn = || {
                    let cursor = RunCursor { at: place.at, events: place.event_count(&drawable.trace) };
                    let sentence = Sentence { text: text.to_owned(), marks: Some(vec![word.clone()]) };
                    // The size of the arena has no effect on what is marked.
                    let size = ArenaSize::from_pixels(ARENA_SIZE.width, ARENA_SIZE.height);
                    let scene = draw_scene(&drawable.trace, &drawable.index, cursor, &sentence, size, None);
                    !scene.emphasis.words_in(text).is_empty()
                };
                let fate = if word.contains(UNKNOWN_VALUE) {
                    MarkFate::Unfilled
                } else if !text.contains(&word) {
                    MarkFate::NotInSentence
                } else if is_drawn() {
                    MarkFate::Shown
                } else {
                    MarkFate::NotDrawn
                };
                self.marks.push(PlayedMark { step_index, mark_index, fate });
            }
        }
    }
}
