//! The nodes' values side by side, after the step that broke an invariant.

use crate::strings::failures::invariant as texts;
use trace::{BrokenInvariant, NodeColumn, ValueRow};
use yew::prelude::*;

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
