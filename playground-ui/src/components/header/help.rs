//! The help dialog, with a short introduction and the keyboard shortcuts.

use crate::components::controls::dialog::Dialog;
use crate::components::controls::keys::for_this_keyboard;
use crate::strings::help;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct HelpProps {
    pub open: bool,
    pub on_close: Callback<()>,
}

#[component]
pub fn Help(props: &HelpProps) -> Html {
    html! {
        <Dialog title={help::TITLE} open={props.open} on_close={props.on_close.clone()} test_id="help">
            <h3>{ help::HOW_IT_WORKS }</h3>
            <ol class="help-steps">{ for help::STEPS.iter().map(|step| html! { <li key={*step}>{ *step }</li> }) }</ol>
            <div onclick={props.on_close.reform(|_| ())}>if props.open { { super::footer::site_links() } }</div>
            <h3>{ help::SHORTCUTS }</h3>
            { shortcut_list(&help::KEYS) }
        </Dialog>
    }
}

pub fn shortcut_list(shortcuts: &[(&str, &str)]) -> Html {
    let shortcut = |(keys, description): &(&str, &str)| {
        html! { <div><dt><kbd>{ for_this_keyboard(keys) }</kbd></dt><dd>{ for_this_keyboard(description) }</dd></div> }
    };
    html! { <dl class="shortcuts">{ for shortcuts.iter().map(shortcut) }</dl> }
}
