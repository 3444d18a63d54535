//! Shows one run in tabs that share the selected event: cluster, diagram, event table, details and disk. The viewer
//! can take the run over in the cluster, and the other tabs follow.

pub mod at_rest;
pub mod details;
pub mod disk_view;
pub mod event_filter;
pub mod event_table;
pub mod evidence;
pub mod run_animator;
pub mod statistics;
pub mod trace_tab;

use super::controls::dom::{find, find_in_page, focus};
use super::controls::icon::{Icon, IconKind, icon_button};
use super::controls::more::use_has_menu;
use super::controls::pane::pane_tab;
use super::lazy::{AppPart, lazy};
use super::session::{
    SessionControls, ViewerIntent, prevent_ghost_click, run_cluster, status_bar, use_session_controls,
};
use super::{ClusterPick, InMenu, MenuGroup};
use crate::address::Route;
use crate::animator::Animator;
use crate::components::{PlainGroup, protect_code};
use crate::hooks::use_trace_copies;
use crate::session::{LiveSession, RunSource, SessionCommand};
use crate::state::{IndexedRun, RunViewAction, RunViewState, RunViewTab, SharedReport, WitnessCursor};
use crate::strings::presenter::PRESENT;
use crate::strings::task::view as texts;
use details::EventDetailsProps;
use picture::ClusterTarget;
use run_animator::{use_run_position, use_run_session};
use statistics::StatisticsLine;
use std::rc::Rc;
use trace::{DiskCrash, EventId, Outcome};
use trace_tab::TraceTabProps;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct RunViewProps {
    pub run_view: RunViewState,
    /// A run that consists of chosen moves has no seed.
    pub has_seed: bool,
    /// Says whose run this is, where that could be in doubt.
    pub origin: Option<&'static str>,
    /// Whether a failure has the data of the nodes beside it.
    #[prop_or_default]
    pub has_evidence: bool,
    pub source: Option<Rc<RunSource>>,
    pub on_action: Callback<RunViewAction>,
    /// This is `None` if the variables of the program can't be read.
    pub on_inspect: Option<Callback<EventId>>,
    /// The controls at the end of the head, and the commands that this run adds to the menu.
    #[prop_or_default]
    pub tools: Html,
    /// Receives the sentence of a pass, once a worker has drawn its run.
    #[prop_or_default]
    pub on_pass: Callback<String>,
    /// The event of the failure whose reason stands above this view.
    #[prop_or_default]
    pub told_failure: Option<EventId>,
}

#[component]
pub fn RunView(props: &RunViewProps) -> Html {
    match props.run_view.run.clone().zip(props.run_view.judged.clone()) {
        Some((run, judged)) => html! { <OpenRun {run} {judged} view={props.clone()} /> },
        None => Html::default(),
    }
}

#[derive(Properties, PartialEq)]
struct OpenRunProps {
    run: IndexedRun,
    judged: SharedReport,
    view: RunViewProps,
}

#[component]
fn OpenRun(props: &OpenRunProps) -> Html {
    let OpenRunProps { judged, view, .. } = props;
    let RunViewProps { on_action, tools, source, .. } = view;
    let session = use_run_session(judged, view);
    let route = source.as_ref().map_or(Route::FinishedRun, |source| source.route.clone());
    let controls = use_session_controls(&session, &route);
    use_run_position(&session, judged, view, controls.is_presenting());
    use_trace_copies(&session, on_action);
    let body = use_body(props, &controls);
    let is_held = view.run_view.pause.is_some_and(|pause| pause.is_held);
    let shows_seed = use_has_menu() && view.has_seed;
    html! {
        <section class="pane run-view" aria-label={texts::TITLE} data-test="run-view" data-shortcuts="true" tabindex="-1">
            <PlainGroup>
                <header class="pane-head has-tabs">
                    { title(view.origin, (!is_held).then_some(&judged.title)) }
                    if !is_held { { tabs(view, &session) }{ present_button(&controls) } }
                    { tools.clone() }
                </header>
                { body }
                if shows_seed { <InMenu group={MenuGroup::Run}><p class="run-seed">{ texts::SEED }{ judged.seed }</p></InMenu> }
            </PlainGroup>
        </section>
    }
}

#[hook]
fn use_body(props: &OpenRunProps, controls: &Rc<SessionControls>) -> Html {
    let OpenRunProps { run, view, .. } = props;
    let session = &controls.session;
    let RunViewProps { run_view, on_action, on_inspect, .. } = view;
    let Picking { picked, on_pick } = use_picked(&session.animator, view);
    let setter = picked.setter();
    let picked = *picked;
    let root = controls.root.clone();
    let on_close = Callback::from(move |_| {
        setter.set(None);
        focus(find(&root, ".arena"));
    });
    let witness_bar = run_view
        .witness
        .as_ref()
        .map(|cursor| witness_bar(cursor, props, &session.animator))
        .unwrap_or_default();
    let is_cluster = run_view.tab == RunViewTab::Cluster || controls.is_presenting();
    let evidence = evidence::evidence(&props.judged, view, session).filter(|_| is_cluster);
    let details = html! { <>
        { evidence }
        if run_view.tab != RunViewTab::Disk && (!is_cluster || picked.is_some()) {
            { lazy(AppPart::EventDetails, EventDetailsProps {
                run: run.clone(),
                selected: run_view.selected,
                node: picked.filter(|_| is_cluster).and_then(ClusterTarget::process),
                inspection: run_view.inspection.clone(),
                on_select: on_action.reform(RunViewAction::Select),
                on_inspect: on_inspect.clone(),
            }) }
            if is_cluster { { icon_button(IconKind::Close, texts::DETAILS_CLOSE, on_close) } }
        }
    </> };
    html! {
        <div ref={&controls.root} class="run-body" data-settled={session.state().is_settled().to_string()}
             onkeydown={is_cluster.then(|| controls.callback(SessionControls::handle_key))} ontouchend={prevent_ghost_click}>
            if session.state().is_taken_over() || session.state().feedback.is_some() { { status_bar(controls) } }
            if is_cluster {
                { run_cluster(controls, witness_bar, details, view.told_failure, picked, on_pick) }
            } else {
                { witness_bar }{ tab_content(props, controls) }{ details }
            }
            if run_view.tab == RunViewTab::Details && run_view.record.is_none() { <StatisticsLine run={run.clone()} /> }
        </div>
    }
}

fn present_button(controls: &Rc<SessionControls>) -> Html {
    let onclick = controls.callback(|controls, _| {
        if controls.session.state().shows_report() {
            controls.session.send(SessionCommand::GoToStep(0));
        }
        controls.follow(ViewerIntent::Present);
    });
    html! { <InMenu group={MenuGroup::Run}>{ icon_button(IconKind::Present, PRESENT, onclick) }</InMenu> }
}

fn crashes(session: &LiveSession) -> Option<Rc<[DiskCrash]>> {
    session.state().judged.as_ref().expect("the run view opens judged runs").crashes.clone()
}

/// The title of a scenario can answer the question that its run waits for.
fn title(origin: Option<&str>, scenario: Option<&String>) -> Html {
    html! {
        <h2 class="run-title" title={scenario.cloned()}>
            <span>
                if let Some(origin) = origin { <span class="run-origin">{ origin }</span>{ " " } }
                { scenario.cloned() }
            </span>
        </h2>
    }
}

fn tabs(view: &RunViewProps, session: &LiveSession) -> Html {
    let is_cluster = view.run_view.tab == RunViewTab::Cluster;
    let tab = |(tab, name): (RunViewTab, &'static str)| {
        let on_action = view.on_action.clone();
        let on_click = session.animator.callback(move |animator, _| {
            // Pausing selects the current event, so the other tab opens at the same moment.
            if animator.is_playing() {
                animator.pause();
            }
            on_action.emit(RunViewAction::Tab(tab));
            // The cluster has no tab of its own while it is shown.
            if tab == RunViewTab::Cluster {
                focus(find_in_page("#app .run-view"));
            }
        });
        let button = pane_tab(name, Html::default(), tab == view.run_view.tab, on_click);
        // These two join the other tabs when the learner looks beyond the cluster.
        let is_rare = matches!(tab, RunViewTab::Events | RunViewTab::Details);
        html! { <InMenu key={name} group={MenuGroup::Run} stays={!is_rare || !is_cluster}>{ button }</InMenu> }
    };
    let has_crashes = crashes(session).is_some_and(|crashes| !crashes.is_empty());
    let is_offered = |(tab, _): &(RunViewTab, _)| match tab {
        RunViewTab::Cluster => !is_cluster,
        RunViewTab::Disk => has_crashes || *tab == view.run_view.tab,
        _ => true,
    };
    html! {
        <div class="pane-tabs" role="group" aria-label={texts::TABS_LABEL}>
            { for RunViewTab::ALL.into_iter().zip(texts::TABS).filter(is_offered).map(tab) }
        </div>
    }
}

fn tab_content(props: &OpenRunProps, controls: &SessionControls) -> Html {
    let OpenRunProps { run, view: RunViewProps { run_view, on_action, .. }, .. } = props;
    if !matches!(run_view.tab, RunViewTab::Timeline | RunViewTab::Events | RunViewTab::Disk) {
        return Html::default();
    }
    let trace_tab = TraceTabProps {
        run: run.clone(),
        run_view: run_view.clone(),
        crashes: crashes(&controls.session),
        root: controls.root.clone(),
        on_action: on_action.clone(),
    };
    lazy(AppPart::TraceTab, trace_tab)
}

struct Picking {
    picked: UseStateHandle<Option<ClusterTarget>>,
    on_pick: Callback<ClusterPick>,
}

/// Picking a message shows its content, and picking a node shows its variables.
#[hook]
fn use_picked(animator: &Animator, view: &RunViewProps) -> Picking {
    let picked = use_state_eq(|| None);
    let setter = picked.setter();
    let on_action = view.on_action.clone();
    let on_inspect = view.on_inspect.clone();
    use_effect_with((animator.clone(), view.run_view.record.clone(), picked.setter()), |(.., setter)| {
        setter.set(None)
    });
    let on_pick = animator.callback(move |animator, pick: ClusterPick| {
        let target = pick.target.filter(|target| !matches!(target, ClusterTarget::Link(..)));
        setter.set(target);
        let Some(target) = target else { return };
        let Some(event) = animator.cursor().last_event() else { return };
        animator.pause();
        match target {
            ClusterTarget::Message(flight) => on_action.emit(RunViewAction::Follow(flight.content)),
            _ => on_inspect.iter().for_each(|inspect| inspect.emit(event)),
        }
    });
    Picking { picked, on_pick }
}

/// Steps through the events that show why a check failed. In the cluster view, the caption has the reason.
fn witness_bar(cursor: &WitnessCursor, props: &OpenRunProps, animator: &Animator) -> Html {
    let WitnessCursor { check, events, position } = cursor;
    let is_cluster = props.view.run_view.tab == RunViewTab::Cluster;
    let reason = props.run.report.checks.iter().find_map(|candidate| match &candidate.outcome {
        Outcome::Fail { reason, .. } if candidate.name == *check && !is_cluster => Some(protect_code(reason)),
        _ => None,
    });
    let button = |icon: IconKind, label: &'static str, disabled: bool, action: RunViewAction| {
        html! {
            <button type="button" class="button is-quiet is-small" aria-label={label} title={label} {disabled}
                onclick={props.view.on_action.reform(move |_| action.clone())}><Icon {icon} /></button>
        }
    };
    let event = events.get(*position).copied();
    let on_replay =
        animator.callback(move |animator, _| event.into_iter().for_each(|event| animator.play_up_to(event)));
    html! {
        <div class="witness-bar" role="group" data-test="witness-bar">
            <p><code>{ check.clone() }</code>{ " " }{ reason }</p>
            if is_cluster {
                <button type="button" class="button is-small" title={texts::WITNESS_REPLAY_TITLE} onclick={on_replay}>
                    <Icon icon={IconKind::Reset} />{ texts::WITNESS_REPLAY }
                </button>
            }
            { button(IconKind::Left, texts::WITNESS_PREVIOUS, *position == 0, RunViewAction::StepWitness(false)) }
            <span class="numeric">{ texts::witness(position + 1, events.len()) }</span>
            { button(IconKind::Right, texts::WITNESS_NEXT, position + 1 >= events.len(), RunViewAction::StepWitness(true)) }
            { button(IconKind::Close, texts::WITNESS_CLOSE, false, RunViewAction::CloseWitness) }
        </div>
    }
}
