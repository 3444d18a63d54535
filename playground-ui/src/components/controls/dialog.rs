//! A modal dialog. It uses the native `<dialog>` element, which traps and restores the focus.

use super::icon::{Icon, IconKind};
use crate::strings::common;
use web_sys::{HtmlDialogElement, MouseEvent};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct DialogProps {
    pub title: AttrValue,
    pub open: bool,
    pub on_close: Callback<()>,
    pub children: Html,
    /// The `data-test` attribute, by which browser tests find the element.
    #[prop_or_default]
    pub test_id: AttrValue,
}

#[component]
pub fn Dialog(props: &DialogProps) -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with(props.open, move |open| {
            if let Some(dialog) = node.cast::<HtmlDialogElement>() {
                if *open && !dialog.open() {
                    // This call fails only if the dialog is already open.
                    let _ = dialog.show_modal();
                } else if !*open && dialog.open() {
                    dialog.close();
                }
            }
        });
    }
    let on_close = props.on_close.reform(|_: Event| ());
    let on_click = props.on_close.reform(|_: MouseEvent| ());
    // Once it was open, it stays in the page, because only closing it gives the focus back.
    let was_open = use_mut_ref(|| false);
    *was_open.borrow_mut() |= props.open;
    if !*was_open.borrow() {
        return Html::default();
    }
    html! {
        <dialog ref={node} class="dialog" aria-label={props.title.clone()} onclose={on_close}
            data-test={props.test_id.clone()}>
            <div class="dialog-head">
                <h2>{ props.title.clone() }</h2>
                <button type="button" class="button is-quiet is-square" aria-label={common::CLOSE} onclick={on_click}>
                    <Icon icon={IconKind::Close} />
                </button>
            </div>
            <div class="dialog-body">{ props.children.clone() }</div>
        </dialog>
    }
}
