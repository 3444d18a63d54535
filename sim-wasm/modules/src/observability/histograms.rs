//! Cumulative latency histograms, and the linear interpolation of Prometheus's `histogram_quantile`.

use super::{amount, float, number};
use crate::kit::{Message, list};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

/// The inclusive upper bounds. One more bucket has no bound.
const BOUNDS_MS: [i64; 11] = [5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000];

type BucketCounts = [i64; BOUNDS_MS.len() + 1];

#[derive(Debug, Clone, Default)]
pub struct LatencyHistograms {
    own: BucketCounts,
    collected: BTreeMap<ProcessId, BucketCounts>,
    /// The sum of all nodes' increases in the latest collection.
    recent: BucketCounts,
}

impl LatencyHistograms {
    pub fn observe(&mut self, latencies: &[Value]) {
        for ms in latencies.iter().filter_map(|ms| number(Some(ms))) {
            let first = BOUNDS_MS.iter().filter(|bound| float(**bound) < ms).count();
            self.own.iter_mut().skip(first).for_each(|count| *count += 1);
        }
    }

    pub fn counts(&self) -> Value {
        list(self.own.map(Value::Int))
    }

    pub fn begin_collection(&mut self) {
        self.recent = BucketCounts::default();
    }

    pub fn add(&mut self, response: &Message<'_>) {
        let new: BucketCounts = std::array::from_fn(|i| amount(response.list("counts").get(i)));
        let old = self.collected.insert(response.from, new).unwrap_or_default();
        let growth: BucketCounts = std::array::from_fn(|i| new[i] - old[i]);
        // Without a restart, the growth is a cumulative histogram too.
        let restarted = growth[0] < 0 || !growth.is_sorted();
        for (sum, count) in self.recent.iter_mut().zip(if restarted { new } else { growth }) {
            *sum = sum.saturating_add(count);
        }
    }

    pub fn quantile(&self, q: f64) -> Option<f64> {
        let rank = q * float(*self.recent.last().filter(|total| **total > 0)?);
        let mut lower = 0;
        let mut below = 0;
        for (upper, count) in BOUNDS_MS.into_iter().zip(self.recent) {
            if float(count) >= rank {
                return Some(
                    float(lower) + float(upper - lower) * (rank - float(below)) / float(count - below),
                );
            }
            lower = upper;
            below = count;
        }
        Some(float(lower))
    }
}
