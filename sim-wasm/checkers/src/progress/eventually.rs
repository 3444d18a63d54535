//! What comes about in the end, and stays.

use super::condition::{AT_LEAST, AT_MOST, Claim, IS, ONE_OF, SAME};
use super::timeline::{ClusterPredicate, Evaluation, evaluate_timeline, holds_since};
use super::views::{FIELD, NODES, Sight, UNORDERED, healed, sights};
use crate::check::{Check, Needs};
use crate::evidence::Evidence;
use crate::verdict::{Finding, Location, Malformed};
use trace::settings::count;
use trace::{Setting, SettingType, Settings, Time, Value};

const WITHIN: Setting = count(
    "within",
    0,
    (0, 1_000_000_000),
    "How long it may take after all faults have ended (phase `heal`), in ms. If it is 0, there is time until the end of the \
     run.",
);

const WHO: Setting = Setting {
    name: "who",
    value_type: SettingType::Choice { default: "all", choices: &["all", "some"] },
    description: "Whether the condition must hold on all live nodes, or on at least one.",
};

const STAYS: Setting = Setting {
    name: "stays",
    value_type: SettingType::Flag { default: true },
    description: "Whether the condition must then hold until the end of the run. If not, it must hold at one moment at least (with \
           `within`: after all faults have ended).",
};

pub(super) const CHECK: Check = Check {
    name: "eventually",
    needs: Needs::Records,
    settings: &[FIELD, NODES, IS, ONE_OF, AT_LEAST, AT_MOST, SAME, WHO, WITHIN, STAYS, UNORDERED],
    description: "From some moment on, a condition holds until the end of the run. This is \"eventually always\" in temporal logic. \
           With `within`, that moment comes at most so long after all faults have ended.\n\n\
           A record of a node is valid until its next record or its crash. The condition doesn't hold at a moment without a \
           record of a live node. With `same`, there must be two or more of them. Records without the field are ignored.\n\n\
           The verdict is unknown if no live node has the field, or, with `within`, if the run has no phase `heal`.\n\n\
           Results: `since_ms` is the time from which on the condition held. Without `stays`, it is the time at which the \
           condition first held.\n\n\
           Source: Pnueli, The Temporal Logic of Programs, 1977.",
    is_number: false,
    run,
};

/// When it has to have come about.
#[derive(Clone, Copy)]
struct Limit {
    from: Time,
    until: Time,
    heal: Option<Location>,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let field = settings.word(FIELD.name);
    let is_one_enough = settings.choice(WHO.name) == "some";
    let claim = Claim::read(settings, &[SAME])?;
    if claim == Claim::Same && is_one_enough {
        return Err(Malformed::whole(
            "`same` compares all live nodes, so it can't be combined with who=\"some\"",
        ));
    }
    let sights = sights(&evidence.records, field, &settings.words(NODES.name))?;
    if sights.iter().all(|sight| sight.value.is_none()) {
        return Ok(Finding::unknown("there is no record of a live node, so there is nothing to judge"));
    }
    let Some(limit) = limit(evidence, settings) else {
        return Ok(Finding::unknown(
            "the run never reached the phase `heal`, from which the time of `within` counts",
        ));
    };
    let predicate = ClusterPredicate { field, claim, is_one_enough };
    let timeline = evaluate_timeline(&sights, &predicate, settings)?;
    let judged = Judged { sights: &sights, timeline: &timeline, predicate: &predicate, settings, limit };
    Ok(if settings.flag(STAYS.name) { judged.stays() } else { judged.comes() })
}

fn limit(evidence: &Evidence, settings: &Settings) -> Option<Limit> {
    match settings.count(WITHIN.name) {
        0 => Some(Limit { from: Time::ZERO, until: Time(u64::MAX), heal: None }),
        within => {
            let (from, location, _) = healed(evidence)?;
            Some(Limit { from, until: from + Time::from_ms(within), heal: Some(location) })
        }
    }
}

struct Judged<'a> {
    sights: &'a [Sight<'a>],
    timeline: &'a [Evaluation],
    predicate: &'a ClusterPredicate<'a>,
    settings: &'a Settings,
    limit: Limit,
}

impl Judged<'_> {
    fn stays(&self) -> Finding {
        let since = holds_since(self.timeline);
        if let Some(since) = since.filter(|since| *since <= self.limit.until) {
            return Finding::pass().with("since_ms", ms(since));
        }
        let (what, locations) = self.predicate.still_against(self.sights, self.timeline, self.settings);
        let by = match self.limit.heal {
            Some(_) => format!(
                "From {} on ({} after the end of all faults)",
                self.limit.until,
                self.limit.until.since(self.limit.from)
            ),
            None => "In the end".to_owned(),
        };
        self.fail(format!("{what}. {by}, {}.", self.predicate.claim("must be")), locations)
    }

    fn comes(&self) -> Finding {
        let ends = self.timeline.iter().skip(1).map(|next| next.at).chain([Time(u64::MAX)]);
        let in_time = |(evaluation, end): &(&Evaluation, Time)| {
            evaluation.at <= self.limit.until && *end > self.limit.from
        };
        let candidates: Vec<(&Evaluation, Time)> = self.timeline.iter().zip(ends).filter(in_time).collect();
        if let Some((evaluation, _)) = candidates.iter().find(|(evaluation, _)| evaluation.holds) {
            return Finding::pass().with("since_ms", ms(evaluation.at.max(self.limit.from)));
        }
        let after = candidates.last().map_or(0, |(evaluation, _)| evaluation.after);
        let (what, locations) = self.predicate.against(&self.sights[..after], self.settings);
        let when = match self.limit.heal {
            Some(_) => {
                format!("Between {} (the end of all faults) and {}", self.limit.from, self.limit.until)
            }
            None => "During the run".to_owned(),
        };
        let never = self.predicate.claim("was never");
        self.fail(
            format!("{when}, {never} (expected at least once). At the end of that time, {what}."),
            locations,
        )
    }

    fn fail(&self, reason: String, mut locations: Vec<Location>) -> Finding {
        locations.extend(self.limit.heal);
        locations.sort_unstable();
        Finding::fail(reason, locations)
    }
}

fn ms(at: Time) -> Value {
    Value::Int(i64::try_from(at.as_ms()).unwrap_or(i64::MAX))
}
