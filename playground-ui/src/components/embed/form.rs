//! The content of the Embed dialog: the HTML for another site, the way to the demo editor, and pictures.

use super::draft::editor_address;
use super::picture::PictureButtons;
use super::snippet::EmbedSnippet;
use super::starts::session_starts;
use super::{EmbedFormProps, EmbedStart, snippet_box};
use crate::address::{Address, Parameter, Route};
use crate::components::controls::form::{FormValues, labelled, select_field, select_option};
use crate::components::frame::OnSite;
use crate::strings::embed as texts;
use std::rc::Rc;
use yew::prelude::*;

/// The light theme's `--accent`.
const DEFAULT_ACCENT: &str = "#1b4f94";

#[component]
pub fn EmbedForm(props: &EmbedFormProps) -> Html {
    let EmbedFormProps { route, title, starts, session } = props;
    // A game has neither steps to write nor a cluster to draw, and always has all its controls.
    let is_game = session.is_none() && starts.is_empty();
    let starts = use_memo((), |()| match session {
        Some(session) => session_starts(session, route).into(),
        None if is_game => {
            Rc::from([EmbedStart { label: String::new(), address: Address::current().content_at(route) }])
        }
        None => Rc::clone(starts),
    });
    let starts = &**starts;
    let form = use_node_ref();
    let update = use_force_update();
    let refusal = use_state(|| "");
    let values = FormValues::read(&form);
    let drafted = props.clone();
    let start = chosen_start(starts, values.as_ref());
    let set_refusal = refusal.setter();
    let controls = start.as_ref().filter(|_| !is_game).map(offered_controls);
    let snippet = result(start.clone(), title, values.as_ref());
    let on_edit = move |_| match editor_address(&drafted, start.as_ref()) {
        Ok(address) => address.open(),
        Err(reason) => set_refusal.set(reason),
    };
    html! {
        <>
            <form ref={&form} class="form" oninput={move |_| update.force_update()}>{ fields(starts, controls) }</form>
            { snippet }
            if !is_game {
                <OnSite><div class="embed-picture">
                    <p class={if refusal.is_empty() { "quiet" } else { "form-error" }} role="status">
                        { if refusal.is_empty() { texts::OWN_STEPS } else { *refusal } }
                    </p>
                    <button type="button" class="button" onclick={on_edit}>{ texts::WRITE_STEPS }</button>
                </div></OnSite>
                <PictureButtons slug={route.to_path().rsplit('/').next().unwrap_or_default().to_owned()} {title} session={session.clone()} />
            }
        </>
    }
}

/// There are no `values` during the first render of the form.
fn chosen_start(starts: &[EmbedStart], values: Option<&FormValues>) -> Option<Address> {
    let chosen = values.and_then(|values| values.text(texts::START));
    chosen.map(|text| Address::parse(&text)).or_else(|| starts.first().map(|start| start.address.clone()))
}

fn offered_controls(start: &Address) -> &'static [(&'static str, &'static str)] {
    match start.route {
        _ if start.has(Parameter::Program) => &texts::RUN_CONTROLS,
        Route::Task { .. } => &texts::TASK_CONTROLS,
        Route::Sandbox => &texts::SESSION_CONTROLS[..3],
        _ => &texts::SESSION_CONTROLS,
    }
}

fn fields(starts: &[EmbedStart], controls: Option<&[(&str, &str)]>) -> Html {
    let select = |label, options: &[(&str, &str)]| {
        let numbered = options.iter().enumerate();
        select_field(
            label,
            numbered.map(|(index, (value, text))| select_option(value, text, index == 0)).collect(),
        )
    };
    let addresses = Vec::from_iter(starts.iter().map(|start| start.address.to_string()));
    let starts = Vec::from_iter(
        addresses.iter().zip(starts).map(|(address, start)| (address.as_str(), start.label.as_str())),
    );
    let accent =
        html! { <input class="field" type="color" name={texts::ACCENT} ~defaultValue={DEFAULT_ACCENT} /> };
    Html::from_iter([
        select(texts::FORMAT, &texts::FORMATS),
        controls.map(|controls| select(texts::CONTROLS, controls)).unwrap_or_default(),
        select(texts::THEME, &texts::THEMES),
        labelled(texts::ACCENT, accent),
        if starts.len() > 1 { select(texts::START, &starts) } else { Html::default() },
    ])
}

fn result(start: Option<Address>, title: &str, values: Option<&FormValues>) -> Html {
    let Some(mut address) = start else {
        return html! { <p class="form-error">{ texts::NO_START }</p> };
    };
    let value = |name| values?.text(name).filter(|value| value != DEFAULT_ACCENT);
    for (parameter, field) in [
        (Parameter::Controls, texts::CONTROLS),
        (Parameter::Theme, texts::THEME),
        (Parameter::Accent, texts::ACCENT),
    ] {
        address = address.with(parameter, value(field).unwrap_or_default().trim_start_matches('#'));
    }
    let url = address.frame_url();
    let (start_page, _) = url.split_once("#/").expect("the address of a frame has its route in the fragment");
    let snippet = EmbedSnippet { start_page, title, address: &address };
    let text = AttrValue::from(match value(texts::FORMAT).as_deref() {
        Some("script") => snippet.element(),
        Some(_) => snippet.url(),
        None => snippet.iframe(),
    });
    snippet_box(text, texts::COPY, &snippet.url())
}
