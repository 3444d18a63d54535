//! A button that opens the browser's dialog for choosing files.

use web_sys::{FileList, HtmlElement, HtmlInputElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct FileButtonProps {
    pub label: &'static str,
    #[prop_or("button")]
    pub class: &'static str,
    #[prop_or_default]
    pub accept: Option<AttrValue>,
    #[prop_or_default]
    pub title: Option<AttrValue>,
    #[prop_or_default]
    pub multiple: bool,
    /// The list is emptied after the call, so that choosing the same file again is reported too.
    pub on_files: Callback<FileList>,
}

#[component]
pub fn FileButton(props: &FileButtonProps) -> Html {
    let input = use_node_ref();
    let onclick =
        use_callback(input.clone(), |_: MouseEvent, input| input.cast().iter().for_each(HtmlElement::click));
    let onchange = use_callback(props.on_files.clone(), |event: Event, on_files| {
        let input: HtmlInputElement = event.target_unchecked_into();
        input.files().into_iter().for_each(|files| on_files.emit(files));
        input.set_value("");
    });
    html! {
        <>
            <button type="button" class={props.class} title={props.title.clone()} {onclick}>{ props.label }</button>
            <input ref={input} type="file" accept={props.accept.clone()} multiple={props.multiple} hidden=true {onchange} />
        </>
    }
}
