//! The toolbar and the legend of the diagram. Every drag and wheel gesture also has a button, for
//! accessibility.

use crate::components::controls::icon::{IconKind, icon_button};
use crate::state::{IndexedRun, RunViewAction, ViewportChange};
use crate::strings::task::view as texts;
use picture::{Axis, DowntimeReason, FaultExtent, TraceIndex};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ToolbarProps {
    pub axis: Axis,
    pub on_action: Callback<RunViewAction>,
}

#[component]
pub fn Toolbar(props: &ToolbarProps) -> Html {
    let tool = |name: &'static str, icon: IconKind, change: ViewportChange| {
        icon_button(icon, name, props.on_action.reform(move |_| RunViewAction::Move(change)))
    };
    let axis = |name: &'static str, axis: Axis| {
        let on_click = props.on_action.reform(move |_: MouseEvent| RunViewAction::Axis(axis));
        html! {
            <button key={name} type="button" aria-pressed={(props.axis == axis).to_string()} onclick={on_click}>
                { name }
            </button>
        }
    };
    html! {
        <div class="diagram-tools">
            <div class="button-row">
                { tool(texts::EARLIER, IconKind::Left, ViewportChange::Pan(-0.5)) }
                { tool(texts::LATER, IconKind::Right, ViewportChange::Pan(0.5)) }
                { tool(texts::ZOOM_IN, IconKind::Plus, ViewportChange::Zoom(0.6, 0.5)) }
                { tool(texts::ZOOM_OUT, IconKind::Minus, ViewportChange::Zoom(1.0 / 0.6, 0.5)) }
                { tool(texts::FIT_ALL, IconKind::FitAll, ViewportChange::FitAll) }
            </div>
            <div class="switch has-text" role="group" aria-label={texts::AXIS}>
                { axis(texts::BY_TIME, Axis::Time) }
                { axis(texts::BY_ORDER, Axis::Order) }
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct LegendProps {
    /// The legend omits optional symbols that don't occur in this run.
    pub run: Option<IndexedRun>,
    pub has_folds: bool,
}

#[component]
pub fn Legend(props: &LegendProps) -> Html {
    let trace_index = props.run.as_ref().map(|run| &**run.trace_index);
    let has = |predicate: fn(&TraceIndex) -> bool| trace_index.is_some_and(predicate);
    html! {
        <ul class="legend scene" aria-label={texts::LEGEND}>
            { common_entries() }
            if props.has_folds { { legend_entry(texts::LEGEND_FOLD, stroke("time-fold", "M4 0l3 4-3 4 3 4h15l-3-4 3-4-3-4z")) } }
            if has(|trace_index| !trace_index.connections.is_empty()) { { connection_entries() } }
            if has(|trace_index| trace_index.uses_disks) { { disk_entries() } }
            if has(|trace_index| trace_index.downtimes.iter().any(|downtime| downtime.reason == DowntimeReason::Left)) {
                { legend_entry(texts::LEGEND_LEFT, stroke("stroke is-leave", "M13 1v10")) }
            }
            if has(|trace_index| trace_index.faults.iter().any(|fault| fault.extent != FaultExtent::Instant)) {
                { legend_entry(texts::LEGEND_FAULT,
                    html! { <g class="fault is-lane"><rect x="1" y="2" width="24" height="8" /></g> }) }
            }
            if has(|trace_index| trace_index.faults.iter().any(|fault| fault.extent == FaultExtent::Instant)) {
                { legend_entry(texts::LEGEND_INSTANT_FAULT,
                    stroke("stroke is-instant-fault", "M14.5 0l-5.500 7h3.500l-1 5 5.500-7.500h-3.500z")) }
            }
        </ul>
    }
}

fn legend_entry(label: &'static str, content: Html) -> Html {
    html! {
        <li key={label}><svg viewBox="0 0 26 12" aria-hidden="true" focusable="false">{ content }</svg>{ label }</li>
    }
}

fn stroke(class: &'static str, d: &'static str) -> Html {
    html! { <path {class} {d} /> }
}

fn common_entries() -> Html {
    html! {
        <>
            { legend_entry(texts::LEGEND_MESSAGE, html! { <>{ stroke("stroke is-message", "M1 6h17") }
                { stroke("stroke is-message-head", "M24 6l-7-3v6z") }</> }) }
            { legend_entry(texts::LEGEND_REQUEST, html! { <>{ stroke("stroke is-request", "M1 6h17") }
                { stroke("stroke is-request-head", "M24 6l-7-3v6z") }</> }) }
            { legend_entry(texts::LEGEND_LOST, html! { <>{ stroke("stroke is-lost", "M1 6h18") }
                { stroke("stroke is-cross", "M16 2l8 8M16 10l8-8") }</> }) }
            { legend_entry(texts::LEGEND_DUPLICATE, stroke("stroke is-duplicate", "M1 6h24")) }
            { legend_entry(texts::LEGEND_OPERATION,
                html! { <rect class="bar-shape is-done" x="1" y="4" width="24" height="4" /> }) }
            { legend_entry(texts::LEGEND_UNANSWERED,
                html! { <rect class="bar-shape is-open" x="1" y="5" width="24" height="1.5" /> }) }
            { legend_entry(texts::LEGEND_DOWN,
                html! { <rect class="bar-shape is-down" x="1" y="1" width="24" height="10" /> }) }
            { legend_entry(texts::LEGEND_ERROR, stroke("stroke is-program-error", "M13 1l6 10h-12z")) }
            { legend_entry(texts::LEGEND_WITNESS, stroke("stroke is-witness-mark", "M13 1l5 5-5 5-5-5z")) }
        </>
    }
}

fn connection_entries() -> Html {
    html! {
        <>
            { legend_entry(texts::LEGEND_SEGMENT, html! { <>{ stroke("stroke is-segment", "M1 6h17") }
                { stroke("stroke is-segment-head", "M24 6l-7-3v6z") }</> }) }
            { legend_entry(texts::LEGEND_CONNECTED,
                html! { <rect class="bar-shape is-connected" x="1" y="3" width="24" height="6" /> }) }
            { legend_entry(texts::LEGEND_REFUSED, stroke("stroke is-connection-failure", "M9 2l8 8M9 10l8-8")) }
        </>
    }
}

fn disk_entries() -> Html {
    html! {
        <>
            { legend_entry(texts::LEGEND_DISK,
                html! { <>{ stroke("lane", "M1 3h24") }{ stroke("stroke is-disk", "M13 3v6") }</> }) }
            { legend_entry(texts::LEGEND_SYNCED, html! { <>{ stroke("lane", "M1 2h24") }
                { stroke("stroke is-synced", "M10.500 5h5v5h-5z") }</> }) }
        </>
    }
}
