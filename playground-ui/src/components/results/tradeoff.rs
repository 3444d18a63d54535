//! Plots the first two figures of a scenario against each other, or a single figure run by run. This shows
//! the trade-off when the learner tunes a parameter.

use crate::state::RunFigures;
use crate::store::BestResult;
use crate::strings::figures as texts;
use picture::{DrawnInterval, FigureAxis};
use trace::Figure;
use yew::prelude::*;

const VIEW_BOX: &str = "0 0 320 180";
const LEFT: f64 = 42.0;
const RIGHT: f64 = 310.0;
const TOP: f64 = 6.0;
const BOTTOM: f64 = 160.0;
/// The axis of a single figure has room for this many runs at first, which also keeps its ticks whole.
const RUNS_MIN: f64 = 4.0;

#[derive(Properties, PartialEq)]
pub struct TradeoffChartProps {
    /// The runs of one scenario since the page was opened, oldest first.
    pub runs: Vec<RunFigures>,
    pub best: Vec<BestResult>,
}

/// Before the first run, it lists only the best results.
#[component]
pub fn TradeoffChart(props: &TradeoffChartProps) -> Html {
    let best_of = |figure: &Figure| props.best.iter().find(|best| best.figure == figure.name);
    let rows: Html = match props.runs.last() {
        Some(run) => {
            run.figures.iter().map(|figure| row(&figure.name, Some(figure), best_of(figure))).collect()
        }
        None if props.best.is_empty() => return Html::default(),
        None => props.best.iter().map(|best| row(&best.figure, None, Some(best))).collect(),
    };
    html! {
        <div class="trade" data-test="trade">
            <dl class="figure-list">{ rows }</dl>
            { FigurePlot::new(props).map(|plot| plot.render()) }
        </div>
    }
}

fn row(name: &str, latest: Option<&Figure>, best: Option<&BestResult>) -> Html {
    let breaks_limit = latest.is_some_and(|Figure { value, at_most, at_least, .. }| {
        at_most.is_some_and(|limit| *value > limit) || at_least.is_some_and(|limit| *value < limit)
    });
    let best = best.and_then(|best| Some(texts::best(best.value_of(name)?, &best.unit, best.seed)));
    html! {
        <div class="figure-row">
            <dt>{ name }</dt>
            if let Some(figure) = latest {
                <dd class={breaks_limit.then_some("is-over-limit")}>{ texts::value(figure) }</dd>
            }
            if let Some(best) = best { <dd class="figure-best" data-test="best">{ best }</dd> }
        </div>
    }
}

struct FigurePlot {
    x: Figure,
    y: Figure,
    x_axis: FigureAxis,
    y_axis: FigureAxis,
    runs: Vec<(f64, f64)>,
    best: Vec<(f64, f64)>,
}

impl FigurePlot {
    fn new(TradeoffChartProps { runs, best }: &TradeoffChartProps) -> Option<Self> {
        let (x, y, is_single) = match &*runs.last()?.figures {
            [] => return None,
            [y] => (Figure { name: texts::RUNS.to_owned(), ..Figure::default() }, y.clone(), true),
            [x, y, ..] => (x.clone(), y.clone(), false),
        };
        let point = |number: u32, value_of: &dyn Fn(&str) -> Option<f64>| {
            Some((if is_single { number.into() } else { value_of(&x.name)? }, value_of(&y.name)?))
        };
        let runs: Vec<_> =
            (1..).zip(runs).filter_map(|(number, run)| point(number, &|name| run.value_of(name))).collect();
        let best = best.iter().filter(|best| best.figure == x.name || best.figure == y.name);
        let best: Vec<_> = best.filter_map(|best| point(0, &|name| best.value_of(name))).collect();
        let (mut xs, ys): (Vec<f64>, Vec<f64>) = runs.iter().chain(&best).copied().unzip();
        xs.extend(is_single.then_some(RUNS_MIN));
        let x_axis = FigureAxis::new(&x, &xs, DrawnInterval::new(LEFT, RIGHT));
        let y_axis = FigureAxis::new(&y, &ys, DrawnInterval::new(BOTTOM, TOP));
        Some(Self { x, y, x_axis, y_axis, runs, best })
    }

    fn render(&self) -> Html {
        let Self { x, y, x_axis, y_axis, .. } = self;
        let DrawnInterval { from: left, to: right } = x_axis.allowed(x);
        let DrawnInterval { from: bottom, to: top } = y_axis.allowed(y);
        let limits = self.lines(|figure| figure.at_most) + &self.lines(|figure| figure.at_least);
        let optimum = self.lines(|figure| figure.optimum);
        let key = |class: &'static str, name: &str, is_drawn: bool| {
            is_drawn.then(|| html! { <span {class}>{ name }</span> })
        };
        html! {
            <figure class="trade-plot">
                <p>{ "↑ " }{ texts::axis(y) }</p>
                <svg viewBox={VIEW_BOX} role="img" aria-label={texts::label(x, y, self.runs.len())}>
                    if !limits.is_empty() { { path("trade-allowed", &format!("M{left} {top}H{right}V{bottom}H{left}z")) } }
                    { path("trade-path", &format!("M{LEFT} {TOP}V{BOTTOM}H{RIGHT}")) }
                    { for x_axis.ticks().map(|value| tick(value, x_axis.position(value), BOTTOM + 15.0, "middle")) }
                    { for y_axis.ticks().map(|value| tick(value, LEFT - 9.0, y_axis.position(value) + 4.0, "end")) }
                    { path("trade-limit", &limits) }
                    { path("trade-optimum", &optimum) }
                    { self.points() }
                </svg>
                <p class="trade-across">{ texts::axis(x) }{ " →" }</p>
                <figcaption>
                    { key("is-latest", texts::LATEST, true) }
                    { key("is-best", texts::BEST, !self.best.is_empty()) }
                    { key("is-limit", texts::LIMIT, !limits.is_empty()) }
                    { key("is-optimum", texts::OPTIMUM, !optimum.is_empty()) }
                </figcaption>
            </figure>
        }
    }

    /// Returns the path of a line across the plot for each figure that has this mark.
    fn lines(&self, mark: fn(&Figure) -> Option<f64>) -> String {
        let vertical = mark(&self.x).map(|value| format!("M{} {TOP}V{BOTTOM}", self.x_axis.position(value)));
        let horizontal =
            mark(&self.y).map(|value| format!("M{LEFT} {}H{RIGHT}", self.y_axis.position(value)));
        vertical.unwrap_or_default() + &horizontal.unwrap_or_default()
    }

    fn points(&self) -> Html {
        let position = |(x, y): &(f64, f64)| (self.x_axis.position(*x), self.y_axis.position(*y));
        let runs = self.runs.iter().map(position);
        let diamond = |(x, y): (f64, f64)| path("trade-best", &format!("M{x} {y}m0 -8l8 8l-8 8l-8 -8z"));
        let circle = |(x, y): (f64, f64)| html! { <circle class="trade-point" cx={x.to_string()} cy={y.to_string()} r="4" /> };
        html! {
            <g>
                <polyline class="trade-path" points={runs.clone().map(|(x, y)| format!("{x},{y} ")).collect::<String>()} />
                { for self.best.iter().map(position).map(diamond) }
                { for runs.map(circle) }
            </g>
        }
    }
}

fn path(class: &'static str, shape: &str) -> Html {
    html! { <path {class} d={shape.to_owned()} /> }
}

fn tick(value: f64, x: f64, y: f64, anchor: &'static str) -> Html {
    html! { <text x={x.to_string()} y={y.to_string()} text-anchor={anchor}>{ texts::number(value) }</text> }
}
