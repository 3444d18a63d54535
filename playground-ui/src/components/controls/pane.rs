//! The buttons in the head of a pane: its tabs, and the one that maximises it.

use super::icon::{Icon, IconKind};
use crate::strings::task::panes as texts;
use yew::prelude::*;

/// `badge` follows the label, and is left out of the tab's name.
pub fn pane_tab(label: &'static str, badge: Html, is_selected: bool, on_click: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="pane-tab" aria-pressed={is_selected.to_string()} onclick={on_click}>
            { label }<span class="pane-tab-badge" aria-hidden="true">{ badge }</span>
        </button>
    }
}

pub fn maximize_button(name: &str, is_maximized: bool, on_click: Callback<MouseEvent>) -> Html {
    let (icon, label) = if is_maximized {
        (IconKind::Restore, texts::RESTORE.to_owned())
    } else {
        (IconKind::FullScreen, texts::maximize(name))
    };
    html! {
        <button type="button" class="button is-quiet is-square maximize" aria-label={label.clone()} title={label}
            onclick={on_click}><Icon {icon} /></button>
    }
}
