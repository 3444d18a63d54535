//! Plots the first two figures of a scenario, with one point per run since the page was opened. This shows
//! the trade-off when the learner tunes a parameter.

use crate::state::RunFigures;
use crate::strings::task::tradeoff as texts;
use picture::TradeoffPlot;
use trace::Figure;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct TradeoffChartProps {
    /// The runs of one scenario, oldest first.
    pub runs: Vec<RunFigures>,
}

/// Lists the figures of the latest run, and adds the plot if there are at least two figures.
#[component]
pub fn TradeoffChart(props: &TradeoffChartProps) -> Html {
    let Some(latest) = props.runs.last() else { return Html::default() };
    let row = |figure: &Figure| {
        let is_within_limit = figure.at_most.is_none_or(|limit| figure.value <= limit);
        html! {
            <div key={figure.name.clone()}
                class={classes!("figure-row", (!is_within_limit).then_some("is-over-limit"))}>
                <dt>{ figure.name.clone() }</dt>
                <dd>{ texts::value(figure) }</dd>
            </div>
        }
    };
    html! {
        <div class="trade" data-test="trade">
            <dl class="figure-list">{ for latest.figures.iter().map(row) }</dl>
            if let [x_figure, y_figure, ..] = &*latest.figures {
                <Plot x_figure={x_figure.clone()} y_figure={y_figure.clone()} runs={props.runs.clone()} />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct PlotProps {
    x_figure: Figure,
    y_figure: Figure,
    runs: Vec<RunFigures>,
}

const WIDTH: f64 = 280.0;
const HEIGHT: f64 = 170.0;

#[component]
fn Plot(props: &PlotProps) -> Html {
    let PlotProps { x_figure, y_figure, runs } = props;
    let points: Vec<(f64, f64)> = runs.iter().filter_map(RunFigures::point).collect();
    let plot = TradeoffPlot::new(&points, (x_figure.at_most, y_figure.at_most), (WIDTH, HEIGHT));
    let last = plot.points.len().saturating_sub(1);
    let point = |(index, (x, y)): (usize, &(f64, f64))| {
        let class = if index == last { "trade-point is-latest" } else { "trade-point" };
        html! {
            <circle key={index} {class} cx={x.to_string()} cy={y.to_string()}
                r={if index == last { "5" } else { "3.5" }} />
        }
    };
    let line = |(x1, y1, x2, y2): (f64, f64, f64, f64)| {
        html! {
            <line class="trade-limit" x1={x1.to_string()} y1={y1.to_string()} x2={x2.to_string()} y2={y2.to_string()} />
        }
    };
    html! {
        <figure class="trade-plot">
            <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} role="img"
                aria-label={texts::label(x_figure, y_figure, runs.len())}>
                <rect class="trade-allowed" x={plot.allowed.0.to_string()} y={plot.allowed.1.to_string()}
                    width={plot.allowed.2.to_string()} height={plot.allowed.3.to_string()} />
                { for plot.limits.iter().copied().map(line) }
                <polyline class="trade-path" points={plot.path()} />
                { for plot.points.iter().enumerate().map(point) }
            </svg>
            <figcaption>
                <span class="trade-up">{ texts::y_axis(y_figure) }</span>
                <span class="trade-across">{ texts::x_axis(x_figure) }</span>
            </figcaption>
        </figure>
    }
}
