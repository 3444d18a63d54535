//! Finds what let a line run: conditions, loops, ended waits, callers, and the lines that sent their messages.

use super::{HOPS_MAX, TrailStop, WhyTrail};
use crate::run::record::flow::code::{FlowProbeKind, FlowSite, FlowSiteKind, SiteId};
use crate::run::record::flow::run::{FlowFrame, FrameId, ReadingId, RunFlow};
use worker_api::why::{HopRole, TrailEnd};

/// These methods of futures, events, queues and mailboxes end a wait.
const SIGNALS: &str = "notify notify_all put put_nowait release set set_result";
/// Awaiting the result of these functions gives the result of their first argument.
const TASK_WRAPPERS: &str = "create_task ensure_future shield wait_for";

/// A loop or a `return` only repeats what the code says, so the answer is the next line.
pub fn first_decision(stops: &[TrailStop]) -> Option<usize> {
    stops.iter().position(|stop| {
        !matches!(stop.role, HopRole::Loop | HopRole::Called | HopRole::Left | HopRole::Skipped)
    })
}

impl RunFlow {
    pub(super) fn control_trail(&self, mut reading: ReadingId) -> WhyTrail {
        let mut trail = WhyTrail::new(TrailEnd::Continues);
        let mut has_waker = false;
        while trail.stops.len() < HOPS_MAX {
            for stop in self.guards(reading) {
                let wait = self.last_wait(stop.reading).filter(|_| !has_waker);
                if stop.role == HopRole::Unfinished {
                    trail.stops.extend(self.stuck_lines(stop.reading, reading, 0));
                } else if !self.is_same_statement(stop.reading, reading) {
                    trail.stops.push(stop);
                }
                let wakers = wait.map(|wait| self.end_of_wait(wait)).unwrap_or_default();
                has_waker |= !wakers.is_empty();
                trail.stops.extend(wakers);
            }
            match self.starter(reading) {
                Ok(stop) => {
                    reading = stop.reading;
                    trail.stops.push(stop);
                }
                Err(end) => {
                    trail.end = end;
                    break;
                }
            }
        }
        trail
    }

    /// Returns the line that called the function of a reading, or that sent the message of its handler.
    fn starter(&self, reading: ReadingId) -> Result<TrailStop, TrailEnd> {
        let frame = self.frame(reading);
        if let Some(caller) = frame.caller {
            return Ok(TrailStop::new(HopRole::Called, caller));
        }
        if let FlowSiteKind::Callback { definition } = self.site(reading).kind
            && let Some(outer) = frame.outer
            && let Some(only) = self.only_run(definition, outer)
        {
            return Ok(TrailStop::new(HopRole::Called, only));
        }
        let event = self.handler(self.heap.values[frame.variables].born).event;
        self.sending_line(event).ok_or(TrailEnd::Outside(event))
    }

    fn only_run(&self, site: SiteId, frame: FrameId) -> Option<ReadingId> {
        let last = &self.statements[self.last_run(site, self.frames[frame].last)?];
        self.last_run(site, last.previous).is_none().then_some(last.last)
    }

    /// Returns the statements of the same call that had to let a reading's statement run, latest first. The
    /// conditions that skipped other work on the way are among them.
    pub(super) fn guards(&self, reading: ReadingId) -> Vec<TrailStop> {
        let target = self.site(reading);
        let mut stops =
            Vec::from_iter(self.last_wait(reading).map(|wait| TrailStop::new(HopRole::Awaited, wait)));
        let mut earliest = target.start;
        for statement in self.statements_until(self.statement(reading).previous) {
            let last = self.statements[statement].last;
            let site = self.site(last);
            // A statement further down ran in an earlier round of a loop.
            if site.start >= earliest || site.place.file != target.place.file {
                continue;
            }
            earliest = site.start;
            if self.decides(site, target) {
                stops.push(self.decision(last));
            } else if self.last_wait(last).is_some() {
                stops.push(TrailStop::new(HopRole::Awaited, last));
            } else if matches!(site.kind, FlowSiteKind::Plain | FlowSiteKind::Jump { .. })
                && self.is_unfinished(last)
            {
                stops.push(TrailStop::new(HopRole::Unfinished, last));
            } else if self.truth(last) == Some(false) {
                stops.push(TrailStop { role: HopRole::Skipped, ..self.decision(last) });
            }
        }
        stops
    }

    /// The last reading of a statement that has ended can be one of its lambda.
    pub(super) fn is_unfinished(&self, last: ReadingId) -> bool {
        !self.readings_until(last).any(|reading| self.ends_statement(reading))
    }

    pub(super) fn decision(&self, last: ReadingId) -> TrailStop {
        match self.site(last).kind {
            FlowSiteKind::Iteration { .. } => TrailStop::new(HopRole::Loop, last),
            _ => {
                let detail = self.truth(last).map(|is_true| if is_true { "True" } else { "False" });
                TrailStop {
                    role: HopRole::Condition,
                    reading: last,
                    detail: detail.unwrap_or_default().to_owned(),
                }
            }
        }
    }

    pub(super) fn truth(&self, last: ReadingId) -> Option<bool> {
        let is_result =
            matches!(self.site(last).kind, FlowSiteKind::Condition { .. }) && self.ends_statement(last);
        self.heap.scalar(self.value(last)).filter(|_| is_result)?.as_bool()
    }

    /// Returns whether a header encloses the target, or a jump over it, or is a `while` that had to end first.
    fn decides(&self, header: &FlowSite, target: &FlowSite) -> bool {
        let block = match header.kind {
            FlowSiteKind::Condition { is_constant: true, .. } => return false,
            FlowSiteKind::Condition { is_loop: true, .. } => return true,
            FlowSiteKind::Condition { if_true, if_false, .. } => if_true.cover(if_false),
            FlowSiteKind::Choice { body } | FlowSiteKind::Iteration { body, .. } => body,
            _ => return false,
        };
        let jumps_over = |site: &FlowSite| {
            let FlowSiteKind::Jump { skipped, .. } = site.kind else { return false };
            site.function == target.function && block.contains(site.start) && skipped.contains(target.start)
        };
        block.contains(target.start) || self.code.sites.iter().any(jumps_over)
    }

    fn last_wait(&self, last: ReadingId) -> Option<ReadingId> {
        self.readings_until(last).find(|reading| matches!(self.kind(*reading), FlowProbeKind::Await(_)))
    }

    /// Returns the innermost `await` that the handler has resumed, and the line that caused this.
    fn end_of_wait(&self, outer: ReadingId) -> Vec<TrailStop> {
        let handler = self.handler(outer);
        let is_resumed = |wait: &ReadingId| self.readings[*wait].previous.0 < handler.readings.start;
        if !is_resumed(&outer) {
            return Vec::new();
        }
        let mut wait = outer;
        while let Some(callee) = self.awaited_frame(wait) {
            let mut waits = self
                .statements_until(callee.last)
                .filter_map(|statement| self.last_wait(self.statements[statement].last));
            let Some(inner) = waits.find(is_resumed).filter(|inner| handler.readings.contains(&inner.0))
            else {
                break;
            };
            wait = inner;
        }
        let mut stops = Vec::from_iter((wait != outer).then_some(TrailStop::new(HopRole::Awaited, wait)));
        let signal = self.signal(wait).map(|signal| TrailStop::new(HopRole::Woke, signal));
        stops.extend(signal.or_else(|| self.sending_line(handler.event)));
        stops
    }

    /// Returns the call of the program's own function that an `await` has waited for, also as a task.
    pub(super) fn awaited_frame(&self, wait: ReadingId) -> Option<&FlowFrame> {
        let FlowProbeKind::Await(Some(operand)) = self.kind(wait) else { return None };
        let mut reading = self.operand(wait, *operand)?;
        loop {
            if let Some(callee) = self.callee(reading).filter(|callee| callee.is_async) {
                return Some(callee);
            }
            reading = match self.kind(reading) {
                FlowProbeKind::Call(call) if call.is_one_of(TASK_WRAPPERS) => {
                    self.operand(reading, call.operand()?)?
                }
                _ => Some(self.heap.values[self.value(reading)].born).filter(|born| *born < reading)?,
            };
        }
    }

    /// Returns the first call such as `future.set_result` during a wait, on an object that the waiting line has read.
    pub(super) fn signal(&self, wait: ReadingId) -> Option<ReadingId> {
        let began = self.readings[wait].previous;
        let objects: Vec<_> = self.readings_until(began).map(|reading| self.value(reading)).collect();
        let receiver = |reading: ReadingId| {
            let call = self.kind(reading).call().filter(|call| call.is_one_of(SIGNALS))?;
            Some(self.value(self.operand(reading, call.receiver?)?))
        };
        let mut during = (began.0.max(self.handler(wait).readings.start)..wait.0).map(ReadingId);
        during.find(|reading| {
            receiver(*reading).is_some_and(|object| self.heap.is_opaque(object) && objects.contains(&object))
        })
    }
}
