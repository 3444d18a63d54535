//! The pane under the editor, with tabs for the results, the output and the hints.

use crate::components::controls::pane::pane_tab;
use crate::state::{OutputLine, ResultsTab, SharedReport};
use crate::strings::task::{lesson, output, results as texts};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ResultsPaneProps {
    pub tab: ResultsTab,
    pub on_select: Callback<ResultsTab>,
    /// The run whose output is shown.
    pub report: Option<SharedReport>,
    /// The controls at the end of the head.
    pub tools: Html,
    pub children: Html,
}

#[component]
pub fn ResultsPane(props: &ResultsPaneProps) -> Html {
    let lines = use_memo(props.report.clone(), |report| report.iter().flat_map(OutputLine::all).count());
    let tab =
        |tab, label, badge| pane_tab(label, badge, props.tab == tab, props.on_select.reform(move |_| tab));
    html! {
        <section class="pane results" aria-label={texts::TITLE}>
            <header class="pane-head has-tabs">
                <h2 class="visually-hidden">{ texts::TITLE }</h2>
                <div class="pane-tabs">
                    { tab(ResultsTab::Results, texts::TITLE, Html::default()) }
                    { tab(ResultsTab::Output, output::TITLE, html! { if *lines > 0 { { *lines } } }) }
                    { tab(ResultsTab::Hints, lesson::HINTS, Html::default()) }
                </div>
                { props.tools.clone() }
            </header>
            { props.children.clone() }
        </section>
    }
}
