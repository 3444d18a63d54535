//! Plays a run. The clock changes 60 times a second, so it lives outside the reducers of the pages, and
//! components subscribe to the part that they show. It uses no browser APIs.
//!
//! An [`Animator`] holds the clock and a `picture::ClusterIndex`. That index follows a trace that grows and is cut back,
//! so recorded runs and live sessions share one view.

mod cast;
mod live;
mod moments;
mod pictures;
mod playback;
mod scene;

pub use moments::{KeyMoment, MomentTone};
pub use pictures::PictureBox;

use crate::state::SharedReport;
use picture::{ClusterIndex, ClusterState, Flight, RunCursor};
use playback::Playback;
use std::cell::{Ref, RefCell};
use std::rc::{Rc, Weak};
use trace::{EventId, ProcessId, Time, Trace, ViewSnapshot};
use yew::Callback;

/// A handle that is cheap to clone and compared by pointer.
#[derive(Clone)]
pub struct Animator {
    playback: Rc<RefCell<Playback>>,
    subscribers: Rc<RefCell<Vec<Weak<Callback<AnimatorEvent>>>>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AnimatorEvent {
    Changed,
    /// The cursor came to rest: after a pause or a step, at a stop, or at the end.
    Stopped,
}

/// The callback gets events until this is dropped.
pub type AnimatorSubscription = Rc<Callback<AnimatorEvent>>;

impl PartialEq for Animator {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.playback, &other.playback)
    }
}

impl Animator {
    pub fn recorded(report: SharedReport) -> Self {
        Self::new(Playback::recorded(report))
    }

    fn new(playback: Playback) -> Self {
        Self { playback: Rc::new(RefCell::new(playback)), subscribers: Rc::default() }
    }

    #[must_use]
    pub fn subscribe(&self, callback: Callback<AnimatorEvent>) -> AnimatorSubscription {
        let subscription = Rc::new(callback);
        self.subscribers.borrow_mut().push(Rc::downgrade(&subscription));
        subscription
    }

    /// Returns an event handler that calls the animator.
    pub fn callback<T>(&self, handle: impl Fn(&Self, T) + 'static) -> Callback<T> {
        let animator = self.clone();
        Callback::from(move |input| handle(&animator, input))
    }

    /// The animator must not be changed while the result is held.
    pub fn playback(&self) -> Ref<'_, Playback> {
        self.playback.borrow()
    }

    pub fn read<T>(&self, read: impl FnOnce(&Trace, &ClusterIndex) -> T) -> T {
        let playback = self.playback();
        read(playback.trace(), &playback.index)
    }

    pub fn cursor(&self) -> RunCursor {
        self.playback().playhead.cursor
    }

    /// Returns whether the run has nothing more in this direction.
    pub fn is_at_edge(&self, forward: bool) -> bool {
        if forward {
            self.playback().has_ended()
        } else {
            self.cursor().at == Time::ZERO && !self.is_playing()
        }
    }

    pub fn is_playing(&self) -> bool {
        self.playback().is_playing
    }

    pub fn slowdown(&self) -> u32 {
        self.read(|_, index| self.playback().playhead.slowdown(index))
    }

    pub fn state(&self) -> ClusterState {
        self.read(|trace, index| index.state(trace, self.cursor().events))
    }

    pub fn in_flight(&self) -> Vec<Flight> {
        self.read(|_, index| index.in_flight(self.cursor()).copied().collect())
    }

    pub fn add_views(&self, views: Vec<ViewSnapshot>) {
        self.change_run(|playback| views.into_iter().for_each(|view| playback.index.add_view(view)));
    }

    pub fn set_badges(&self, badges: Vec<String>) {
        self.change_run(|playback| playback.index.set_badges(badges));
    }

    pub fn set_links(&self, links: Vec<(ProcessId, ProcessId)>) {
        self.change_run(|playback| playback.index.links = links);
    }

    /// Replaces the key moments that the page adds to those of the trace.
    pub fn set_moments(&self, moments: Vec<KeyMoment>) {
        self.change_run(|playback| playback.added_moments = moments);
    }

    pub fn set_slowdown(&self, slowdown: u32) {
        self.change(|playback| {
            playback.playhead.chosen_slowdown = Some(slowdown);
            playback.hurries = false;
            playback.pace = None;
        });
    }

    pub fn set_stops_at_moments(&self, stops: bool) {
        self.change(|playback| playback.stops_at_moments = stops);
    }

    pub fn play(&self) {
        self.change(Playback::play);
    }

    /// Plays the last few hops before an event, and stops nowhere else.
    pub fn play_up_to(&self, event: EventId) {
        self.change(|playback| playback.play_up_to(RunCursor::after(playback.trace(), event.index() + 1)));
    }

    /// Plays from here to a later place in a few seconds, and stops nowhere else.
    pub fn play_on_to(&self, target: RunCursor) {
        self.change(|playback| playback.play_on_to(target));
    }

    pub fn set_awaits_answer(&self, awaits: bool) {
        self.change_run(|playback| playback.awaits_answer = awaits);
    }

    /// Hurries through the set-up, and slows down before the moment of a pass.
    pub fn play_to_pass(&self, moment: RunCursor) {
        self.change(|playback| {
            playback.seek(RunCursor::default());
            playback.stop_at = Some(moment);
            playback.plays_to_pass = true;
            playback.is_playing = true;
        });
    }

    /// Plays until the scene changes. The next hop doesn't count, because an action changes the scene at once.
    pub fn play_to_change(&self) {
        self.change(|playback| {
            playback.play();
            playback.awaits_change_after = Some(playback.playhead.cursor.at + playback.index.hop());
            playback.pace = None;
        });
    }

    /// Returns the time after which the clock looks for a change, as long as none is known.
    pub fn lacks_change_after(&self) -> Option<Time> {
        let playback = self.playback();
        playback.awaits_change_after.filter(|_| playback.awaited_change().is_none())
    }

    pub fn pause(&self) {
        self.change(|playback| {
            playback.is_playing = false;
            if playback.awaits_change_after.take().is_some() {
                playback.pace = None;
            }
        });
        self.notify(AnimatorEvent::Stopped);
    }

    pub fn toggle(&self) {
        let on_play = self.playback().on_play.clone();
        match on_play {
            _ if self.is_playing() => self.pause(),
            Some(on_play) => on_play.emit(()),
            None => self.play(),
        }
    }

    /// Lets a demo's steps decide what the Play button and its keys do while the clock stands.
    pub fn set_on_play(&self, on_play: Callback<()>) {
        self.change(|playback| playback.on_play = Some(on_play));
    }

    /// Goes to the place after the events of this time. Time zero means the start, before any event.
    pub fn seek(&self, at: Time) {
        let cursor = self.read(|trace, _| (at > Time::ZERO).then(|| RunCursor::at_time(trace, at)));
        self.change(|playback| playback.seek_or_edge(cursor, false));
    }

    pub fn seek_event(&self, event: EventId) {
        self.change(|playback| playback.seek(RunCursor::after(playback.trace(), event.index() + 1)));
    }

    /// Gives the time around an event more room on the slider.
    pub fn magnify(&self, event: EventId) {
        self.change(|playback| playback.scale = playback.scale.magnified_at(playback.trace(), event));
    }

    /// Pauses at the next or the previous event that changes the picture.
    pub fn step(&self, forward: bool) {
        self.change(|playback| {
            playback.seek_or_edge(playback.playhead.neighbour(&playback.index, forward), forward)
        });
        self.pause();
    }

    /// Pauses at the next or the previous key moment.
    pub fn jump(&self, forward: bool) {
        self.change(|playback| playback.seek_or_edge(playback.neighbouring_moment(forward), forward));
        self.pause();
    }

    /// Handles one frame. If `in_steps`, the cursor jumps from event to event instead of gliding.
    pub fn tick(&self, elapsed_ms: f64, in_steps: bool) {
        self.playback().latest_picture.borrow_mut().stays_ms -= elapsed_ms;
        if self.change(|playback| playback.tick(elapsed_ms, in_steps)) {
            self.pause();
        }
    }

    fn change_run(&self, change: impl FnOnce(&mut Playback)) {
        self.change(|playback| {
            change(playback);
            playback.revision += 1;
        });
    }

    fn change<T>(&self, change: impl FnOnce(&mut Playback) -> T) -> T {
        let result = change(&mut self.playback.borrow_mut());
        self.playback.borrow_mut().grow_slider();
        self.notify(AnimatorEvent::Changed);
        result
    }

    /// Nothing is borrowed during the calls, so a subscriber may use the animator.
    fn notify(&self, event: AnimatorEvent) {
        self.subscribers.borrow_mut().retain(|subscriber| subscriber.strong_count() > 0);
        let subscribers = self.subscribers.borrow().clone();
        subscribers.iter().filter_map(Weak::upgrade).for_each(|subscriber| subscriber.emit(event));
    }
}

#[cfg(test)]
mod tests;
