//! Plots the first two metrics of a scenario, with one point per run since the page was opened. This shows
//! the trade-off when the learner tunes a parameter.

use crate::state::RunMetrics;
use crate::strings::task::tradeoff as say;
use picture::TradeoffPlot;
use trace::Figure;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct TradeoffChartProps {
    /// The runs of one scenario, oldest first.
    pub runs: Vec<RunMetrics>,
}

/// Lists the metrics of the latest run, and adds the plot if there are at least two metrics.
#[component]
pub fn TradeoffChart(props: &TradeoffChartProps) -> Html {
    let Some(latest) = props.runs.last() else { return Html::default() };
    let row = |metric: &Figure| {
        let is_within_limit = metric.at_most.is_none_or(|limit| metric.value <= limit);
        html! {
            <div key={metric.name.clone()} class={classes!("figure-row", (!is_within_limit).then_some("is-over"))}>
                <dt>{ metric.name.clone() }</dt>
                <dd>{ say::value(metric) }</dd>
            </div>
        }
    };
    html! {
        <div class="trade" data-test="trade">
            <dl class="figure-list">{ for latest.figures.iter().map(row) }</dl>
            if let [x_metric, y_metric, ..] = &*latest.figures {
                <Plot x_metric={x_metric.clone()} y_metric={y_metric.clone()} runs={props.runs.clone()} />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct PlotProps {
    x_metric: Figure,
    y_metric: Figure,
    runs: Vec<RunMetrics>,
}

const WIDTH: f64 = 280.0;
const HEIGHT: f64 = 170.0;

#[component]
fn Plot(props: &PlotProps) -> Html {
    let PlotProps { x_metric, y_metric, runs } = props;
    let points: Vec<(f64, f64)> = runs.iter().filter_map(RunMetrics::point).collect();
    let plot = TradeoffPlot::new(&points, (x_metric.at_most, y_metric.at_most), (WIDTH, HEIGHT));
    let last = plot.points.len().saturating_sub(1);
    let point = |(index, (x, y)): (usize, &(f64, f64))| {
        let class = if index == last { "trade-point is-latest" } else { "trade-point" };
        html! { <circle key={index} {class} cx={x.to_string()} cy={y.to_string()} r={if index == last { "5" } else { "3.5" }} /> }
    };
    let line = |(x1, y1, x2, y2): (f64, f64, f64, f64)| {
        html! { <line class="trade-limit" x1={x1.to_string()} y1={y1.to_string()} x2={x2.to_string()} y2={y2.to_string()} /> }
    };
    html! {
        <figure class="trade-plot">
            <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} role="img" aria-label={say::label(x_metric, y_metric, runs.len())}>
                <rect class="trade-allowed" x={plot.allowed.0.to_string()} y={plot.allowed.1.to_string()}
                    width={plot.allowed.2.to_string()} height={plot.allowed.3.to_string()} />
                { for plot.limits.iter().copied().map(line) }
                <polyline class="trade-path" points={plot.path()} />
                { for plot.points.iter().enumerate().map(point) }
            </svg>
            <figcaption>
                <span class="trade-up">{ say::y_axis(y_metric) }</span>
                <span class="trade-across">{ say::x_axis(x_metric) }</span>
            </figcaption>
        </figure>
    }
}
