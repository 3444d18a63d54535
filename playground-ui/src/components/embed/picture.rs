//! The buttons that save the stage as a picture. `www/browser/picture.js` draws it.

use crate::components::controls::dom::find_in_page;
use crate::components::controls::download::save_file;
use crate::strings::embed as texts;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Element;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_name = netsplitPicture)]
    fn draw(stage: &Element, title: &str, extension: &str) -> Result<js_sys::Promise, JsValue>;
}

pub fn picture_buttons(slug: &str, title: &AttrValue, error: &UseStateHandle<&'static str>) -> Html {
    let button = |(extension, label): (&'static str, &str)| {
        let (name, title, error) = (format!("netsplit-{slug}.{extension}"), title.clone(), error.setter());
        let on_click = move |_| {
            let (saving, error) = (save(name.clone(), title.clone(), extension), error.clone());
            spawn_local(async move { error.set(saving.await.err().unwrap_or_default()) });
        };
        html! { <button type="button" class="button" onclick={on_click}>{ label }</button> }
    };
    html! {
        <div class="embed-picture">
            <p class={if error.is_empty() { "quiet" } else { "form-error" }} role="status">
                { if error.is_empty() { texts::PICTURE } else { **error } }
            </p>
            { for texts::PICTURE_FORMATS.map(button) }
        </div>
    }
}

async fn save(name: String, title: AttrValue, extension: &str) -> Result<(), &'static str> {
    // A stage in a hidden column has no size.
    let stage = find_in_page(".cluster .stage").filter(|stage| stage.client_width() > 0);
    let drawing = draw(&stage.ok_or(texts::NO_CLUSTER)?, &title, extension).or(Err(texts::PICTURE_FAILED))?;
    let picture = JsFuture::from(drawing).await.ok();
    picture.and_then(|picture| save_file(&name, picture.unchecked_ref()).ok()).ok_or(texts::PICTURE_FAILED)
}
