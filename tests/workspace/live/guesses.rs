//! Our own demos and tasks say what their roles and messages mean, so the arena guesses nothing from their words.

use netsplit::playthrough::{drawable_sides, play_sides};
use netsplit::{course, judging, live_run};
use picture::guesses;
use std::collections::BTreeSet;
use std::rc::Rc;
use trace::{CurrentViews, Look, LookRule, Looks, Value};
use tracks::demo::{Demo, DemoCard};
use tracks::{CourseSource, RunAddress, Task};

const QUICK_DEMOS: [&str; 3] = ["raft-election", "raft-log", "two-phase-commit"];

fn node_guess(looks: &Looks, view: &Value) -> Option<String> {
    let rank = guesses::rank(view).filter(|_| LookRule::rank_of(&looks.nodes, view).is_none());
    let has_rules = looks.nodes.iter().any(LookRule::gives_look);
    let term = guesses::node_look(view, None).filter(|_| !has_rules);
    rank.map(|rank| format!("the rank {rank:?}")).or(term.map(|_| "a node's term".to_owned()))
}

fn message_guess(looks: &Looks, body: &Value, has_numbers: bool) -> Option<String> {
    let word = guesses::message_word(body).filter(|_| LookRule::word_of(&looks.messages, body).is_none());
    let is_open = has_numbers && Look::by_rules(&looks.messages, body).is_none();
    let term = guesses::message_color(body).filter(|_| is_open);
    word.or(term.map(|_| "a message's term")).map(str::to_owned)
}

/// This must run on a judge's thread.
fn guesses_in(source: &CourseSource, demo: Demo) -> Vec<String> {
    let demo = Rc::new(demo);
    let mut found = BTreeSet::new();
    let sides = play_sides(source, &demo, false).unwrap();
    for (proof::LabelledPlay { played, .. }, drawable) in sides.iter().zip(drawable_sides(&sides)) {
        let index = drawable.index;
        let looks = &index.cast().looks;
        let mut views = CurrentViews::default();
        for change in &played.run().views {
            views.apply(change);
            found.extend(views.get(change.process).and_then(|view| node_guess(looks, view)));
        }
        let has_numbers = index.palette().has_numbers();
        let bodies = picture::rule_subjects(&played.run().trace.events);
        found.extend(bodies.filter_map(|body| message_guess(looks, &body, has_numbers)));
    }
    found.iter().map(|guess| format!("{} leaves {guess} to a guess", demo.card.slug)).collect()
}

fn check_demos(is_chosen: impl Fn(&Demo) -> bool) {
    let source = course::built_in_course();
    let demos = Vec::from_iter(source.scan_demos().demos.into_iter().filter(is_chosen));
    let found = judging::in_parallel(&demos, |demo| guesses_in(&source, demo.clone())).concat();
    assert!(!demos.is_empty() && found.is_empty(), "\n{}", found.join("\n"));
}

#[test]
fn our_demos_with_ranks_need_no_guess() {
    check_demos(|demo| QUICK_DEMOS.contains(&demo.card.slug.as_str()));
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn none_of_our_demos_needs_a_guess() {
    // A puzzle has no arena.
    check_demos(|demo| !demo.card.is_puzzle());
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn none_of_our_tasks_needs_a_guess() {
    let source = course::built_in_course();
    let scan = source.scan();
    // A project's variables are the learner's own, and every guess begins with one of these fields.
    let may_guess = |task: &&Task| {
        let mut texts = task.given.iter().map(|file| &file.text).chain([&task.solution]);
        task.project.is_none() && texts.any(|text| text.contains("role") || text.contains("\"term\""))
    };
    let tasks = Vec::from_iter(course::tasks(&scan).filter(may_guess));
    let found = judging::in_parallel(&tasks, |task| {
        let card = DemoCard { slug: task.id.clone(), ..DemoCard::default() };
        let address = RunAddress::of_task(&task.id, "?program=solution").unwrap();
        guesses_in(&source, live_run::derived_demo(task, card, address).unwrap())
    });
    assert!(!tasks.is_empty() && found.iter().all(Vec::is_empty), "\n{}", found.concat().join("\n"));
}
