//! Prepares a design and its day for the arena: the tiers, the links, the words under each process, and its queue.

use crate::strings::challenge as texts;
use picture::{
    ClusterCast, ClusterIndex, ClusterState, NodeLook, ProcessLoad, ProcessPicture, RunColors, RunCursor,
};
use std::rc::Rc;
use trace::{EventKind, FaultKind, Look, Looks, ProcessId, ProcessInfo, ProcessKind, Tier, Time, Trace};
use tracks::challenge::{ChallengeTier, DayRun, Design, DesignProcess};

/// A shorter queue comes and goes so quickly that its number would only flicker.
const COUNTED_QUEUE_MIN: usize = 3;
const BUSY_QUEUE_MIN: usize = 6;
const OVERLOADED_QUEUE_MIN: usize = 12;

pub struct DayScene {
    pub design: Design,
    /// This is `None` before the day.
    pub run: Option<DayRun>,
    pub index: ClusterIndex,
    pub colors: RunColors,
    /// Before the day, the trace has only the processes.
    empty_trace: Trace,
}

/// A scene is large, and never changes.
impl PartialEq for DayScene {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl DayScene {
    pub fn before_day(design: Design, looks: &Looks) -> Self {
        Self::new(design, None, looks)
    }

    pub fn of_run(run: DayRun, looks: &Looks) -> Self {
        Self::new(run.design.clone(), Some(run), looks)
    }

    fn new(design: Design, run: Option<DayRun>, looks: &Looks) -> Self {
        let info =
            |process: &DesignProcess| ProcessInfo { name: process.name.clone(), kind: ProcessKind::Node };
        let empty_trace =
            Trace { processes: design.processes.iter().map(info).collect(), events: Vec::new() };
        let trace = run.as_ref().map_or(&empty_trace, |run| &run.trace);
        let mut index = ClusterIndex::default();
        index.set_cast(trace, cast(&design, trace, looks));
        index.is_live = true;
        index.extend(trace, usize::MAX);
        index.links = links(&design, trace);
        let colors = RunColors::new(trace, &index, None);
        Self { design, run, index, colors, empty_trace }
    }

    pub fn trace(&self) -> &Trace {
        self.run.as_ref().map_or(&self.empty_trace, |run| &run.trace)
    }

    pub fn state(&self, cursor: RunCursor) -> ClusterState {
        let mut state = self.index.state(self.trace(), cursor.events);
        let limping = Vec::from_iter(state.faults.iter().filter_map(|start| {
            match self.trace().events[start.index()].kind {
                EventKind::FaultStart { kind: FaultKind::Slow { process, percent: ..100 }, .. } => {
                    Some(process)
                }
                _ => None,
            }
        }));
        // The strip of the day names the faults, and the links of the design are all there is to draw.
        state.faults.clear();
        state.groups.clear();
        state.idle_links = std::mem::take(&mut state.links).into_iter().collect();
        for process in &mut state.processes {
            if let Some(place) = self.design.process(&process.name) {
                self.fill_queue(process, place, cursor.at);
                self.describe(process, place, limping.contains(&process.id));
            }
        }
        state
    }

    fn describe(&self, process: &mut ProcessPicture, place: &DesignProcess, is_limping: bool) {
        let tier = &self.design.tiers[place.tier];
        process.name = plate(tier, place);
        process.call = None;
        if is_limping && process.load == ProcessLoad::Calm {
            process.load = ProcessLoad::Busy;
        }
        let words = Vec::from_iter(
            tier.stack()
                .iter()
                .map(|module| module.word)
                .filter(|word| !word.is_empty() && *word != tier.name),
        );
        let location = match place.distance_ms {
            0 if tier.shares_power && place.rank > 0 => texts::SAME_BUILDING.to_owned(),
            0 => String::new(),
            ms if place.tier + 1 == self.design.tiers.len() => texts::away(ms),
            _ => String::new(),
        };
        let word = if is_limping { texts::LIMPS.to_owned() } else { words.join(", ") };
        process.look = Rc::new(NodeLook {
            word: Some(word),
            own: Look { label: location, ..Look::default() },
            ..NodeLook::default()
        });
    }

    fn fill_queue(&self, process: &mut ProcessPicture, place: &DesignProcess, now: Time) {
        let stays = self.run.iter().flat_map(|run| run.queue_at(process.id, now));
        let queue = Vec::from_iter(stays.map(|stay| Some(stay.sent)));
        process.queue_length = if queue.len() >= COUNTED_QUEUE_MIN { queue.len() } else { 0 };
        process.load = match queue.len() {
            _ if self.design.tiers[place.tier].holds_orders() => ProcessLoad::Calm,
            OVERLOADED_QUEUE_MIN.. => ProcessLoad::Overloaded,
            BUSY_QUEUE_MIN.. => ProcessLoad::Busy,
            _ => ProcessLoad::Calm,
        };
        process.queue = (place.tier > 0).then_some(queue);
    }
}

/// The title of the tier says what a process is, so its name only tells it from the others there.
fn plate(tier: &ChallengeTier, process: &DesignProcess) -> String {
    if tier.count == 1 {
        return String::new();
    }
    let noun = process.noun.trim_start_matches("the ");
    noun.strip_suffix(&format!("'s {}", tier.name)).unwrap_or(noun).to_owned()
}

fn cast(design: &Design, trace: &Trace, looks: &Looks) -> ClusterCast {
    let tiers = design.tiers.iter().enumerate().map(|(position, tier)| Tier {
        title: tier.title.clone(),
        shape: Some(tier.shape),
        processes: Vec::from_iter(design.members(position).map(|process| process.name.as_str())).join(" "),
    });
    let names = trace.processes.iter().map(|process| &process.name);
    ClusterCast {
        hidden: names.filter(|name| design.process(name).is_none()).cloned().collect(),
        looks: Looks { tiers: tiers.collect(), ..looks.clone() },
        streams_all: true,
        ..ClusterCast::default()
    }
}

fn links(design: &Design, trace: &Trace) -> Vec<(ProcessId, ProcessId)> {
    let id_of = |process: &DesignProcess| {
        let position = trace.processes.iter().position(|info| info.name == process.name);
        ProcessId(position.expect("the run has every process of its design") as u32)
    };
    let mut links = Vec::new();
    for process in &design.processes {
        links.extend(design.drawn_callees(process).into_iter().map(|callee| (id_of(process), id_of(callee))));
    }
    links
}
