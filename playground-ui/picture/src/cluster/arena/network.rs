//! Draws the network behind the processes: links, open connections, the requests of clients, cut links and walls.

use super::ArenaPainter;
use super::pen::{ArenaPen, hue_class};
use super::words::WordPlacer;
use crate::cluster::point::DrawnSegment;
use crate::cluster::size::WordWeight;
use crate::data::order_by;
use crate::path::SvgPath;
use crate::{ClusterTarget, CutLink, DowntimeReason, DrawnPoint, ProcessPicture, Seat, ShapeGroup};
use trace::ProcessId;

/// More cut links than this are drawn faintly and without a sign, so that they don't hide the nodes.
const SIGNED_CUTS_MAX: usize = 16;

type LinkedPair = (ProcessId, ProcessId);

pub(super) struct DrawnNetwork {
    pub shapes: Vec<ShapeGroup>,
    /// Words should avoid these lines.
    pub lines: Vec<DrawnSegment>,
}

impl ArenaPainter<'_> {
    pub(super) fn network(&self) -> DrawnNetwork {
        let mut lines = self.layout.walls.clone();
        let mut pen = ArenaPen::new("links", &[], DrawnPoint::default());
        let cuts = Vec::from_iter(self.layout.visible_cuts(self.state));
        let are_cuts_signed = cuts.len() <= SIGNED_CUTS_MAX;
        let is_shape = |link: &LinkedPair| self.state.links.contains(link);
        pen.path("arena-wall-band", self.walls());
        pen.path("arena-marked-link", self.routes(self.picked_links(), &mut lines));
        let idle_class = if self.layout.tier_flow.is_some() { "arena-route in-tier" } else { "arena-route" };
        pen.path(idle_class, self.routes(self.idle_links().filter(|link| !is_shape(link)), &mut lines));
        pen.path("arena-link", self.routes(self.state.intact_links().filter(is_shape), &mut lines));
        pen.path("arena-connection", self.routes(self.state.connections.iter().copied(), &mut lines));
        // The links of a process that is down aren't drawn, but lost messages still lie on them.
        let is_down = |id: ProcessId| self.state.processes[id.index()].status.is_some();
        self.routes(
            self.state.intact_links().filter(|(from, to)| is_down(*from) || is_down(*to)),
            &mut lines,
        );
        let cut_links = self.routes(cuts.iter().map(|cut| (cut.from, cut.to)), &mut lines);
        pen.path(if are_cuts_signed { "arena-cut" } else { "arena-cut is-faint" }, cut_links);
        pen.path("arena-wall", self.walls());
        cuts.iter().filter(|_| are_cuts_signed).for_each(|cut| self.add_cut_sign(&mut pen, cut));
        let requests = self.state.shown().filter_map(|client| {
            let link = self.call_link(client, true)?;
            let key = format!("call {}", client.id.0);
            let hue = self.hue_of(client);
            let mut pen = ArenaPen::new(key, &[hue_class(hue)], DrawnPoint::default());
            pen.path("arena-request", self.routes([link], &mut lines));
            Some(pen.finish())
        });
        DrawnNetwork { shapes: [pen.finish()].into_iter().chain(requests).collect(), lines }
    }

    /// Also adds the pieces of the routes to `lines`.
    fn routes(&self, links: impl IntoIterator<Item = LinkedPair>, lines: &mut Vec<DrawnSegment>) -> SvgPath {
        let mut path = SvgPath::default();
        for route in links.into_iter().map(|(from, to)| self.layout.route(from, to)) {
            path.polyline(route.points().iter().copied());
            lines.extend(route.pieces());
        }
        path
    }

    fn walls(&self) -> SvgPath {
        let mut path = SvgPath::default();
        self.layout.walls.iter().for_each(|wall| path.line(wall.from, wall.to));
        path
    }

    /// Returns the links between processes that are up, and those of finished requests. Tiers also keep those of a crashed process.
    fn idle_links(&self) -> impl Iterator<Item = LinkedPair> {
        let is_up = |id: ProcessId| {
            matches!(self.state.processes[id.index()].status, None | Some(DowntimeReason::Paused))
        };
        let is_ring = self.layout.tier_flow.is_none();
        let is_drawn = move |&(from, to): &LinkedPair| {
            if is_ring { is_up(from) && is_up(to) } else { !self.crosses_names(from, to) }
        };
        let links = self.state.intact_links().filter(is_drawn);
        let clients = self.state.shown().filter(move |_| is_ring);
        links.chain(clients.filter_map(|client| self.call_link(client, false)))
    }

    fn picked_links(&self) -> impl Iterator<Item = LinkedPair> {
        self.picked.iter().filter_map(|target| match target {
            ClusterTarget::Link(from, to) => Some((*from, *to)),
            ClusterTarget::Process(_) | ClusterTarget::Message(_) => None,
        })
    }

    fn call_link(&self, client: &ProcessPicture, is_open: bool) -> Option<LinkedPair> {
        let call = client
            .call
            .filter(|call| call.returned.is_none() == is_open && self.layout.seat(call.node).is_taken())?;
        Some((client.id, call.node))
    }

    /// Two strokes cross a link that is cut both ways. An arrow that hits a bar shows a one-way cut.
    fn add_cut_sign(&self, pen: &mut ArenaPen, cut: &CutLink) {
        const ONE_WAY: [[(f64, f64); 2]; 3] =
            [[(-6.0, -5.0), (0.0, 0.0)], [(-6.0, 5.0), (0.0, 0.0)], [(4.0, -7.0), (4.0, 7.0)]];
        const BOTH_WAYS: [[(f64, f64); 2]; 2] = [[(-1.0, -7.0), (-5.0, 7.0)], [(5.0, -7.0), (1.0, 7.0)]];
        let route = self.layout.route(cut.from, cut.to);
        let middle = route.at(route.length() / 2.0);
        let place = |(along, across): (f64, f64)| {
            middle.point.moved(middle.direction, along).moved(middle.direction.turned(), across)
        };
        let strokes: &[_] = if cut.is_one_way { &ONE_WAY } else { &BOTH_WAYS };
        pen.draw("d-paper", |path| path.circle(middle.point, 8.0));
        pen.draw("arena-cut-sign", |path| {
            strokes.iter().for_each(|[from, to]| path.line(place(*from), place(*to)))
        });
    }

    /// Names the walls once, at the highest end that has room.
    pub(super) fn wall_name(&self, placer: &mut WordPlacer) -> Option<ShapeGroup> {
        let walls = &self.layout.walls;
        let font = self.layout.size.word_font(WordWeight::Wall);
        let mut named = order_by(walls.len(), &|index| walls[index].to.y + walls[index].to.x / 9.0)
            .into_iter()
            .map(|index| {
                let end = Seat::default().at(walls[index].to).grown(3.0);
                let mut pen = ArenaPen::new("partition", &[], end.centre);
                placer.add_word(&mut pen, font, &["partition".to_owned()], end);
                pen.finish()
            });
        named.find(|group| !group.shapes.is_empty())
    }
}
