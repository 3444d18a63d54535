//! Lists the events of a run as a text alternative to the diagram. The table is virtualised: only visible
//! rows are rendered, so long runs scroll quickly.

use super::event_filter::FilterBar;
use crate::components::protect_code;
use crate::state::{EventFilter, IndexedRun, RunViewAction};
use crate::strings::task::view as texts;
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use trace::{EventId, EventKind, StreamEvent, Time};
use web_sys::HtmlElement;
use yew::prelude::*;

/// The height of a row, in pixels; the style sheet's `--row` must agree.
const ROW_HEIGHT: f64 = 28.0;
/// This many extra rows are rendered above and below the visible ones.
const OVERSCAN_ROWS: usize = 12;
/// Page Up and Page Down move the selection by this many rows.
const PAGE_ROWS: i64 = 10;

#[derive(Properties, PartialEq)]
pub struct EventTableProps {
    pub run: IndexedRun,
    pub filter: EventFilter,
    pub selected: Option<EventId>,
    /// The events to highlight.
    pub witness: Option<Rc<[EventId]>>,
    pub on_action: Callback<RunViewAction>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct VisibleRows {
    first: usize,
    count: usize,
}

#[component]
pub fn EventTable(props: &EventTableProps) -> Html {
    let rows = use_memo((props.run.clone(), props.filter.clone()), |(run, filter)| filter.rows(run));
    let frame = use_node_ref();
    let canvas = use_node_ref();
    let window = use_node_ref();
    let ScrolledRows { visible, on_scroll } = use_visible_rows(&frame);
    let first = visible.first.saturating_sub(OVERSCAN_ROWS).min(rows.len());
    let end = (visible.first + visible.count + OVERSCAN_ROWS).min(rows.len());
    use_layout(&canvas, &window, rows.len(), first);
    use_scroll_to_selection(&frame, props.selected, &rows);
    let total = props.run.report.trace.events.len();
    html! {
        <div class="events" data-test="events">
            <FilterBar key="filter" filter={props.filter.clone()} processes={props.run.report.trace.processes.clone()}
                on_change={props.on_action.reform(RunViewAction::Filter)} />
            <div key="head" class="events-head" aria-hidden="true">
                <span>{ texts::COLUMN_TIME }</span>
                <span>{ texts::COLUMN_PROCESS }</span>
                <span>{ texts::COLUMN_EVENT }</span>
                <span class="numeric">{ texts::event_count(rows.len(), total) }</span>
            </div>
            <div key="frame" ref={frame} class="events-frame" role="grid" tabindex="0" aria-label={texts::TABLE}
                aria-rowcount={rows.len().to_string()} aria-activedescendant={props.selected.map(row_id)}
                onscroll={on_scroll} onkeydown={keys_callback(props, &rows)}>
                <div ref={canvas} class="events-canvas" role="presentation">
                    <div ref={window} class="events-window" role="rowgroup">
                        { for (first..end).map(|index| row(props, &rows, index)) }
                    </div>
                </div>
                if rows.is_empty() {
                    <p class="quiet events-none">{ texts::NO_MATCH }</p>
                }
            </div>
        </div>
    }
}

fn row_id(event: EventId) -> String {
    format!("event-{}", event.0)
}

fn row(props: &EventTableProps, rows: &[EventId], index: usize) -> Html {
    let Some(id) = rows.get(index).copied() else { return Html::default() };
    let describer = props.run.describer();
    let Some(event) = describer.event(id) else { return Html::default() };
    let selected = props.selected == Some(id);
    let witness = props.witness.as_ref().is_some_and(|witness| witness.contains(&id));
    let summary = describer.summary(id);
    let class = classes!(
        "event",
        kind_class(&event.kind),
        selected.then_some("is-selected"),
        witness.then_some("is-witness"),
    );
    let select = props.on_action.reform(move |_: MouseEvent| RunViewAction::Select(id));
    html! {
        <div key={id.0} id={row_id(id)} {class} role="row" aria-rowindex={(index + 1).to_string()}
            aria-selected={selected.to_string()} data-event={id.0.to_string()} data-witness={witness.to_string()}
            onclick={select}>
            <span role="gridcell" class="event-time">{ format_ms(event.at) }</span>
            <span role="gridcell" class="event-process" translate="no">{ summary.process }</span>
            <span role="gridcell" class="event-description">{ protect_code(&summary.description) }</span>
        </div>
    }
}

/// Omits the unit, because the column header shows it.
fn format_ms(at: Time) -> String {
    at.to_string().trim_end_matches(" ms").to_owned()
}

/// Returns the CSS class that highlights failures and dims routine events.
const fn kind_class(kind: &EventKind) -> &'static str {
    match kind {
        EventKind::Drop { .. }
        | EventKind::Kill { .. }
        | EventKind::Exit { .. }
        | EventKind::Synced { ok: false, .. }
        | EventKind::Stream { detail: StreamEvent::Refuse | StreamEvent::Reset { .. }, .. }
        | EventKind::ProgramError { .. }
        | EventKind::Violation { .. } => "is-bad",
        EventKind::FaultStart { .. }
        | EventKind::FaultEnd { .. }
        | EventKind::Pause { .. }
        | EventKind::Leave { .. } => "is-fault",
        EventKind::Timer { .. }
        | EventKind::Phase(_)
        | EventKind::Disk { .. }
        | EventKind::Stream { detail: StreamEvent::Handle { .. }, .. } => "is-quiet",
        EventKind::Start { .. }
        | EventKind::Resume { .. }
        | EventKind::Send { .. }
        | EventKind::Copy { .. }
        | EventKind::Deliver { .. }
        | EventKind::Synced { ok: true, .. }
        | EventKind::Stream { .. }
        | EventKind::Invoke { .. }
        | EventKind::Return { .. }
        | EventKind::Log { .. }
        | EventKind::Metric { .. } => "is-plain",
    }
}

struct ScrolledRows {
    visible: VisibleRows,
    /// Keeps `visible` up to date.
    on_scroll: Callback<Event>,
}

#[hook]
fn use_visible_rows(frame: &NodeRef) -> ScrolledRows {
    let visible = use_state(|| VisibleRows { first: 0, count: 40 });
    let on_scroll = {
        let visible = visible.clone();
        let frame = frame.clone();
        Callback::from(move |_: Event| {
            if let Some(current) = visible_rows(&frame)
                && current != *visible
            {
                visible.set(current);
            }
        })
    };
    ScrolledRows { visible: *visible, on_scroll }
}

fn visible_rows(frame: &NodeRef) -> Option<VisibleRows> {
    let element = frame.cast::<HtmlElement>()?;
    let first = (f64::from(element.scroll_top()) / ROW_HEIGHT).floor().max(0.0) as usize;
    let count = (f64::from(element.client_height()) / ROW_HEIGHT).ceil().max(1.0) as usize + 1;
    Some(VisibleRows { first, count })
}

/// Sizes the canvas for all rows and positions the rendered ones. It uses the style object, because the
/// content security policy forbids style attributes.
#[hook]
fn use_layout(canvas: &NodeRef, window: &NodeRef, count: usize, first: usize) {
    let canvas = canvas.clone();
    let window = window.clone();
    use_effect_with((count, first), move |(count, first)| {
        let set = |node: &NodeRef, property, value: f64| {
            if let Some(element) = node.cast::<HtmlElement>() {
                // A failure only misplaces the rows.
                let _ = element.style().set_property(property, &format!("{value}px"));
            }
        };
        set(&canvas, "height", *count as f64 * ROW_HEIGHT);
        set(&window, "top", *first as f64 * ROW_HEIGHT);
    });
}

#[hook]
fn use_scroll_to_selection(frame: &NodeRef, selected: Option<EventId>, rows: &Rc<Vec<EventId>>) {
    let frame = frame.clone();
    use_effect_with((selected, Rc::clone(rows)), move |(selected, rows)| {
        let index = selected.and_then(|event| rows.binary_search(&event).ok());
        // Measuring forces a layout. In a task of its own, it doesn't add to the time that rendering blocks input.
        let timeout = frame
            .cast::<HtmlElement>()
            .zip(index)
            .map(|(frame, index)| Timeout::new(0, move || scroll_to_row(&frame, index)));
        move || drop(timeout)
    });
}

fn scroll_to_row(frame: &HtmlElement, index: usize) {
    let top = f64::from(frame.scroll_top());
    let height = f64::from(frame.client_height());
    let row_top = index as f64 * ROW_HEIGHT;
    if row_top < top || row_top + ROW_HEIGHT > top + height {
        frame.set_scroll_top((row_top - height / 3.0).max(0.0) as i32);
    }
}

fn keys_callback(props: &EventTableProps, rows: &Rc<Vec<EventId>>) -> Callback<KeyboardEvent> {
    let on_action = props.on_action.clone();
    let rows = Rc::clone(rows);
    Callback::from(move |event: KeyboardEvent| {
        let Some(delta) = row_offset(&event.key()) else { return };
        event.prevent_default();
        on_action.emit(RunViewAction::Step(Rc::clone(&rows), delta));
    })
}

/// Returns the number of rows by which a key moves the selection.
pub fn row_offset(key: &str) -> Option<i64> {
    match key {
        "ArrowDown" => Some(1),
        "ArrowUp" => Some(-1),
        "PageDown" => Some(PAGE_ROWS),
        "PageUp" => Some(-PAGE_ROWS),
        "Home" => Some(-i64::from(u32::MAX)),
        "End" => Some(i64::from(u32::MAX)),
        _ => None,
    }
}
