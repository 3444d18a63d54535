//! Chooses what to work on: a draft, a copy of one of the course's demos, or a file. Each has a draft of its own, so
//! no choice replaces another.

use crate::components::{Dialog, FileButton};
use crate::hooks::{read_file, use_demo_list, use_file_drops};
use crate::pages::frame::when_loaded;
use crate::store::demos::{self, draft_id};
use crate::strings::authoring as texts;
use crate::strings::saving::backup;
use tracks::demo::{Demo, DemoText};
use web_sys::{File, FileList};
use yew::prelude::*;

/// The origin of the demo with which the page opens.
pub const EXAMPLE: &str = "example";

#[derive(Properties, PartialEq)]
pub struct OriginMenuProps {
    /// Is called after a draft has been added or switched to another version.
    pub on_open: Callback<()>,
}

#[component]
pub fn OriginMenu(OriginMenuProps { on_open }: &OriginMenuProps) -> Html {
    // The dialog is open while this has a value, which is the reason why a file was refused, or empty.
    let refusal = use_state(|| None::<String>);
    let set = use_callback(refusal.setter(), |value, refusal| refusal.set(value));
    let on_files = use_callback((set.clone(), on_open.clone()), |files: FileList, callbacks| {
        let Some(file) = files.get(0) else { return };
        let (set, on_open) = callbacks.clone();
        wasm_bindgen_futures::spawn_local(async move {
            match read(&file).await {
                Ok(text) => {
                    demos::add(&text).open();
                    on_open.emit(());
                }
                Err(reason) => set.emit(Some(format!("{}: {reason}", file.name()))),
            }
        });
    });
    use_file_drops(on_files.clone(), true);
    html! {
        <>
            <button type="button" class="button" onclick={set.reform(|_| Some(String::new()))}>{ texts::OPEN }</button>
            <Dialog title={texts::OPEN_TITLE} open={refusal.is_some()} on_close={set.reform(|()| None)} test_id="open-demo">
                if let Some(reason) = &*refusal {
                    <p class="tool-row"><FileButton label={texts::OPEN_FILE} {on_files} /><span class="form-error" role="alert">{ reason }</span></p>
                    <OriginLists on_choose={set.reform(|_| None)} />
                }
            </Dialog>
        </>
    }
}

async fn read(file: &File) -> Result<String, String> {
    DemoText::check_size(file.size() as usize).map_err(|error| error.to_string())?;
    DemoText::decode(&read_file(file).await.ok_or(backup::UNREADABLE)?).map_err(|error| error.to_string())
}

#[derive(Properties, PartialEq)]
struct OriginListsProps {
    on_choose: Callback<MouseEvent>,
}

#[component]
fn OriginLists(OriginListsProps { on_choose }: &OriginListsProps) -> Html {
    let cards = use_demo_list();
    let drafts = demos::drafts();
    let link = |origin: &str, title: &str| html! { <li><a href={format!("#/{}", draft_id(origin))} onclick={on_choose}>{ title }</a></li> };
    let draft = |demos::StoredDemo { origin, text }: &demos::StoredDemo| {
        link(origin, &Demo::from_text(text).map_or_else(|_| origin.clone(), |demo| demo.card.title))
    };
    // A second copy of the same demo gets a number.
    let copy = |slug: &str, title: &str| {
        let mut names = [slug.to_owned()].into_iter().chain((2..).map(|number| format!("{slug}.{number}")));
        link(&names.find(|name| drafts.iter().all(|draft| draft.origin != *name)).unwrap_or_default(), title)
    };
    let copies = when_loaded(&cards, |cards| {
        html! { <ul class="link-columns">{ copy(EXAMPLE, texts::EXAMPLE) }{ for cards.iter().map(|card| copy(&card.slug, &card.title)) }</ul> }
    });
    html! {
        <>
            if !drafts.is_empty() { <h3>{ texts::DRAFTS }</h3><ul class="link-columns">{ for drafts.iter().map(draft) }</ul> }
            <h3>{ texts::COPIES }</h3>{ copies }
        </>
    }
}

/// Returns the slug of the demo that a draft has started from.
pub fn original(origin: &str) -> &str {
    origin.split('.').next().unwrap_or_default()
}
