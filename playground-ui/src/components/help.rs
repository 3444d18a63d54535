//! The help dialog, with a short introduction and the keyboard shortcuts.

use super::dialog::Dialog;
use crate::strings::help;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct HelpProps {
    pub open: bool,
    pub on_close: Callback<()>,
}

#[component]
pub fn Help(props: &HelpProps) -> Html {
    let shortcut = |(keys, description): &(&'static str, &'static str)| {
        html! { <div key={*keys}><dt><kbd>{ *keys }</kbd></dt><dd>{ *description }</dd></div> }
    };
    html! {
        <Dialog title={help::TITLE} open={props.open} on_close={props.on_close.clone()} test_id="help">
            <h3>{ help::HOW_IT_WORKS }</h3>
            <ol class="help-steps">{ for help::STEPS.iter().map(|step| html! { <li key={*step}>{ *step }</li> }) }</ol>
            <h3>{ help::SHORTCUTS }</h3>
            <dl class="shortcuts">{ for help::KEYS.iter().map(shortcut) }</dl>
        </Dialog>
    }
}
