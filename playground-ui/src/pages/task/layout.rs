//! The layout of the task page: the editor above the results, and the run beside them. On a laptop, the lesson
//! covers the run at first, and then docks beside the results.
//! A wide screen has a column for each, and a phone shows one panel at a time.

use super::controller::{TaskController, use_task_controller};
use super::keys::use_shortcuts;
use super::lesson_figures::use_lesson_figures;
use super::navigation::{breadcrumbs, tabs, use_itinerary};
use super::panes::Panes;
use crate::components::{Header, PaneEdge, Splitter, with_menu};
use crate::editor::EditorHandle;
use crate::hooks::{prefers_reduced_motion, use_media_query, use_page};
use crate::pages::glossary::with_glossary;
use crate::state::{Pane, Panel, TaskAction, Workbench, WorkbenchAction};
use crate::store;
use crate::strings::task::panes as texts;
use crate::view::PageView;
use std::rc::Rc;
use tracks::{Task, TrackCard};
use web_sys::{Element, ScrollBehavior, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

const LESSON_HIDDEN_KEY: &str = "lesson-hidden";
/// Both queries must agree with `task-layout.css`.
const WIDE: &str = "(min-width: 1720px)";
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
    let (frame, run, menu) = (use_node_ref(), use_node_ref(), use_node_ref());
    let (is_wide, is_phone) = (use_media_query(WIDE), use_media_query(PHONE));
    let itinerary = use_itinerary(track, task, controller.state.stage);
    let bench = controller.state.workbench;
    let on_show = use_phone_scrolling(&controller, &frame, &run);
    let panes = Panes {
        track,
        itinerary: &itinerary,
        task,
        base: base.as_ref(),
        controller: &controller,
        editor: &editor,
        is_wide,
        menu: (!is_phone && !PageView::current().is_embed()).then_some(&menu),
        on_show,
    };
    use_page(&itinerary.title);
    use_shortcuts(&panes, &frame);
    use_saved_workbench(bench);
    let workspace = use_workspace(&panes, &frame, &run);
    let on_panel =
        controller.on_action.reform(|panel| TaskAction::Workbench(WorkbenchAction::ShowPanel(panel)));
    html! {
        <>
            <Header menu={menu.clone()}>{ breadcrumbs(&itinerary) }{ panes.embed_menu() }</Header>
            { tabs(bench.panel, &on_panel) }
            { with_menu(panes.menu, workspace) }
        </>
    }
}

#[hook]
fn use_workspace(panes: &Panes<'_>, frame: &NodeRef, run: &NodeRef) -> Html {
    let (lesson, results) = (use_node_ref(), use_node_ref());
    let (task, bench) = (panes.task, panes.controller.state.workbench);
    let figures = use_lesson_figures(panes.controller, run);
    // The menu must not offer the controls of a run that is out of view.
    let run_view = with_menu(panes.menu.filter(|_| bench.shows_run(panes.is_wide)), panes.run_view());
    html! {
        <main ref={frame} id="content" class="task-layout" data-panel={bench.panel.slug()} data-lesson={panes.lesson_place()}
            data-keeps-lesson={(!bench.is_lesson_hidden).to_string()} data-maximized={bench.maximized.map(Pane::slug)}>
            // The lesson's heading is out of view while the lesson is closed.
            <h1 class="visually-hidden spare-title">{ &task.card.title }</h1>
            <div ref={&lesson} class="workspace-lesson">{ with_glossary(&task.id, panes.lesson(figures)) }</div>
            <Splitter name="lesson-width" label={texts::LESSON_WIDTH} pane={lesson} edge={PaneEdge::Right} />
            { panes.editor() }
            <Splitter name="results-height" label={texts::RESULTS_HEIGHT} pane={results.clone()} edge={PaneEdge::Top} />
            <div ref={results} class="workspace-results">{ panes.results() }</div>
            <Splitter name="run-width" label={texts::RUN_WIDTH} pane={run.clone()} edge={PaneEdge::Left} />
            <div ref={run} class="workspace-run">{ run_view }</div>
            { panes.solution() }{ panes.pane_commands() }
        </main>
    }
}

/// Every task opens with no pane maximised. An embed ignores what was saved.
pub fn initial_workbench() -> Workbench {
    match PageView::current() {
        view if view.is_bare() => {
            Workbench { panel: Panel::Code, is_lesson_hidden: true, ..Workbench::default() }
        }
        PageView::Embed(_) => Workbench::default(),
        PageView::Site | PageView::Presenter => {
            let is_lesson_hidden = store::read_text(LESSON_HIDDEN_KEY).is_some_and(|text| text == "true");
            Workbench { is_lesson_hidden, ..Workbench::default() }
        }
    }
}

/// Saves only changes. If storage is unavailable, they apply until the page is left.
#[hook]
fn use_saved_workbench(bench: Workbench) {
    let saved = use_mut_ref(|| bench);
    let before = saved.replace(bench);
    if !PageView::current().is_embed() && before.is_lesson_hidden != bench.is_lesson_hidden {
        store::write_text(LESSON_HIDDEN_KEY, &bench.is_lesson_hidden.to_string());
    }
}

/// On a phone, the page scrolls to its top when a run starts. The returned callback scrolls to the run view.
#[hook]
fn use_phone_scrolling(controller: &TaskController, frame: &NodeRef, run: &NodeRef) -> Callback<TaskAction> {
    let is_phone = use_media_query(PHONE);
    use_effect_with((is_phone && controller.state.runs.is_busy(), frame.clone()), |(starts, frame)| {
        if *starts {
            scroll_into_view(frame);
        }
    });
    use_callback(
        (controller.on_action.clone(), run.clone(), is_phone),
        |action, (on_action, run, is_phone)| {
            on_action.emit(action);
            if *is_phone {
                scroll_into_view(run);
            }
        },
    )
}

fn scroll_into_view(node: &NodeRef) {
    if let Some(element) = node.cast::<Element>() {
        let options = ScrollIntoViewOptions::new();
        options.set_behavior(if prefers_reduced_motion() {
            ScrollBehavior::Auto
        } else {
            ScrollBehavior::Smooth
        });
        // Browsers also scroll the page around a frame.
        let is_embed = PageView::current().is_embed();
        options.set_block(if is_embed {
            ScrollLogicalPosition::Nearest
        } else {
            ScrollLogicalPosition::Start
        });
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}
