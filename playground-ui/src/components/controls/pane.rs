//! A tab in the head of a pane.

use yew::prelude::*;

/// `badge` follows the label, and is left out of the tab's name.
pub fn pane_tab(label: &'static str, badge: Html, is_selected: bool, on_click: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="pane-tab" aria-pressed={is_selected.to_string()} onclick={on_click}>
            { label }<span class="pane-tab-badge" aria-hidden="true">{ badge }</span>
        </button>
    }
}
