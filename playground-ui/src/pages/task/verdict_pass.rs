//! The verdict of a program that passes: what it has achieved, the result of its hunt, and the way onward.

use super::panes::Panes;
use crate::address::{Address, Destination, Parameter, Route};
use crate::components::{
    Icon, IconKind, TaskVerdict, VerdictTone, achievement, assisted_pass_message, break_link, capitalized,
    hunt_news, markdown, verdict_note,
};
use crate::state::{Column, Reading, RunConfig, SolutionVisibility, Standing, TaskAction, WorkbenchAction};
use crate::store::assignment;
use crate::strings::failures::hunt;
use crate::strings::task::{NEXT, UP_NEXT, lesson, verdict as texts};
use crate::strings::{cases, project};
use yew::prelude::*;

impl Panes<'_> {
    pub fn pass(&self) -> TaskVerdict {
        let state = &self.controller.state;
        let config = state.runs.config.as_ref();
        if !config.is_some_and(RunConfig::is_unassisted) {
            return TaskVerdict::new(VerdictTone::Open, texts::ASSISTED, assisted_pass_message(config));
        }
        if let Some(note) = state.runs.unchecked_invariant() {
            return TaskVerdict::new(VerdictTone::Open, texts::PASSED, capitalized(&note.message))
                .with_button(self.details_button());
        }
        // While a bug is open, nothing urges the learner on.
        if self.standing_of_run() == Standing::OpenBug {
            let news = hunt_news(&state.hunt, true, state.is_changed());
            return TaskVerdict::new(
                VerdictTone::Open,
                hunt::OLD_RUN_PASSES,
                news.unwrap_or(texts::ALL_HELD.to_owned()),
            )
            .with_button(self.onward("button"));
        }
        let verdict = match (self.milestone(), state.stage) {
            (Some(label), _) => TaskVerdict::new(VerdictTone::Milestone, label, self.achieved()),
            (None, Some(number)) => TaskVerdict::new(
                VerdictTone::Passed,
                format!("{}.", project::stage_passed(number)),
                self.achieved(),
            ),
            (None, None) => TaskVerdict::new(VerdictTone::Passed, texts::PASSED, self.achieved()),
        };
        let buttons = html! { <>{ self.onward("button is-primary") }{ self.solution_button() }</> };
        TaskVerdict { aside: self.pass_notes(), buttons, ..verdict }
    }

    /// Returns the label of a pass that ends a path, a chapter or a project.
    fn milestone(&self) -> Option<String> {
        if self.itinerary.ends_path() {
            return Some(texts::PATH_DONE.to_owned());
        }
        let ends_project = self.controller.state.stage == Some(self.task.card.last_stage());
        let chapter = self.itinerary.finished_chapter().map(texts::chapter_done);
        chapter.or_else(|| ends_project.then(|| project::SOLVED.to_owned()))
    }

    /// The sentence comes with the picture of the run. Its place stays empty until then, so that it replaces no other.
    fn achieved(&self) -> &str {
        let state = &self.controller.state;
        let is_coming = state.passed_run() == state.run_view.judged.as_ref();
        state.pass_sentence().unwrap_or(if is_coming { "" } else { texts::ALL_HELD })
    }

    fn is_whole(&self) -> bool {
        self.controller.state.stage.is_none_or(|number| number == self.task.card.last_stage())
    }

    fn pass_notes(&self) -> Html {
        let state = &self.controller.state;
        let after = &self.itinerary.notes.after;
        let standing = self.standing_of_run();
        let has_achievement = self.is_whole() && (standing == Standing::Survived || !self.task.card.has_hunt);
        let hunt_icon = if state.hunt.has_survived() { IconKind::Shield } else { IconKind::Unknown };
        html! {
            <>
                if !after.is_empty() { <div class="path-note" data-test="path-note">{ markdown::render(after) }</div> }
                <div aria-live="polite" aria-atomic="false">
                    if let Some(news) = hunt_news(&state.hunt, false, state.is_changed()) { { verdict_note(hunt_icon, news.into()) } }
                </div>
                if has_achievement { { achievement(&self.task.id, &self.task.card, standing) } }
            </>
        }
    }

    /// The solution of a project has all its stages.
    fn solution_button(&self) -> Html {
        let label =
            if self.task.project.is_some() { project::SOLUTION_READ } else { lesson::SOLUTION_COMPARE };
        html! {
            if self.is_whole() && assignment::offers_solution(&self.task.id) {
                { self.verdict_button(label, TaskAction::SetSolution(SolutionVisibility::Shown)) }
            }
        }
    }

    /// The story of a case comes before the next task.
    fn onward(&self, class: &'static str) -> Html {
        let state = &self.controller.state;
        let has_story = self.task.case.as_ref().is_some_and(|case| !case.story.is_empty());
        let is_reading = self.shows(Column::Lesson) && state.workbench.reading == Reading::Lesson;
        match &self.itinerary.next {
            _ if has_story && !is_reading => html! {
                <button type="button" {class} onclick={self.arrange(WorkbenchAction::EnterReading(Reading::Lesson))}>{ cases::READ_STORY }</button>
            },
            Some(next) => next_link(next, class),
            None if state.stage.is_some() => break_link(self.task, class),
            None => Html::default(),
        }
    }
}

/// The ending of a path or a hand-in can follow too. The link then shows its title.
fn next_link(Destination { to, title }: &Destination, class: &'static str) -> Html {
    let kind = match &to.route {
        // A project that begins is no next stage for the learner.
        route @ Route::Task { .. } if to.has(Parameter::Stage) && *route == Address::current().route => {
            Some(project::NEXT_STAGE)
        }
        Route::Task { .. } => Some(UP_NEXT),
        Route::Demo { .. } => Some(texts::NEXT_STEP),
        _ => None,
    };
    let name = format!("{}: {title}", kind.unwrap_or(NEXT));
    html! {
        <a href={to.to_string()} {class} aria-label={name.clone()} {title}>
            <span>{ kind.unwrap_or(&name) }</span><Icon icon={IconKind::Right} />
        </a>
    }
}
