//! Shows one run in tabs that share the selected event: cluster, diagram, event table, details and disk.

pub mod details;
pub mod disk_view;
pub mod event_filter;
pub mod event_table;
pub mod run_player;
pub mod statistics;

use super::controls::icon::{Icon, IconKind, icon_button};
use super::controls::pane::pane_tab;
use super::diagram::Diagram;
use super::diagram::overview::OverviewStrip;
use super::presenter::{PresentFrom, RunPresenter, use_present_again};
use super::{ClusterPick, ClusterView, InMenu, MenuGroup, with_menu};
use crate::player::Player;
use crate::state::{IndexedRun, RunViewAction, RunViewState, RunViewTab, WitnessCursor};
use crate::strings::presenter::PRESENT;
use crate::strings::task::view as texts;
use crate::view::PageView;
use details::EventDetails;
use disk_view::disk_view;
use event_table::EventTable;
use picture::ClusterTarget;
use run_player::use_run_player;
use statistics::StatisticsLine;
use std::rc::Rc;
use trace::{EventId, Outcome};
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct RunViewProps {
    pub run_view: RunViewState,
    /// A run that consists of chosen moves has no seed.
    pub has_seed: bool,
    /// Says whose run this is, unless it is the learner's.
    pub origin: Option<&'static str>,
    /// Whether a picture is going to arrive with the badges.
    pub has_picture: bool,
    pub on_action: Callback<RunViewAction>,
    /// This is `None` if the variables of the program can't be read.
    pub on_inspect: Option<Callback<EventId>>,
    /// The controls at the end of the head.
    pub tools: Html,
    /// A panel at the bottom, which takes its room from the view above it.
    #[prop_or_default]
    pub debugger: Html,
}

#[component]
pub fn RunView(props: &RunViewProps) -> Html {
    match &props.run_view.run {
        Some(run) => html! { <OpenRun run={run.clone()} view={props.clone()} /> },
        None => html! {
            <section class="pane run-view is-empty" aria-label={texts::TITLE} data-test="run-view">
                <div class="empty-tools">{ props.tools.clone() }</div>
                { sketch() }
                <h2>{ texts::EMPTY }</h2>
                <p class="quiet">{ texts::EMPTY_HINT }</p>
            </section>
        },
    }
}

#[derive(Properties, PartialEq)]
struct OpenRunProps {
    run: IndexedRun,
    view: RunViewProps,
}

#[component]
fn OpenRun(props: &OpenRunProps) -> Html {
    let OpenRunProps { run, view: RunViewProps { run_view, on_action, on_inspect, tools, debugger, .. } } =
        props;
    let player = use_run_player(run, &props.view);
    let (picked, on_pick) = use_picked(&player, &props.view);
    let witness_bar =
        run_view.witness.as_ref().map(|cursor| witness_bar(cursor, props, &player)).unwrap_or_default();
    let is_cluster = run_view.tab == RunViewTab::Cluster;
    let presenting = use_state(|| (PageView::current() == PageView::Presenter).then_some(PresentFrom::Start));
    let present = use_callback(presenting.setter(), |from, setter| setter.set(from));
    use_present_again(presenting.is_some(), present.reform(|()| Some(PresentFrom::Cursor)));
    html! {
        <section class="pane run-view" aria-label={texts::TITLE} data-test="run-view" data-shortcuts="true">
            <header class="pane-head has-tabs">
                { tabs(&props.view, &player) }
                <InMenu group={MenuGroup::Run}>{ icon_button(IconKind::Present, PRESENT, present.reform(|_| Some(PresentFrom::Start))) }</InMenu>
                { tools.clone() }
            </header>
            { title(props) }
            <div class="run-body">
                if let Some(from) = *presenting {
                    { with_menu(None, html! { <RunPresenter {player} title={run.report.title.clone()} {from} on_exit={present.reform(|()| None)} /> }) }
                } else if is_cluster {
                    <ClusterView {player} actions={witness_bar} marked={Vec::from_iter(picked)} {on_pick} />
                } else {
                    { witness_bar }{ tab_content(props) }
                }
                if run_view.tab != RunViewTab::Disk && (!is_cluster || picked.is_some()) {
                    <EventDetails run={run.clone()} selected={run_view.selected} on_inspect={on_inspect.clone()}
                        inspection={run_view.inspection.clone()} on_select={on_action.reform(RunViewAction::Select)}
                        node={picked.filter(|_| is_cluster).and_then(ClusterTarget::process)} />
                }
                if run_view.tab == RunViewTab::Details { <StatisticsLine run={run.clone()} /> }
            </div>
            <div class="run-debugger">{ debugger.clone() }</div>
        </section>
    }
}

fn title(OpenRunProps { run, view }: &OpenRunProps) -> Html {
    html! {
        <h2 class="run-title" title={run.report.title.clone()}>
            <span>
                if let Some(origin) = view.origin { <span class="run-origin">{ origin }</span>{ " " } }
                { run.report.title.clone() }
            </span>{ " " }
            <span class="run-seed" hidden={!view.has_seed}>{ texts::SEED }{ " " }{ run.report.seed }</span>
        </h2>
    }
}

fn tabs(view: &RunViewProps, player: &Player) -> Html {
    let tab = |(tab, name): (RunViewTab, &'static str)| {
        let on_action = view.on_action.clone();
        let on_click = player.callback(move |player, _| {
            // Pausing selects the current event, so the other tab opens at the same moment.
            if player.is_playing() {
                player.pause();
            }
            on_action.emit(RunViewAction::Tab(tab));
        });
        let button = pane_tab(name, Html::default(), tab == view.run_view.tab, on_click);
        // These two join the other tabs when the learner looks beyond the cluster.
        let is_rare = matches!(tab, RunViewTab::Events | RunViewTab::Details);
        html! { <InMenu group={MenuGroup::Run} stays={!is_rare || view.run_view.tab != RunViewTab::Cluster}>{ button }</InMenu> }
    };
    let has_crashes = view.run_view.badges.as_ref().is_some_and(|badges| !badges.crashes.is_empty());
    let is_offered =
        |(tab, _): &(RunViewTab, _)| *tab != RunViewTab::Disk || has_crashes || *tab == view.run_view.tab;
    html! {
        <div class="pane-tabs" role="group" aria-label={texts::TABS_LABEL}>
            { for RunViewTab::ALL.into_iter().zip(texts::TABS).filter(is_offered).map(tab) }
        </div>
    }
}

fn tab_content(props: &OpenRunProps) -> Html {
    let OpenRunProps { run, view: RunViewProps { run_view, on_action, .. } } = props;
    let witness = run_view.witness.as_ref().map(|witness| Rc::clone(&witness.events));
    match run_view.tab {
        RunViewTab::Timeline => html! {
            <>
                <OverviewStrip run={run.clone()} viewport={run_view.viewport} {witness} {on_action} />
                <Diagram run_view={run_view.clone()} {on_action} />
            </>
        },
        RunViewTab::Events => html! {
            <EventTable run={run.clone()} filter={run_view.filter.clone()} selected={run_view.selected} {witness}
                {on_action} />
        },
        RunViewTab::Disk => disk_view(&run.report.trace, run_view, on_action),
        RunViewTab::Cluster | RunViewTab::Details => Html::default(),
    }
}

/// Picking a message shows its content, and picking a node shows its variables.
#[hook]
fn use_picked(player: &Player, view: &RunViewProps) -> (Option<ClusterTarget>, Callback<ClusterPick>) {
    let picked = use_state_eq(|| None);
    let (setter, on_action, on_inspect) = (picked.setter(), view.on_action.clone(), view.on_inspect.clone());
    use_effect_with((player.clone(), picked.setter()), |(_, setter)| setter.set(None));
    let on_pick = player.callback(move |player, pick: ClusterPick| {
        let target = pick.target.filter(|target| !matches!(target, ClusterTarget::Link(..)));
        setter.set(target);
        let (Some(target), Some(event)) = (target, player.cursor().last_event()) else { return };
        player.pause();
        match target {
            ClusterTarget::Message(flight) => on_action.emit(RunViewAction::Follow(flight.content)),
            _ => on_inspect.iter().for_each(|inspect| inspect.emit(event)),
        }
    });
    (*picked, on_pick)
}

/// Steps through the events that show why a check failed. In the cluster view, the caption has the reason.
fn witness_bar(cursor: &WitnessCursor, props: &OpenRunProps, player: &Player) -> Html {
    let WitnessCursor { check, events, position } = cursor;
    let is_cluster = props.view.run_view.tab == RunViewTab::Cluster;
    let reason = props.run.report.checks.iter().find_map(|candidate| match &candidate.outcome {
        Outcome::Fail { reason, .. } if candidate.name == *check && !is_cluster => Some(reason.clone()),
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
        player.callback(move |player, _| event.into_iter().for_each(|event| player.play_up_to(event)));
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

/// Shows a sample cluster before the first run.
fn sketch() -> Html {
    let node =
        |(cx, cy): (&'static str, &'static str)| html! { <circle class="glyph-body" {cx} {cy} r="14" /> };
    html! {
        <svg class="sketch" viewBox="0 0 200 130" aria-hidden="true" focusable="false">
            <path class="dot-tail" d="M100 16L24 54M100 16l76 38M100 16L56 114M100 16l44 98" />
            { for [("100", "16"), ("176", "54"), ("144", "114"), ("56", "114"), ("24", "54")].map(node) }
            <circle class="dot-request" cx="142" cy="37" r="4" />
            <circle class="dot-request" cx="78" cy="65" r="4" />
            <circle class="dot-response" cx="58" cy="37" r="4" />
            <path class="dot-lost" d="M122 70l8 8M122 78l8-8" />
        </svg>
    }
}
