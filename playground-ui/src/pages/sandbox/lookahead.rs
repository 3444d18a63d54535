//! Decides how far ahead of the clock the checks judge a load that is still running. It uses no browser APIs.
//!
//! The checks need a finished run, so they get a copy in which the load ends. That copy equals the viewer's run up to
//! its assumed end, and so a pass holds up to there. Each copy is simulated from the start. So each assumed end lies
//! half as far again as the last one, and all copies together cost about three times the longest.

use trace::Time;
use worker_api::live::{LiveAction, LoadVerdict, Place, PlacedAction, SessionRecord, TIME_MAX};

/// The viewer's last action has this long to take effect before the assumed end of the load heals it.
const LAST_ACTION_LASTS: Time = Time::from_ms(1_000);
/// The simulator runs a load for this long anyway, unless it has sent [`FIRST_OPERATIONS`] before.
const FIRST_END: Time = Time::from_ms(5_000);
const FIRST_OPERATIONS: u64 = 200;
/// The worker gets this much real time before a playing clock reaches the assumed end.
const HEAD_START: Time = Time::from_ms(2_000);
const SECOND: Time = Time::from_ms(1_000);

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JudgingPlan {
    pub record: SessionRecord,
    /// This is `None` if the viewer has ended the load.
    pub assumed_end: Option<Time>,
}

impl JudgingPlan {
    fn new(record: &SessionRecord) -> Self {
        let load = record.start.cluster().and_then(|setup| setup.load.as_ref());
        let rate = u64::from(load.expect("only a session with a load is judged").rate).max(1);
        let first = FIRST_END.min(Time::from_ms(1_000 * FIRST_OPERATIONS / rate));
        let after_actions =
            record.actions.last().map_or(Time::ZERO, |last| last.place.at + LAST_ACTION_LASTS);
        Self {
            record: record.clone(),
            assumed_end: record.load_end().is_none().then_some(first.max(after_actions)),
        }
    }

    pub fn end_action(&self) -> Option<PlacedAction> {
        Some(PlacedAction { place: Place { at: self.assumed_end?, offset: 0 }, action: LiveAction::EndLoad })
    }

    /// Returns the record for the checks.
    pub fn ended_record(&self) -> SessionRecord {
        let mut record = self.record.clone();
        record.actions.extend(self.end_action());
        record
    }
}

#[derive(Clone)]
pub struct Judgement {
    pub plan: JudgingPlan,
    /// The error is the cause of the worker's failure.
    pub verdict: Result<LoadVerdict, String>,
}

#[derive(Clone, Default)]
pub struct Lookahead {
    /// The latest request to the worker.
    pub plan: Option<JudgingPlan>,
    pub judgement: Option<Judgement>,
    /// The reason why a longer copy than that of `judgement` has no verdict.
    pub obstacle: Option<String>,
}

/// Returns the time that a verdict should cover. `slowdown` is `None` while the clock is paused.
pub fn wanted_end(now: Time, slowdown: Option<u32>) -> Time {
    // A longer run takes longer to judge.
    let lead = slowdown.map_or(0, |slowdown| (HEAD_START.0 + now.0 / 8) / u64::from(slowdown));
    now + Time(lead)
}

impl Lookahead {
    /// Makes a new plan if the record has changed, or if the last verdict ends before `wanted`. Going back changes nothing.
    pub fn follow(&mut self, record: &SessionRecord, wanted: Time) {
        let plan = match &mut self.plan {
            Some(plan) if plan.record == *record => {
                let is_judged = |judged: &Judgement| {
                    judged.plan == *plan && matches!(judged.verdict, Ok(LoadVerdict::Judged { .. }))
                };
                if !self.judgement.as_ref().is_some_and(is_judged) {
                    return;
                }
                plan
            }
            other => {
                self.obstacle = None;
                other.insert(JudgingPlan::new(record))
            }
        };
        if plan.assumed_end.is_some_and(|end| end <= wanted) {
            plan.assumed_end = Some(Time((wanted.0 + wanted.0 / 2).next_multiple_of(SECOND.0)).min(TIME_MAX));
        }
    }

    /// If a longer copy reaches a limit of the simulator, the verdict on the shorter one stays.
    pub fn accept(&mut self, judgement: Judgement) {
        if self.plan.as_ref() != Some(&judgement.plan) {
            return;
        }
        let is_shorter = |earlier: &Judgement| {
            earlier.plan.record == judgement.plan.record
                && matches!(earlier.verdict, Ok(LoadVerdict::Judged { .. }))
        };
        match &judgement.verdict {
            Ok(LoadVerdict::Unfinished(reason)) if self.judgement.as_ref().is_some_and(is_shorter) => {
                self.obstacle = Some(reason.clone());
            }
            _ => self.judgement = Some(judgement),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use worker_api::live::LiveSetup;

    fn record() -> SessionRecord {
        SessionRecord::new(tracks::sandbox::with_load(&LiveSetup::new("echo", 1), "echo", ""))
    }

    fn respond(lookahead: &mut Lookahead, verdict: LoadVerdict) {
        lookahead.accept(Judgement { plan: lookahead.plan.clone().unwrap(), verdict: Ok(verdict) });
    }

    fn judged() -> LoadVerdict {
        LoadVerdict::Judged { ended_at: Time::ZERO, checks: Vec::new(), are_values_checked: true }
    }

    fn covered_ms(lookahead: &Lookahead) -> u64 {
        lookahead.judgement.as_ref().unwrap().plan.assumed_end.unwrap().as_ms()
    }

    #[test]
    fn the_verdict_stays_ahead_of_a_playing_clock_with_few_runs_of_the_checks() {
        let mut lookahead = Lookahead::default();
        let mut ends = Vec::new();
        for ms in (0..120_000).step_by(100) {
            lookahead.follow(&record(), wanted_end(Time::from_ms(ms), Some(1)));
            respond(&mut lookahead, judged());
            assert!(covered_ms(&lookahead) > ms + HEAD_START.as_ms());
            ends.push(covered_ms(&lookahead));
        }
        ends.dedup();
        // A geometric series with the factor 1.5 sums to less than three times its largest term.
        assert!(ends.iter().sum::<u64>() < 3 * covered_ms(&lookahead), "{ends:?}");
        let longest = lookahead.plan.clone();
        lookahead.follow(&record(), Time::ZERO);
        assert_eq!(lookahead.plan, longest);
    }

    #[test]
    fn a_jump_waits_for_the_running_checks_and_a_limit_keeps_the_shorter_verdict() {
        let mut lookahead = Lookahead::default();
        let planned_ms = |lookahead: &mut Lookahead, ms| {
            lookahead.follow(&record(), Time::from_ms(ms));
            lookahead.plan.as_ref().unwrap().assumed_end.unwrap().as_ms()
        };
        assert_eq!(planned_ms(&mut lookahead, 0), 5_000);
        assert_eq!(planned_ms(&mut lookahead, 20_000), 5_000);
        respond(&mut lookahead, judged());
        assert_eq!(planned_ms(&mut lookahead, 20_000), 30_000);
        respond(&mut lookahead, LoadVerdict::Unfinished("A limit.".to_owned()));
        assert_eq!(planned_ms(&mut lookahead, 40_000), 30_000);
        assert_eq!((covered_ms(&lookahead), lookahead.obstacle.as_deref()), (5_000, Some("A limit.")));
    }
}
