//! The check `eventually`: a condition becomes true and, by default, stays true.

use super::condition::{AT_LEAST, AT_MOST, IS, ONE_OF, SAME, ViewClaim};
use super::timeline::{ClusterPredicate, Evaluation, evaluate_timeline, holds_since};
use super::views::{FIELD, FieldObservation, NODES, UNORDERED, last_heal, observe_field};
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::values::int_value;
use crate::verdict::{Finding, Location, MalformedEvidence, WitnessedReason};
use settings::{Setting, SettingType, Settings, count, flag};
use trace::Time;

const WITHIN: Setting = count(
    "within",
    0,
    0..=1_000_000_000,
    "How long it may take after all faults have ended (phase `heal`), in ms. If it is 0, there is time until the end of the \
     run.",
);

const WHO: Setting = Setting {
    name: "who",
    value_type: SettingType::Choice { default: "all", choices: &["all", "some"] },
    description: "Whether the condition must hold on all live nodes, or on at least one.",
};

const STAYS: Setting = flag(
    "stays",
    true,
    "Whether the condition must then hold until the end of the run. If not, it must hold at one moment at least (with \
           `within`: after all faults have ended).",
);

pub(super) const CHECK: Check = Check {
    name: "eventually",
    needs: EvidenceKind::Records,
    settings: &[FIELD, NODES, IS, ONE_OF, AT_LEAST, AT_MOST, SAME, WHO, WITHIN, STAYS, UNORDERED],
    description: "From some moment on, a condition holds until the end of the run. This is \"eventually always\" in temporal logic. \
           With `within`, that moment comes at most so long after all faults have ended.\n\n\
           A record of a node is valid until its next record or its crash. The condition doesn't hold at a moment without a \
           record of a live node. With `same`, there must be two or more of them. Records without the field are ignored.\n\n\
           The verdict is unknown if no live node has the field, or, with `within`, if the run has no phase `heal`.\n\n\
           Results: `since_ms` is the time from which on the condition held. Without `stays`, it is the time at which the \
           condition first held.\n\n\
           Source: Pnueli, The Temporal Logic of Programs, 1977.",
    is_measurement: false,
    run,
};

/// The interval in which the condition must become true.
#[derive(Clone, Copy)]
struct TimeWindow {
    from: Time,
    deadline: Time,
    heal: Option<Location>,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let field = settings.word(FIELD.name);
    let is_existential = settings.choice(WHO.name) == "some";
    let claim = ViewClaim::read(settings, &[SAME])?;
    if claim == ViewClaim::Same && is_existential {
        return Err(MalformedEvidence::new(
            "`same` compares all live nodes, so it can't be combined with who=\"some\"",
        ));
    }
    let observations = observe_field(&evidence.records, field, &settings.words(NODES.name))?;
    if observations.iter().all(|observation| observation.value.is_none()) {
        return Ok(Finding::unknown("there is no record of a live node, so there is nothing to judge"));
    }
    let Some(window) = time_window(evidence, settings) else {
        return Ok(Finding::unknown(
            "the run never reached the phase `heal`, from which the time of `within` counts",
        ));
    };
    let predicate = ClusterPredicate { field, claim, is_existential };
    let timeline = evaluate_timeline(&observations, &predicate, settings)?;
    let checker = EventuallyChecker {
        observations: &observations,
        timeline: &timeline,
        predicate: &predicate,
        settings,
        window,
    };
    Ok(if settings.flag(STAYS.name) {
        checker.check_eventually_always()
    } else {
        checker.check_at_least_once()
    })
}

fn time_window(evidence: &Evidence, settings: &Settings) -> Option<TimeWindow> {
    match settings.count(WITHIN.name) {
        0 => Some(TimeWindow { from: Time::ZERO, deadline: Time(u64::MAX), heal: None }),
        within => {
            let heal = last_heal(evidence)?;
            Some(TimeWindow {
                from: heal.at,
                deadline: heal.at + Time::from_ms(within),
                heal: Some(heal.location),
            })
        }
    }
}

struct EventuallyChecker<'a> {
    observations: &'a [FieldObservation<'a>],
    timeline: &'a [Evaluation],
    predicate: &'a ClusterPredicate<'a>,
    settings: &'a Settings,
    window: TimeWindow,
}

impl EventuallyChecker<'_> {
    fn check_eventually_always(&self) -> Finding {
        let since = holds_since(self.timeline);
        if let Some(since) = since.filter(|since| *since <= self.window.deadline) {
            return Finding::pass().with("since_ms", int_value(since.as_ms()));
        }
        let WitnessedReason { reason: explanation, witness: locations } =
            self.predicate.explain_last_violation(self.observations, self.timeline, self.settings);
        let period = match self.window.heal {
            Some(_) => format!(
                "From {} on ({} after the end of all faults)",
                self.window.deadline,
                self.window.deadline.since(self.window.from)
            ),
            None => "In the end".to_owned(),
        };
        self.fail(format!("{explanation}. {period}, {}.", self.predicate.describe("must be")), locations)
    }

    fn check_at_least_once(&self) -> Finding {
        let ends = self.timeline.iter().skip(1).map(|next| next.at).chain([Time(u64::MAX)]);
        let in_time = |(evaluation, end): &(&Evaluation, Time)| {
            evaluation.at <= self.window.deadline && *end > self.window.from
        };
        let candidates: Vec<(&Evaluation, Time)> = self.timeline.iter().zip(ends).filter(in_time).collect();
        if let Some((evaluation, _)) = candidates.iter().find(|(evaluation, _)| evaluation.holds) {
            return Finding::pass().with("since_ms", int_value(evaluation.at.max(self.window.from).as_ms()));
        }
        let observation_count = candidates.last().map_or(0, |(evaluation, _)| evaluation.observation_count);
        let WitnessedReason { reason: explanation, witness: locations } =
            self.predicate.explain_violation(&self.observations[..observation_count], self.settings);
        let period = match self.window.heal {
            Some(_) => {
                format!("Between {} (the end of all faults) and {}", self.window.from, self.window.deadline)
            }
            None => "During the run".to_owned(),
        };
        let never = self.predicate.describe("was never");
        self.fail(
            format!("{period}, {never} (expected at least once). At the end of that time, {explanation}."),
            locations,
        )
    }

    fn fail(&self, reason: String, mut locations: Vec<Location>) -> Finding {
        locations.extend(self.window.heal);
        locations.sort_unstable();
        Finding::fail(reason, locations)
    }
}
