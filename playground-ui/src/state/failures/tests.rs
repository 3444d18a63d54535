//! Tests the order in which the tools take results, and that they ignore jobs which they have replaced.

use super::*;
use protocol::failure::{RunSize, SeedResult, ShrinkProgress};
use trace::PartSelection;

fn config() -> RunConfig {
    RunConfig::new("x = 1", 1)
}

fn failing(seed: u64) -> FailingRun {
    FailingRun { plan: RunPlan::whole("lossy", seed), check: "kept".to_owned() }
}

fn response(response: Response) -> JobUpdate {
    JobUpdate::Response(Box::new(response))
}

fn finish_seed(tools: &mut FailureTools, job: u32, position: u32, fails: bool) {
    let failures = Vec::from_iter(fails.then(|| (failing(position.into()), String::new())));
    let update = response(Response::SeedTried(SeedResult { runs: 2, failures }));
    tools.apply(FailureAction::SweepUpdate(job, position, 1_000.0, update));
}

fn story(tools: &FailureTools) -> &StoryState {
    let Some(FailureFocus::Story(story)) = &tools.focus else { panic!("no story is open") };
    story
}

#[test]
fn seeds_are_merged_in_order_and_the_first_failure_is_kept() {
    let mut tools = FailureTools::default();
    tools.apply(FailureAction::StartSweep(config()));
    for (position, fails) in [(2, true), (0, false)] {
        finish_seed(&mut tools, 1, position, fails);
    }
    assert_eq!(tools.sweep.as_ref().map(|sweep| (sweep.done, sweep.failures.len())), Some((1, 0)));
    (1..10)
        .filter(|position| *position != 2)
        .for_each(|position| finish_seed(&mut tools, 1, position, position == 1));
    let sweep = tools.sweep.unwrap();
    assert_eq!((sweep.runs, &sweep.failures[0].run, sweep.failures[0].count), (20, &failing(1), 2));
    assert_eq!(sweep.seconds_left(), Some(99));
}

#[test]
fn a_stopped_or_replaced_sweep_takes_no_more_results() {
    let mut tools = FailureTools::default();
    tools.apply(FailureAction::StartSweep(config()));
    tools.apply(FailureAction::StartSweep(config()));
    finish_seed(&mut tools, 1, 0, true);
    tools.apply(FailureAction::StopSweep);
    finish_seed(&mut tools, 2, 0, true);
    assert_eq!(tools.sweep.map(|sweep| (sweep.done, sweep.is_running)), Some((0, false)));
}

#[test]
fn stopping_explains_the_smallest_run_so_far() {
    let mut tools = FailureTools::default();
    tools.apply(FailureAction::Explain(config(), failing(1)));
    let plan =
        RunPlan::Seeded { scenario: "lossy".to_owned(), seed: 1, parts: PartSelection::Only(Vec::new()) };
    let (smallest, size) = (FailingRun { plan, ..failing(1) }, RunSize::default());
    let progress =
        ShrinkProgress { smallest: smallest.clone(), original_size: size, size, runs: 2, is_minimal: false };
    tools.apply(FailureAction::FocusUpdate(1, response(Response::Shrunk(progress))));
    tools.apply(FailureAction::Story(StoryAction::StopShrinking));
    tools.apply(FailureAction::FocusUpdate(1, JobUpdate::Finished(JobOutcome::Cancelled)));
    assert_eq!(
        (&story(&tools).phase, &*story(&tools).run, &story(&tools).problem),
        (&StoryPhase::Explaining, &smallest, &None)
    );
}

#[test]
fn a_link_brings_its_program_and_a_damaged_one_is_reported() {
    let (text, has_program) = StoryState::explaining(config(), failing(7)).link().unwrap();
    let (mut tools, other) = (FailureTools::default(), RunConfig { program: "y = 2".into(), ..config() });
    tools.apply(FailureAction::OpenLink(other.clone(), text.clone()));
    assert_eq!((has_program, &story(&tools).config, &*story(&tools).run), (true, &config(), &failing(7)));
    tools.apply(FailureAction::OpenLink(other, text[..text.len() - 3].to_owned()));
    assert_eq!(tools.focus, Some(FailureFocus::BadLink(LinkError::Malformed)));
}
