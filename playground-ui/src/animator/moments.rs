//! The key moments of a run, each with a sentence that says what happened and what follows from it.

use super::playback::Playback;
use crate::describe::cluster::moment_sentences;
use crate::strings::cluster::MomentSentences;
use picture::{MomentKind, RunCursor};
use trace::EventId;

/// A caption names at most this many simultaneous moments.
const TITLES_MAX: usize = 3;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeyMoment {
    pub cursor: RunCursor,
    pub tone: MomentTone,
    pub title: String,
    pub text: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum MomentTone {
    Info,
    Good,
    Fault,
    /// The moment that a task is about, in a run that has passed.
    Pass,
    /// The clock always stops at a failure that the page has added.
    Failure,
}

impl MomentTone {
    const fn of(kind: MomentKind) -> Self {
        match kind {
            MomentKind::Down(..) | MomentKind::Fault => Self::Fault,
            MomentKind::Restarted(_) | MomentKind::Resumed(_) | MomentKind::Healed => Self::Good,
            MomentKind::Elected(_) => Self::Info,
            MomentKind::FirstError(_) => Self::Failure,
        }
    }

    pub const fn class(self) -> &'static str {
        match self {
            Self::Info => "tone-info",
            Self::Good => "tone-good",
            Self::Fault => "tone-fault",
            Self::Pass => "tone-good tone-pass",
            Self::Failure => "tone-failure",
        }
    }
}

pub struct MomentMark {
    pub cursor: RunCursor,
    pub tone: MomentTone,
}

impl Playback {
    /// Returns the places of all key moments, in no particular order. Simultaneous moments count as one.
    pub fn moment_marks(&self) -> impl Iterator<Item = MomentMark> {
        let simultaneous =
            self.index.moments().chunk_by(|one, other| self.after(one.0).at == self.after(other.0).at);
        let found = simultaneous
            .filter_map(<[_]>::last)
            .map(|(event, kind)| MomentMark { cursor: self.after(*event), tone: MomentTone::of(*kind) });
        found.chain(
            self.added_moments.iter().map(|moment| MomentMark { cursor: moment.cursor, tone: moment.tone }),
        )
    }

    /// Returns the last key moment that the clock has reached.
    pub fn latest_moment(&self) -> Option<RunCursor> {
        self.moment_marks().map(|mark| mark.cursor).filter(|cursor| *cursor <= self.playhead.cursor).max()
    }

    pub(super) fn neighbouring_moment(&self, forward: bool) -> Option<RunCursor> {
        let now = self.playhead.cursor;
        let places = self.moment_marks().map(|mark| mark.cursor);
        if forward {
            places.filter(|place| *place > now).min()
        } else {
            places.filter(|place| *place < now).max()
        }
    }

    /// Returns the key moment at a place. One that the page has added comes first.
    pub fn moment_at(&self, cursor: RunCursor) -> Option<KeyMoment> {
        if let Some(added) = self.added_moments.iter().find(|moment| moment.cursor == cursor) {
            return Some(added.clone());
        }
        let moments = self.index.moments();
        let last = moments.iter().rposition(|(event, _)| self.after(*event) == cursor)?;
        let first = moments.partition_point(|(event, _)| self.after(*event).at < cursor.at);
        let named = &moments[first.max((last + 1).saturating_sub(TITLES_MAX))..=last];
        let sentences = named.iter().map(|(event, kind)| moment_sentences(self.trace(), *event, *kind));
        let (mut titles, mut texts): (Vec<_>, Vec<_>) =
            sentences.map(|MomentSentences { title, text }| (title, text)).unzip();
        titles.dedup();
        Some(KeyMoment {
            cursor,
            tone: MomentTone::of(moments[last].1),
            title: titles.join(" "),
            text: texts.pop()?,
        })
    }

    fn after(&self, event: EventId) -> RunCursor {
        RunCursor::after(self.trace(), event.index() + 1)
    }
}
