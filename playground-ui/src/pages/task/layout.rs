//! The layout of the task page: the reading with the verdict under it, and beside them the run above the code. A phone has
//! a tab for each of the three, and the verdict under all of them.

use super::attention::use_touches;
use super::columns::{use_focused_column, use_visible_focus};
use super::controller::use_task_controller;
use super::invariant_offer::use_invariant_offer;
use super::keys::use_shortcuts;
use super::lesson_figures::use_lesson_figures;
use super::panes::Panes;
use crate::components::{Header, InvariantOffer, PaneEdge, Splitter, use_page_menu, with_menu};
use crate::editor::EditorHandle;
use crate::hooks::{HEADING_ID, use_media_query, use_page};
use crate::pages::glossary::with_glossary;
use crate::pages::itinerary::{breadcrumbs, use_itinerary};
use crate::state::{Column, Reading, Screen};
use crate::store;
use crate::strings::task::columns as texts;
use std::rc::Rc;
use tracks::{Task, TrackCard};
use yew::prelude::*;

/// This must agree with `task-layout.css`.
const PHONE: &str = "(max-width: 820px)";

#[derive(Properties, PartialEq)]
pub struct TaskLayoutProps {
    pub track: TrackCard,
    pub task: Rc<Task>,
    /// The project that this one starts from.
    pub base: Option<Rc<Task>>,
}

#[component]
pub fn TaskLayout(props: &TaskLayoutProps) -> Html {
    let TaskLayoutProps { track, task, base } = props;
    let controller = use_task_controller(task);
    let task = &controller.task;
    let editor = use_memo((), |()| EditorHandle::default());
    let menu = use_page_menu();
    let screen = if use_media_query(PHONE) { Screen::Phone } else { Screen::Laptop };
    let itinerary = use_itinerary(track, task, controller.state.stage);
    let is_folder_open = use_state(|| false);
    let panes = Panes {
        track,
        itinerary: &itinerary,
        task,
        base: base.as_ref(),
        controller: &controller,
        editor: &editor,
        screen,
        menu: menu.as_ref(),
        is_folder_open: &is_folder_open,
    };
    use_page(&itinerary.title);
    use_shortcuts(&panes);
    use_visible_focus(&panes);
    use_focused_column(&panes);
    use_touches(&controller.state);
    use_saved_larger(task, controller.state.workbench.larger);
    let columns = use_columns(&panes);
    let context = use_invariant_offer(&panes);
    html! {
        <>
            <Header menu={menu.clone()} tools={panes.run_bar()} skip={(texts::SKIP, panes.enter(Column::Code))}>
                { breadcrumbs(&itinerary) }{ panes.embed_menu() }{ panes.folder_menu() }
            </Header>
            <ContextProvider<Option<InvariantOffer>> {context}>{ with_menu(panes.menu, columns) }</ContextProvider<Option<InvariantOffer>>>
        </>
    }
}

#[hook]
fn use_columns(panes: &Panes<'_>) -> Html {
    let side = use_node_ref();
    let run = use_node_ref();
    let task = panes.task;
    let bench = panes.controller.state.workbench;
    let lesson = with_glossary(&task.id, panes.lesson(use_lesson_figures(panes.controller, &run)));
    let is_laptop = panes.screen == Screen::Laptop;
    // The menu must not offer the controls of a run that is behind another tab.
    let run_pane = with_menu(panes.menu.filter(|_| is_laptop || panes.shows(Column::Run)), panes.run_pane());
    let is_in_parts = panes.controller.state.parts().is_some();
    let shows_heading = panes.shows(Column::Lesson) && bench.reading == Reading::Lesson && !is_in_parts;
    let class = classes!("task-layout", bench.is_reading(Reading::Story).then_some("is-telling"));
    html! {
        <main id="content" class="task-page">
            <h1 class="visually-hidden spare-title" hidden={shows_heading} id={is_in_parts.then_some(HEADING_ID)}
                tabindex={is_in_parts.then_some("-1")}>{ &task.card.title }</h1>
            <div {class} data-larger={bench.larger.map(Column::slug)}>
                { panes.tabs() }
                <div ref={&side} class="task-side">
                    { panes.column(Column::Lesson, NodeRef::default(), lesson) }
                    <div class="verdict-dock">{ panes.question_dock() }{ panes.verdict() }</div>
                </div>
                <Splitter name="lesson-width" label={texts::LESSON_WIDTH} pane={side} edge={PaneEdge::Right}
                    is_offered={is_laptop} />
                <div class="task-work">
                    { panes.column(Column::Run, run.clone(), run_pane) }
                    <Splitter name="run-height" label={texts::RUN_HEIGHT} pane={run} edge={PaneEdge::Bottom}
                        is_offered={is_laptop && bench.larger.is_none()} />
                    { panes.column(Column::Code, NodeRef::default(), panes.editor()) }
                </div>
                { panes.solution() }
            </div>
        </main>
    }
}

pub fn larger_key(task: &Task) -> String {
    format!("larger:{}", task.id)
}

/// Saves only changes. If storage is unavailable, they apply until the page is left.
#[hook]
fn use_saved_larger(task: &Task, larger: Option<Column>) {
    let saved = use_mut_ref(|| larger);
    if saved.replace(larger) != larger {
        store::write_setting(&larger_key(task), larger.map_or("", Column::slug));
    }
}
