//! A path together with the learner's progress on it, and the kinds of its steps.

use crate::components::{DataDrawing, MAGNIFIER};
use crate::state::{CourseProgress, CourseTask};
use crate::store::RoadMark;
use crate::strings::roads as texts;
use picture::DrawingOptions;
use std::rc::Rc;
use tracks::demo::DemoCard;
use tracks::{LearningPath, Road, Roads};
use yew::prelude::*;

pub struct Journey<'a> {
    pub progress: &'a CourseProgress,
    pub path: &'a LearningPath,
    pub road: &'a Road,
    pub steps: Vec<CourseTask>,
    /// The position of the step that Continue leads to. It is `None` once all steps are done.
    pub next: Option<usize>,
}

impl<'a> Journey<'a> {
    /// A path without steps has no road.
    pub fn of(progress: &'a CourseProgress, path: &'a LearningPath, roads: &'a Roads) -> Option<Self> {
        let steps = progress.on_path(&path.tasks);
        let next = progress.next_step(path, RoadMark::load().as_ref());
        let next = next.and_then(|next| steps.iter().position(|step| step.id == next.id));
        let road = roads.get(&path.slug).filter(|_| !steps.is_empty())?;
        Some(Self { progress, path, road, steps, next })
    }

    pub fn title(&self) -> &str {
        if self.road.texts.title.is_empty() { &self.path.title } else { &self.road.texts.title }
    }

    pub fn done(&self) -> impl Iterator<Item = &CourseTask> {
        self.steps.iter().filter(|step| step.progress.is_solved())
    }

    pub fn demo(&self, step: &CourseTask) -> Option<&DemoCard> {
        let slug = step.id.strip_prefix("demo/")?;
        self.progress.course.demos.iter().find(|demo| demo.slug == slug)
    }

    pub fn kind(&self, step: &CourseTask) -> StopKind {
        match self.demo(step) {
            Some(demo) if demo.is_puzzle() => StopKind::Puzzle,
            Some(demo) if demo.is_challenge() => StopKind::Challenge,
            Some(_) => StopKind::Demo,
            None if step.card.project.is_some() => StopKind::Project,
            None if step.card.case.is_some() => StopKind::Debug,
            None => StopKind::Code,
        }
    }

    /// The whole picture is scaled to its frame. Drawn at the frame's size, it would be folded.
    pub fn picture(&self, id: &str) -> Option<Html> {
        let data = Rc::new(self.road.pictures.get(id)?.clone());
        let height_max = DrawingOptions::default().height_max;
        Some(
            html! { <div class="road-picture" aria-hidden="true"><DataDrawing {data} width={PICTURE_WIDTH} {height_max} /></div> },
        )
    }

    /// Returns the picture that stands for the whole path.
    pub fn cover(&self) -> Option<Html> {
        std::iter::once(&self.road.texts.cover).chain(&self.path.tasks).find_map(|id| self.picture(id))
    }
}

/// Lessons draw their figures at this width too.
const PICTURE_WIDTH: f64 = 420.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StopKind {
    Code,
    Puzzle,
    Challenge,
    Demo,
    Project,
    Debug,
    /// The page after the last step.
    Finish,
}

impl StopKind {
    pub const OF_STEPS: [Self; 6] =
        [Self::Code, Self::Puzzle, Self::Challenge, Self::Demo, Self::Project, Self::Debug];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Code => texts::CODE,
            Self::Puzzle => texts::PUZZLE,
            Self::Challenge => texts::CHALLENGE,
            Self::Demo => texts::DEMO,
            Self::Project => texts::PROJECT,
            Self::Debug => texts::DEBUG,
            Self::Finish => texts::FINISH,
        }
    }

    /// Returns the identifier for HTML attributes.
    pub const fn slug(self) -> &'static str {
        match self {
            Self::Code => "code",
            Self::Puzzle => "puzzle",
            Self::Challenge => "challenge",
            Self::Demo => "demo",
            Self::Project => "project",
            Self::Debug => "debug",
            Self::Finish => "finish",
        }
    }

    /// Draws the kind's shape with its icon. `badge` lies on top.
    pub fn mark(self, badge: Html) -> Html {
        let outline = match self {
            Self::Code => "M5.5 4.5L2 8l3.5 3.5M10.5 4.5L14 8l-3.5 3.5",
            Self::Puzzle => "M9 1.5L3.5 9H8l-1 5.5L12.5 7H8z",
            Self::Challenge => "M2.5 5h11L11 2.5M13.5 11h-11L5 13.5",
            Self::Demo => "M5 3.5L12.5 8 5 12.5z",
            Self::Project => "M2.5 13h11V8h-11zM5 8V3h6v5M8 8v5",
            Self::Debug => MAGNIFIER,
            Self::Finish => "M4 14.5V2M4 2.5h9l-2.2 3L13 8.5H4",
        };
        html! {
            <span class="road-mark" data-kind={self.slug()}>
                <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={outline} /></svg>{ badge }
            </span>
        }
    }
}
