//! A button for an action that can't be undone. It asks in place, because a sandboxed frame can't open the browser's dialog.

use super::notice::{Notice, NoticeLevel};
use crate::strings::common;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ConfirmButtonProps {
    pub label: AttrValue,
    pub warning: AttrValue,
    /// The label of the button that carries the action out.
    pub confirmation: AttrValue,
    pub on_confirm: Callback<()>,
}

#[component]
pub fn ConfirmButton(props: &ConfirmButtonProps) -> Html {
    let is_asking = use_state_eq(|| false);
    let ask = use_callback(is_asking.setter(), |asks, setter| setter.set(asks));
    // The question moves the dialog, so the second click of a double click could hit the confirmation.
    let confirm = props.on_confirm.filter_reform(|event: MouseEvent| (event.detail() < 2).then_some(()));
    html! {
        <>
            <p>
                <button type="button" class="button" aria-expanded={is_asking.to_string()} onclick={ask.reform(|_| true)}>{ &props.label }</button>
            </p>
            if *is_asking {
                <Notice level={NoticeLevel::Warning} title={&props.warning}>
                    <p class="saving-buttons">
                        <button type="button" class="button" onclick={ask.reform(|_| false)}>{ common::CANCEL }</button>
                        <button type="button" class="button is-stop" onclick={move |event| _ = confirm.emit(event)}>{ &props.confirmation }</button>
                    </p>
                </Notice>
            }
        </>
    }
}
