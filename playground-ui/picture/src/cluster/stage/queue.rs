//! Draws a queue in front of its server. It holds the shapes of the very messages that have travelled there.

use super::StagePainter;
use super::pen::{StagePen, hue_class};
use super::words::WordPlacer;
use crate::cluster::layout::QueueTray;
use crate::cluster::size::WordWeight;
use crate::path::SvgPath;
use crate::{Hue, Seat, ShapeGroup, StagePoint};
use std::collections::BTreeMap;

/// The distances between waiting messages. A long queue moves closer together.
const PITCHES: [f64; 5] = [13.0, 10.5, 8.5, 7.0, 5.5];
const PADDING: f64 = 3.0;

impl QueueTray {
    /// Returns the size of the tray along the way of its messages, and across it.
    fn length_and_breadth(&self) -> (f64, f64) {
        let is_upright = self.turns % 0.5 == 0.0;
        if is_upright { (self.area.height, self.area.width) } else { (self.area.width, self.area.height) }
    }

    /// Returns the place at a distance from the server's end and from the middle line. It is relative to the tray's centre.
    fn place(&self, behind: f64, aside: f64) -> StagePoint {
        let (back, length) = (StagePoint::on_circle(self.turns, 1.0), self.length_and_breadth().0);
        StagePoint::default().moved(back, behind - length / 2.0).moved(back.turned(), aside)
    }

    /// Returns the distance between so many messages, and the places of those that fit.
    fn places(&self, count: usize) -> (f64, Vec<StagePoint>) {
        let (length, breadth) = self.length_and_breadth();
        let fitting = |room: f64, pitch: f64| (((room - 2.0 * PADDING) / pitch) as usize).max(1);
        let capacity = |pitch: f64| fitting(length, pitch) * fitting(breadth, pitch);
        let pitch =
            PITCHES.into_iter().find(|pitch| capacity(*pitch) >= count).unwrap_or(PITCHES[PITCHES.len() - 1]);
        let abreast = fitting(breadth, pitch);
        let place = |position: usize| {
            let aside = ((position % abreast) as f64 - (abreast - 1) as f64 / 2.0) * pitch;
            self.place(PADDING + ((position / abreast) as f64 + 0.5) * pitch, aside)
        };
        (pitch, (0..count.min(capacity(pitch))).map(place).collect())
    }
}

impl StagePainter<'_> {
    /// Draws the walls of a queue, with the number of its messages.
    pub(super) fn tray(&self, tray: &QueueTray, placer: &mut WordPlacer) -> ShapeGroup {
        let (server, seat) = (&self.state.processes[tray.server.index()], Seat::covering(tray.area));
        let mut pen = StagePen::new(format!("queue {}", tray.server.0), &[], seat.centre);
        let (length, breadth) = tray.length_and_breadth();
        let corners = [(length, -0.5), (0.0, -0.5), (0.0, 0.5), (length, 0.5)];
        let corners = corners.map(|(behind, side)| tray.place(behind, side * breadth).pair());
        pen.draw("queue-tray", |path| path.polyline(corners));
        let claimed = server.look.queue.filter(|_| !self.index.cast().queues_requests(&server.name));
        if let Some(count @ 1..) = claimed.or(server.queue.as_ref().map(Vec::len)) {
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
        let waiting = self.state.processes[tray.server.index()].queue.as_deref().unwrap_or_default();
        let (pitch, places) = tray.places(waiting.len());
        let mut paths = BTreeMap::<Option<Hue>, SvgPath>::new();
        for (sent, place) in waiting.iter().zip(places) {
            let hue = sent.and_then(|sent| self.colors.message(self.trace, sent).hue).or(self.colors.plain());
            hue.unwrap_or(Hue::BLUE).add_shape(paths.entry(hue).or_default(), place, pitch * 0.33);
        }
        paths.into_iter().map(|(hue, path)| {
            let key = format!("queue {} {}", tray.server.0, hue_class(hue));
            let mut pen = StagePen::new(key, &[hue_class(hue)], tray.area.middle());
            pen.path("queue-items", path);
            pen.finish()
        })
    }
}
