//! The tabs that show a run's whole trace: the diagram, the event table and the disk.

use super::disk_view::disk_view;
use super::event_table::EventTable;
use crate::components::controls::dom::reveal;
use crate::components::diagram::Diagram;
use crate::components::diagram::overview::OverviewStrip;
use crate::state::{IndexedRun, RunViewAction, RunViewState, RunViewTab};
use std::rc::Rc;
use trace::DiskCrash;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct TraceTabProps {
    pub run: IndexedRun,
    pub run_view: RunViewState,
    pub crashes: Option<Rc<[DiskCrash]>>,
    /// The element around the tab.
    pub root: NodeRef,
    pub on_action: Callback<RunViewAction>,
}

#[component]
pub fn TraceTab(TraceTabProps { run, run_view, crashes, root, on_action }: &TraceTabProps) -> Html {
    // In a low column, the selected event's lane of the timeline can be out of view.
    use_effect_with((root.clone(), run_view.tab, run_view.seeks), |(root, ..)| {
        reveal(root, ".is-selected-mark")
    });
    let witness = run_view.marked_events();
    match run_view.tab {
        RunViewTab::Timeline => html! {
            <div class="timeline-tab">
                <OverviewStrip run={run.clone()} viewport={run_view.viewport} {witness} {on_action} />
                <Diagram run_view={run_view.clone()} {on_action} />
            </div>
        },
        RunViewTab::Events => html! {
            <EventTable run={run.clone()} filter={run_view.filter.clone()} selected={run_view.selected} {witness}
                {on_action} />
        },
        RunViewTab::Disk => disk_view(&run.report.trace, crashes.as_deref(), run_view, on_action),
        _ => Html::default(),
    }
}
