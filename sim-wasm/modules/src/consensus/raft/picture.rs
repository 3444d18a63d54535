//! Draws the votes of each term, or the log. A store also draws its copy of the data.

use super::{RaftNode, RaftRole};
use crate::kit::bodies::{field, natural, to_text};
use crate::kit::{Item, NodeContext, Picture, PictureData, Tone};
use std::collections::VecDeque;
use trace::Value;

/// The most terms or entries in a row.
const CELLS_MAX: usize = 6;

/// The node's votes in its last terms. The last one belongs to the current term.
#[derive(Debug, Clone, Default)]
pub struct RecentVotes(VecDeque<Option<String>>);

impl RecentVotes {
    pub fn record(&mut self, new_terms: usize, vote: Option<&str>) {
        self.0.extend(std::iter::repeat_n(None, new_terms.min(CELLS_MAX)));
        self.0.drain(..self.0.len().saturating_sub(CELLS_MAX));
        if let Some(last) = self.0.back_mut() {
            *last = vote.map(str::to_owned);
        }
    }
}

fn command_label(command: &Value) -> String {
    let text = |name| to_text(&field(command, name));
    match command.get("type").and_then(Value::as_text) {
        Some("write") => format!("{}={}", text("key"), text("value")),
        Some("append") => format!("{}+={}", text("key"), text("value")),
        Some(kind) => format!("{kind} {}", text("key")),
        None if *command == Value::Null => "empty".to_owned(),
        None => to_text(command),
    }
}

impl RaftNode {
    pub(super) fn draw(&self, context: &NodeContext<'_, '_>) -> Value {
        let (me, majority) = (context.name(context.me()), context.nodes().len() / 2 + 1);
        let role = (self.role != RaftRole::Follower).then(|| self.role.name());
        let picture = match &self.recent_votes {
            Some(votes) => self.draw_votes(votes, me, majority),
            None => self.draw_log(me, majority),
        };
        let picture = picture.entry("notes", me, role);
        if self.is_store { [picture, self.draw_store(me)].into_value() } else { picture.into_value() }
    }

    fn draw_votes(&self, votes: &RecentVotes, me: &str, majority: usize) -> Picture {
        let (term, count) = (self.current_term, self.votes.len());
        let (own_tone, note) = match self.role {
            RaftRole::Follower => (Tone::Plain, None),
            RaftRole::Candidate => (
                Tone::Dashed,
                Some(format!("{me} has {count} of the {majority} votes that it needs in term {term}.")),
            ),
            RaftRole::Leader => {
                (Tone::Solid, Some(format!("{me} won a majority of the votes in term {term}.")))
            }
        };
        let first = term + 1 - votes.0.len();
        let cell = |(at, vote): (usize, &Option<String>)| match vote {
            Some(name) => {
                Item::new(name).with("color", name).tone(if at == term { own_tone } else { Tone::Plain })
            }
            None => Item::new("–").tone(Tone::Faded),
        };
        Picture::new("logs", "Whom each node voted for as leader")
            .with("unit", "term")
            .row(me, (first..).zip(&votes.0).map(cell))
            .entry("first", me, first)
            .with("note", note)
    }

    fn draw_log(&self, me: &str, majority: usize) -> Picture {
        let hidden = self.log.last_index().saturating_sub(CELLS_MAX).max(self.log.snapshot_index());
        let cell = |entry: &Value| {
            let term = natural(entry, "term");
            Item::new(command_label(&field(entry, "command"))).with("note", term).with("color", term)
        };
        Picture::new("logs", "Logs with terms: solid entries are committed")
            .with("differences", true)
            .row(me, self.log.entries_after(hidden).iter().map(cell))
            .entry("first", me, hidden + 1)
            .entry("commit", me, self.commit_index)
            .with("note", self.describe_last_entry(me, majority))
    }

    fn describe_last_entry(&self, me: &str, majority: usize) -> Option<String> {
        let last = self.log.last_index();
        let copies = 1 + self.followers.values().filter(|follower| follower.match_index >= last).count();
        (self.role == RaftRole::Leader && self.commit_index < last).then(|| {
            format!("{me} has {copies} of the {majority} confirmations that its entry {last} needs.")
        })
    }

    fn draw_store(&self, me: &str) -> Picture {
        let repeat = self
            .state
            .last_repeat()
            .map(|client| format!("The request of {client} is in the log again, but it doesn't run again."));
        let read = self.last_read.map(|is_confirmed| match is_confirmed {
            true => format!("A majority confirmed that {me} leads, so it served a read."),
            false => format!("No majority confirmed that {me} leads, so it refused a read."),
        });
        Picture::new("table", "Each node's copy of the store")
            .table_row(me, self.state.cells())
            .with("note", read.or(repeat))
    }
}
