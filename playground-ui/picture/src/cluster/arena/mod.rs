//! Turns the cluster at one moment into shapes, in three layers: the network, what moves, and the processes.
//!
//! A process has at most one ring, one value inside and one word outside, unless its author lists several badges. A text is
//! drawn only where it fits, so texts never overlap. The menu of a process has all its texts.

mod file;
mod motion;
mod network;
mod past;
mod pen;
mod process;
mod queue;
mod shapes;
mod signs;
mod tiers;
mod words;

use super::{
    ClusterIndex, ClusterLayout, ClusterState, ClusterTarget, Flight, ProcessPicture, RunColors, RunCursor,
    Seat,
};
use crate::data::sorted_by;
use crate::{Emphasis, Sentence, ShapeGroup};
pub use file::{DrawnScene, draw_scene};
use network::DrawnNetwork;
pub use shapes::lone_shape;
pub use signs::CornerSign;
use trace::{ProcessId, ProcessKind, Trace};
use words::WordPlacer;

/// Everything that the shapes depend on, except for the clock.
pub struct ArenaPainter<'a> {
    pub(super) trace: &'a Trace,
    pub(super) index: &'a ClusterIndex,
    pub(super) state: &'a ClusterState,
    pub(super) layout: &'a ClusterLayout,
    colors: &'a RunColors,
    emphasis: Option<&'a Emphasis>,
    picked: &'a [ClusterTarget],
    /// The messages that the sentence of a still names. This is `None` without a sentence.
    pub(super) named: Option<Vec<Flight>>,
}

/// The layers that change only at events.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct StillShapes {
    pub network: Vec<ShapeGroup>,
    /// The ID and the shapes of each process, around its centre.
    pub processes: Vec<(ProcessId, ShapeGroup)>,
    /// The labels of messages must avoid these.
    taken: Vec<Seat>,
}

impl<'a> ArenaPainter<'a> {
    #[must_use]
    pub const fn new(
        trace: &'a Trace,
        index: &'a ClusterIndex,
        state: &'a ClusterState,
        layout: &'a ClusterLayout,
        colors: &'a RunColors,
    ) -> Self {
        Self { trace, index, state, layout, colors, emphasis: None, picked: &[], named: None }
    }

    /// Dims what a sentence isn't about, and shows the messages that it names.
    #[must_use]
    pub fn with_sentence(self, sentence: &Sentence, emphasis: &'a Emphasis, cursor: RunCursor) -> Self {
        let is_marked =
            |process: &ProcessPicture| emphasis.marks(&process.name, self.colors.fill(process).hue());
        // A sentence that names only a client is still about what the cluster does for it.
        let is_server = |process: &&ProcessPicture| process.kind != ProcessKind::Client;
        let emphasis = self.state.shown().filter(is_server).any(is_marked).then_some(emphasis);
        Self { emphasis, named: Some(self.index.named_messages(self.trace, cursor, &sentence.text)), ..self }
    }

    /// A picked process takes the emphasis.
    #[must_use]
    pub fn with_picks(self, picked: &'a [ClusterTarget]) -> Self {
        Self { picked, ..self }
    }

    fn is_dimmed(&self, process: &ProcessPicture) -> bool {
        let mut picked = self.picked.iter().filter_map(|target| target.process()).peekable();
        if picked.peek().is_some() {
            return picked.all(|other| other != process.id);
        }
        let hue = self.colors.fill(process).hue();
        // Neither a fault nor an overload is ever background.
        process.status.is_none()
            && !self.is_steaming(process)
            && self.emphasis.is_some_and(|emphasis| !emphasis.spares(&process.name, hue))
    }

    #[must_use]
    pub fn still_shapes(&self) -> StillShapes {
        let DrawnNetwork { shapes: mut network, lines } = self.network();
        network.splice(..0, self.bands());
        network.extend(self.tier_titles());
        let mut placer = WordPlacer::new(self.layout, self.state, lines);
        for process in self.state.shown().filter(|process| self.sign(process).is_some()) {
            placer.avoid(process::sign_seat(self.layout.seat(process.id)));
        }
        for process in self.state.shown().filter(|process| self.is_steaming(process)) {
            placer.avoid(shapes::steam_seat(self.layout.seat(process.id)));
        }
        let mut processes =
            Vec::from_iter(self.state.shown().map(|process| (process.id, self.body(process))));
        // The word of a fault matters most, so it chooses its place first.
        let rank = |process: &ProcessPicture| {
            2 * usize::from(process.status.is_none()) + usize::from(!process.look.leads())
        };
        let order = sorted_by(self.state.shown().enumerate().collect(), &|(_, process)| rank(process));
        for tray in &self.layout.trays {
            network.push(self.tray(tray, &mut placer));
            network.extend(self.waiting_messages(tray));
        }
        let mut inner_texts = Vec::new();
        for (position, process) in &order {
            inner_texts.push(self.add_texts(&mut processes[*position].1, process, &mut placer));
        }
        network.extend(self.wall_name(&mut placer));
        for ((position, process), inner) in order.into_iter().zip(inner_texts) {
            self.add_badges(&mut processes[position].1, process, inner.as_ref(), &mut placer);
        }
        StillShapes {
            network,
            processes: processes.into_iter().map(|(id, pen)| (id, pen.finish())).collect(),
            taken: placer.into_taken(),
        }
    }
}
