//! The figures of a finished project, beside the learner's best and those of the reference solution.

use crate::state::{RunFigures, SharedReport};
use crate::store::BestResults;
use crate::strings::figures::amount;
use crate::strings::project::figures as texts;
use std::rc::Rc;
use trace::Figure;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct FigureTableProps {
    /// The learner's runs that have figures. All of them have the same seed.
    pub reports: Vec<SharedReport>,
    pub best: Rc<BestResults>,
    /// The runs of the reference solution that have finished so far.
    pub reference: Vec<RunFigures>,
    pub is_pending: bool,
}

#[component]
pub fn FigureTable(props: &FigureTableProps) -> Html {
    let Some(first) = props.reports.first() else { return Html::default() };
    let group = |report: &SharedReport| {
        html! {
            <tbody data-figures={report.scenario.clone()}>
                <tr><th colspan="4" scope="rowgroup">{ &report.title }</th></tr>
                { for report.figures.iter().map(|figure| row(props, &report.scenario, figure)) }
            </tbody>
        }
    };
    let columns = [texts::FIGURE, texts::OWN, texts::BEST, texts::REFERENCE];
    html! {
        <div class="figure-table" data-test="figure-table" aria-busy={props.is_pending.to_string()}>
            <table>
                <caption>{ texts::caption(first.seed) }</caption>
                <thead><tr>{ for columns.map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                { for props.reports.iter().map(group) }
            </table>
            if !props.is_pending && props.reference.len() < props.reports.len() { <p class="quiet">{ texts::FAILED }</p> }
        </div>
    }
}

fn row(props: &FigureTableProps, scenario: &str, figure: &Figure) -> Html {
    let best = props.best.0.iter().find(|best| best.scenario == scenario && best.figure == figure.name);
    let reference = props.reference.iter().find(|run| run.scenario == scenario);
    let cell =
        |value: Option<f64>| value.map_or(texts::MISSING.to_owned(), |value| amount(value, &figure.unit));
    html! {
        <tr>
            <th scope="row">{ &figure.name }</th>
            <td>{ cell(Some(figure.value)) }</td>
            <td>{ cell(best.and_then(|best| best.value_of(&figure.name))) }</td>
            <td>
                if reference.is_none() && props.is_pending {
                    { texts::PENDING }
                } else {
                    { cell(reference.and_then(|run| run.value_of(&figure.name))) }
                }
            </td>
        </tr>
    }
}
