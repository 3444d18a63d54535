//! The Embed button, and its dialog with the HTML for another site and a picture of the cluster.

mod picture;
pub mod poster;
mod snippet;

use super::controls::copy::CopyButton;
use super::controls::dialog::Dialog;
use super::controls::form::{FormValues, labelled, select_field, select_option};
use crate::components::{InMenu, MenuGroup};
use crate::route::Route;
use crate::strings::embed as texts;
use crate::view::parameter;
use snippet::EmbedSnippet;
use yew::prelude::*;

/// The light theme's `--accent`.
const DEFAULT_ACCENT: &str = "#1b4f94";

/// A place at which an embed can open.
pub struct EmbedStart {
    pub label: String,
    /// Each parameter has the form `&name=value`.
    pub parameters: String,
}

#[derive(Properties, PartialEq)]
pub struct EmbedMenuProps {
    pub route: Route,
    pub title: AttrValue,
    /// Returns the places to choose from. The first one is the default.
    pub on_open: Callback<(), Vec<EmbedStart>>,
}

#[component]
pub fn EmbedMenu(props: &EmbedMenuProps) -> Html {
    let (starts, error, form) = (use_state(|| None), use_state(|| ""), use_node_ref());
    let (page, update) = (props.route.embed_url(), use_force_update());
    // Other sites can't load a page that was opened from a file.
    if !page.starts_with("http") {
        return Html::default();
    }
    let (on_open, open, close, set_error) =
        (props.on_open.clone(), starts.setter(), starts.setter(), error.setter());
    let values = FormValues::read(&form);
    let on_close = move |()| {
        close.set(None);
        set_error.set("");
    };
    html! {
        <>
            <InMenu group={MenuGroup::Task}>
                <button type="button" class="button is-quiet is-small embed-button"
                    onclick={move |_| open.set(Some(on_open.emit(())))}>{ texts::BUTTON }</button>
            </InMenu>
            <Dialog title={texts::TITLE} open={starts.is_some()} {on_close} test_id="embed">
                if let Some(starts) = &*starts {
                    <form ref={&form} class="form" oninput={move |_| update.force_update()}>
                        { fields(&props.route, starts, values.as_ref()) }
                    </form>
                    { result(&page, &props.title, starts, values.as_ref()) }
                    { picture::picture_buttons(page.rsplit('/').next().unwrap_or_default(), &props.title, &error) }
                }
            </Dialog>
        </>
    }
}

/// There are no `values` during the first render of the form.
fn chosen_start(starts: &[EmbedStart], values: Option<&FormValues>) -> Option<String> {
    let chosen = values.and_then(|values| values.text(texts::START));
    chosen.or_else(|| starts.first().map(|start| start.parameters.clone()))
}

fn fields(route: &Route, starts: &[EmbedStart], values: Option<&FormValues>) -> Html {
    let is_run = chosen_start(starts, values).is_some_and(|start| parameter(&start, "program").is_some());
    let select = |label, options: &[(&str, &str)]| {
        let numbered = options.iter().enumerate();
        select_field(
            label,
            numbered.map(|(index, (value, text))| select_option(value, text, index == 0)).collect(),
        )
    };
    let starts: Vec<_> =
        starts.iter().map(|start| (start.parameters.as_str(), start.label.as_str())).collect();
    let controls = match route {
        _ if is_run => texts::RUN_CONTROLS,
        Route::Task { .. } => texts::TASK_CONTROLS,
        _ => texts::SESSION_CONTROLS,
    };
    let accent =
        html! { <input class="field" type="color" name={texts::ACCENT} ~defaultValue={DEFAULT_ACCENT} /> };
    Html::from_iter([
        select(texts::FORMAT, &texts::FORMATS),
        select(texts::CONTROLS, &controls),
        select(texts::THEME, &texts::THEMES),
        labelled(texts::ACCENT, accent),
        if starts.len() > 1 { select(texts::START, &starts) } else { Html::default() },
    ])
}

fn result(page: &str, title: &str, starts: &[EmbedStart], values: Option<&FormValues>) -> Html {
    let Some(mut parameters) = chosen_start(starts, values) else {
        return html! { <p class="form-error">{ texts::NO_START }</p> };
    };
    let value = |name| values?.text(name).filter(|value| value != DEFAULT_ACCENT);
    for (name, field) in
        [("&controls=", texts::CONTROLS), ("&theme=", texts::THEME), ("&accent=", texts::ACCENT)]
    {
        if let Some(value) = value(field) {
            parameters.extend([name, value.trim_start_matches('#')]);
        }
    }
    let snippet = EmbedSnippet { page, title, parameters: &parameters };
    let text = AttrValue::from(match value(texts::FORMAT).as_deref() {
        Some("script") => snippet.element(),
        Some(_) => snippet.address(),
        None => snippet.iframe(),
    });
    snippet_box(text, texts::COPY, &snippet.address())
}

/// Shows a link that the user will pass on.
pub fn link_box(link: &str) -> Html {
    snippet_box(link.to_owned().into(), texts::COPY_LINK, link)
}

fn snippet_box(text: AttrValue, label: &'static str, preview: &str) -> Html {
    let is_local = matches!(preview.split(['/', ':']).nth(3), Some("localhost" | "127.0.0.1" | ""));
    html! {
        <div class="embed-snippet">
            <code tabindex="0" data-test="snippet">{ &text }</code>
            <CopyButton {text} {label} />
            <a href={preview.to_owned()} target="_blank">{ texts::PREVIEW }</a>
            if is_local { <p class="quiet">{ texts::IS_LOCAL }</p> }
        </div>
    }
}
