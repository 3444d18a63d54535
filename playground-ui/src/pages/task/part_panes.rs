//! What the parts of a guided task add to the panes: the reading, a phone's question under the run, and the editor's tags.

use super::panes::Panes;
use crate::components::{PartLayout, PartText, PartTextProps, RunAtRest};
use crate::editor::FunctionTag;
use crate::state::{Column, GuideAction, LessonGuide, Screen, StandIn, TaskAction};
use crate::strings::task::parts as texts;
use trace::Value;
use tracks::LessonFigure;
use yew::prelude::*;

impl Panes<'_> {
    /// The same button leads to the one page and back, so it keeps its place and the focus.
    pub fn parts_switch(&self) -> Html {
        let Some(guide) = &self.controller.state.guide else { return Html::default() };
        let is_one_page = guide.place.is_one_page;
        let action = TaskAction::Guide(GuideAction::SetOnePage(!is_one_page));
        html! {
            <button type="button" class="link parts-switch" data-test="parts-switch" onclick={self.controller.on_action.reform(move |_| action.clone())}>
                { if is_one_page { texts::IN_PARTS } else { texts::AS_ONE_PAGE } }
            </button>
        }
    }

    /// The prerendered page stays until the placeholder has gone.
    pub fn part_text(&self, guide: &LessonGuide, layout: PartLayout) -> Html {
        let state = &self.controller.state;
        let is_coming = state.run_view.run.is_none() && !guide.has_trap_failed();
        let props = PartTextProps {
            lesson: guide.lesson.clone(),
            open: guide.place.open,
            done: guide.done,
            answer: guide.place.answers.get(&guide.place.open).copied(),
            is_run_in_view: self.shows(Column::Run) && (state.shows_question_run() || is_coming),
            layout,
            on_action: self.controller.on_action.reform(TaskAction::Guide),
        };
        html! { <PartText ..props /> }
    }

    /// A phone has the question and its picture on two tabs. So under the picture, the question takes the verdict's place.
    pub fn question_dock(&self) -> Html {
        let state = &self.controller.state;
        let is_due = |guide: &&LessonGuide| {
            let has_news = guide.place.open < guide.done || !state.runs.load_errors.is_empty();
            guide.is_just_answered || (guide.is_asking(guide.place.open) && !has_news)
        };
        let is_watching = self.screen == Screen::Phone && state.workbench.current == Column::Run;
        let guide =
            state.parts().filter(|_| is_watching && state.shows_question_run() && !state.is_running());
        let layout = PartLayout::Dock { on_read: self.enter(Column::Lesson) };
        guide.filter(is_due).map(|guide| self.part_text(guide, layout)).unwrap_or_default()
    }

    /// The poster's sentence is about the finished program, so it can give a rule away.
    pub fn run_at_rest_of_part<'a>(&'a self, guide: &LessonGuide, poster: RunAtRest<'a>) -> RunAtRest<'a> {
        let Some(trap) = &guide.open_part().trap else {
            return RunAtRest { sentence: None, ..poster };
        };
        let is_paused_trap = |figure: &&LessonFigure| {
            self.task.is_trap_figure(figure)
                && figure.scenario == trap.scenario
                && figure.at_ms == Some(trap.pause_ms)
                && figure.data != Value::Null
        };
        RunAtRest {
            title: texts::OUR_TRY,
            picture: self.task.figures.iter().find(is_paused_trap).map(|figure| &figure.data),
            caption: None,
            sentence: None,
            invitation: if guide.has_trap_failed() { texts::RUN_FAILED } else { texts::RUN_COMING },
        }
    }

    pub fn stand_in_tags(&self) -> Vec<FunctionTag> {
        let state = &self.controller.state;
        let guide = state.parts().filter(|_| state.passed_run().is_none());
        let tag = |StandIn { function, until }| FunctionTag {
            name: function.to_owned(),
            text: texts::ours_until(until + 1),
        };
        guide.into_iter().flat_map(LessonGuide::stand_ins).map(tag).collect()
    }
}
