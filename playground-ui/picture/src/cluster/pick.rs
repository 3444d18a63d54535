//! Finds what a pointer means: the thing under it, or the two sides of a line that it drew.

use super::{ClusterLayout, ClusterState, CutLink, DrawnPoint, Flight, MessageDot};
use trace::ProcessId;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClusterTarget {
    Process(ProcessId),
    Link(ProcessId, ProcessId),
    Message(Flight),
}

impl ClusterTarget {
    #[must_use]
    pub const fn process(self) -> Option<ProcessId> {
        match self {
            Self::Process(process) => Some(process),
            Self::Link(..) | Self::Message(_) => None,
        }
    }
}

impl ClusterLayout {
    /// Returns the cut links that are drawn one by one. A wall stands for all links that cross it, and a
    /// network with a shape shows a partition only on its own links.
    pub fn visible_cuts(&self, state: &ClusterState) -> impl Iterator<Item = CutLink> {
        state.cuts.iter().copied().filter(|cut| {
            // Most processes of a system in tiers never talk to each other.
            if self.tier_flow.is_some() {
                let link = (cut.from.min(cut.to), cut.from.max(cut.to));
                return state.cuts.len() == 1
                    || state.links.contains(&link)
                    || state.idle_links.contains(&link);
            }
            let exists = state.links.is_empty() || state.links.contains(&(cut.from, cut.to));
            !state.separates(cut.from, cut.to) || (self.walls.is_empty() && exists)
        })
    }

    /// Returns the process under the point, or else the nearest message, process or link within `reach`.
    #[must_use]
    pub fn pick(
        &self,
        state: &ClusterState,
        dots: &[MessageDot],
        point: DrawnPoint,
        reach: f64,
    ) -> Option<ClusterTarget> {
        let processes = (0..).zip(&self.seats).filter(|(_, seat)| seat.is_taken()).map(|(id, seat)| {
            PickCandidate { distance: seat.distance(point), target: ClusterTarget::Process(ProcessId(id)) }
        });
        let messages = dots.iter().filter(|dot| !dot.is_lost && !dot.is_past && !dot.is_streamed);
        let messages = messages.map(|dot| PickCandidate {
            distance: dot.at.distance(point),
            target: ClusterTarget::Message(dot.flight),
        });
        let links = state.intact_links().chain(self.visible_cuts(state).map(|cut| (cut.from, cut.to)));
        let links = links.map(|(from, to)| PickCandidate {
            distance: self.route(from, to).distance(point),
            target: ClusterTarget::Link(from, to),
        });
        nearest(processes.clone(), 0.0)
            .or_else(|| nearest(messages, reach))
            .or_else(|| nearest(processes, reach / 2.0))
            .or_else(|| nearest(links, reach / 2.0))
    }

    /// Returns the nodes on either side of the line through two points, unless one side is empty.
    #[must_use]
    pub fn split(
        &self,
        state: &ClusterState,
        from: DrawnPoint,
        to: DrawnPoint,
    ) -> Option<[Vec<ProcessId>; 2]> {
        let nodes = state.nodes().map(|node| node.id);
        let (left, right): (Vec<_>, Vec<_>) =
            nodes.partition(|node| self.seat(*node).centre.is_left_of(from, to));
        (!left.is_empty() && !right.is_empty()).then_some([left, right])
    }
}

struct PickCandidate {
    distance: f64,
    target: ClusterTarget,
}

fn nearest(candidates: impl Iterator<Item = PickCandidate>, reach: f64) -> Option<ClusterTarget> {
    let within = candidates.filter(|candidate| candidate.distance <= reach);
    within.min_by(|one, other| one.distance.total_cmp(&other.distance)).map(|nearest| nearest.target)
}
