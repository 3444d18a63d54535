//! Draws the operations that can't all be true: one row per client, and one bar from each request to its response.

use crate::hooks::{measured_text_scale, use_width};
use crate::state::SharedReport;
use crate::strings::failures::operations as texts;
use picture::{ChartBar, ChartRow, OperationChart, OrderTick};
use trace::{EventId, Outcome};
use yew::prelude::*;

/// The size of a cell in pixels. Its width is that of a character in the style sheet's font.
const CELL: f64 = 7.2;
const LINE: f64 = 17.0;
const ROW_GAP: f64 = 10.0;
const FAULT_HEIGHT: f64 = 5.0;
const WIDTH_MAX: f64 = 760.0;
/// The names of the rows take at least this many cells, including the space after them.
const NAME_COLUMNS_MIN: usize = 4;

#[derive(Properties, PartialEq)]
pub struct OperationBarsProps {
    pub report: SharedReport,
    pub check: String,
    /// Receives the end of a bar, or its start if it has none.
    pub on_select: Callback<EventId>,
}

/// Shows nothing unless the check has failed, and its witness has an order of operations to show.
#[component]
pub fn OperationBars(props: &OperationBarsProps) -> Html {
    let host = use_node_ref();
    let room = use_width(&host, WIDTH_MAX / 2.0);
    let scale = measured_text_scale();
    let cells = ((room / scale).min(WIDTH_MAX) / CELL) as usize;
    let chart = use_memo((props.report.clone(), props.check.clone(), cells), |(report, check, cells)| {
        let Outcome::Fail { witness, .. } = &report.checks.iter().find(|found| found.name == *check)?.outcome
        else {
            return None;
        };
        OperationChart::of(&report.trace, witness, cells.saturating_sub(NAME_COLUMNS_MIN))
    });
    html! {
        <figure ref={host} class="operations" hidden={chart.is_none()}>
            if let Some(chart) = &*chart {
                { ChartPainter::new(chart, props).render(scale) }
                <figcaption>{ texts::caption(chart.rows.iter().flat_map(|row| &row.bars).any(|bar| bar.is_open), chart.omitted) }</figcaption>
            }
        </figure>
    }
}

struct ChartPainter<'a> {
    chart: &'a OperationChart,
    props: &'a OperationBarsProps,
    name_columns: usize,
}

impl<'a> ChartPainter<'a> {
    fn new(chart: &'a OperationChart, props: &'a OperationBarsProps) -> Self {
        let names = chart.rows.iter().flat_map(|row| &row.client).map(|name| name.chars().count() + 1);
        Self { chart, props, name_columns: names.fold(NAME_COLUMNS_MIN, usize::max) }
    }

    fn x(&self, column: usize) -> f64 {
        (self.name_columns + column) as f64 * CELL
    }

    /// Returns the upper edge of a line.
    fn y(&self, line: usize) -> f64 {
        let rows_above = self.chart.rows.iter().filter(|row| row.lines.end <= line).count();
        line as f64 * LINE + rows_above as f64 * ROW_GAP
    }

    fn render(&self, scale: f64) -> Html {
        let width = self.x(self.chart.columns) + 2.0;
        let bottom = self.y(self.chart.lines);
        let faults = self.chart.rows.iter().filter(|row| row.client.is_none()).flat_map(|row| &row.bars);
        let shade = |bar: &ChartBar| {
            let top = self.y(bar.line);
            rectangle(
                "operations-shade",
                self.x(bar.columns.start),
                self.x(bar.columns.end),
                top,
                bottom - top,
            )
        };
        html! {
            <svg viewBox={format!("0 0 {width} {}", bottom + LINE)} width={(width * scale).to_string()} role="group"
                aria-label={texts::CHART} data-test="operations">
                <g aria-hidden="true">
                    { for faults.filter(|bar| bar.columns.len() < self.chart.columns).map(shade) }
                    { for self.chart.ticks.iter().map(|tick| self.tick(tick)) }
                    { text("operations-time", 0.0, bottom, html! { texts::UNIT }) }
                </g>
                { for self.chart.rows.iter().map(|row| self.row(row)) }
            </svg>
        }
    }

    fn tick(&self, tick: &OrderTick) -> Html {
        let clients = self.chart.rows.iter().find(|row| row.client.is_some());
        let top = clients.map_or(0.0, |row| self.y(row.lines.start));
        let bottom = self.y(self.chart.lines);
        html! {
            <>
                <path class="operations-tick" d={format!("M{} {top}V{bottom}", self.x(tick.column))} />
                if let Some((time, column)) = &tick.label {
                    { text("operations-time", self.x(*column), bottom, html! { time }) }
                }
            </>
        }
    }

    fn row(&self, row: &ChartRow) -> Html {
        let name = |bar: &ChartBar| {
            text(
                "operations-client",
                0.0,
                self.y(bar.line),
                html! { row.client.as_deref().unwrap_or_default() },
            )
        };
        let rule = format!("M0 {}H{}", self.y(row.lines.end) - ROW_GAP / 2.0, self.x(self.chart.columns));
        html! {
            <g>
                <g aria-hidden="true">{ row.bars.first().map(name) }<path class="operations-rule" d={rule} /></g>
                { for row.bars.iter().map(|bar| self.bar(bar, row.client.as_deref())) }
            </g>
        }
    }

    fn bar(&self, bar: &ChartBar, client: Option<&str>) -> Html {
        let event = if client.is_some() { bar.to.unwrap_or(bar.from) } else { bar.from };
        let on_select = self.props.on_select.clone();
        let on_key = Callback::from(move |key: KeyboardEvent| {
            if matches!(key.key().as_str(), "Enter" | " ") {
                key.prevent_default();
                on_select.emit(event);
            }
        });
        let top = self.y(bar.line - bar.label.len());
        let end = bar.columns.end.max(bar.label_column + bar.label_width());
        let line = |(line, [request, response]): (usize, &[String; 2])| {
            let parts = html! { <>{ request }<tspan class="operations-response">{ response }</tspan></> };
            text("operations-label", self.x(bar.label_column), self.y(line), parts)
        };
        let kind = if client.is_some() { "is-operation" } else { "is-fault" };
        html! {
            <g class={classes!("operations-bar", kind, bar.is_last.then_some("is-last"))} role="button" tabindex="0"
                aria-label={self.describe(bar, client)} onclick={self.props.on_select.reform(move |_| event)} onkeydown={on_key}>
                { rectangle("operations-target", self.x(bar.label_column), self.x(end), top, self.y(bar.line) + LINE - top) }
                { for (bar.line - bar.label.len()..).zip(&bar.label).map(line) }
                { self.shape(bar, if client.is_some() { LINE - 1.0 } else { FAULT_HEIGHT }) }
            </g>
        }
    }

    fn shape(&self, bar: &ChartBar, height: f64) -> Html {
        let left = self.x(bar.columns.start);
        let right = self.x(bar.columns.end);
        let top = self.y(bar.line);
        let tail = format!("M{right} {}H{}", top + height / 2.0, self.x(self.chart.columns));
        html! {
            <>
                { rectangle(if bar.is_open { "operations-shape is-open" } else { "operations-shape" }, left, right, top, height) }
                if bar.is_open { <path class="operations-tail" d={tail} /> }
                if let Some(node) = &bar.node { { text("operations-node", left.midpoint(right), top, html! { node }) } }
            </>
        }
    }

    fn describe(&self, bar: &ChartBar, client: Option<&str>) -> String {
        let time = |event: EventId| self.props.report.trace.time_of(event);
        let label = bar.label.iter().map(|line| line.concat()).collect::<Vec<_>>().join(" ");
        texts::bar(
            client,
            bar.node.as_deref(),
            &label,
            time(bar.from).unwrap_or_default(),
            bar.to.and_then(time),
        )
    }
}

fn rectangle(class: &'static str, left: f64, right: f64, top: f64, height: f64) -> Html {
    html! { <rect {class} x={left.to_string()} y={top.to_string()} width={(right - left).to_string()} height={height.to_string()} /> }
}

/// `top` is the upper edge of the line.
fn text(class: &'static str, x: f64, top: f64, content: Html) -> Html {
    html! { <text {class} x={x.to_string()} y={(top + LINE - 5.0).to_string()}>{ content }</text> }
}
