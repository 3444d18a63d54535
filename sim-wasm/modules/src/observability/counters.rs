//! Scraped counters. `increase` and `rate` correct for resets as Prometheus does, but don't extrapolate.

use super::{amount, float, float_or_null};
use crate::kit::bodies::int;
use crate::kit::{Message, NodeContext};
use std::collections::VecDeque;
use trace::{ProcessId, Value};

const LOOKBACK_MS: i64 = 5000;
const SAMPLES_MAX: usize = 3600;

#[derive(Debug, Clone)]
struct CounterSample {
    at: i64,
    value: i64,
}

/// Each target with its samples, the oldest first.
#[derive(Debug, Clone, Default)]
pub struct ScrapedCounters(Vec<(ProcessId, VecDeque<CounterSample>)>);

impl ScrapedCounters {
    fn samples(&mut self, target: ProcessId) -> Option<&mut VecDeque<CounterSample>> {
        self.0.iter_mut().find(|(known, _)| *known == target).map(|(_, samples)| samples)
    }

    pub fn add_target(&mut self, target: ProcessId) {
        if self.samples(target).is_none() {
            self.0.push((target, VecDeque::new()));
        }
    }

    pub fn scrape(&self, context: &mut NodeContext<'_, '_>) {
        for (target, _) in &self.0 {
            context.send(*target, "scrape", [("at", Value::Int(context.now_ms().cast_signed()))]);
        }
    }

    pub fn store(&mut self, sample: &Message<'_>) {
        let Some(samples) = self.samples(sample.from) else { return };
        let at = amount(sample.get("at"));
        if samples.back().is_none_or(|newest| at > newest.at) {
            samples.push_back(CounterSample { at, value: amount(sample.get("value")) });
        }
        if samples.len() > SAMPLES_MAX {
            samples.pop_front();
        }
    }

    pub fn query(&mut self, query: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<Value> {
        let samples = self.samples(context.lookup(query.text("target")?)?)?;
        let function = query.text("function")?;
        let end = amount(query.get("at"));
        let window_ms = if function == "latest" { LOOKBACK_MS } else { amount(query.get("window_ms")) };
        let window: Vec<_> =
            samples.iter().filter(|sample| end - window_ms < sample.at && sample.at <= end).collect();
        let step = |old: i64, new: i64| if new < old { new } else { new - old };
        let increase = window.windows(2).map(|pair| step(pair[0].value, pair[1].value)).sum();
        match (function, window.as_slice()) {
            ("count_over_time", _) => Some(int(window.len())),
            ("latest", [.., last]) => Some(Value::Int(last.value)),
            ("increase", [_, _, ..]) => Some(Value::Int(increase)),
            ("rate", [first, .., last]) => {
                Some(float_or_null(Some(float(increase) * 1000.0 / float(last.at - first.at))))
            }
            _ => None,
        }
    }
}
