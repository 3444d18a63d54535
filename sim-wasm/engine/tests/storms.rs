//! The choices of a run, recorded, written down, read again and replayed, make the same bytes; and a choice
//! that is missing or another one is noticed.

mod support;

use engine::{Choice, Chooser, Random, RecordedChoices, Replay};
use support::dice::Dice;
use support::plan::ScenarioPlan;
use support::run::{PlanRun, run_plan, run_plan_with};

/// Random runs.
const RUNS: u64 = 1_000;

/// The seed that stands in for what nobody recorded; never the run's own.
const fn fallback_seed(seed: u64) -> u64 {
    !seed
}

fn record(seed: u64, choices: &[Choice]) -> RecordedChoices {
    RecordedChoices { seed: fallback_seed(seed), choices: choices.to_vec() }
}

fn replay(plan: &ScenarioPlan, chooser: impl Chooser + Clone + 'static) -> PlanRun {
    run_plan_with(plan, chooser)
}

#[test]
fn serialized_choices_reproduce_the_trace() {
    let mut total = 0;
    for seed in 0..RUNS {
        let plan = ScenarioPlan::random(seed);
        let result = run_plan(&plan);
        let recorded = record(seed, &result.choices);
        let text = serde_json::to_string(&recorded).expect("a storm is plain data");
        let bytes = postcard::to_allocvec(&recorded).expect("as above");
        let from_text: RecordedChoices = serde_json::from_str(&text).expect("it was written just now");
        let from_bytes: RecordedChoices = postcard::from_bytes(&bytes).expect("as above");
        assert_eq!((&from_text, &from_bytes), (&recorded, &recorded), "seed {seed}");
        let replayed = replay(&plan, from_text.chooser());
        assert_eq!(
            (replayed.digest, &replayed.choices),
            (result.digest, &result.choices),
            "seed {seed}: as text"
        );
        let replayed = replay(&plan, from_bytes.chooser());
        assert_eq!(
            (replayed.digest, &replayed.choices),
            (result.digest, &result.choices),
            "seed {seed}: as bytes"
        );
        total += result.choices.len();
    }
    assert!(total > RUNS as usize * 20, "{total} choices in {RUNS} runs");
}

/// In how many runs, of those in which it makes another choice, a damaged list makes another run. Not in
/// all: what is chosen for a copy that a cut stops later is never seen.
fn count_detected(mutate: impl Fn(&mut Vec<Choice>, usize, Random) -> bool) -> (u32, u32) {
    let (mut detected, mut tried) = (0, 0);
    for seed in 0..RUNS {
        let plan = ScenarioPlan::random(seed);
        let result = run_plan(&plan);
        let mut choices = result.choices.clone();
        let candidates: Vec<usize> = (0..choices.len()).filter(|at| choices[*at].options > 1).collect();
        if candidates.is_empty() {
            continue;
        }
        let at = *Dice::new(seed).pick(&candidates);
        let fallback = Random { seed: fallback_seed(seed) };
        if !mutate(&mut choices, at, fallback) {
            continue;
        }
        let replayed = replay(&plan, Replay::new(&choices, fallback));
        tried += 1;
        detected += u32::from(replayed.digest != result.digest);
    }
    (detected, tried)
}

#[test]
fn a_missing_choice_changes_the_trace() {
    let (detected, tried) = count_detected(|choices, at, mut fallback| {
        let Choice { draw, options, chosen } = choices.remove(at);
        fallback.choose(draw, options) != chosen
    });
    assert!(tried > 700 && detected > tried * 3 / 4, "{detected} of {tried}");
}

#[test]
fn a_different_choice_changes_the_trace() {
    let (detected, tried) = count_detected(|choices, at, _| {
        let choice = &mut choices[at];
        // Half of the options away.
        let half = choice.options.div_ceil(2);
        choice.chosen = if choice.chosen < choice.options - half {
            choice.chosen + half
        } else {
            choice.chosen - (choice.options - half)
        };
        true
    });
    assert!(tried > 900 && detected > tried * 3 / 4, "{detected} of {tried}");
}
