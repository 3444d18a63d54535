//! The table `[slider]`, and the slider with a step. Each of its positions plays that step on a new cluster, so it can't
//! make the text or the answer of a guided step untrue. `live_slider` has the other kind.
//!
//! In a session's record, the positions are numbered after the guided steps, and all steps before the chosen one
//! are empty. So links and undo restore the slider too.

use super::action::resolve_step;
use super::facts::DemoFacts;
use super::placeholders::fill_one;
use super::scope::DemoScope;
use super::{Demo, DemoAction, DemoButton, DemoStep, LiveSlider};
use serde::{Deserialize, Serialize};
use toml::Spanned;
use toml::de::{DeInteger, DeValue};
use worker_api::live::{LiveSetup, Place, SessionRecord, StepStart};

const PLACEHOLDER: &str = "{value}";
/// The other fields of a slider and its step hold only text.
const FIELDS_WITH_NUMBERS: [&str; 6] = ["do", "until", "for_ms", "within_ms", "scene", "scene_until"];
const POSITIONS_MAX: usize = 20;
pub const VALUES_RULE: &str = "the table [slider] needs `values`: a list of 2 to 20 whole numbers";

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SliderPosition {
    /// The name of the quantity.
    pub label: String,
    /// The value as the page shows it, with its unit.
    pub shows: String,
    /// The guided step that explains the quantity, from 1. The steps before it have no slider.
    pub from_step: usize,
    pub step: DemoStep,
}

/// The table `[slider]`, with one of its values filled in.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SliderTable {
    label: String,
    shows: String,
    #[serde(default)]
    from_step: usize,
    pub step: Option<DemoStep>,
    #[serde(rename = "do")]
    pub actions: Option<Vec<DemoAction>>,
}

impl SliderTable {
    /// Returns `None` unless the slider has a step.
    pub fn into_position(self) -> Option<SliderPosition> {
        let Self { label, shows, from_step, step, .. } = self;
        Some(SliderPosition { label, shows, from_step, step: step? })
    }

    /// Returns `None` unless the slider has `do`.
    pub fn live_slider(tables: &[Self]) -> Option<LiveSlider> {
        let Self { label, from_step, .. } = tables.first()?;
        let position =
            |table: &Self| Some(DemoButton { label: table.shows.clone(), actions: table.actions.clone()? });
        let positions = tables.iter().map(position).collect::<Option<_>>()?;
        Some(LiveSlider { label: label.clone(), from_step: *from_step, positions })
    }
}

impl Demo {
    /// Returns the guided steps, followed by those of the slider.
    pub fn all_steps(&self) -> impl Iterator<Item = &DemoStep> {
        self.steps.iter().chain(self.slider.iter().map(|position| &position.step))
    }

    /// Returns the record of the run for a position of the slider, if there is such a position.
    #[must_use]
    pub fn slider_record(&self, setup: LiveSetup, position: usize) -> Option<SessionRecord> {
        let step = &self.slider.get(position)?.step;
        let place = Place::default();
        let processes = setup.processes();
        let facts = DemoFacts::default();
        let mut scope = DemoScope { processes: &processes, facts: &facts, names: Vec::new() };
        scope.define(&self.names);
        scope.define(&step.remember);
        let actions = resolve_step(step, &scope, place).actions;
        let mut steps = vec![StepStart { place, actions: 0..0 }; self.steps.len() + position];
        steps.push(StepStart { place, actions: 0..actions.len() });
        Some(SessionRecord { start: setup.into(), actions, steps })
    }

    /// Returns the position of the slider whose run a record holds.
    #[must_use]
    pub fn slider_position(&self, record: &SessionRecord) -> Option<usize> {
        let position = record.steps.len().checked_sub(self.steps.len() + 1)?;
        (position < self.slider.len()).then_some(position)
    }
}

/// Replaces the table `[slider]` by a list with one copy per value. Returns `None` if it breaks [`VALUES_RULE`].
pub fn expand(slider: &mut Spanned<DeValue<'_>>) -> Option<()> {
    let DeValue::Table(table) = slider.get_mut() else { return None };
    let values = table.remove("values")?.into_inner();
    let values = values.as_array().filter(|values| (2..=POSITIONS_MAX).contains(&values.len()))?;
    let copies = values.iter().map(|value| {
        let mut copy = slider.clone();
        substitute(copy.get_mut(), value.get_ref().as_integer()?, false);
        Some(copy)
    });
    *slider.get_mut() = DeValue::Array(copies.collect::<Option<_>>()?);
    Some(())
}

fn substitute<'a>(field: &mut DeValue<'a>, value: &DeInteger<'a>, takes_numbers: bool) {
    match field {
        DeValue::String(text) if takes_numbers && text == PLACEHOLDER => {
            *field = DeValue::Integer(value.clone())
        }
        DeValue::String(text) => *text = fill_one(text, "value", &value.to_string()).into(),
        DeValue::Array(items) => {
            items.iter_mut().for_each(|item| substitute(item.get_mut(), value, takes_numbers))
        }
        DeValue::Table(table) => {
            for (key, item) in table.iter_mut() {
                let has_numbers = FIELDS_WITH_NUMBERS.contains(&key.get_ref().as_ref());
                substitute(item.get_mut(), value, takes_numbers || has_numbers);
            }
        }
        _ => {}
    }
}
