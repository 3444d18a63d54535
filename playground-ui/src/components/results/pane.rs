//! The top of the run's column. It shows the verdict with one reason, and unfolds into all scenarios and checks.

use crate::components::{Icon, IconKind};
use crate::strings::task::results as texts;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ResultsPaneProps {
    pub verdict: Html,
    /// `verdict.css` hides the parts that a brief pane leaves out.
    pub is_brief: bool,
    pub has_figures: bool,
    /// This is `None` while nothing else needs the room.
    pub on_toggle: Option<Callback<MouseEvent>>,
    pub children: Html,
}

#[component]
pub fn ResultsPane(props: &ResultsPaneProps) -> Html {
    html! {
        <section class={classes!("results", props.is_brief.then_some("is-brief"))} aria-label={texts::TITLE}>
            <header class="verdict-head">
                <h2 class="visually-hidden">{ texts::TITLE }</h2>
                { props.verdict.clone() }
                <button type="button" class="button is-quiet is-small" data-test="all-results" hidden={props.on_toggle.is_none()}
                    aria-expanded={(!props.is_brief).to_string()} onclick={props.on_toggle.clone()}>
                    { if props.has_figures { texts::ALL_WITH_FIGURES } else { texts::ALL } }<Icon icon={IconKind::Down} />
                </button>
            </header>
            <div class="results-list" tabindex="0" role="group" aria-label={texts::LIST}>{ props.children.clone() }</div>
        </section>
    }
}
