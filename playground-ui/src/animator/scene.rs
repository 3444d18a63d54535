//! The part of the animator that says what the scene shows: at which moment, in which colours, and with which emphasis.

use super::{Animator, MomentTone};
use picture::{
    ClusterState, DrawingOptions, Emphasis, Playhead, RunColors, RunCursor, Sentence, StepView, ThingKind,
    draw_picture, row_roles,
};
use std::cmp::Reverse;
use std::rc::Rc;
use trace::Value;

/// A value that is computed again only when its key changes.
pub(super) struct Remembered<K, V>(Option<(K, Rc<V>)>);

impl<K, V> Default for Remembered<K, V> {
    fn default() -> Self {
        Self(None)
    }
}

impl<K: PartialEq, V> Remembered<K, V> {
    fn get(&mut self, key: K, compute: impl FnOnce() -> V) -> Rc<V> {
        self.0.take_if(|(known, _)| *known != key);
        Rc::clone(&self.0.get_or_insert_with(|| (key, Rc::new(compute()))).1)
    }
}

#[derive(PartialEq)]
pub(super) struct ColorsKey {
    revision: u32,
    picture: Option<Rc<Value>>,
}

#[derive(PartialEq)]
pub(super) struct EmphasisKey {
    sentence: Sentence,
    /// The revision of the run, and the moment at which the clock stands.
    moment: Option<(u32, RunCursor)>,
}

impl Animator {
    /// Lets the scene show a later moment until the clock runs.
    pub fn set_preview(&self, preview: Option<RunCursor>) {
        if preview != self.playback().preview {
            self.change_run(|playback| playback.preview = preview);
        }
    }

    /// Lets the scene show this view alone. With `None`, the arena and the picture share the room.
    pub fn set_step_view(&self, view: Option<StepView>) {
        if view != self.playback().step_view {
            self.change_run(|playback| playback.step_view = view);
        }
    }

    /// A run without a picture has only its arena, so it has no choice of views.
    pub fn step_view(&self) -> Option<StepView> {
        self.playback().step_view.clone().filter(|_| self.has_picture_box())
    }

    /// Returns the moment that the scene shows.
    pub fn shown(&self) -> Playhead {
        let playback = self.playback();
        let preview = playback.preview.filter(|_| !playback.is_playing);
        preview.map_or(playback.playhead, |cursor| Playhead { cursor, ..Playhead::default() })
    }

    /// A picture that carries the idea also names the roles of the nodes.
    pub fn shown_state(&self) -> ClusterState {
        let mut state = self.read(|trace, index| index.state(trace, self.shown().cursor.events));
        let picture = self.picture().filter(|_| self.is_picture_first());
        state.add_roles(&picture.as_deref().map(row_roles).unwrap_or_default());
        state
    }

    pub fn colors(&self) -> Rc<RunColors> {
        let picture = self.picture();
        let playback = self.playback();
        let compute = || RunColors::new(playback.trace(), &playback.index, picture.as_deref());
        let key = ColorsKey { revision: playback.revision, picture: picture.clone() };
        playback.colors.borrow_mut().get(key, compute)
    }

    /// Returns the sentence of the open step, of the caption at this moment, or else of the latest failure. That of a pass
    /// doesn't count, because a pass shows the whole scene as it is.
    pub fn sentence(&self) -> Option<Sentence> {
        let playback = self.playback();
        let now = self.cursor();
        let of_step = Some(&playback.index.cast().sentence).filter(|sentence| !sentence.text.is_empty());
        let caption = playback
            .added_moments
            .iter()
            .find(|moment| moment.cursor == now && moment.tone != MomentTone::Pass)
            .map(|moment| moment.text.clone());
        of_step.cloned().or_else(|| caption.or_else(|| self.failure()).map(Sentence::new))
    }

    /// While the clock runs, the items of the picture and the colours of the nodes come and go. So only the run's colours count then.
    pub fn emphasis(&self) -> Rc<Emphasis> {
        let sentence = self.sentence().unwrap_or_default();
        let playback = self.playback();
        let is_still = !playback.is_playing && !sentence.text.is_empty();
        let compute = || {
            let colors = self.colors();
            let subject = sentence.subject();
            let options = DrawingOptions {
                named: Some(&subject),
                palette: Some(&colors.palette),
                ..DrawingOptions::default()
            };
            let drawing = self.picture().filter(|_| is_still).map(|data| draw_picture(&data, &options));
            let mut things = colors.things(&self.shown_state());
            things
                .iter_mut()
                .filter(|thing| !is_still && thing.kind == ThingKind::Process)
                .for_each(|thing| thing.hue = None);
            Emphasis::new(&sentence, drawing.as_ref(), things)
        };
        let moment = is_still.then(|| (playback.revision, self.shown().cursor));
        playback.emphasis.borrow_mut().get(EmphasisKey { sentence: sentence.clone(), moment }, compute)
    }

    /// Returns the message of the latest failed check that the clock has reached.
    pub fn failure(&self) -> Option<String> {
        let playback = self.playback();
        let now = self.cursor();
        let failures = playback.added_moments.iter().filter(|moment| moment.tone == MomentTone::Failure);
        // Of simultaneous failures, the caption shows the first.
        let latest =
            failures.filter(|moment| moment.cursor <= now).min_by_key(|moment| Reverse(moment.cursor));
        latest.map(|moment| moment.text.clone())
    }
}
