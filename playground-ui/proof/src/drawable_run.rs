//! The cluster of a demo or of a task's run, prepared as the page prepares it. So files and tests get the page's drawing.

use crate::AddressedRun;
use picture::{
    ArenaSize, ClusterCast, ClusterIndex, DrawnScene, PictureHistory, RunCursor, Sentence, draw_scene,
    first_badge_only,
};
use trace::{ProcessId, Trace};
use tracks::demo::Demo;
use worker_api::RunBadges;
use worker_api::live::LiveRun;

/// No view has a field of this name, so the nodes show no badges.
const NO_BADGE: &str = "";

#[derive(Debug, Clone, Default)]
pub struct ArenaSetting {
    cast: ClusterCast,
    badges: Vec<String>,
    links: Vec<(ProcessId, ProcessId)>,
}

pub struct DrawableMoment {
    pub cursor: RunCursor,
    pub sentence: Sentence,
}

pub struct DrawableRun {
    pub trace: Trace,
    pub index: ClusterIndex,
    /// The end of each step, with its sentence.
    pub moments: Vec<DrawableMoment>,
}

impl ArenaSetting {
    #[must_use]
    pub fn of_cluster(demo: &Demo) -> Self {
        let cast = ClusterCast {
            hidden: demo.cast.hidden.clone(),
            roles: demo.cast.roles.clone(),
            looks: demo.cast.looks.clone(),
            is_picture_first: demo.cast.is_picture_first,
            ..ClusterCast::default()
        };
        Self { cast, badges: demo.badges.clone(), links: Vec::new() }
    }

    #[must_use]
    pub fn of_run(demo: &Demo, run: &AddressedRun, found: &RunBadges) -> Self {
        let is_picture_first =
            demo.cast.is_picture_first && run.start.picture.is_some() && found.links.is_empty();
        let changing = first_badge_only(&found.names);
        let others = if is_picture_first { [&[][..]; 2] } else { [&run.badges[..], &changing] };
        let badges = [&demo.badges[..]].into_iter().chain(others).find(|names| !names.is_empty());
        let cast = ClusterCast {
            hidden: demo.cast.hidden_in_scenario(),
            looks: demo.cast.looks_or(&run.looks),
            is_picture_first,
            is_scenario: true,
            ..Self::of_cluster(demo).cast
        };
        Self {
            cast,
            badges: badges.map_or_else(|| vec![NO_BADGE.to_owned()], <[_]>::to_vec),
            links: found.links.clone(),
        }
    }

    /// `frames` are the pictures of a task's function.
    #[must_use]
    pub fn prepare(
        &self,
        run: &LiveRun,
        frames: &PictureHistory,
        moments: Vec<DrawableMoment>,
    ) -> DrawableRun {
        let trace = Trace::clone(&run.trace);
        let mut index = ClusterIndex::default();
        index.is_live = !self.cast.is_scenario;
        index.pictures = frames.clone();
        index.set_cast(&trace, self.cast.clone());
        index.set_badges(self.badges.clone());
        index.extend(&trace, usize::MAX);
        run.views.iter().for_each(|view| index.add_view(view.clone()));
        if let Some(links) = [&self.links, &run.links].into_iter().find(|links| !links.is_empty()) {
            index.links.clone_from(links);
        }
        DrawableRun { trace, index, moments }
    }
}

impl DrawableRun {
    /// Draws the end of the step with this index.
    #[must_use]
    pub fn draw(
        &self,
        step: usize,
        sentence: &Sentence,
        size: ArenaSize,
        beside: Option<&Self>,
    ) -> DrawnScene {
        let other =
            beside.and_then(|run| run.index.picture(&run.trace, run.moments.get(step)?.cursor.events));
        draw_scene(&self.trace, &self.index, self.moments[step].cursor, sentence, size, other.as_ref())
    }
}
