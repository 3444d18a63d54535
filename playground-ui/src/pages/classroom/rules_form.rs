//! The fields in which a teacher chooses the seeds and the hunt.
//!
//! Architecture Invariant: the page grades only by the rules that these fields show.

use super::grader::GradingRules;
use crate::components::form::{FormValues, checkbox, number_field};
use crate::strings::classroom::grade as texts;
use gloo::timers::callback::Timeout;
use grading::SEEDS_MAX;
use std::ops::RangeInclusive;
use worker_api::{FIRST_SEED, SEEDS_PER_RUN};
use yew::prelude::*;

const FIRST_SEEDS: RangeInclusive<i64> = 0..=u32::MAX as i64;
const SEED_COUNTS: RangeInclusive<i64> = 1..=SEEDS_MAX as i64;
/// Grading starts a worker per core, so it waits for this pause in the typing.
const PAUSE_MS: u32 = 400;

pub struct RulesForm {
    pub form: Html,
    /// This is `None` while a field is invalid, or has just changed.
    pub rules: Option<GradingRules>,
}

#[hook]
pub fn use_rules_form(demands_hunt: bool) -> RulesForm {
    let initial = GradingRules { seed: FIRST_SEED, seeds: SEEDS_PER_RUN, hunts: demands_hunt };
    let typed = use_state_eq(|| Ok(initial));
    let applied = use_state_eq(|| initial);
    let node = use_node_ref();
    let oninput = use_callback((typed.setter(), node.clone()), |_: InputEvent, (typed, node)| {
        typed.set(read(&FormValues::read_unchecked(node).expect("the event comes from this form")));
    });
    let valid = typed.as_ref().ok().copied();
    let apply = applied.setter();
    use_effect_with(valid, move |valid| {
        let timer = valid.map(|rules| Timeout::new(PAUSE_MS, move || apply.set(rules)));
        move || drop(timer)
    });
    let form = html! {
        <>
            <form ref={node} class="field-row" {oninput}>
                { number_field(texts::SEED, FIRST_SEED as i64, FIRST_SEEDS) }
                { number_field(texts::SEEDS, SEEDS_PER_RUN.into(), SEED_COUNTS) }
                <small class="quiet">{ texts::SEED_ADVICE }</small>
                { checkbox(texts::HUNT, demands_hunt) }
            </form>
            if let Err(problem) = &*typed { <p class="form-error" role="alert" data-test="rules-error">{ problem }</p> }
        </>
    };
    RulesForm { form, rules: valid.filter(|rules| *rules == *applied) }
}

fn read(values: &FormValues) -> Result<GradingRules, String> {
    let number = |label: &str, range: RangeInclusive<i64>| {
        let typed = values.text(label).and_then(|text| text.parse::<f64>().ok());
        let whole = typed.filter(|number| number.fract() == 0.0).map(|number| number as i64);
        whole.filter(|number| range.contains(number)).ok_or_else(|| texts::out_of_range(label, &range))
    };
    Ok(GradingRules {
        seed: number(texts::SEED, FIRST_SEEDS)? as u64,
        seeds: number(texts::SEEDS, SEED_COUNTS)? as u32,
        hunts: values.text(texts::HUNT).is_some(),
    })
}
