//! The pane of the lesson and the reference, and its place on the page.

use super::navigation::next_links;
use super::panes::Panes;
use crate::components::{ApiReference, FigureContext, Icon, IconKind, Lesson, pane_tab};
use crate::state::{Pane, Reading, WorkbenchAction};
use crate::strings::task::lesson;
use yew::prelude::*;

impl Panes<'_> {
    pub fn shows(&self, reading: Reading) -> bool {
        let bench = self.controller.state.workbench;
        bench.shows_lesson(self.is_wide) && bench.reading == reading
    }

    pub fn toggle_reading<T: 'static>(&self, reading: Reading) -> Callback<T> {
        self.arrange(if self.shows(reading) {
            WorkbenchAction::CloseLesson(self.is_wide)
        } else {
            WorkbenchAction::ShowReading(reading)
        })
    }

    /// A story that the learner has asked for borrows the room of the docked lesson.
    fn is_lesson_docked(&self) -> bool {
        let state = &self.controller.state;
        state.workbench.docks_lesson(self.is_wide)
            && (state.failures.focus.is_none() || state.failures.is_unasked)
    }

    /// Returns the identifier for `task-layout.css`.
    pub fn lesson_place(&self) -> &'static str {
        match (self.controller.state.workbench.shows_lesson(self.is_wide), self.is_lesson_docked()) {
            (true, _) => "full",
            (false, true) => "docked",
            (false, false) => "hidden",
        }
    }

    fn lesson_head(&self) -> Html {
        let (selected, is_docked) = (self.controller.state.workbench.reading, self.is_lesson_docked());
        let tab = |reading, label: &'static str| {
            if is_docked && selected == Reading::Lesson {
                return html! { if reading == selected { <span class="pane-name">{ label }</span> } };
            }
            pane_tab(
                label,
                Html::default(),
                reading == selected,
                self.arrange(WorkbenchAction::ShowReading(reading)),
            )
        };
        html! {
            <header class="pane-head has-tabs">
                <div class="pane-tabs">{ tab(Reading::Lesson, lesson::TITLE) }{ tab(Reading::Reference, lesson::REFERENCE) }</div>
                <button type="button" class="button is-quiet is-small lesson-size" onclick={self.toggle_reading(selected)}>
                    { if is_docked { lesson::ENLARGE } else { lesson::SHRINK } }
                    <kbd aria-hidden="true" hidden={selected != Reading::Lesson}>{ "F2" }</kbd>
                </button>
                { self.maximize(Pane::Lesson) }
                <button type="button" class="button is-quiet is-square lesson-close" aria-label={lesson::HIDE}
                    title={lesson::HIDE} onclick={self.arrange(WorkbenchAction::CloseLesson(true))}>
                    <Icon icon={IconKind::Close} />
                </button>
            </header>
        }
    }

    pub fn lesson(&self, figures: FigureContext) -> Html {
        let state = &self.controller.state;
        let selected = state.workbench.reading;
        html! {
            <section class="pane lesson-pane" aria-label={lesson::PANE}>
                { self.lesson_head() }
                <div class="lesson-column" tabindex="0" role="group" aria-label={lesson::TITLE}
                    data-covered={(selected != Reading::Lesson).to_string()}>
                    <ContextProvider<FigureContext> context={figures}>
                        <Lesson task={self.task} progress={state.progress} stage={self.controller.stage} />
                    </ContextProvider<FigureContext>>
                    // An empty node holds the place. Otherwise the link would replace the lesson, which has the focus.
                    { next_links(self.itinerary).unwrap_or_default() }
                </div>
                if selected == Reading::Reference {
                    <div class="lesson-reference">
                        <h2 class="visually-hidden">{ lesson::REFERENCE }</h2>
                        <ApiReference submission={self.task.submission} />
                    </div>
                }
            </section>
        }
    }
}
