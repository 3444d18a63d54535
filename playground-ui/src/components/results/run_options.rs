//! The button that opens the settings of a run, which most learners never need.

use crate::components::controls::dom::{find, focus};
use crate::components::controls::icon::{Icon, IconKind};
use crate::components::controls::popup::use_popup;
use crate::strings::task::run as texts;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct RunOptionsProps {
    /// The number of settings that differ from their default.
    pub changed: usize,
    /// An invalid setting keeps the panel open, because it is the reason why Run is off.
    pub is_valid: bool,
    pub is_busy: bool,
    pub children: Html,
}

#[component]
pub fn RunOptions(props: &RunOptionsProps) -> Html {
    let node = use_node_ref();
    let is_chosen = use_popup(&node, None);
    let is_open = *is_chosen;
    use_effect_with((props.is_busy, node.clone(), is_chosen.setter()), |(is_busy, node, setter)| {
        if *is_busy {
            focus(find(node, ":focus").and_then(|_| find(node, "button")));
            setter.set(false);
        }
    });
    use_effect_with((*is_chosen, props.is_valid, is_chosen.setter()), |(_, is_valid, setter)| {
        if !is_valid {
            setter.set(true);
        }
    });
    html! {
        <div ref={node} class="run-options">
            <button type="button" class="button is-quiet is-small" data-test="options-button" title={texts::OPTIONS_TITLE}
                aria-expanded={is_open.to_string()} onclick={move |_| is_chosen.set(!is_open)}>
                <Icon icon={IconKind::Options} /><span class="options-label">{ texts::OPTIONS }</span>
                if props.changed > 0 {
                    <span class="options-count">{ props.changed }<span class="visually-hidden">{ texts::OPTIONS_CHANGED }</span></span>
                }
            </button>
            <div class="options-panel" role="group" aria-label={texts::OPTIONS} hidden={!is_open}>{ props.children.clone() }</div>
        </div>
    }
}
