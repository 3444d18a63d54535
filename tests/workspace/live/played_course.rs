//! Plays each demo and each run that a task shows once, and checks all rules for its drawing on that one play.
//! The neighbouring files have the rules.
//!
//! `NETSPLIT_SAMPLE=10-caches,25-time/lamport-clock` limits the test of tasks to these tracks and tasks.

use super::arenas::illegible_steps;
use super::guesses::{guesses_in, may_guess};
use super::named_rows::hidden_names;
use super::takeover::{failures_of_picture, open};
use super::true_pictures::untruths;
use netsplit::playthrough::{at_once, drawable_sides, play_sides, runs_of, simulator};
use netsplit::verify::looks;
use netsplit::{course, judging, live_run};
use proof::{DemoPlays, LabelledPlay};
use std::collections::BTreeSet;
use std::rc::Rc;
use tracks::demo::{Demo, DemoCard};
use tracks::{CourseSource, ProgramName, RunAddress, ScenarioSeed, Task};

/// These have each layout of the arena, and nodes with ranks.
const QUICK_DEMOS: [&str; 7] = [
    "raft-election",
    "raft-log",
    "two-phase-commit",
    "gossip",
    "retry-storm",
    "chain-replication",
    "load-balancer",
];

fn within(place: &str, problems: Vec<String>) -> Vec<String> {
    problems.iter().map(|problem| format!("{place}: {problem}")).collect()
}

fn problems_of_sides(demo: &Demo, sides: &[LabelledPlay]) -> Vec<String> {
    let drawable = drawable_sides(sides);
    let hidden = if !demo.card.is_game() { hidden_names(&drawable) } else { Vec::new() };
    [illegible_steps(&drawable), guesses_in(sides, &drawable), hidden].concat()
}

/// Also plays the slider and the starter, because a rule of `looks` may apply only there.
fn problems_with_looks(source: &CourseSource, demo: &Rc<Demo>) -> Vec<String> {
    let plays = at_once(DemoPlays::play(&simulator(), demo, &runs_of(source, demo).unwrap(), 1));
    let mut problems = plays.problems();
    let side_count = if demo.cluster().is_some() { 1 } else { plays.of_steps.len() };
    let all = Vec::from_iter(plays.of_steps.into_iter().chain(plays.others));
    problems.extend(looks::demos::warnings(demo, &all).into_iter().map(|warning| warning.message));
    [problems, problems_of_sides(demo, &all[..side_count])].concat()
}

fn check_demos(is_chosen: impl Fn(&Demo) -> bool, checks_looks: bool) {
    let source = course::built_in_course();
    let demos = Vec::from_iter(source.scan_demos().demos.into_iter().filter(is_chosen));
    let problems = judging::in_parallel(&demos, |demo| {
        let demo = Rc::new(demo.clone());
        let problems = if checks_looks && !demo.card.is_game() {
            problems_with_looks(&source, &demo)
        } else {
            problems_of_sides(&demo, &play_sides(&source, &demo, false).unwrap())
        };
        within(&demo.card.slug, problems)
    });
    assert!(!demos.is_empty() && problems.iter().all(Vec::is_empty), "\n{}", problems.concat().join("\n"));
}

#[test]
fn demos_of_each_layout_are_legible_and_need_no_guess() {
    check_demos(|demo| QUICK_DEMOS.contains(&demo.card.slug.as_str()), false);
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn every_demo_is_legible_needs_no_guess_and_uses_its_looks() {
    // A puzzle has no steps and no arena.
    check_demos(|demo| !demo.card.is_puzzle(), true);
}

fn query(program: &ProgramName, ScenarioSeed { scenario, seed }: ScenarioSeed<'_>) -> String {
    format!("?program={program}&scenario={scenario}&seed={seed}")
}

/// Plays a run with the steps that the page derives for it.
fn play_run(task: &Task, query: &str) -> Vec<LabelledPlay> {
    let address = RunAddress::of_task(&task.id, query).unwrap();
    let runs = live_run::open(&task.at_stage(0), &address).unwrap();
    let card = DemoCard { slug: format!("{}{query}", task.id), ..DemoCard::default() };
    let demo = Rc::new(live_run::derived_demo(task, card, address, &runs));
    at_once(proof::play_sides(&simulator(), &demo, &runs))
}

/// The solution's own run is often that of a figure.
fn problems_of_runs(task: &Task, scenarios: &[&str]) -> Vec<String> {
    let figures = BTreeSet::from_iter(task.described_figures().map(|figure| {
        query(&figure.program(), ScenarioSeed { scenario: &figure.scenario, seed: figure.seed })
    }));
    let own_address = RunAddress::of_task(&task.id, "?program=solution").unwrap();
    let own_run = query(&ProgramName::Solution, own_address.scenario_and_seed(task, scenarios));
    let guessing = BTreeSet::from_iter(may_guess(task).then_some(own_run));
    let mut problems = Vec::new();
    for query in figures.union(&guessing) {
        let sides = play_run(task, query);
        let drawable = drawable_sides(&sides);
        if figures.contains(query) {
            problems.extend(within(query, illegible_steps(&drawable)));
        }
        if guessing.contains(query) {
            problems.extend(within(query, guesses_in(&sides, &drawable)));
        }
    }
    problems
}

fn problems_after_actions(task: &Task, first_scenario: &str) -> Vec<String> {
    let program = task.named_program(&ProgramName::Solution).unwrap();
    let viewer = open(&program, task.showcase(&[]).map_or(first_scenario, |run| run.scenario), Some(task));
    let mut problems = untruths(task, &viewer.run);
    if task.picture.is_some() {
        problems.extend(failures_of_picture(viewer));
    }
    problems
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn every_task_is_legible_needs_no_guess_and_keeps_a_true_picture_after_faults() {
    let sample = std::env::var("NETSPLIT_SAMPLE").unwrap_or_else(|_| "all".to_owned());
    let is_chosen = |task: &&Task| sample == "all" || sample.split(',').any(|name| task.id.starts_with(name));
    let scan = course::built_in_course().scan();
    assert_eq!(scan.errors, []);
    assert!(course::tasks(&scan).filter(|task| !task.figures.is_empty()).count() > 200);
    assert!(course::tasks(&scan).any(may_guess));
    let tasks = Vec::from_iter(course::tasks(&scan).filter(is_chosen));
    let problems = judging::in_parallel(&tasks, |task| {
        let scenarios = judge::list(&task.spec()).unwrap();
        let names = Vec::from_iter(scenarios.iter().map(|scenario| scenario.name.as_str()));
        within(&task.id, [problems_of_runs(task, &names), problems_after_actions(task, names[0])].concat())
    });
    assert!(!tasks.is_empty() && problems.iter().all(Vec::is_empty), "\n{}", problems.concat().join("\n"));
}
