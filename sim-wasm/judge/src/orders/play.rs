//! Offers a reader the possible moves, and finds one that leads to a violation.

use super::local::LocalInput;
use super::model::{ClusterModel, SearchAction, SearchActionKind};
use super::setup::{MoveBudget, SearchProperty};
use super::{EndedSearch, run_to_end};
use crate::programs::prepared::PreparedTask;
use crate::story::describe_message;
use search::{PropertyKind, SearchOptions};
use trace::Diagnostic;
use worker_api::failure::{BreakingMove, Move, MoveOption, NextMoves, SearchEnd, TaskProgram};

/// A reader waits for the suggestion, so its search is smaller.
const STATES_MAX: u64 = 200_000;

/// # Errors
/// Fails like [`super::search_orders`].
pub fn next_moves(program: &TaskProgram, search: &str, moves: &[Move]) -> Result<NextMoves, Vec<Diagnostic>> {
    let mut model = ClusterModel::new(&PreparedTask::of(program)?, search, false)?;
    let followed = model.follow(moves);
    model.resume()?;
    let mut actions = model.playable_actions(&followed.state);
    actions.retain(|_| followed.violation.is_none());
    let option = |action| MoveOption { choice: model.move_of(action), subject: subject_of(&model, action) };
    let options = actions.into_iter().map(option).collect();
    Ok(NextMoves { options, violated: followed.violation.map(|violation| violation.name) })
}

fn subject_of(model: &ClusterModel, action: SearchAction) -> String {
    let (from, payload) = match action.kind {
        SearchActionKind::Request(index) => {
            (model.setup.requests[index].client, &model.setup.requests[index].payload)
        }
        SearchActionKind::Input(LocalInput::Message(id))
        | SearchActionKind::Drop(id)
        | SearchActionKind::Duplicate(id) => {
            (model.locals.message(id).from, &model.locals.message(id).payload)
        }
        SearchActionKind::Input(_) => return model.setup.name(action.process).to_owned(),
    };
    format!(
        "{} → {}: {}",
        model.setup.name(from),
        model.setup.name(action.process),
        describe_message(payload)
    )
}

/// # Errors
/// Fails like [`super::search_orders`].
pub fn suggest_move(
    program: &TaskProgram,
    search: &str,
    moves: &[Move],
    on_progress: &mut dyn FnMut(u64),
) -> Result<BreakingMove, Vec<Diagnostic>> {
    let mut model = ClusterModel::new(&PreparedTask::of(program)?, search, true)?;
    let state = model.follow(moves).state;
    let options = SearchOptions {
        states_max: STATES_MAX,
        depth_max: model.setup.moves_max,
        ..SearchOptions::default()
    };
    let EndedSearch { search, end } =
        run_to_end(model, &state, options, &mut |search| on_progress(search.counts().unique))?;
    let mut properties = search.model().setup.properties.iter().enumerate();
    let found = properties.find_map(|(index, SearchProperty { kind, name })| {
        let path = search.discovery(index).filter(|_| *kind != PropertyKind::Sometimes)?;
        let choice = search.model().move_of(*path.first()?);
        Some(BreakingMove::Found { choice, property: name.clone(), steps: path.len() })
    });
    Ok(found.unwrap_or(match end {
        SearchEnd::AllStates => BreakingMove::Impossible,
        SearchEnd::Limit | SearchEnd::Violation => BreakingMove::NotFound { states: search.counts().unique },
    }))
}

/// Continues the moves without further faults. An edited program may need more moves to reach the same point, such as
/// a sync that it didn't make before.
pub fn with_completion(
    task: &PreparedTask,
    search: &str,
    moves: &[Move],
) -> Result<Vec<Move>, Vec<Diagnostic>> {
    let mut model = ClusterModel::new(task, search, false)?;
    let mut state = model.follow(moves).state;
    let rest = model.settle(&mut state, |kind| matches!(kind.budget(), None | Some(MoveBudget::Timers)));
    Ok([moves, &rest].concat())
}
