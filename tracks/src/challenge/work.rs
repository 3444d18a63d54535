//! Names the option that makes a day too much work for the simulator.
//!
//! Architecture Invariant: a design is refused in advance only if its run would surely reach the simulator's limit.
//! The work of retries depends on the day, so only a run that has reached a limit can blame them.

use super::day::RequestKind;
use super::plan::AUDIT_PAUSE_MS;
use super::{ChallengeTier, DayEvent, DayFault, Design};
use trace::{EventKind, Payload, ProcessId, Trace, Value};

/// The simulator ends a run after this many events.
pub const DAY_EVENTS_MAX: u64 = 1_000_000;
/// A request and its response are each sent and delivered.
const EVENTS_PER_CALL: u64 = 4;
const OVERLOAD: &str = "This design is too much work to simulate";

/// A module that works at regular times, even without requests.
struct PeriodicModule {
    name: &'static str,
    option: &'static str,
    /// Its timer fires this often within the time of its option.
    ticks: u64,
    /// It has no timer unless the next tier has so many processes.
    targets_min: u64,
    pings_all: bool,
}

static PERIODIC: [PeriodicModule; 3] = [
    PeriodicModule { name: "health_checks", option: "silence_ms", ticks: 2, targets_min: 0, pings_all: true },
    PeriodicModule { name: "failover", option: "silence_ms", ticks: 3, targets_min: 2, pings_all: false },
    PeriodicModule { name: "async_copy", option: "every_ms", ticks: 1, targets_min: 0, pings_all: false },
];

/// The events of one periodic module in one tier.
struct TimerWork<'a> {
    tier: &'a ChallengeTier,
    module: &'static PeriodicModule,
    option_ms: u32,
    events: u64,
}

/// The requests that the processes of one tier have sent and got.
#[derive(Clone, Copy, Default)]
struct TierTraffic {
    sent: u64,
    got: u64,
}

impl Design {
    /// Fails if the timers and their pings alone exceed the events of a run.
    pub(super) fn check_timers(&self) -> Result<(), String> {
        let timers = self.timer_work(self.running_ms_min());
        if timers.iter().map(|work| work.events).sum::<u64>() <= DAY_EVENTS_MAX {
            return Ok(());
        }
        Err(blame_timers(&timers).expect("the timers have made these events"))
    }

    /// Returns the time for which every process and link works, at least. A day with orders reads them twice.
    fn running_ms_min(&self) -> u64 {
        let requests = self.day.requests();
        let has_orders = requests.iter().any(|request| matches!(request.kind, RequestKind::Order { .. }));
        let audit_ms = if has_orders { 2 * AUDIT_PAUSE_MS } else { 0 };
        let stops = |event: &&DayEvent| !matches!(event.fault, None | Some(DayFault::Slow { .. }));
        let first_fault = self.day.events.iter().find(stops);
        let calm_ms =
            first_fault.map_or_else(|| self.end_ms(), |event| Self::time_of(event.at).as_ms() as u32);
        (calm_ms + audit_ms).into()
    }

    fn timer_work(&self, running_ms: u64) -> Vec<TimerWork<'_>> {
        let mut timers = Vec::new();
        for (position, tier) in self.tiers.iter().enumerate() {
            let targets = self.targets(position).len() as u64;
            for module in PERIODIC.iter().filter(|module| targets >= module.targets_min && tier.count > 0) {
                let Some(option_ms) = tier.option(module.name, module.option) else { continue };
                let ticks = u64::from(tier.count) * running_ms * module.ticks / u64::from(option_ms);
                let pings = if module.pings_all { targets } else { 0 };
                let events = ticks * (1 + pings * EVENTS_PER_CALL);
                timers.push(TimerWork { tier, module, option_ms, events });
            }
        }
        timers
    }

    /// Says what has filled the trace of a run that has reached a limit.
    pub(super) fn overload_in(&self, trace: &Trace) -> String {
        let traffic = self.traffic_in(trace);
        let request_events = traffic.iter().map(|tier| tier.sent * EVENTS_PER_CALL).sum::<u64>();
        let timers = self.timer_work(trace.events.last().map_or(0, |event| event.at.as_ms()));
        let timer_events = timers.iter().map(|work| work.events).sum::<u64>();
        blame_timers(&timers).filter(|_| timer_events > request_events).unwrap_or_else(|| {
            let tiers = self.tiers.iter().zip(traffic).skip(1);
            let busiest = tiers.max_by_key(|(_, traffic)| 100 * traffic.sent / traffic.got.max(1));
            let (tier, TierTraffic { sent, got }) = busiest.expect("a design has tiers behind the users");
            let modules = Vec::from_iter(tier.stack().iter().map(|module| module_text(tier, module.name)));
            let modules = modules.join(", ");
            format!(
                "{OVERLOAD}. The tier {} has turned {got} requests into {sent}, with {modules}.",
                tier.name
            )
        })
    }

    fn traffic_in(&self, trace: &Trace) -> Vec<TierTraffic> {
        let tiers = Vec::from_iter(trace.processes.iter().map(|info| Some(self.process(&info.name)?.tier)));
        // The client that writes the first prices counts as a user.
        let tier_of = |process: &ProcessId| tiers[process.index()].unwrap_or(0);
        let mut traffic = vec![TierTraffic::default(); self.tiers.len()];
        for event in &trace.events {
            if let EventKind::Send { from, to, payload, .. } = &event.kind
                && let Payload::Body(body) = &**payload
                && matches!(body.get("for"), Some(Value::List(_)))
            {
                traffic[tier_of(from)].sent += 1;
                traffic[tier_of(to)].got += 1;
            }
        }
        traffic
    }
}

fn blame_timers(timers: &[TimerWork<'_>]) -> Option<String> {
    let TimerWork { tier, module, option_ms, .. } = timers.iter().max_by_key(|work| work.events)?;
    let PeriodicModule { name, option, .. } = module;
    Some(format!(
        "{OVERLOAD}. In the tier {}, `{name}` runs too often with `{option} = {option_ms}`. Raise `{option}`, or use fewer processes.",
        tier.name
    ))
}

/// Returns a module as its author has written it.
fn module_text(tier: &ChallengeTier, name: &str) -> String {
    let options = tier.modules.get(name).into_iter().flatten();
    match &Vec::from_iter(options.map(|(option, number)| format!("{option} = {number}")))[..] {
        [] => format!("`{name}`"),
        options => format!("`{name} = {{ {} }}`", options.join(", ")),
    }
}
