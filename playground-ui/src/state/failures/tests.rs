//! Tests that the tools open links, and ignore jobs which they have replaced.

use super::*;
use trace::PartSelection;
use worker_api::failure::{RunSize, ShrinkProgress};

fn config() -> RunConfig {
    RunConfig::new("x = 1", 1)
}

fn failing(seed: u64) -> FailingRun {
    FailingRun { plan: RunPlan::whole("lossy", seed), check: "kept".to_owned() }
}

fn response(response: Response) -> JobUpdate {
    JobUpdate::Response(Box::new(response))
}

fn story(tools: &FailureTools) -> &StoryState {
    let Some(FailureFocus::Story(story)) = &tools.focus else { panic!("no story is open") };
    story
}

#[test]
fn stopping_explains_the_smallest_run_so_far() {
    let mut tools = FailureTools::default();
    tools.apply(FailureAction::Explain(config(), failing(1)));
    let plan =
        RunPlan::Seeded { scenario: "lossy".to_owned(), seed: 1, parts: PartSelection::Only(Vec::new()) };
    let smallest = FailingRun { plan, ..failing(1) };
    let size = RunSize::default();
    let progress = ShrinkProgress {
        smallest: smallest.clone(),
        original_size: size,
        size,
        runs: 2,
        is_minimal: false,
        may_name_omitted_parts: false,
    };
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
    let StoryLink { text, has_program } = StoryState::explaining(config(), failing(7)).link().unwrap();
    let mut tools = FailureTools::default();
    let other = RunConfig { program: "y = 2".into(), ..config() };
    tools.apply(FailureAction::OpenLink(other.clone(), text.clone()));
    assert_eq!((has_program, &story(&tools).config, &*story(&tools).run), (true, &config(), &failing(7)));
    tools.apply(FailureAction::OpenLink(other, text[..text.len() - 3].to_owned()));
    assert_eq!(tools.focus, Some(FailureFocus::BadLink(LinkError::Malformed)));
}
