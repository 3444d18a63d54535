//! The button that adds an invariant, and the nodes' values side by side after the step that broke one.

use crate::strings::failures::invariant as texts;
use trace::{BrokenInvariant, NodeColumn, ValueRow};
use yew::prelude::*;

/// The context of a page whose program can have invariants.
#[derive(Clone, PartialEq)]
pub struct InvariantOffer {
    pub has_file: bool,
    pub on_open: Callback<MouseEvent>,
}

#[derive(Properties, PartialEq)]
pub struct InvariantButtonProps {
    #[prop_or_default]
    pub tells_purpose: bool,
}

#[component]
pub fn InvariantButton(props: &InvariantButtonProps) -> Html {
    let Some(offer) = use_context::<Option<InvariantOffer>>().flatten() else { return Html::default() };
    html! {
        <p class="tool-row">
            <button type="button" class="button is-small" onclick={offer.on_open}>{ if offer.has_file { texts::OPEN } else { texts::ADD } }</button>
            if props.tells_purpose && !offer.has_file { <span class="quiet">{ texts::PURPOSE }</span> }
        </p>
    }
}

/// A wide table scrolls, so the keyboard can reach it.
pub fn value_table(broken: &BrokenInvariant) -> Html {
    let head = |column: &NodeColumn| html! { <th scope="col">{ column.label() }</th> };
    html! {
        if !broken.rows.is_empty() {
            <div class="value-table" role="group" tabindex="0" aria-label={texts::VALUES} data-test="value-table">
                <table translate="no">
                    <thead><tr><td />{ for broken.columns.iter().map(head) }</tr></thead>
                    <tbody>{ for broken.rows.iter().map(|row| value_row(row, broken)) }</tbody>
                </table>
            </div>
        }
    }
}

fn value_row(row: &ValueRow, broken: &BrokenInvariant) -> Html {
    let cell = |(value, column): (&String, &NodeColumn)| match &row.before {
        Some(before) if column.node == broken.node => {
            html! { <td class="is-changed">{ format!("{before} → {value}") }</td> }
        }
        _ => html! { <td>{ value }</td> },
    };
    html! { <tr><th scope="row">{ &row.path }</th>{ for row.values.iter().zip(&broken.columns).map(cell) }</tr> }
}
