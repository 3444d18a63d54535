//! Records the results of a node's disk and socket calls. Faults affect these results, so the inputs alone
//! don't determine them. A replay returns the recorded results instead of doing the I/O.

use crate::interpreter::{HostResponse, HostResult};
use crate::values::data_of;
use monty_types::ObjectRef;
use std::collections::VecDeque;

/// An incarnation that exceeds either limit can't be replayed.
const RESULTS_MAX: usize = 100_000;

const BYTES_MAX: usize = 4 * 1024 * 1024;

#[derive(Debug, Clone, Default)]
pub struct IoLog {
    /// The results in call order, each with the number of effects that the call had.
    results: VecDeque<(HostResult, usize)>,
    bytes: usize,
    has_overflowed: bool,
    is_replaying: bool,
}

impl IoLog {
    pub fn record(&mut self, result: &HostResult, effects: usize) {
        self.bytes += estimated_bytes(result);
        self.has_overflowed |= self.results.len() >= RESULTS_MAX || self.bytes > BYTES_MAX;
        if self.has_overflowed {
            self.results.clear();
        } else {
            self.results.push_back((result.clone(), effects));
        }
    }

    /// Returns the next recorded result, or `None` outside a replay. A replay that runs past the end of the
    /// log aborts.
    pub fn next_replayed(&mut self) -> Option<(HostResult, usize)> {
        self.is_replaying.then(|| self.results.pop_front().unwrap_or((Ok(HostResponse::Abort), 0)))
    }

    /// Returns a copy that replays the results, or `None` if the log is incomplete.
    pub fn for_replay(&self) -> Option<Self> {
        (!self.has_overflowed).then(|| Self { is_replaying: true, ..self.clone() })
    }
}

fn estimated_bytes(result: &HostResult) -> usize {
    const OVERHEAD_BYTES: usize = 64;
    let data_bytes = |object: ObjectRef<'_>| data_of(object).map_or(0, <[u8]>::len);
    match result {
        Ok(HostResponse::Value(value)) => {
            let object = value.as_ref();
            let items: usize = object
                .items()
                .unwrap_or_default()
                .into_iter()
                .map(|item| OVERHEAD_BYTES + data_bytes(item))
                .sum();
            OVERHEAD_BYTES + data_bytes(object) + items
        }
        _ => OVERHEAD_BYTES,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use monty_types::MontyObject;

    fn text(length: usize) -> HostResult {
        Ok(HostResponse::Value(MontyObject::string("x".repeat(length))))
    }

    #[test]
    fn results_replay_in_order_and_then_the_program_aborts() {
        let mut log = IoLog::default();
        assert!(log.next_replayed().is_none(), "only a replay returns results");
        log.record(&text(1), 1);
        log.record(&Err((monty_types::ExcType::OSError, "full".to_owned())), 0);
        let mut replay = log.for_replay().unwrap();
        assert!(matches!(replay.next_replayed(), Some((Ok(HostResponse::Value(_)), 1))));
        assert!(matches!(replay.next_replayed(), Some((Err(_), 0))));
        assert!(matches!(replay.next_replayed(), Some((Ok(HostResponse::Abort), 0))));
    }

    #[test]
    fn an_overflowed_log_cannot_be_replayed() {
        let mut log = IoLog::default();
        for _ in 0..4 {
            log.record(&text(1024 * 1024 - 64), 1);
        }
        assert!(log.for_replay().is_some());
        log.record(&text(1), 1);
        assert!(log.for_replay().is_none());
        let list =
            Ok(HostResponse::Value(MontyObject::list((0..9).map(|_| MontyObject::string("x".repeat(10))))));
        assert_eq!(estimated_bytes(&list), 64 + 9 * 74);
    }
}
