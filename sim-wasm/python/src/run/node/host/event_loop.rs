//! The host's part of `polyfill/library/scheduler.py`: it resumes tasks, interrupts their calls, and wakes the event loop.

use super::NodeHost;
use crate::interpreter::host::{HostResponse, HostResult, PyError, ReadyCall};
use crate::run::node::state::{SocketInterest, TimerPurpose};
use monty_types::{CallArgs, ExcType, MontyObject};
use trace::Time;

/// The loop sets a later timer in several steps.
const ALARM_DELAY_MAX: Time = Time::from_ms(86_400_000);

impl NodeHost<'_> {
    pub(super) fn call_event_loop(&mut self, id: u32, name: &str, raw_args: &CallArgs) -> HostResult {
        let number = raw_args.arg(0).and_then(|number| number.as_int());
        match name {
            "_sim_microseconds" => return Ok(self.microseconds()),
            "_sim_doze" => {
                self.state.has_loaded = true;
                return self.enqueue_start_handlers(raw_args).map(|_| self.microseconds());
            }
            "_sim_end_doze" => {
                self.state.has_loaded = false;
                return Ok(self.microseconds());
            }
            "_sim_park" => return Ok(HostResponse::Pending),
            "_sim_switch" => return Ok(self.switch(id, number.and_then(|call| call.try_into().ok()))),
            "_sim_idle" => return Ok(self.idle(id, number.map(|at| Time(at.try_into().unwrap_or_default())))),
            "_sim_wake_loop" if self.state.is_inspecting => {
                return Err(PyError {
                    kind: ExcType::RuntimeError,
                    message: "asyncio: a view can only read state".to_owned(),
                });
            }
            "_sim_wake_loop" => self.state.wake_event_loop(),
            "_sim_set_running" => {
                self.state.has_loaded = raw_args.arg(0).is_some_and(|flag| flag.is_truthy())
            }
            "_sim_end_loop" => self.state.wake_event_loop(),
            other => return self.call_stdout(other, raw_args),
        }
        Ok(HostResponse::none())
    }

    fn microseconds(&self) -> HostResponse {
        HostResponse::Value(MontyObject::int(self.now.0 as i64))
    }

    /// Resumes the coroutine that waits for `call`, and then the caller. Unless the call already has a result, it gets `...`.
    fn switch(&mut self, caller: u32, call: Option<u32>) -> HostResponse {
        self.state.ready.push_front(ReadyCall { call: caller, response: HostResponse::none() });
        if let Some(call) = call {
            let position = self.state.ready.iter().position(|ready| ready.call == call);
            let resolved = position.and_then(|position| self.state.ready.remove(position));
            self.abandon(call);
            let interrupted = ReadyCall { call, response: HostResponse::Value(MontyObject::ellipsis()) };
            self.state.ready.push_front(resolved.unwrap_or(interrupted));
        }
        HostResponse::Pending
    }

    /// Stops waiting for the result of a call. CPU work and a sync go on without their caller.
    fn abandon(&mut self, call: u32) {
        let state = &mut self.state;
        let rpcs = state.pending_rpcs.extract_if(.., |_, (waiter, _)| *waiter == call);
        let mut tokens: Vec<u64> = rpcs.map(|(_, (_, token))| token).collect();
        let is_timer = |purpose: &TimerPurpose| match purpose {
            TimerPurpose::Wake { call: waiter } | TimerPurpose::MailboxTimeout { call: waiter, .. } => {
                *waiter == call
            }
            _ => false,
        };
        tokens.extend(state.timers.iter().filter(|(_, purpose)| is_timer(purpose)).map(|(token, _)| *token));
        state.timers.retain(
            |_, purpose| !matches!(purpose, TimerPurpose::Synced { call: waiter, .. } if *waiter == call),
        );
        state.work_results.remove(&call);
        state.mailbox_waiters.retain(|_, waiters| {
            waiters.retain(|(waiter, _)| *waiter != call);
            !waiters.is_empty()
        });
        let mut connecting = None;
        state.socket_waiters.retain(|handle, waiters| {
            if waiters.contains(&(call, SocketInterest::Opened)) {
                connecting.get_or_insert(*handle);
            }
            waiters.retain(|(waiter, _)| *waiter != call);
            !waiters.is_empty()
        });
        tokens.into_iter().for_each(|token| self.cancel_timer(token));
        if let Some(handle) = connecting {
            self.abandon_connection(handle);
        }
    }

    /// Suspends the event loop until a callback is ready, or until the time of its first timer.
    fn idle(&mut self, id: u32, deadline: Option<Time>) -> HostResponse {
        if self.state.alarm.map(|(at, _)| at) != deadline {
            if let Some((_, token)) = self.state.alarm.take() {
                self.cancel_timer(token);
            }
            self.state.alarm = deadline
                .map(|at| (at, self.set_timer(at.since(self.now).min(ALARM_DELAY_MAX), TimerPurpose::Alarm)));
        }
        self.state.idle_event_loop = Some(id);
        HostResponse::Pending
    }
}
