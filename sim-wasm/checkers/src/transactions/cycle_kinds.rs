//! The kinds of cycles, each as a small automaton over the relations along a cycle.

use super::component::Hop;
use super::graph::Relation;

/// How a kind of cycle may use anti-dependencies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AntiDependencies {
    /// Not at all.
    None,
    /// Once.
    One,
    /// Several, no two of them in succession.
    NonAdjacent,
    /// Several, at least two of them in succession.
    Adjacent,
}

/// A kind of cycle.
#[derive(Debug, Clone, Copy)]
pub struct CycleKind {
    name: &'static str,
    /// How it may use anti-dependencies.
    pub anti_dependencies: AntiDependencies,
    /// A relation that must be in it: there the search begins.
    required: Relation,
}

/// All kinds, the worst first.
const KINDS: [CycleKind; 5] = [
    CycleKind { name: "G0", anti_dependencies: AntiDependencies::None, required: Relation::WriteWrite },
    CycleKind { name: "G1c", anti_dependencies: AntiDependencies::None, required: Relation::WriteRead },
    CycleKind {
        name: "G-single-item",
        anti_dependencies: AntiDependencies::One,
        required: Relation::ReadWrite,
    },
    CycleKind {
        name: "G-nonadjacent-item",
        anti_dependencies: AntiDependencies::NonAdjacent,
        required: Relation::ReadWrite,
    },
    CycleKind {
        name: "G2-item",
        anti_dependencies: AntiDependencies::Adjacent,
        required: Relation::ReadWrite,
    },
];

/// What is searched for: a kind, at the level of data alone or of a time order with data.
#[derive(Debug, Clone, Copy)]
pub struct CyclePattern {
    /// The kind.
    pub kind: CycleKind,
    time: Option<Relation>,
    /// Whether each hop must be the surest relation between its two.
    pub strongest_only: bool,
}

/// Where the automaton is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct AutomatonState {
    has_time: bool,
    has_second_anti: bool,
    is_after_anti: bool,
    needs_anti: bool,
}

/// How many states there are.
pub const STATE_COUNT: usize = 16;

impl AutomatonState {
    /// Its number, below [`STATE_COUNT`].
    #[must_use]
    pub fn index(self) -> usize {
        usize::from(self.has_time)
            | usize::from(self.has_second_anti) << 1
            | usize::from(self.is_after_anti) << 2
            | usize::from(self.needs_anti) << 3
    }
}

impl CyclePattern {
    /// The name of such a cycle.
    #[must_use]
    pub fn name(self) -> String {
        let suffix = match self.time {
            Some(Relation::Process) => "-process",
            Some(Relation::Realtime) => "-realtime",
            _ => "",
        };
        format!("{}{suffix}", self.kind.name)
    }

    /// Whether such a cycle may have this relation.
    #[must_use]
    pub fn allows(self, relation: Relation) -> bool {
        match relation {
            Relation::FromHelper | Relation::WriteWrite => true,
            Relation::WriteRead => self.kind.required != Relation::WriteWrite,
            Relation::ReadWrite => self.kind.anti_dependencies != AntiDependencies::None,
            Relation::Process | Relation::Realtime => self.time == Some(relation),
        }
    }

    /// The relation with which the search begins.
    #[must_use]
    pub fn first_relation(self) -> Relation {
        match self.time {
            Some(time) if self.kind.required == Relation::WriteWrite => time,
            _ => self.kind.required,
        }
    }

    /// Where the automaton is after the first relation.
    #[must_use]
    pub fn initial_state(self) -> AutomatonState {
        AutomatonState {
            has_time: self.time.is_none() || self.first_relation().is_time(),
            has_second_anti: false,
            is_after_anti: self.kind.anti_dependencies == AntiDependencies::NonAdjacent,
            needs_anti: self.kind.anti_dependencies == AntiDependencies::Adjacent,
        }
    }

    /// Where it is after one more; nothing when no such cycle goes on so.
    #[must_use]
    pub fn step(self, mut state: AutomatonState, relation: Relation) -> Option<AutomatonState> {
        if !self.allows(relation)
            || (state.needs_anti && !matches!(relation, Relation::ReadWrite | Relation::FromHelper))
        {
            return None;
        }
        match relation {
            Relation::FromHelper => {}
            Relation::ReadWrite => match self.kind.anti_dependencies {
                AntiDependencies::None | AntiDependencies::One => return None,
                AntiDependencies::NonAdjacent if state.is_after_anti => return None,
                AntiDependencies::NonAdjacent => {
                    state = AutomatonState { has_second_anti: true, is_after_anti: true, ..state }
                }
                AntiDependencies::Adjacent => state.needs_anti = false,
            },
            _ => {
                state = AutomatonState {
                    has_time: state.has_time || relation.is_time(),
                    is_after_anti: false,
                    ..state
                }
            }
        }
        Some(state)
    }

    /// Whether a cycle may end here.
    #[must_use]
    pub fn accepts(self, state: AutomatonState) -> bool {
        let is_spacing_valid = self.kind.anti_dependencies != AntiDependencies::NonAdjacent
            || (state.has_second_anti && !state.is_after_anti);
        state.has_time && !state.needs_anti && is_spacing_valid
    }
}

/// All that is searched for, the worst first: of data alone, then with `time`.
pub fn all_patterns(time: Option<Relation>, strongest_only: bool) -> impl Iterator<Item = CyclePattern> {
    let levels = [Some(None), time.map(Some)].into_iter().flatten();
    levels.flat_map(move |time| KINDS.map(|kind| CyclePattern { kind, time, strongest_only }))
}

/// The name of a cycle by its relations.
#[must_use]
pub fn cycle_name(hops: &[Hop]) -> String {
    let count = |relation| hops.iter().filter(|hop| hop.relation == relation).count();
    let is_anti = |hop: &Hop| hop.relation == Relation::ReadWrite;
    let is_adjacent = (0..hops.len())
        .any(|position| is_anti(&hops[position]) && is_anti(&hops[(position + 1) % hops.len()]));
    let kind = match count(Relation::ReadWrite) {
        0 if count(Relation::WriteRead) == 0 => "G0",
        0 => "G1c",
        1 => "G-single-item",
        _ if is_adjacent => "G2-item",
        _ => "G-nonadjacent-item",
    };
    let suffix = if count(Relation::Realtime) > 0 {
        "-realtime"
    } else if count(Relation::Process) > 0 {
        "-process"
    } else {
        ""
    };
    format!("{kind}{suffix}")
}
