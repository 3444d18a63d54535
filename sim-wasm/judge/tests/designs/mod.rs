//! Tests shrinking, stories, many seeds and repeated faults in a project. The program and the reference have other
//! leaders, messages, files and variables, and the reference makes far more events.

use judge::SeedRunner;
use worker_api::TaskSpec;
use worker_api::failure::{
    FailingRun, ProgramPair, ReplayVerdict, RunPlan, RunSize, ShrinkProgress, TaskProgram,
};

const QUIET: &str = include_str!("quiet.py");
const CHATTY: &str = include_str!("chatty.py");

/// With this edit, a restarted node has the first value of its log. So the failure needs two writes, a crash and a read.
const FIRST_VALUE: (&str, &str) = ("split()[-1]", "split()[0]");

fn program(source: &str) -> TaskProgram {
    let scenarios = include_str!("scenarios.py").to_owned();
    let spec = TaskSpec { kind: worker_api::TaskKind::Project, scenarios, ..TaskSpec::default() };
    TaskProgram { spec, source: source.to_owned() }
}

fn with_mistake((right, wrong): (&str, &str)) -> ProgramPair {
    assert_eq!(QUIET.matches(right).count(), 1, "{right}");
    ProgramPair { own: program(&QUIET.replace(right, wrong)), reference: program(CHATTY) }
}

fn shrunk(programs: &ProgramPair, scenario: &str, check: &str) -> ShrinkProgress {
    let failing = FailingRun { plan: RunPlan::whole(scenario, 1), check: check.to_owned() };
    judge::shrink(programs, &failing, &mut drop).unwrap().unwrap()
}

#[test]
fn a_failure_of_another_design_is_shrunk_told_and_repeated() {
    let programs = with_mistake(FIRST_VALUE);
    let result = shrunk(&programs, "restarts", "kept");
    assert_eq!(result.size, RunSize { faults: 1, requests: 3, nodes: 3, delays: 0 });
    assert!(result.is_minimal);

    let judge::ExplainedFailure { report, story } = judge::explain(&programs, &result.smallest).unwrap();
    assert_eq!(report.statistics.operations, 3 + 3, "every node still gets the topology");
    assert_eq!(story.suspect, None, "another design is never compared with the reference");
    let texts: Vec<&str> = story.steps.iter().map(|step| step.text.as_str()).collect();
    assert!(texts.contains(&"n1 restarts. It has `store.value` = 1 instead of 2."), "{texts:#?}");
    let restart = story.steps.iter().find(|step| step.summary.starts_with("n1 restarts. It has")).unwrap();
    let excerpt = restart.excerpt(&programs.own.source);
    let shows = |code: &str| excerpt.iter().any(|line| line.text.contains(code));
    assert!(shows("def recover(self)") && !shows("def get("), "{excerpt:#?}");

    let verdict = |source: &str| {
        judge::compare(&programs, &program(source), &result.smallest).unwrap().comparison.verdict
    };
    assert_eq!(verdict(QUIET), ReplayVerdict::PassesNow);
    // This design needs two retries for each request, and the crash must hit its own leader.
    let forgetful = verdict(&format!("{CHATTY}node.start(lambda: disk.write('value', '0'))\n"));
    assert!(matches!(forgetful, ReplayVerdict::StillFails { .. }), "{forgetful:?}");
}

#[test]
fn a_fault_stays_if_the_reference_needs_it_after_its_own_retries() {
    let programs = with_mistake(("[\"n1\"]", "[\"n1\", \"n2\"]"));
    // Without the crash, the first attempt at the write would succeed. For the reference, only the third one would.
    assert_eq!(shrunk(&programs, "silence", "silent").size.faults, 1);
}

#[test]
fn many_seeds_find_a_failure_although_the_reference_makes_more_events() {
    let runner = SeedRunner::new(&with_mistake(FIRST_VALUE)).unwrap();
    assert!(
        (1..=4).any(|seed| runner.run(seed).unwrap().failures.iter().any(|(run, _)| run.check == "kept"))
    );
}

#[test]
fn a_failure_that_needs_its_delays_moves_to_a_seed_that_needs_none() {
    // A read fails if it arrives before the write. If it is sent second, it must overtake the write.
    let programs = with_mistake(("return self.value", "return self.value + 0"));
    let shrink = |seed| {
        let failing = FailingRun { plan: RunPlan::whole("race", seed), check: "ordered".to_owned() };
        Some((seed, judge::shrink(&programs, &failing, &mut drop).unwrap()?))
    };
    let results: Vec<_> = (1..=12).filter_map(shrink).collect();
    let has_moved = |(first, result): &(u64, ShrinkProgress)| matches!(result.smallest.plan, RunPlan::Seeded { seed, .. } if seed != *first);
    assert!(results.iter().any(has_moved), "{results:#?}");
    assert!(results.iter().all(|(_, result)| result.size.delays == 0), "{results:#?}");
}
