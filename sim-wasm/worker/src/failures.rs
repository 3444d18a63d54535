//! Handles the requests that find, shrink and explain failures.

use crate::session::{ResponseSink, post_in_parts};
use judge::Hunter;
use trace::Diagnostic;
use worker_api::failure::{BreakingMove, HuntPlan, HuntRun, RunPlan, TaskProgram};
use worker_api::{FailureRequest, Response};

type ToolResult<T> = Result<T, Vec<Diagnostic>>;

#[derive(Debug, Default)]
pub struct FailureSession {
    /// The page asks for one seed after another, and parsing takes longer than many runs.
    hunter: Option<(TaskProgram, Vec<String>, Hunter)>,
}

impl FailureSession {
    fn hunt(
        &mut self,
        program: TaskProgram,
        scenarios: Vec<String>,
        plan: HuntPlan,
        post: &mut ResponseSink<'_>,
    ) -> ToolResult<()> {
        if self.hunter.as_ref().is_none_or(|(known, names, _)| *known != program || *names != scenarios) {
            self.hunter = Hunter::new(&program, &scenarios)?.map(|hunter| (program, scenarios, hunter));
        }
        let Some((program, _, hunter)) = &self.hunter else { return Ok(()) };
        let total = hunter.hunt(plan, &mut |total| post(Response::Hunted(total.clone())));
        post_find(program, total.find.as_ref(), post)?;
        post(Response::Hunted(total));
        Ok(())
    }

    pub fn handle(&mut self, request: FailureRequest, post: &mut ResponseSink<'_>) -> ToolResult<()> {
        let last = match request {
            FailureRequest::Hunt { program, scenarios, plan } => {
                return self.hunt(program, scenarios, plan, post);
            }
            FailureRequest::RepeatFinds { program, finds } => return repeat_finds(&program, &finds, post),
            FailureRequest::Shrink { programs, run } => {
                let on_progress = &mut |progress| post(Response::Shrunk(progress));
                judge::shrink(&programs, &run, on_progress)?.map(Response::Shrunk)
            }
            FailureRequest::Explain { programs, run } => {
                let judge::ExplainedFailure { report, story } = judge::explain(&programs, &run)?;
                post_in_parts(report, post);
                Some(Response::Story(story))
            }
            FailureRequest::Compare { programs, edited, run } => {
                let judge::ComparedEdit { report, comparison } = judge::compare(&programs, &edited, &run)?;
                post_in_parts(report, post);
                Some(Response::Compared(comparison))
            }
            FailureRequest::Search { program, search, reduces } => {
                let on_progress = &mut |report| post(Response::Searched(report));
                Some(Response::Searched(judge::search_orders(&program, &search, reduces, on_progress)?))
            }
            FailureRequest::Play { program, search, moves } => {
                let next = judge::next_moves(&program, &search, &moves)?;
                post_in_parts(judge::run_plan(&program, &RunPlan::Moves { search, moves })?, post);
                Some(Response::NextMoves(next))
            }
            FailureRequest::Suggest { program, search, moves } => {
                let on_progress = &mut |states| post(Response::Suggested(BreakingMove::NotFound { states }));
                Some(Response::Suggested(judge::suggest_move(&program, &search, &moves, on_progress)?))
            }
        };
        last.into_iter().for_each(post);
        Ok(())
    }
}

fn repeat_finds(program: &TaskProgram, finds: &[HuntRun], post: &mut ResponseSink<'_>) -> ToolResult<()> {
    let mut passed = true;
    if let Some((scenario, seed)) = judge::repeat_finds(program, finds)? {
        let report = judge::run(&program.spec, &program.source, &scenario, seed)?;
        // A broken invariant must not keep a stage from passing.
        passed = report.broken_invariant.is_some() && report.verdict() != trace::RunVerdict::Failed;
        post_in_parts(report, post);
    }
    post(Response::Judged { passed });
    Ok(())
}

/// Runs a find again, because a hunt doesn't locate the program's errors.
fn post_find(program: &TaskProgram, find: Option<&HuntRun>, post: &mut ResponseSink<'_>) -> ToolResult<()> {
    if let Some((scenario, seed)) = find {
        post_in_parts(judge::run(&program.spec, &program.source, scenario, *seed)?, post);
    }
    Ok(())
}
