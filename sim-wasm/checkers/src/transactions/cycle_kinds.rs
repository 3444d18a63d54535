//! Defines each kind of cycle as a small automaton over the relations along the cycle.

use super::component::Hop;
use super::graph::Relation;

/// The anti-dependencies (read-write edges) that a kind of cycle contains.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AntiDependencies {
    None,
    One,
    /// There are several, and no two are consecutive.
    NonAdjacent,
    /// There are several, and at least two are consecutive.
    Adjacent,
}

#[derive(Debug, Clone, Copy)]
pub struct CycleKind {
    name: &'static str,
    pub anti_dependencies: AntiDependencies,
    /// A relation that the cycle must contain. The search starts at such an edge.
    required: Relation,
}

/// All kinds, most severe first.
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

/// A kind of cycle to search for. If `time` is set, the cycle must also use that relation.
#[derive(Debug, Clone, Copy)]
pub struct CyclePattern {
    pub kind: CycleKind,
    time: Option<Relation>,
    /// Whether each hop must be the strongest dependency between its transactions.
    pub strongest_only: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct AutomatonState {
    /// Whether the path has used the pattern's time relation, or the pattern needs none.
    has_time: bool,
    /// Whether the path has a second anti-dependency. Only non-adjacent patterns track this.
    has_second_anti: bool,
    /// Whether the last edge was an anti-dependency. Only non-adjacent patterns track this.
    is_after_anti: bool,
    /// Whether the next edge must be an anti-dependency, to form an adjacent pair.
    needs_anti: bool,
}

pub const STATE_COUNT: usize = 16;

impl AutomatonState {
    /// Returns a unique index below [`STATE_COUNT`].
    #[must_use]
    pub fn index(self) -> usize {
        usize::from(self.has_time)
            | usize::from(self.has_second_anti) << 1
            | usize::from(self.is_after_anti) << 2
            | usize::from(self.needs_anti) << 3
    }
}

impl CyclePattern {
    #[must_use]
    pub fn name(self) -> String {
        let suffix = match self.time {
            Some(Relation::Process) => "-process",
            Some(Relation::Realtime) => "-realtime",
            _ => "",
        };
        format!("{}{suffix}", self.kind.name)
    }

    #[must_use]
    pub fn allows(self, relation: Relation) -> bool {
        match relation {
            Relation::FromHelper | Relation::WriteWrite => true,
            Relation::WriteRead => self.kind.required != Relation::WriteWrite,
            Relation::ReadWrite => self.kind.anti_dependencies != AntiDependencies::None,
            Relation::Process | Relation::Realtime => self.time == Some(relation),
        }
    }

    #[must_use]
    pub fn first_relation(self) -> Relation {
        match self.time {
            Some(time) if self.kind.required == Relation::WriteWrite => time,
            _ => self.kind.required,
        }
    }

    /// Returns the state after the first relation.
    #[must_use]
    pub fn initial_state(self) -> AutomatonState {
        AutomatonState {
            has_time: self.time.is_none() || self.first_relation().is_time(),
            has_second_anti: false,
            is_after_anti: self.kind.anti_dependencies == AntiDependencies::NonAdjacent,
            needs_anti: self.kind.anti_dependencies == AntiDependencies::Adjacent,
        }
    }

    /// Returns the next state, or `None` if a matching cycle can't continue with `relation`.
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

    /// Returns whether a matching cycle may close in this state.
    #[must_use]
    pub fn accepts(self, state: AutomatonState) -> bool {
        let is_spacing_valid = self.kind.anti_dependencies != AntiDependencies::NonAdjacent
            || (state.has_second_anti && !state.is_after_anti);
        state.has_time && !state.needs_anti && is_spacing_valid
    }
}

/// Returns all patterns, most severe first: those with only data dependencies, then those with `time`.
pub fn all_patterns(time: Option<Relation>, strongest_only: bool) -> impl Iterator<Item = CyclePattern> {
    let levels = [Some(None), time.map(Some)].into_iter().flatten();
    levels.flat_map(move |time| KINDS.map(|kind| CyclePattern { kind, time, strongest_only }))
}

/// Classifies a cycle by its relations.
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
