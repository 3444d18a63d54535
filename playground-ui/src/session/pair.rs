//! Two sessions side by side. The viewer drives the first. The second takes its actions and its clock.

use super::LiveSession;
use crate::animator::{KeyMoment, MomentTone};
use crate::describe::difference::{MessageDifference, first_difference};
use crate::strings::live_run as texts;
use picture::{Playhead, RunCursor};
use trace::Trace;
use worker_api::live::Place;

impl LiveSession {
    pub fn heading(&self) -> String {
        self.state().offer().expect("only the page of a run has a pair").heading.clone()
    }

    pub fn mirror(&self, first: &Self) {
        let first_state = first.state();
        let playhead = first.animator.playback().playhead;
        let actions = &first_state.run.record().actions;
        if *actions != self.state().run.record().actions {
            let copied = self
                .state
                .borrow_mut()
                .run
                .edit(Place::default(), |record| record.actions.clone_from(actions));
            copied.expect("the first session is within the limit");
            self.state.borrow_mut().worker.forgive();
            self.publish();
        }
        let state = self.state();
        // A step can stop at an event that only this run has.
        let cursor = match first_state.shown_moment() {
            Some(moment) => state.cursor_at(moment.0),
            None => same_place(&first_state.run.trace, playhead.cursor, &state.run.trace),
        };
        drop(state);
        let cast = first.animator.playback().index.cast().clone();
        self.animator.set_roles(cast.roles);
        self.animator.set_sentence(cast.sentence);
        self.animator.set_step_view(first.animator.step_view());
        self.animator.set_colors_beside(first.animator.playback().index.palette());
        self.animator.mirror(Playhead { cursor, ..playhead });
    }

    /// Adds the first difference and the second run's failures to the key moments. Returns that difference.
    pub fn compare_with(&self, second: &Self) -> Option<MessageDifference> {
        let names = [self.heading(), second.heading()];
        let mut state = self.state.borrow_mut();
        let other = second.state();
        let judged = other.judged.as_ref()?;
        let traces = [&*state.run.trace, &*other.run.trace];
        let is_comparable = state.run.is_current()
            && other.run.is_current()
            && state.run.record().actions == other.run.record().actions;
        let known_until = state.run.known_until().min(other.run.known_until());
        let difference =
            first_difference(traces).filter(|found| is_comparable && found.cursor.at <= known_until);
        let mut moments = Vec::from_iter(difference.as_ref().map(|found| KeyMoment {
            cursor: found.cursor,
            tone: MomentTone::Fault,
            title: texts::DIFFERENCE.to_owned(),
            // An author who heads the sides also explains them, and the raw messages would be noise.
            text: if self.demo.cast.sides.is_empty() {
                texts::both(&names, &found.sentences)
            } else {
                String::new()
            },
        }));
        for failure in judged.failures().into_iter().filter(|_| other.shows_report()) {
            let cursor = same_place(traces[1], failure.cursor, traces[0]);
            let title = texts::about(&names[1], &failure.title);
            moments.push(KeyMoment { cursor, tone: MomentTone::Fault, title, ..failure });
        }
        if std::mem::replace(&mut state.judged.as_mut()?.beside, moments.clone()) != moments {
            state.show_moments();
            drop(state);
            self.publish();
        }
        difference
    }
}

/// The end of an instant stays its end, even if the other run has more events in it.
fn same_place(trace: &Trace, cursor: RunCursor, other: &Trace) -> RunCursor {
    if cursor == RunCursor::at_time(trace, cursor.at) {
        return RunCursor::at_time(other, cursor.at);
    }
    RunCursor { events: Place::new(trace, cursor.at, cursor.events).event_count(other), ..cursor }
}
