//! Tries all orders of events in a small cluster, and lets a reader choose one order by hand.
//!
//! A process is a deterministic function of its inputs. So `local` runs each handler once per state of its process,
//! and `model` combines these results into states of the cluster, which are a few integers each. `replay` turns a
//! list of moves into an ordinary run.
//!
//! The browser can't copy an interpreter, so a process gets into a state by a replay of its inputs.

mod history;
mod local;
mod model;
mod moves;
mod play;
mod replay;
mod setup;
mod symmetry;

pub(crate) use play::with_completion;
pub use play::{next_moves, suggest_move};
pub(crate) use replay::MoveRun;
use setup::SearchProperty;

use crate::programs::prepared::PreparedTask;
use model::{ClusterModel, SearchState};
use search::{PropertyKind, Search, SearchOptions, SearchStatus};
use trace::{Diagnostic, Outcome};
use worker_api::failure::{PropertyReport, SearchEnd, SearchReport, TaskProgram};

/// This many states take about 100 MB.
const STATES_MAX: u64 = 1_000_000;
/// The search reports its progress after this many states, or earlier if it had to run many handlers.
const STATES_PER_REPORT: u64 = 10_000;

/// Searches until a property is violated or no state is left. `reduces` turns on sleep sets and symmetry, which
/// change the effort but not the verdicts.
///
/// # Errors
/// Fails if the program or the search can't be loaded, or if a handler or a property doesn't finish.
pub fn search_orders(
    program: &TaskProgram,
    name: &str,
    reduces: bool,
    on_progress: &mut dyn FnMut(SearchReport),
) -> Result<SearchReport, Vec<Diagnostic>> {
    let mut model = ClusterModel::new(&PreparedTask::of(program)?, name, reduces)?;
    let initial = model.opening().state;
    let options = SearchOptions {
        sleep_sets: reduces,
        symmetry: reduces,
        states_max: STATES_MAX,
        depth_max: model.setup.moves_max,
        stops_at_violation: true,
    };
    let EndedSearch { mut search, end } =
        run_to_end(model, &initial, options, &mut |search| on_progress(report(search, &initial, None)))?;
    Ok(report(&mut search, &initial, Some(end)))
}

struct EndedSearch {
    search: Search<ClusterModel>,
    end: SearchEnd,
}

fn run_to_end(
    model: ClusterModel,
    initial: &SearchState,
    options: SearchOptions,
    on_progress: &mut dyn FnMut(&mut Search<ClusterModel>),
) -> Result<EndedSearch, Vec<Diagnostic>> {
    let mut search = Search::new(model, initial.clone(), options);
    loop {
        let status = search.run(STATES_PER_REPORT);
        search.model_mut().resume()?;
        if search.model_mut().drop_broken_symmetry() {
            search = Search::new(search.into_model(), initial.clone(), options);
            continue;
        }
        let end = match status {
            SearchStatus::Complete => SearchEnd::AllStates,
            SearchStatus::Violated => SearchEnd::Violation,
            SearchStatus::Running if !search.model().locals.is_full() => {
                on_progress(&mut search);
                continue;
            }
            SearchStatus::Running | SearchStatus::Bounded => SearchEnd::Limit,
        };
        return Ok(EndedSearch { search, end });
    }
}

fn report(search: &mut Search<ClusterModel>, initial: &SearchState, end: Option<SearchEnd>) -> SearchReport {
    let counts = search.counts();
    let properties = 0..search.model().setup.properties.len();
    SearchReport {
        end,
        states: counts.unique,
        moves: counts.generated.saturating_sub(1),
        depth: counts.depth.saturating_sub(1),
        symmetric: search.model().symmetric_nodes(),
        bounds: search.model().setup.describe_bounds(),
        exceptions: search.model().locals.exceptions.clone(),
        properties: properties.map(|index| property_report(search, initial, index, end)).collect(),
    }
}

fn property_report(
    search: &mut Search<ClusterModel>,
    initial: &SearchState,
    index: usize,
    end: Option<SearchEnd>,
) -> PropertyReport {
    let path = search.discovery(index);
    let has_rested = search.states_at_rest() > 0;
    let model = search.model_mut();
    let SearchProperty { kind, name } = model.setup.properties[index].clone();
    let last = path.iter().flatten().fold(initial.clone(), |state, action| model.apply(&state, *action));
    let reason = model.verdicts(&last)[index].clone().unwrap_or_default();
    let unknown = |reason: &str| Outcome::Unknown { reason: reason.to_owned() };
    let outcome = match (kind, &path, end) {
        (PropertyKind::Sometimes, Some(_), _) => Outcome::Pass,
        (PropertyKind::Sometimes, None, Some(SearchEnd::AllStates)) | (_, Some(_), _) => {
            Outcome::fail(Vec::new(), reason)
        }
        (PropertyKind::Sometimes, None, _) => unknown("No state so far is an example."),
        (PropertyKind::Eventually, ..) if !has_rested => {
            unknown("The cluster has not come to rest in any order.")
        }
        (_, None, Some(SearchEnd::AllStates)) => Outcome::Pass,
        (_, None, _) => unknown("It holds in all states so far."),
    };
    let moves = path.map(|path| path.into_iter().map(|action| model.move_of(action)).collect());
    PropertyReport { name, outcome, moves }
}
