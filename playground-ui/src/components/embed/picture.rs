//! The buttons that save what is on screen as a picture, or the steps as an animation. `www/export` draws both.

use super::animation::record;
use crate::components::controls::dom::find_in_page;
use crate::components::controls::download::{save_bytes, save_file};
use crate::session::LiveSession;
use crate::strings::embed as texts;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Element;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The promise gives a file in the format "svg" or "png".
    #[wasm_bindgen(catch, js_name = netsplitPicture)]
    fn draw_picture(frame: &Element, title: &str, format: &str) -> Result<js_sys::Promise, JsValue>;
}

#[derive(Properties, PartialEq)]
pub struct PictureButtonsProps {
    pub slug: String,
    pub title: AttrValue,
    pub session: Option<Rc<LiveSession>>,
}

#[derive(Clone, PartialEq)]
enum ExportStatus {
    Idle,
    Exporting(String),
    Failed(String),
}

#[component]
pub fn PictureButtons(PictureButtonsProps { slug, title, session }: &PictureButtonsProps) -> Html {
    let status = use_state_eq(|| ExportStatus::Idle);
    let open_dialog = use_memo((), |()| ());
    let is_busy = matches!(*status, ExportStatus::Exporting(_));
    let button = |(extension, label): (&'static str, &str)| {
        let name = format!("netsplit-{slug}.{extension}");
        let title = title.clone();
        let status = status.setter();
        let session = session.clone();
        let dialog = Rc::downgrade(&open_dialog);
        let onclick = move |_| {
            let name = name.clone();
            let title = title.clone();
            let status = status.clone();
            let session = session.clone();
            let dialog = dialog.clone();
            spawn_local(async move {
                let goes_on = |progress: String| {
                    status.set(ExportStatus::Exporting(progress));
                    dialog.strong_count() > 0
                };
                let saved = match session.filter(|_| extension == "gif") {
                    Some(session) => save_animation(&name, &session, &goes_on).await,
                    None => save_still(&name, &title, extension).await.map_err(str::to_owned),
                };
                status.set(saved.map_or_else(ExportStatus::Failed, |()| ExportStatus::Idle));
            });
        };
        html! { <button type="button" class="button" aria-disabled={is_busy.then_some("true")} onclick={(!is_busy).then_some(onclick)}>{ label }</button> }
    };
    let has_steps = session.as_ref().is_some_and(|session| !session.demo.steps.is_empty());
    let (class, text) = match &*status {
        ExportStatus::Idle => ("quiet", texts::PICTURE),
        ExportStatus::Exporting(progress) => ("quiet", progress.as_str()),
        ExportStatus::Failed(reason) => ("form-error", reason.as_str()),
    };
    html! {
        <div class="embed-picture">
            <p {class} role="status">{ text }</p>
            { for texts::PICTURE_FORMATS.map(button) }{ has_steps.then(|| button(("gif", texts::SAVE_GIF))) }
        </div>
    }
}

/// Returns the element that holds the scene, the pair or the timeline.
pub fn shown_frame() -> Result<Element, &'static str> {
    // A frame in a hidden column has no size.
    find_in_page(".cluster-frame").filter(|frame| frame.client_width() > 0).ok_or(texts::NO_CLUSTER)
}

/// Waits for the result of a function of `www/export`.
pub async fn drawn(call: Result<js_sys::Promise, JsValue>) -> Result<JsValue, &'static str> {
    let drawing = call.or(Err(texts::PICTURE_FAILED))?;
    JsFuture::from(drawing).await.or(Err(texts::PICTURE_FAILED))
}

async fn save_still(name: &str, title: &str, extension: &str) -> Result<(), &'static str> {
    let file = drawn(draw_picture(&shown_frame()?, title, extension)).await?;
    save_file(name, file.unchecked_ref()).or(Err(texts::PICTURE_FAILED))
}

async fn save_animation(
    name: &str,
    session: &LiveSession,
    goes_on: &dyn Fn(String) -> bool,
) -> Result<(), String> {
    match record(session, goes_on).await? {
        Some(bytes) => save_bytes(name, &bytes),
        None => Ok(()),
    }
}
