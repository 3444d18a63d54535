//! Translates between the actions of a model and moves, which also make sense for another program.

use super::local::{ContentId, LocalInput};
use super::model::{ClusterModel, SearchAction, SearchActionKind, SearchState};
use super::setup::{SearchProperty, body_of};
use search::{Model, PropertyKind};
use trace::Value;
use worker_api::failure::{ChosenMessage, Move};

/// A cluster that isn't quiet after this many moves without faults never will be.
const SETTLING_MOVES_MAX: usize = 500;

#[derive(Debug)]
pub struct ViolatedProperty {
    pub name: String,
    pub reason: String,
}

/// The result of making a list of moves. It ends early if they violate a property.
pub struct FollowedMoves {
    pub state: SearchState,
    /// The moves that were possible, including those of the opening.
    pub made: Vec<Move>,
    /// The name of the violated property, and the reason.
    pub violation: Option<ViolatedProperty>,
}

pub struct SearchOpening {
    /// The state in which the search begins.
    pub state: SearchState,
    /// The moves that lead there.
    pub moves: Vec<Move>,
}

impl ClusterModel {
    pub fn move_of(&self, action: SearchAction) -> Move {
        let chosen = |message: ContentId| {
            let content = self.locals.message(message);
            ChosenMessage { from: content.from, to: content.to, body: body_of(&content.payload).to_json() }
        };
        match action.kind {
            SearchActionKind::Request(index) => Move::Request(self.setup.requests[index].client),
            SearchActionKind::Input(LocalInput::Message(message)) => Move::Deliver(chosen(message)),
            SearchActionKind::Input(LocalInput::Timer) => Move::Timer(action.process),
            SearchActionKind::Input(LocalInput::Sync) => Move::Sync(action.process),
            SearchActionKind::Input(LocalInput::Crash) => Move::Crash(action.process),
            SearchActionKind::Drop(message) => Move::Drop(chosen(message)),
            SearchActionKind::Duplicate(message) => Move::Duplicate(chosen(message)),
        }
    }

    /// A reader may always drop a message, because the search may leave it undelivered too.
    pub fn playable_actions(&self, state: &SearchState) -> Vec<SearchAction> {
        let mut actions = self.possible_actions(state);
        actions.retain(|action| {
            matches!(action.kind, SearchActionKind::Drop(_)) || self.is_within_budget(state, *action)
        });
        actions
    }

    fn action_of(&self, state: &SearchState, choice: &Move) -> Option<SearchAction> {
        let actions = self.playable_actions(state);
        let exact = actions.iter().find(|action| self.move_of(**action) == *choice);
        let outline = outline_of(choice.clone());
        exact.or_else(|| actions.iter().find(|action| outline_of(self.move_of(**action)) == outline)).copied()
    }

    /// Makes the first of the accepted actions again and again, and returns these moves.
    pub fn settle(
        &mut self,
        state: &mut SearchState,
        accepts: impl Fn(SearchActionKind) -> bool,
    ) -> Vec<Move> {
        let mut moves = Vec::new();
        while moves.len() < SETTLING_MOVES_MAX
            && let Some(action) = self.playable_actions(state).into_iter().find(|action| accepts(action.kind))
        {
            moves.push(self.move_of(action));
            *state = self.apply(state, action);
        }
        moves
    }

    pub fn opening(&mut self) -> SearchOpening {
        let mut state = self.started.clone();
        let mut moves = Vec::new();
        for index in 0..self.setup.requests.iter().filter(|request| request.is_first).count() {
            moves.extend(self.settle(&mut state, |kind| match kind {
                SearchActionKind::Request(request) => request == index,
                other => other.budget().is_none(),
            }));
        }
        SearchOpening { state, moves }
    }

    pub fn follow(&mut self, moves: &[Move]) -> FollowedMoves {
        let SearchOpening { mut state, moves: mut made } = self.opening();
        let mut remaining = moves.iter();
        let mut violation = self.violation(&state);
        while let (None, Some(choice)) = (&violation, remaining.next()) {
            if let Some(action) = self.action_of(&state, choice) {
                made.push(self.move_of(action));
                state = self.apply(&state, action);
                violation = self.violation(&state);
            }
        }
        FollowedMoves { state, made, violation }
    }

    fn violation(&mut self, state: &SearchState) -> Option<ViolatedProperty> {
        let verdicts = self.verdicts(state);
        let is_at_rest = self.is_at_rest(state);
        self.setup.properties.iter().zip(verdicts.iter()).find_map(
            |(SearchProperty { kind, name }, reason)| {
                let applies =
                    *kind == PropertyKind::Always || (*kind == PropertyKind::Eventually && is_at_rest);
                Some(ViolatedProperty { name: name.clone(), reason: reason.clone().filter(|_| applies)? })
            },
        )
    }
}

/// Reduces the body of a move's message to its type.
fn outline_of(mut choice: Move) -> Move {
    if let Move::Deliver(message) | Move::Drop(message) | Move::Duplicate(message) = &mut choice {
        let body = Value::from_json(&message.body).unwrap_or(Value::Null);
        message.body = body.get("type").map(Value::to_json).unwrap_or_default();
    }
    choice
}
