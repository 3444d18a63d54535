//! Publishes a demo as a link, as one HTML file, or as a folder for a blog. The files come from this site itself.
//!
//! A published folder or file is the same app with fewer files, and with `data-player` on its root element.

use super::proving::OnceProved;
use crate::address::{Address, Parameter, Route};
use crate::components::{CodeBlock, Dialog, PictureButtons, file_stem, link_box, save_bytes, save_or_alert};
use crate::fetch;
use crate::hooks::ExtraWorker;
use crate::pages::recorder;
use crate::services::{AppServices, use_services};
use crate::session::LiveSession;
use crate::strings::authoring::publishing as texts;
use crate::strings::causes;
use publish::{MANIFEST, PAGE_TEMPLATE, PlayerForm, PlayerParts, START_PAGE, TEMPLATE, embeds};
use std::rc::Rc;
use tracks::demo::Demo;
use yew::prelude::*;

const PLAYER_FOLDER: &str = "netsplit";
/// Compressing blocks the page, so speed matters more than size.
const ZIP_LEVEL: i64 = 2;

#[derive(Clone, Copy)]
enum PublishedForm {
    Page,
    Folder,
}

struct PublishedDemo {
    demo: Demo,
    /// The problems of this one have the lines that the editors show.
    as_edited: Demo,
}

impl PublishedDemo {
    /// Fails with a problem that the author can't overrule.
    fn read(text: &str) -> Result<Self, String> {
        let as_edited = Demo::from_split_text(text).map_err(|error| error.to_string())?;
        let demo = Demo::from_text(text).map_err(|error| error.to_string())?;
        demo.unwritten_texts().into_iter().next().map_or(Ok(Self { demo, as_edited }), Err)
    }
}

#[derive(Properties, PartialEq)]
pub struct PublishProps {
    pub text: AttrValue,
    pub session: Option<Rc<LiveSession>>,
}

#[component]
pub fn PublishMenu(PublishProps { text, session }: &PublishProps) -> Html {
    let is_open = use_state(|| false);
    let set_open = use_callback(is_open.setter(), |open, setter| setter.set(open));
    let save = use_callback(text.clone(), |_: MouseEvent, text| {
        let title = Demo::from_text(text).map(|demo| demo.card.title).unwrap_or_default();
        save_or_alert(&(file_stem(&title) + ".toml"), text.as_bytes());
    });
    html! {
        <>
            <button type="button" class="button" onclick={save}>{ texts::SAVE }</button>
            <button type="button" class="button is-primary" onclick={set_open.reform(|_| true)}>{ texts::BUTTON }</button>
            <Dialog title={texts::TITLE} open={*is_open} on_close={set_open.reform(|()| false)} test_id="publish">
                if *is_open { <PublishForms {text} session={session.clone()} /> }
            </Dialog>
        </>
    }
}

#[component]
fn PublishForms(PublishProps { text, session }: &PublishProps) -> Html {
    let status = use_state(String::new);
    let services = use_services();
    let PublishedDemo { demo, as_edited } = match PublishedDemo::read(text) {
        Ok(published) => published,
        Err(error) => return html! { <p class="form-error">{ texts::INVALID }{ " " }{ error }</p> },
    };
    let button = |label: &str, form: PublishedForm| {
        let disabled = *status == texts::BUSY;
        let inputs = (demo.clone(), text.clone(), status.setter());
        let services = services.clone();
        let onclick = move |_| {
            let (demo, text, status) = inputs.clone();
            let services = services.clone();
            status.set(texts::BUSY.to_owned());
            wasm_bindgen_futures::spawn_local(async move {
                let saved = save(form, &demo, &text, services).await;
                status.set(saved.unwrap_or_else(|reason| texts::failed(&reason)));
            });
        };
        html! { <button type="button" class="button" {disabled} {onclick}>{ label }</button> }
    };
    let encoded = links::encode_bytes(text.as_bytes());
    let link = Address::from(Route::SharedDemo).with(Parameter::File, &encoded).url();
    html! {
        <OnceProved demo={Rc::new(as_edited)}>
            <h3>{ texts::LINK }</h3>
            if encoded.len() <= links::LINK_BYTES_MAX { { link_box(&link) } } else { <p>{ texts::TOO_LONG }</p> }
            <div class="publish-form"><h3>{ texts::PAGE }</h3><p>{ texts::PAGE_TEXT }</p>{ button(texts::SAVE_PAGE, PublishedForm::Page) }</div>
            <div class="publish-form"><h3>{ texts::FOLDER }</h3><p>{ texts::FOLDER_TEXT }</p>{ button(texts::SAVE_FOLDER, PublishedForm::Folder) }</div>
            <p role="status">{ &*status }</p>
            { snippets(&demo) }
            <PictureButtons slug={file_stem(&demo.card.title)} title={demo.card.title.clone()} session={session.clone()} />
        </OnceProved>
    }
}

fn snippets(demo: &Demo) -> Html {
    let file = file_stem(&demo.card.title) + ".toml";
    let figures = Vec::from_iter((1..=demo.steps.len()).map(|step| publish::small_figure(&file, step)));
    html! {
        <>
            <CodeBlock text={publish::element(PLAYER_FOLDER, &file)} />
            if !figures.is_empty() {
                <details><summary>{ texts::FIGURES }</summary><p>{ texts::FIGURES_TEXT }</p><CodeBlock text={figures.join("\n")} /></details>
            }
        </>
    }
}

/// Returns a sentence that says whether the file was saved. Fails if its parts can't be collected.
async fn save(form: PublishedForm, demo: &Demo, text: &str, services: AppServices) -> Result<String, String> {
    let stem = file_stem(&demo.card.title);
    let (name, bytes) = match form {
        PublishedForm::Page => (format!("{stem}.html"), page(demo, text).await?),
        PublishedForm::Folder => {
            let recording = record(demo.clone(), services).await;
            (format!("{stem}.zip"), folder(demo, text, format!("{stem}.toml"), recording).await?)
        }
    };
    Ok(save_bytes(&name, &bytes).err().unwrap_or_else(|| texts::saved(&name, bytes.len())))
}

/// Fails if the site has been updated since the page was loaded, because files of two builds don't work together.
async fn of_this_build(path: &str) -> Result<String, String> {
    let text = fetch::text(path).await?;
    text.contains(&fetch::build_id()).then_some(text).ok_or_else(|| causes::OUTDATED.to_owned())
}

async fn page(demo: &Demo, text: &str) -> Result<Vec<u8>, String> {
    let template = publish::as_player(&of_this_build(TEMPLATE).await?);
    let mut files = Vec::new();
    for path in PlayerParts::of_demo(demo).paths(PlayerForm::SingleFile { template: &template })? {
        // Some hosts lack the compressed copies, or unpack them on the way.
        let packed = match fetch::bytes(&format!("{path}.gz")).await {
            Ok(bytes) if bytes.starts_with(b"\x1f\x8b") => bytes,
            _ => publish::gzip(&fetch::bytes(&path).await?),
        };
        files.push((path, packed));
    }
    let address = format!("demo?file={}", links::encode_bytes(text.as_bytes()));
    Ok(publish::single_page(&template, &address, &files).into_bytes())
}

/// The editor's preview has the page's own workers.
async fn record(demo: Demo, services: AppServices) -> Option<String> {
    let workers = [&services.supervisor, &services.live_supervisor].map(|own| ExtraWorker(own.sibling()));
    let [supervisor, live_supervisor] = workers.each_ref().map(|worker| worker.0.clone());
    recorder::record(demo, &fetch::build_id(), AppServices { supervisor, live_supervisor, ..services }).await
}

/// Only the command line can draw stills, so the demo's files have just its recording. Its embeds then load the player at once.
async fn folder(demo: &Demo, text: &str, name: String, recording: Option<String>) -> Result<Vec<u8>, String> {
    let example = format!("{}\n{}\n", texts::EXAMPLE_HEAD, publish::element(PLAYER_FOLDER, &name));
    let start_page = publish::as_player(&of_this_build(PAGE_TEMPLATE).await?);
    let mut files = vec![
        ("example.html".to_owned(), example.into_bytes()),
        (name, text.into()),
        (format!("{PLAYER_FOLDER}/{START_PAGE}"), start_page.into_bytes()),
    ];
    let slug = links::file_slug(text.as_bytes());
    let build = fetch::build_id();
    for (path, content) in
        embeds::files(&slug, &build, &embeds::EmbedsContent { recording, ..Default::default() })
    {
        files.push((format!("{PLAYER_FOLDER}/{path}"), content));
    }
    let manifest = of_this_build(MANIFEST).await?;
    let index = fetch::bytes(&tracks::pack_path(tracks::INDEX_NAME)).await?;
    let mut parts = PlayerParts::of_demo(demo);
    parts.add_all(&tracks::decode(&index).map_err(|error| error.to_string())?);
    for path in parts.paths(PlayerForm::Folder { manifest: &manifest })? {
        files.push((format!("{PLAYER_FOLDER}/{path}"), fetch::bytes(&path).await?));
    }
    publish::zip(&files, ZIP_LEVEL).map_err(|error| error.to_string())
}
