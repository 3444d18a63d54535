//! The cluster stays legible at every step of every demo, and at every figure of every task.

use netsplit::playthrough::{drawable_sides, play_sides};
use netsplit::{course, judging, live_run};
use picture::{ArenaSize, ClusterLayout, ClusterState, DowntimeReason, Drawing, SeatPlan};
use std::rc::Rc;
use tracks::demo::{Demo, DemoCard};
use tracks::{CourseSource, RunAddress};

/// Figures of 300, 680 and 1024 px give their cluster these sizes: alone, with a picture, and as a strip.
const SIZES: [(f64, f64); 9] = [
    (300.0, 300.0),
    (300.0, 220.0),
    (300.0, 132.0),
    (680.0, 320.0),
    (340.0, 320.0),
    (204.0, 320.0),
    (1024.0, 560.0),
    (512.0, 560.0),
    (307.0, 560.0),
];
/// A smaller arena is a strip beside a picture, and may leave labels to the menus.
const WHOLE_SIZE_MIN: (f64, f64) = (300.0, 300.0);
/// A larger ring shows its values by colour alone.
const LABELLED_NODES_MAX: usize = 8;
const QUICK_DEMOS: [&str; 5] =
    ["raft-election", "gossip", "retry-storm", "chain-replication", "load-balancer"];

/// The arena avoids an overlap by leaving a text out, so the lack of overlaps alone proves little.
fn missing_labels(state: &ClusterState, cluster: &Drawing) -> Vec<String> {
    let is_labelled = state.nodes().count() <= LABELLED_NODES_MAX;
    let mut problems = Vec::new();
    for process in state.shown() {
        let group = cluster.groups.iter().find(|group| group.key == process.id.0.to_string()).unwrap();
        let label = is_labelled.then_some(process.look.own.label.as_str());
        let name = is_labelled.then_some(process.name.as_str());
        let expected = [name, label, process.status.map(DowntimeReason::word)];
        let missing = expected.into_iter().flatten().filter(|text| !group.texts().contains(text));
        problems.extend(missing.map(|text| format!("The label \"{text}\" of {} is left out.", process.name)));
    }
    problems
}

/// This must run on a judge's thread.
fn problems_of(source: &CourseSource, demo: Demo) -> Vec<String> {
    let demo = Rc::new(demo);
    let mut problems = Vec::new();
    for run in drawable_sides(&play_sides(source, &demo, false).unwrap()) {
        assert!(!run.moments.is_empty(), "{} has no step", demo.card.slug);
        for (step, proof::DrawableMoment { cursor, sentence }) in run.moments.iter().enumerate() {
            let state = run.index.state(&run.trace, cursor.events);
            for (width, height) in SIZES {
                let size = ArenaSize::from_pixels(width, height);
                let cluster = run.draw(step, sentence, size, None).cluster;
                let mut found = cluster.problems();
                if width >= WHOLE_SIZE_MIN.0 && height >= WHOLE_SIZE_MIN.1 {
                    found.extend(missing_labels(&state, &cluster));
                }
                let layout = ClusterLayout::new(&SeatPlan::new(&run.index, &state, size));
                for (position, one) in state.shown().enumerate() {
                    let touching = state
                        .shown()
                        .take(position)
                        .filter(|other| layout.seat(one.id).gap(&layout.seat(other.id)) <= 0.0);
                    found.extend(touching.map(|other| format!("{} touches {}.", one.name, other.name)));
                }
                let place = format!("{}, step {}, at {width}x{height}", demo.card.slug, step + 1);
                problems.extend(found.iter().map(|problem| format!("{place}: {problem}")));
            }
        }
    }
    problems
}

fn check_demos(is_chosen: impl Fn(&Demo) -> bool) {
    let source = course::built_in_course();
    let demos = Vec::from_iter(source.scan_demos().demos.into_iter().filter(is_chosen));
    let problems = judging::in_parallel(&demos, |demo| problems_of(&source, demo.clone())).concat();
    assert!(!demos.is_empty() && problems.is_empty(), "\n{}", problems.join("\n"));
}

#[test]
fn no_label_overlaps_or_is_left_out_in_demos_of_each_layout() {
    check_demos(|demo| QUICK_DEMOS.contains(&demo.card.slug.as_str()));
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn no_label_overlaps_or_is_left_out_in_any_demo() {
    // A puzzle has no steps.
    check_demos(|demo| !demo.card.is_puzzle());
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn no_label_overlaps_or_is_left_out_at_any_figure() {
    let source = course::built_in_course();
    let scan = source.scan();
    let tasks = Vec::from_iter(course::tasks(&scan));
    let problems = judging::in_parallel(&tasks, |task| {
        let queries = task.described_figures().map(|figure| {
            format!("?program={}&scenario={}&seed={}", figure.program(), figure.scenario, figure.seed)
        });
        let problems = std::collections::BTreeSet::from_iter(queries).into_iter().flat_map(|query| {
            let card = DemoCard { slug: format!("{}{query}", task.id), ..DemoCard::default() };
            let address = RunAddress::of_task(&task.id, &query).unwrap();
            problems_of(&source, live_run::derived_demo(task, card, address).unwrap())
        });
        problems.collect::<Vec<_>>()
    });
    assert!(tasks.iter().filter(|task| !task.figures.is_empty()).count() > 200);
    assert!(problems.iter().all(Vec::is_empty), "\n{}", problems.concat().join("\n"));
}
