//! The layout of the task page. Wide screens show the lesson next to the workspace, and narrow screens show
//! one panel at a time.

use super::{Panel, TaskAction};
use crate::components::{EditorPane, Header, Icon, IconKind, Lesson, Results, RunBar, RunView, Splitter};
use crate::editor::EditorHandle;
use crate::hooks::{TaskController, use_page, use_task_controller};
use crate::route::Route;
use crate::store;
use crate::strings::task as say;
use gloo::events::EventListener;
use std::rc::Rc;
use tracks::{Task, TrackCard};
use wasm_bindgen::JsCast as _;
use web_sys::{Element, ScrollBehavior, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;
use yew_router::prelude::Link;

const LESSON_HIDDEN_KEY: &str = "lesson-hidden";
/// Starting a run scrolls to the results if fewer pixels of them are visible.
const RESULTS_VISIBLE_MIN: f64 = 160.0;

#[derive(Properties, PartialEq)]
pub struct TaskLayoutProps {
    pub track: TrackCard,
    pub task: Rc<Task>,
}

#[component]
pub fn TaskLayout(props: &TaskLayoutProps) -> Html {
    let TaskLayoutProps { track, task } = props;
    let controller = use_task_controller(task);
    let editor = use_memo((), |()| EditorHandle::default());
    let (frame, run_view, results) = (use_node_ref(), use_node_ref(), use_node_ref());
    let hidden = use_state(|| store::read_text(LESSON_HIDDEN_KEY).is_some_and(|text| text == "true"));
    use_page(&task.card.title);
    use_escape_to_stop(&controller);
    use_scroll_to_results(&controller, &results);
    let toggle = {
        let hidden = hidden.clone();
        Callback::from(move |_: MouseEvent| {
            // If storage is unavailable, the choice applies until the page is left.
            store::write_text(LESSON_HIDDEN_KEY, if *hidden { "false" } else { "true" });
            hidden.set(!*hidden);
        })
    };
    let on_show = {
        let run_view = run_view.clone();
        Callback::from(move |()| scroll_into_view(&run_view))
    };
    let panel = controller.state.panel;
    html! {
        <>
            <Header key="header"><Breadcrumbs track={track.clone()} task={Rc::clone(task)} /></Header>
            <Tabs key="tabs" controller={controller.clone()} />
            <main key="main" ref={frame.clone()} id="content" class={classes!("bench", hidden.then_some("is-lesson-hidden"))}
                data-panel={panel.slug()}>
                <div key="lesson" class="bench-lesson" hidden={*hidden}>
                    <button type="button" class="button is-quiet is-small lesson-toggle" onclick={toggle.clone()}>
                        <Icon icon={IconKind::Left} /><span>{ say::lesson::HIDE }</span>
                    </button>
                    <Lesson task={Rc::clone(task)} controller={controller.clone()} editor={(*editor).clone()} />
                    <nav class="lesson-next" aria-label={say::UP_NEXT}>{ for next_task(track, task).map(next_link) }</nav>
                </div>
                <Splitter key="splitter" frame={frame} />
                <div key="work" class="bench-work">
                    // On a narrow screen, the lesson's heading is hidden while another panel is shown.
                    <h1 key="title" class="narrow-title">{ task.card.title.clone() }</h1>
                    <div key="top" class="bench-top">
                        <button type="button" class="button is-quiet lesson-toggle" hidden={!*hidden} onclick={toggle}>
                            <Icon icon={IconKind::Book} /><span>{ say::lesson::SHOW }</span>
                        </button>
                        <RunBar controller={controller.clone()} modules={task.modules.clone()} />
                    </div>
                    <div key="desk" class="bench-desk">
                        <EditorPane key="editor" task={Rc::clone(task)} controller={controller.clone()} editor={(*editor).clone()} />
                        <div key="results" ref={results} class="bench-results">
                            <Results task={Rc::clone(task)} controller={controller.clone()} editor={(*editor).clone()} {on_show}
                                next={next_task(track, task)} />
                        </div>
                    </div>
                    <div key="run" ref={run_view} class="bench-run"><RunView controller={controller.clone()} /></div>
                </div>
            </main>
        </>
    }
}

/// The tabs are visible only on narrow screens.
#[component]
fn Tabs(props: &TabsProps) -> Html {
    let state = &props.controller.state;
    let tab = |(panel, name): (Panel, &'static str)| {
        let on_click = {
            let dispatch = state.dispatcher();
            Callback::from(move |_: MouseEvent| dispatch.dispatch(TaskAction::ShowPanel(panel)))
        };
        html! {
            <button key={panel.slug()} type="button" aria-pressed={(state.panel == panel).to_string()}
                data-tab={panel.slug()} onclick={on_click}>{ name }</button>
        }
    };
    html! {
        <nav class="tabs" aria-label={say::TABS_LABEL}>{ for Panel::ALL.into_iter().zip(say::TABS).map(tab) }</nav>
    }
}

#[derive(Properties, PartialEq)]
struct TabsProps {
    controller: TaskController,
}

/// Links to the track and to the previous and next task.
#[component]
fn Breadcrumbs(props: &TaskLayoutProps) -> Html {
    let TaskLayoutProps { track, task } = props;
    let position = track.tasks.iter().position(|card| card.slug == task.card.slug).unwrap_or_default();
    let task_link = |index: Option<usize>, name: &'static str, icon: IconKind| {
        index.and_then(|index| track.tasks.get(index)).map(|card| {
            let title = format!("{name}: {}", card.title);
            html! {
                <Link<Route> key={name} to={Route::task(&track.slug, &card.slug)} classes="button is-quiet is-square neighbour">
                    <Icon {icon} /><span class="for-ears">{ title }</span>
                </Link<Route>>
            }
        })
    };
    html! {
        <nav class="crumbs" aria-label={track.title.clone()}>
            <Link<Route> to={Route::track(&track.slug)} classes="crumb-track">{ track.title.clone() }</Link<Route>>
            { for task_link(position.checked_sub(1), say::PREVIOUS, IconKind::Left) }
            <span class="crumb-task"><span class="figure">{ position + 1 }{ "/" }{ track.tasks.len() }</span>{ " " }
                <span class="crumb-title">{ task.card.title.clone() }</span></span>
            { for task_link(Some(position + 1), say::NEXT, IconKind::Right) }
        </nav>
    }
}

fn next_task(track: &TrackCard, task: &Task) -> Option<(Route, AttrValue)> {
    let position = track.tasks.iter().position(|card| card.slug == task.card.slug)?;
    let card = track.tasks.get(position + 1)?;
    Some((Route::task(&track.slug, &card.slug), card.title.clone().into()))
}

fn next_link((to, title): (Route, AttrValue)) -> Html {
    html! {
        <Link<Route> {to} classes="next-link">
            <span class="quiet">{ say::UP_NEXT }</span><span>{ title }</span><Icon icon={IconKind::Right} />
        </Link<Route>>
    }
}

/// Escape stops a run wherever the focus is.
#[hook]
fn use_escape_to_stop(controller: &TaskController) {
    let (busy, stop) = (controller.state.runs.is_busy(), controller.stop.clone());
    use_effect_with(busy, move |busy| {
        let document = web_sys::window().and_then(|window| window.document()).filter(|_| *busy);
        let listener = document.map(|document| {
            EventListener::new(&document, "keydown", move |event| {
                if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape") {
                    stop.emit(());
                }
            })
        });
        move || drop(listener)
    });
}

/// Scrolls to the results when a run starts, if they are below the visible area.
#[hook]
fn use_scroll_to_results(controller: &TaskController, results: &NodeRef) {
    let results = results.clone();
    use_effect_with(controller.state.runs.is_busy(), move |busy| {
        let height =
            web_sys::window().and_then(|window| window.inner_height().ok()?.as_f64()).unwrap_or_default();
        let top = results.cast::<Element>().map_or(0.0, |element| element.get_bounding_client_rect().top());
        if *busy && top > height - RESULTS_VISIBLE_MIN {
            scroll_into_view(&results);
        }
    });
}

fn scroll_into_view(node: &NodeRef) {
    let prefers_reduced_motion = web_sys::window()
        .and_then(|window| window.match_media("(prefers-reduced-motion: reduce)").ok().flatten())
        .is_some_and(|query| query.matches());
    if let Some(element) = node.cast::<Element>() {
        let options = ScrollIntoViewOptions::new();
        options.set_behavior(if prefers_reduced_motion {
            ScrollBehavior::Auto
        } else {
            ScrollBehavior::Smooth
        });
        options.set_block(ScrollLogicalPosition::Start);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}
