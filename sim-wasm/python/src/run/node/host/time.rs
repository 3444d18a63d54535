//! Implements sleeping, CPU work, timers, clock intervals and mailboxes for a node's program.

use super::NodeHost;
use crate::interpreter::host::{HostResponse, HostResult, PyError, ReadyCall};
use crate::interpreter::resource_limits::TOO_MANY_WAKEUPS;
use crate::run::arguments::{Arguments, duration_of, integer_at};
use crate::run::node::state::TimerPurpose;
use engine::Effect;
use monty_types::{CallArgs, ExcType, MontyObject};
use std::collections::VecDeque;
use std::time::Duration;
use trace::{Severity, Time};

/// A top level that sleeps longer in total is probably an endless loop.
const TOP_LEVEL_SLEEP_MAX: Duration = Duration::from_secs(3_600);

impl NodeHost<'_> {
    pub(super) fn sleep(&mut self, id: u32, arguments: &Arguments<'_>) -> HostResult {
        let after = arguments.duration_or("ms", None)?;
        // The wakeup itself would be refused too, but its error could name no line.
        if after == Time::ZERO && self.state.is_out_of_wakeups() {
            return Ok(HostResponse::OverLimit(TOO_MANY_WAKEUPS));
        }
        self.check_wait_limit(1)?;
        self.set_timer(after, TimerPurpose::Wake { call: id });
        Ok(HostResponse::Pending)
    }

    /// The top level runs before simulated time begins, so its sleep concerns no other process.
    pub(super) fn sleep_at_top_level(&mut self, duration: Duration) -> bool {
        let total = Duration::from_micros(self.state.slept.0).saturating_add(duration);
        let is_allowed = !self.state.has_loaded && total <= TOP_LEVEL_SLEEP_MAX;
        if is_allowed {
            self.state.slept = Time(u64::try_from(total.as_micros()).unwrap_or_default());
        }
        is_allowed
    }

    /// Notes once that a handler reads a clock that such a sleep has moved.
    pub(super) fn report_clocks_ahead(&mut self) {
        let state = &mut *self.state;
        let is_ahead = state.slept != Time::ZERO && state.has_loaded && !state.is_inspecting;
        if is_ahead && !std::mem::replace(&mut state.has_reported_clocks, true) {
            let ms = state.slept.as_ms();
            let message =
                format!("the top level slept, so `time` and `datetime` are {ms} ms ahead of `clock()`");
            let advice =
                "Remove that sleep if the node sends these times, or compares them with other clocks.";
            self.report(Severity::Note, message, Some(advice.to_owned()));
        }
    }

    pub(super) fn work(&mut self, id: u32, arguments: &Arguments<'_>) -> HostResult {
        let cost = arguments.duration_or("ms", None)?;
        self.occupy_core(id, cost, None)
    }

    /// Occupies a core for `cost`, and then resumes the caller with `result`.
    pub(super) fn occupy_core(&mut self, id: u32, cost: Time, result: Option<MontyObject>) -> HostResult {
        self.check_wait_limit(1)?;
        let token = self.register_token(TimerPurpose::Wake { call: id });
        if let Some(result) = result {
            self.state.work_results.insert(id, HostResponse::Value(result));
        }
        self.effects.push(Effect::Work { token, cost });
        Ok(HostResponse::Pending)
    }

    /// Sets the timer of an `every` or `after`.
    pub(super) fn set_callback_timer(&mut self, raw_args: &CallArgs) -> HostResult {
        let value = raw_args.arg(0).filter(|ms| ms.type_name() != "NoneType").ok_or_else(|| PyError {
            kind: ExcType::TypeError,
            message: "ms is missing: how many milliseconds?".to_owned(),
        })?;
        let after = duration_of(value, "ms")?;
        let repeats = raw_args.arg(1).and_then(|repeats| repeats.as_bool()).unwrap_or_default();
        self.check_access(if repeats { "every" } else { "after" })?;
        if repeats && after == Time::ZERO {
            return Err(PyError {
                kind: ExcType::ValueError,
                message: "every(ms, handler) needs at least 1 ms".to_owned(),
            });
        }
        self.check_wait_limit(1)?;
        let token = self.set_timer(after, TimerPurpose::Callback { period: repeats.then_some(after) });
        Ok(HostResponse::Value(MontyObject::int(token as i64)))
    }

    pub(super) fn register_token(&mut self, purpose: TimerPurpose) -> u64 {
        self.state.next_token += 1;
        self.state.timers.insert(self.state.next_token, purpose);
        self.state.next_token
    }

    /// Sets a timer and returns its token.
    pub fn set_timer(&mut self, after: Time, purpose: TimerPurpose) -> u64 {
        let token = self.register_token(purpose);
        self.effects.push(Effect::SetTimer { token, after });
        token
    }

    pub fn cancel_timer(&mut self, token: u64) {
        if self.state.timers.remove(&token).is_some() {
            self.effects.push(Effect::CancelTimer { token });
        }
    }

    /// Returns bounds on the true time, rounded outwards to whole milliseconds.
    pub(super) fn interval(&self) -> MontyObject {
        let earliest = self.clock.0.saturating_sub(self.uncertainty.0) / 1_000;
        let latest = self.clock.0.saturating_add(self.uncertainty.0).div_ceil(1_000);
        MontyObject::tuple(
            [earliest, latest].map(|ms| MontyObject::int(i64::try_from(ms).unwrap_or(i64::MAX))),
        )
    }

    pub(super) fn new_mailbox_id(&mut self) -> MontyObject {
        self.state.next_mailbox += 1;
        MontyObject::int(i64::from(self.state.next_mailbox))
    }

    pub(super) fn wait_for_mailbox(&mut self, id: u32, raw_args: &CallArgs) -> HostResult {
        let mailbox = u32::try_from(integer_at(raw_args, 0, "take")?).unwrap_or_default();
        self.check_wait_limit(1)?;
        let remaining = match raw_args.arg(1).filter(|remaining| remaining.type_name() != "NoneType") {
            None => None,
            Some(remaining) if remaining.as_float().is_some_and(|remaining| remaining <= 0.0) => {
                return Err(PyError {
                    kind: ExcType::TimeoutError,
                    message: "nothing was put into the mailbox in time".to_owned(),
                });
            }
            Some(remaining) => Some(duration_of(remaining, "timeout")?),
        };
        let token = remaining
            .map(|remaining| self.set_timer(remaining, TimerPurpose::MailboxTimeout { mailbox, call: id }));
        self.state.mailbox_waiters.entry(mailbox).or_default().push_back((id, token));
        Ok(HostResponse::Pending)
    }

    pub(super) fn wake_mailbox_waiter(&mut self, raw_args: &CallArgs) -> HostResult {
        self.check_access("mailbox.put")?;
        let mailbox = u32::try_from(integer_at(raw_args, 0, "put")?).unwrap_or_default();
        let waiter = self.state.mailbox_waiters.get_mut(&mailbox).and_then(VecDeque::pop_front);
        if let Some((call, token)) = waiter {
            if let Some(token) = token {
                self.cancel_timer(token);
            }
            self.state.ready.push_back(ReadyCall { call, response: HostResponse::none() });
        }
        Ok(HostResponse::none())
    }
}
