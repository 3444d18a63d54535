//! Draws a queue in front of its server. It holds the shapes of the very messages that have travelled there.
//!
//! Architecture Invariant: the size of a waiting message never depends on the length of a queue, so a longer queue never looks shorter.

use super::ArenaPainter;
use super::pen::{ArenaPen, hue_class};
use super::words::WordPlacer;
use crate::cluster::layout::QueueTray;
use crate::cluster::size::WordWeight;
use crate::data::LabelArea;
use crate::path::SvgPath;
use crate::{DrawnPoint, Hue, ProcessLoad, Seat, ShapeGroup};
use std::collections::BTreeMap;

/// The distances between waiting messages. A run takes the widest at which every tray holds `looks.queue_max` of them.
const PITCHES: [f64; 7] = [13.0, 10.5, 8.5, 7.0, 5.5, 4.5, 3.5];
const USUAL_QUEUE_MAX: u32 = 30;
const PADDING: f64 = 3.0;

fn fitting(room: f64, pitch: f64) -> usize {
    (((room - 2.0 * PADDING) / pitch) as usize).max(1)
}

impl QueueTray {
    fn is_upright(&self) -> bool {
        self.turns % 0.5 == 0.0
    }

    /// Returns the size of the tray along the way of its messages.
    fn length(&self) -> f64 {
        if self.is_upright() { self.area.height } else { self.area.width }
    }

    /// Returns the size of the tray across the way of its messages.
    fn breadth(&self) -> f64 {
        if self.is_upright() { self.area.width } else { self.area.height }
    }

    /// Returns the place at a distance from the server's end and from the middle line. It is relative to the tray's centre.
    fn place(&self, behind: f64, aside: f64) -> DrawnPoint {
        let back = DrawnPoint::on_circle(self.turns, 1.0);
        let length = self.length();
        DrawnPoint::default().moved(back, behind - length / 2.0).moved(back.turned(), aside)
    }

    fn abreast(&self, pitch: f64) -> usize {
        fitting(self.breadth(), pitch)
    }

    fn capacity(&self, pitch: f64) -> usize {
        fitting(self.length(), pitch) * self.abreast(pitch)
    }

    /// Each row fills from its middle, where the link arrives.
    fn message_place(&self, position: usize, pitch: f64) -> DrawnPoint {
        let abreast = self.abreast(pitch);
        let rank = position % abreast;
        let steps = (rank + abreast % 2) / 2;
        let offset = steps as f64 + if abreast.is_multiple_of(2) { 0.5 } else { 0.0 };
        let side = if rank.is_multiple_of(2) { -1.0 } else { 1.0 };
        self.place(PADDING + ((position / abreast) as f64 + 0.5) * pitch, side * offset * pitch)
    }
}

impl ArenaPainter<'_> {
    fn queue_pitch(&self) -> f64 {
        let wanted = self.index.cast().looks.queue_max.unwrap_or(USUAL_QUEUE_MAX) as usize;
        let holds_all = |pitch: &f64| self.layout.trays.iter().all(|tray| tray.capacity(*pitch) >= wanted);
        PITCHES.into_iter().find(holds_all).unwrap_or(PITCHES[PITCHES.len() - 1])
    }

    fn waiting_in(&self, tray: &QueueTray) -> &[Option<trace::EventId>] {
        self.state.processes[tray.server.index()].queue.as_deref().unwrap_or_default()
    }

    /// Returns the part of the tray that its messages fill.
    pub(in crate::cluster) fn heap(&self, tray: &QueueTray) -> Option<Seat> {
        let pitch = self.queue_pitch();
        let count = self.waiting_in(tray).len().min(tray.capacity(pitch));
        let abreast = tray.abreast(pitch);
        let length = count.div_ceil(abreast) as f64 * pitch + 2.0 * PADDING;
        let breadth = count.next_multiple_of(2).min(abreast) as f64 * pitch + 2.0 * PADDING;
        let middle = tray.area.middle().moved(tray.place(length / 2.0, 0.0), 1.0);
        let size = if tray.is_upright() {
            DrawnPoint::new(breadth, length)
        } else {
            DrawnPoint::new(length, breadth)
        };
        let area = LabelArea::around(middle.x, middle.y, size.x, size.y);
        (count > 0).then_some(Seat { corner: 5.0_f64.min(length / 2.0), ..Seat::covering(area) })
    }

    /// Draws the background of a queue. In tiers, the queue has no walls, and its server tells its length.
    pub(super) fn tray(&self, tray: &QueueTray, placer: &mut WordPlacer) -> ShapeGroup {
        let server = &self.state.processes[tray.server.index()];
        let seat = Seat::covering(tray.area);
        let mut pen = ArenaPen::new(format!("queue {}", tray.server.0), &[server.load.class()], seat.centre);
        let length = tray.length();
        let breadth = tray.breadth();
        let is_in_tier = self.layout.tier_flow.is_some();
        if let Some(heap) = self.heap(tray).filter(|_| is_in_tier || server.load != ProcessLoad::Calm) {
            pen.outline("queue-heap", heap.at(heap.centre.moved(seat.centre, -1.0)));
        }
        if self.waiting_in(tray).len() > tray.capacity(self.queue_pitch()) {
            // A torn edge says that the queue goes on.
            let tooth = |step: u8| {
                tray.place(length + 4.0 * f64::from(step % 2), breadth * (f64::from(step) / 8.0 - 0.5))
            };
            pen.draw("queue-overflow", |path| path.polyline((0..=8).map(tooth)));
        }
        if is_in_tier {
            return pen.finish();
        }
        let corners = [(length, -0.5), (0.0, -0.5), (0.0, 0.5), (length, 0.5)];
        let corners = corners.map(|(behind, side)| tray.place(behind, side * breadth));
        pen.draw("queue-tray", |path| path.polyline(corners));
        if let count @ 1.. = server.queue_length {
            let texts = [format!("{count} in the queue"), format!("{count} waiting"), count.to_string()];
            let font = self.layout.size.word_font(WordWeight::Plain);
            // Messages would run through a long text on their way.
            let first = texts
                .iter()
                .position(|text| placer.has_clear_place(font, text, seat))
                .unwrap_or(texts.len() - 1);
            placer.add_word(&mut pen, font, &texts[first..], seat);
        }
        pen.finish()
    }

    pub(super) fn waiting_messages(&self, tray: &QueueTray) -> impl Iterator<Item = ShapeGroup> {
        let pitch = self.queue_pitch();
        let mut paths = BTreeMap::<Option<Hue>, SvgPath>::new();
        for (position, sent) in self.waiting_in(tray).iter().take(tray.capacity(pitch)).enumerate() {
            let hue = sent.and_then(|sent| self.colors.message(self.trace, sent).hue).or(self.colors.plain());
            let place = tray.message_place(position, pitch);
            hue.unwrap_or(Hue::BLUE).add_shape(paths.entry(hue).or_default(), place, pitch * 0.36);
        }
        paths.into_iter().map(|(hue, path)| {
            let key = format!("queue {} {}", tray.server.0, hue_class(hue));
            let mut pen = ArenaPen::new(key, &[hue_class(hue)], tray.area.middle());
            pen.path("queue-items", path);
            pen.finish()
        })
    }
}
