//! Chooses the runs of a demo that must work: its steps with each program, the positions of its slider, and its rows of pictures.

use crate::{AddressedRun, ChallengeProof, Playthrough, PuzzleProof, Simulator, with_starter};
use std::rc::Rc;
use tracks::demo::Demo;
use worker_api::live::LiveSetup;

pub struct LabelledPlay {
    /// Such as "the module", or the name of a side's program.
    pub label: String,
    pub played: Playthrough,
}
#[derive(Default)]
pub struct DemoPlays {
    pub of_steps: Vec<LabelledPlay>,
    /// These are the runs of the slider and of the rows of pictures.
    pub others: Vec<LabelledPlay>,
    unwritten_texts: Vec<String>,
}

/// Returns everything for which `netsplit verify` refuses a demo's file. `runs` are those that the demo names, if any.
pub async fn problems(simulator: &Simulator<'static>, demo: &Rc<Demo>, runs: &[AddressedRun]) -> Vec<String> {
    if let Some(challenge) = demo.challenge() {
        return ChallengeProof::play(simulator, &challenge).await.problems();
    }
    match PuzzleProof::new(Rc::clone(simulator), demo) {
        Some(puzzle) => Vec::from_iter(puzzle.prove().await.err()),
        None => DemoPlays::play(simulator, demo, runs, 1).await.problems(),
    }
}

/// Plays the steps once for each of these runs. Each side has the name of its program.
pub async fn play_sides(
    simulator: &Simulator<'static>,
    demo: &Rc<Demo>,
    runs: &[AddressedRun],
) -> Vec<LabelledPlay> {
    let mut sides = Vec::<LabelledPlay>::new();
    for run in runs {
        let follower = sides.first().map(|first| Rc::new(first.played.as_follower(demo)));
        let played = Playthrough::play_run(simulator, follower.as_ref().unwrap_or(demo), run).await;
        sides.push(LabelledPlay { label: run.program.to_string(), played });
    }
    sides
}

impl DemoPlays {
    /// A demo of a cluster is played with this many `seeds`, and any other one with its `runs`.
    pub async fn play(
        simulator: &Simulator<'static>,
        demo: &Rc<Demo>,
        runs: &[AddressedRun],
        seeds: u32,
    ) -> Self {
        let mut plays = Self { unwritten_texts: demo.unwritten_texts(), ..Self::default() };
        let Some(original) = demo.cluster() else {
            plays.of_steps = play_sides(simulator, demo, runs).await;
            let first = &mut plays.of_steps.first_mut().expect("an address names a program").played;
            first.problems.extend(first.unknown_names(demo));
            return plays;
        };
        for SetupVariant { label, setup } in variants(demo, original, seeds) {
            plays.slide(simulator, demo, &label, &setup).await;
            let played = Playthrough::play(simulator, demo, setup).await;
            plays.of_steps.push(LabelledPlay { label, played });
        }
        for picture in &demo.pictures {
            let demo = Rc::new(demo.for_picture(picture));
            let setup = demo.cluster().expect("only a cluster has pictures").clone();
            let mut played = Playthrough::play(simulator, &demo, setup).await;
            // The frames are no steps of the demo.
            played.marks.clear();
            plays.others.push(LabelledPlay { label: format!("the picture {:?}", picture.title), played });
        }
        plays
    }

    pub fn all(&self) -> impl Iterator<Item = &LabelledPlay> {
        self.of_steps.iter().chain(&self.others)
    }

    #[must_use]
    pub fn problems(&self) -> Vec<String> {
        let mut problems = self.unwritten_texts.clone();
        for LabelledPlay { label, played } in self.all() {
            problems.extend(played.problems.iter().map(|problem| format!("With {label}: {problem}")));
        }
        problems
    }

    /// Plays every position of the slider with the demo's own setup, and only its ends with another one.
    async fn slide(
        &mut self,
        simulator: &Simulator<'static>,
        demo: &Rc<Demo>,
        label: &str,
        setup: &LiveSetup,
    ) {
        let count = demo.slider.len();
        let is_played = |position: &usize| Some(setup) == demo.cluster() || [0, count - 1].contains(position);
        for position in (0..count).filter(is_played) {
            let label = format!("{label} and the slider at {}", demo.slider[position].shows);
            let played = Playthrough::slide(simulator, demo, setup.clone(), position).await;
            self.others.push(LabelledPlay { label, played });
        }
    }
}

struct SetupVariant {
    label: String,
    setup: LiveSetup,
}

fn variants(demo: &Demo, original: &LiveSetup, seeds: u32) -> Vec<SetupVariant> {
    let code = if demo.own_program().is_some() { "the program" } else { "the module" };
    let mut variants = vec![SetupVariant { label: code.to_owned(), setup: original.clone() }];
    // Fixed moments fit only one run.
    if !demo.has_fixed_moments() {
        if demo.own_program().is_none() && !demo.editable.is_empty() {
            for (nodes, count) in [("all nodes", usize::MAX), ("the first node", 1)] {
                let setup = with_starter(demo, original, count);
                variants.push(SetupVariant { label: format!("the starter on {nodes}"), setup });
            }
        }
        let other_seeds = (1..seeds).map(|offset| original.seed.wrapping_add(offset.into()));
        variants.extend(other_seeds.map(|seed| SetupVariant {
            label: format!("seed {seed}"),
            setup: LiveSetup { seed, ..original.clone() },
        }));
    }
    variants
}
