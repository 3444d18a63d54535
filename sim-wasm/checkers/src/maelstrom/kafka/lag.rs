//! Measures the real-time lag of polls behind the log.

use super::operations::{KafkaOps, KeyIndex};
use crate::fast_map::FastMap;
use crate::values::int_value;
use trace::{Time, Value};

/// The times at which the highest known offset of a key increased. Both times and offsets ascend.
type HighWatermarks = Vec<HighWatermark>;

struct HighWatermark {
    since: Time,
    offset: i64,
}

/// Returns the poll with the largest lag. The lag is how long before its call an offset was known that the
/// poll neither returned nor had already consumed.
pub(super) fn worst(ops: &KafkaOps<'_>) -> Value {
    let watermarks = high_watermarks(ops);
    let mut worst: Option<(Time, usize, KeyIndex)> = None;
    for (index, op) in ops.all.iter().enumerate().filter(|(_, op)| op.operation.is_ok()) {
        let consumed = op.start_offsets.iter().flatten().map(|(key, from)| (*key, from.saturating_sub(1)));
        let polled = op.polled.iter().filter_map(|(key, entries)| Some((*key, entries.iter().max()?.0)));
        let mut reached: FastMap<KeyIndex, i64> = FastMap::default();
        for (key, offset) in consumed.chain(polled) {
            let highest = reached.entry(key).or_insert(offset);
            *highest = offset.max(*highest);
        }
        for (key, offset) in reached {
            let Some(watermarks) = watermarks.get(&key) else { continue };
            let beyond = watermarks.partition_point(|watermark| watermark.offset <= offset);
            let Some(HighWatermark { since, .. }) = watermarks.get(beyond) else { continue };
            let lag = op.operation.called_at - *since;
            if worst.is_none_or(|(worst, ..)| worst < lag) {
                worst = Some((lag, index, key));
            }
        }
    }
    let Some((lag, index, key)) = worst.filter(|(lag, ..)| *lag > Time::ZERO) else { return Value::Null };
    let op = &ops.all[index];
    Value::map([
        ("time", int_value(op.operation.called_at.as_ms())),
        ("process", Value::text(ops.client(op))),
        ("key", Value::text(ops.key_name(key))),
        ("lag", int_value(lag.as_ms())),
    ])
}

fn high_watermarks(ops: &KafkaOps<'_>) -> FastMap<KeyIndex, HighWatermarks> {
    let mut observations: Vec<(Time, KeyIndex, i64)> = Vec::new();
    for op in ops.all.iter().filter(|op| op.operation.is_ok()) {
        let at = op.operation.returned_at.unwrap_or(op.operation.called_at);
        let sent = op.sends.iter().filter_map(|sent| Some((sent.key, sent.offset?)));
        let polled = op.polled.iter().flat_map(|(key, entries)| entries.iter().map(|entry| (*key, entry.0)));
        observations.extend(sent.chain(polled).map(|(key, offset)| (at, key, offset)));
    }
    observations.sort_unstable();
    let mut watermarks: FastMap<KeyIndex, HighWatermarks> = FastMap::default();
    for (at, key, offset) in observations {
        let watermarks = watermarks.entry(key).or_default();
        if watermarks.last().is_none_or(|watermark| watermark.offset < offset) {
            watermarks.push(HighWatermark { since: at, offset });
        }
    }
    watermarks
}
