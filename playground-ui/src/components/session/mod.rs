//! A live session on screen: the cluster view with its menus and buttons, and optionally a side panel. It knows
//! nothing about the page around it.

mod aftermath;
mod code;
mod controls;
mod deed;
mod dialogs;
mod figure;
mod guide;
mod hero;
mod host;
mod hover;
mod inspection;
mod invariant;
mod items;
mod live_figure;
mod live_slider;
mod looping;
mod menu;
mod pair;
mod plain_request;
mod request_body;
mod resend;
mod slider;
mod slides;
mod status;
mod step_messages;
mod step_view;

pub use code::{PrintedLines, SessionEditor};
pub use controls::{SessionControls, ViewerIntent, prevent_ghost_click, use_session_controls};
pub use dialogs::{ActionDialog, latency_fields};
pub use guide::{DemoOnPath, GuidePanel, StepMarksProps};
pub use hero::HeroSession;
pub use inspection::{SessionDebugger, SessionTimeline, SessionToolProps};
pub use live_figure::LiveFigure;
pub use live_slider::SessionSlider;
pub use looping::LoopingScene;
pub use pair::{BesideRun, ScenePair, SideTitle};
pub use slides::SessionPresenter;
pub use status::status_bar;

use super::cluster::{ClusterView, ClusterViewProps};
use super::controls::dom::{find, is_mostly_visible, reveal};
use super::lazy::{AppPart, Lazy, PartProps, awaited, lazy};
use super::{ClusterPick, EmbedMenu, Icon, IconKind, InMenu, MenuGroup, PlainGroup, with_menu};
use crate::address::{FigureControl, Route};
use crate::editor::TracedLine;
use crate::hooks::{ProgramSlot, use_carried_program, use_session};
use crate::host::PageHost;
use crate::play::PlayFrame;
use crate::session::{DemoButtonState, LiveSession, SessionCommand};
use crate::strings::cluster::WHILE_PLAYING;
use crate::strings::presenter::{AT_START, MENU, PRESENT};
use crate::strings::session::{demos, menu as texts};
use crate::strings::{debugger, live_run};
use code::{CodePanel, CodePanelState};
use dialogs::{ActionDialogProps, DialogKind};
use items::MenuKind;
use live_figure::LiveFigureProps;
use menu::ActionMenu;
use picture::ClusterTarget;
use slides::SessionPresenterProps;
use std::rc::Rc;
use trace::ProcessId;
use worker_api::live::LiveAction;
use yew::prelude::*;

/// Give the component a new key for each new session.
#[derive(Properties, PartialEq)]
pub struct SessionViewProps {
    pub session: Rc<LiveSession>,
    /// The page that opens the links to this session.
    pub route: Route,
    #[prop_or_default]
    pub heading: Html,
    /// The content beside the cluster. The editor takes its place, so without it the code can't be edited.
    #[prop_or_default]
    pub panel: Option<Html>,
    /// The content under the cluster, which stays in view while the code is edited.
    #[prop_or_default]
    pub footer: Html,
    /// Shows a button among the nodes until the clock has run.
    #[prop_or_default]
    pub has_start_button: bool,
    /// Begins with the editor in place of the panel.
    #[prop_or_default]
    pub opens_editor: bool,
    /// The panel of a session without steps still has something to press, so the cluster's own buttons wait in the page's menu.
    #[prop_or_default]
    pub is_guided: bool,
    #[prop_or_default]
    pub beside: Option<BesideRun>,
}

#[derive(Properties, PartialEq)]
pub struct SessionProps {
    pub session: Rc<LiveSession>,
}

#[component]
pub fn SessionView(props: &SessionViewProps) -> Html {
    let session = &props.session;
    let controls = use_session_controls(session, &props.route);
    let host = controls.frame.host;
    use_memo((), |()| {
        let is_open = props.opens_editor && host.has_tools();
        controls.editor.replace(is_open.then_some(CodePanelState { node: None, is_open }))
    });
    use_session(session, true);
    use_arena_in_view(&controls);
    step_view::use_step_view(session, props.beside.is_some(), controls.is_presenting());
    let on_pointer = hover::use_resting_pointer(session);
    use_carried_program(ProgramSlot::of_demo(&session.demo));
    let state = session.state();
    let editor = controls.editor.borrow().clone();
    let is_editing = editor.as_ref().is_some_and(|editor| editor.is_open);
    let digest = (!session.animator.is_playing()).then(|| state.run.digest(state.place()).to_string());
    let has_tools = props.panel.is_some() && host.has_tools();
    controls.can_edit.set(has_tools && !session.demo.editable.is_empty() && !controls.is_presenting());
    let layout =
        if host.controls().is_some() { Some("is-embedded") } else { has_tools.then_some("has-panel") };
    let class = classes!("session", layout, is_editing.then_some("is-editing"));
    let on_key = controls.callback(SessionControls::handle_key);
    html! {
        <PlainGroup>
            <div ref={&controls.root} {class} data-test="session" data-third-party={session.demo.card.is_third_party.then_some("")}
                data-settled={state.is_settled().to_string()} data-asking={is_asking(props).then_some("")}
                data-digest={digest} data-events={session.animator.cursor().events.to_string()}
                onkeydown={on_key} ontouchend={prevent_ghost_click} onpointerover={&on_pointer} onpointerout={&on_pointer}>
                { props.heading.clone() }
                if let Some(panel) = panel(&controls, props) {
                    <div class="session-panel" hidden={is_editing}>
                        <ContextProvider<Rc<PlayFrame>> context={&controls.frame}>{ panel }</ContextProvider<Rc<PlayFrame>>>
                    </div>
                 }
                if let Some(editor) = editor { <CodePanel controls={&controls} {editor} traced={traced_lines(&controls)} /> }
                <div class="session-card">
                    { status_bar(&controls) }{ cluster(&controls, props) }{ debugger_panel(&controls) }
                    if !host.is_bare() { { props.footer.clone() } }
                </div>
                if has_tools { { tools(&controls, props) } }
                if host.is_embed() { <host::HostSteps {session} /> }
            </div>
        </PlainGroup>
    }
}

/// Stands in for a run that isn't there yet.
pub fn waiting_session(heading: Html, content: Html) -> Html {
    html! { <div class={classes!("session", PageHost::current().is_embed().then_some("is-embedded"))}>{ heading }{ content }</div> }
}

fn panel(
    controls: &SessionControls,
    SessionViewProps { session, panel, .. }: &SessionViewProps,
) -> Option<Html> {
    let host = controls.frame.host;
    if host.figure_control() == Some(FigureControl::Live) {
        let props =
            yew::props!(LiveFigureProps { session, root: &controls.root, has_popup: controls.has_popup() });
        return Some(awaited(AppPart::LiveFigure, PartProps::new(props), "figure-bar session-busy"));
    }
    if let Some(control) = host.figure_control() {
        return Some(
            html! { <figure::FigureBar {session} {control} root={&controls.root} has_popup={controls.has_popup()} /> },
        );
    }
    panel.clone().filter(|_| host.controls().is_none() || !(host.is_bare() || session.demo.steps.is_empty()))
}

/// On a low screen, the button that starts a step can be far from the cluster.
#[hook]
fn use_arena_in_view(controls: &SessionControls) {
    let started_steps = controls.session.state().run.record().steps.len();
    let root = controls.root.clone();
    use_effect_with(controls.session.animator.is_playing().then_some(started_steps), move |playing| {
        let is_from_guide = playing.is_some() && find(&root, ".guide:focus-within, .guide:hover").is_some();
        if is_from_guide && find(&root, ".arena").is_some_and(|arena| !is_mostly_visible(&arena)) {
            reveal(&root, ".arena");
        }
    });
}

/// While the viewer predicts, the summary, the last key moment or the picture's note could give the answer.
fn is_asking(SessionViewProps { session, panel, .. }: &SessionViewProps) -> bool {
    let asks_later =
        session.state().is_waiting() && session.demo.steps.iter().any(|step| step.question.is_some());
    panel.is_some() && session.state().is_guided() && (asks_later || session.state().awaits_prediction())
}

/// Returns what replaces the caption of the run.
fn caption(props: &SessionViewProps, is_bare: bool) -> Option<Html> {
    let session = &props.session;
    let is_waiting = props.session.state().is_waiting();
    if is_asking(props) {
        return Some(html! { <p class="quiet">{ WHILE_PLAYING }</p> });
    }
    // Without its panel, the run of a task has only the caption for its steps.
    if is_bare && session.demo.has_fixed_moments() && !session.state().has_left_fixed_run() {
        return Some(html! { <figure::StepSentence {session} /> });
    }
    let invitation = if props.has_start_button { demos::INVITATION } else { "" };
    is_waiting.then(|| html! { <p><strong>{ invitation }</strong>{ &session.demo.card.summary }</p> })
}

/// Returns the cluster as every page shows it, before the page adds its own parts.
fn plain_cluster(controls: &Rc<SessionControls>, beside: Option<&BesideRun>) -> ClusterViewProps {
    let session = &controls.session;
    let cluster = yew::props!(ClusterViewProps {
        animator: session.animator.clone(),
        overlay: overlay(controls, beside.map(|beside| &beside.session)),
        caption: title_slide(controls),
        preview: session.state().preview().cloned(),
        scene: beside.map(|beside| beside.scene.clone()),
        marked: Vec::from_iter(controls.menu.get().and_then(MenuKind::target)),
        on_pick: controls.callback(SessionControls::handle_pick),
    });
    let on_split = controls.callback(|controls, sides: [Vec<ProcessId>; 2]| {
        controls.follow(LiveAction::Split(sides.into()).into());
    });
    ClusterViewProps { on_split: session.state().can_act().then_some(on_split), ..cluster }
}

fn cluster(controls: &Rc<SessionControls>, props: &SessionViewProps) -> Html {
    let mut cluster = plain_cluster(controls, props.beside.as_ref());
    let is_bare = controls.frame.host.is_bare();
    let plays_steps = is_bare && !controls.session.demo.steps.is_empty();
    let start = if plays_steps { SessionCommand::Proceed } else { SessionCommand::Start };
    let has_button = (props.has_start_button || is_bare) && controls.session.state().is_waiting();
    let button =
        has_button.then(|| controls.button("is-primary session-start", demos::START, Some(start.into())));
    cluster.overlay = html! { <>{ button }{ cluster.overlay }</> };
    cluster.caption = cluster.caption.or_else(|| caption(props, is_bare));
    if is_bare {
        cluster.on_pick = None;
        cluster.on_split = None;
    } else {
        let is_guided = props.is_guided || controls.session.state().has_open_step();
        cluster.actions = in_menu(MenuGroup::Run, !is_guided, buttons(controls));
    }
    presented(controls, cluster)
}

/// Returns the cluster of a task's page. A pick opens its menu, and `on_pick` shows its details.
pub fn run_cluster(
    controls: &Rc<SessionControls>,
    actions: Html,
    details: Html,
    told_failure: Option<trace::EventId>,
    picked: Option<ClusterTarget>,
    on_pick: Callback<ClusterPick>,
) -> Html {
    let session = &controls.session;
    let is_pane = !controls.is_presenting();
    controls.is_pane.set(is_pane);
    let mut cluster = ClusterViewProps { actions, ..plain_cluster(controls, None) };
    if is_pane {
        let controls = Rc::clone(controls);
        cluster.marked.extend(picked);
        cluster.told_failure = told_failure.filter(|_| session.state().shows_report());
        cluster.overlay = html! { <>{ cluster.overlay }{ details }</> };
        cluster.on_pick = Some(Callback::from(move |pick| {
            on_pick.emit(pick);
            controls.handle_pick(pick);
        }));
    }
    presented(controls, cluster)
}

/// Only a page that offers its menu, such as a step of a path, moves these controls there.
fn in_menu(group: MenuGroup, stays: bool, controls: Html) -> Html {
    html! { <InMenu {group} {stays}>{ controls }</InMenu> }
}

fn title_slide(controls: &SessionControls) -> Option<Html> {
    let session = &controls.session;
    let summary = &controls.session.demo.card.summary;
    let is_shown = controls.is_presenting() && session.demo.steps.is_empty() && session.state().is_waiting();
    is_shown.then(|| html! { <p>{ summary }{ " " }<small class="slide-context">{ AT_START }</small></p> })
}

fn presented(controls: &Rc<SessionControls>, cluster: ClusterViewProps) -> Html {
    if !controls.is_presenting() {
        return html! { <ClusterView ..cluster /> };
    }
    let session = &controls.session;
    let label = html! { <><Icon icon={IconKind::Menu} /><span class="visually-hidden">{ MENU }</span></> };
    let menu_button = menu::button(controls, label, Some(MENU));
    let skips_questions = controls.play.skips_questions.get();
    let props =
        SessionPresenterProps { controls: Rc::clone(controls), cluster, menu_button, skips_questions };
    let key = Rc::as_ptr(session).addr();
    with_menu(None, html! { <Lazy {key} part={AppPart::Presenter} props={PartProps::new(props)} /> })
}

fn overlay(controls: &Rc<SessionControls>, beside: Option<&Rc<LiveSession>>) -> Html {
    let timeline = |session: &Rc<LiveSession>| {
        let props = yew::props!(SessionToolProps { session, is_projected: controls.is_presenting() });
        html! { <div>if beside.is_some() { <SideTitle {session} /> }{ lazy(AppPart::Timeline, props) }</div> }
    };
    html! {
        <>
            // The arena stays below the timeline, because it can have the focus.
            if controls.shows_timeline.get() && !controls.is_pane.get() {
                <div class="session-timelines">{ timeline(&controls.session) }{ beside.map(timeline) }</div>
            }
            if controls.session.state().run.broken_invariant.is_some() { <invariant::InvariantNotice session={&controls.session} /> }
            { status::problem(controls) }
            { status::arena_notes(&controls.session.state()) }
            if let Some(kind) = controls.menu.get() { <ActionMenu {controls} {kind} /> }
            // In full screen, a dialog outside the cluster view would get no input.
            if let Some(kind) = controls.dialog.borrow().clone() {
                { lazy(AppPart::ActionDialog, ActionDialogProps { controls: Rc::clone(controls), kind, beside: beside.cloned() }) }
            }
        </>
    }
}

fn can_debug(session: &LiveSession) -> bool {
    let state = session.state();
    state.start().program().is_some()
        && state.module().is_none()
        && state.source().is_none_or(|source| source.shows_code)
}

fn debugger_panel(controls: &Rc<SessionControls>) -> Option<Html> {
    let props = yew::props!(SessionToolProps {
        session: &controls.session,
        on_trace: controls.callback(SessionControls::set_traced)
    });
    let is_open = controls.is_debugging.get() && can_debug(&controls.session);
    is_open.then(|| html! { <div class="run-debugger">{ lazy(AppPart::SessionDebugger, props) }</div> })
}

fn traced_lines(controls: &SessionControls) -> Vec<TracedLine> {
    if controls.is_debugging.get() { controls.traced.borrow().clone() } else { Vec::new() }
}

/// Returns the demo's own buttons, or the most common actions in the sandbox.
fn buttons(controls: &Rc<SessionControls>) -> Html {
    let session = &controls.session;
    let mut buttons = Vec::new();
    for (index, button) in session.demo.buttons.iter().enumerate() {
        let DemoButtonState { label, is_enabled } = session.state().button(button);
        let intent = is_enabled.then(|| SessionCommand::Press(index).into());
        buttons.push(controls.button(if button.is_fault() { "is-stop" } else { "" }, &label, intent));
    }
    if buttons.is_empty() && !session.demo.card.is_third_party {
        for item in items::cluster_items(session) {
            buttons.push(controls.button("", &item.label, item.intent));
        }
    }
    html! {
        <>
            <div class="session-buttons">{ for buttons }</div>
            { menu::button(controls, texts::ALL.into(), None) }
        </>
    }
}

fn tools(controls: &Rc<SessionControls>, props: &SessionViewProps) -> Html {
    let tool = |label, intent| controls.button("is-quiet is-small", label, Some(intent));
    let toggle = |label: &str, is_on: bool, intent| {
        html! {
            <button type="button" class="button is-quiet is-small" aria-pressed={is_on.to_string()} onclick={controls.on_click(Some(intent))}>{ label }</button>
        }
    };
    // Without steps, the panel behind the editor is the setup.
    let is_editing = controls.editor.borrow().as_ref().is_some_and(|editor| editor.is_open);
    let (label, intent) = if is_editing && controls.session.demo.steps.is_empty() {
        (texts::SETUP, ViewerIntent::CloseEditor)
    } else {
        (texts::EDIT, ViewerIntent::Edit(None))
    };
    let buttons = html! {
        <>
            if controls.can_edit.get() { { tool(label, intent) } }
            { toggle(live_run::TIMELINE, controls.shows_timeline.get(), ViewerIntent::ToggleTimeline) }
            if can_debug(&controls.session) { { toggle(debugger::OPEN, controls.is_debugging.get(), ViewerIntent::ToggleDebugger) } }
            if !controls.frame.host.is_embed() { { tool(PRESENT, ViewerIntent::Present) } }
            { tool(texts::KEYS, ViewerIntent::Dialog(DialogKind::Keys)) }
            { tool(texts::COPY_LINK, ViewerIntent::CopyLink) }
        </>
    };
    // The menu would hide the dialog of Embed, so that component moves only its button.
    html! {
        <div class="session-tools">
            { in_menu(MenuGroup::Task, false, buttons) }
            if !controls.frame.host.is_embed() {
                <EmbedMenu route={props.route.clone()} title={props.session.demo.card.title.clone()} session={Rc::clone(&props.session)} />
            }
        </div>
    }
}
