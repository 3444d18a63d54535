//! The dialog in which the learner reads, uses and deletes the other versions of a program, and its button.

use super::widgets::VersionDiff;
use crate::components::controls::code::CodeBlock;
use crate::components::controls::confirm::ConfirmButton;
use crate::components::controls::copy::CopyButton;
use crate::components::controls::dialog::Dialog;
use crate::hooks::announce_change;
use crate::state::ProgramVersions;
use crate::strings::saving::versions as texts;
use js_sys::{Date, JSON};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct VersionListProps {
    pub label: AttrValue,
    pub versions: Rc<ProgramVersions>,
    /// Without an editor on the page, the dialog also shows the current program.
    #[prop_or_default]
    pub shows_current: bool,
    pub on_use: Callback<String>,
}

#[component]
pub fn VersionList(props: &VersionListProps) -> Html {
    let versions = &props.versions;
    let is_open = use_state(|| false);
    let set_open = use_callback(is_open.setter(), |open, setter| setter.set(open));
    let on_use = use_callback((props.on_use.clone(), set_open.clone()), |text, (on_use, set_open)| {
        set_open.emit(false);
        on_use.emit(text);
    });
    let on_delete = use_callback(Rc::clone(versions), |texts: Vec<String>, versions| {
        versions.delete(&texts);
        announce_change();
    });
    html! {
        <>
            <button type="button" class="button is-small" onclick={set_open.reform(|_| true)}>{ &props.label }</button>
            <Dialog title={texts::TITLE} open={*is_open} on_close={set_open.reform(|()| false)}>
                if *is_open {
                    <p>{ texts::INTRO }</p>
                    if props.shows_current {
                        <div class="version">
                            { heading(versions, texts::CURRENT, &versions.current) }
                            <CodeBlock text={versions.current.clone()} python=true />
                        </div>
                    }
                    <>{ for versions.others.iter().map(|text| version(versions, text, &on_use, &on_delete)) }</>
                    { delete_all_button(versions, &on_delete) }
                }
            </Dialog>
        </>
    }
}

/// Returns the title of another version. Up to format 8, versions had no time.
pub fn version_title(versions: &ProgramVersions, text: &str) -> String {
    let Some(&saved_ms) = versions.saved_ms.get(text) else { return texts::OTHER.to_owned() };
    let style = JSON::parse(r#"{"dateStyle": "medium", "timeStyle": "medium"}"#).expect("this is JSON");
    let time = Date::new(&(saved_ms as f64).into()).to_locale_string("default", &style);
    texts::saved(&String::from(time))
}

fn heading(versions: &ProgramVersions, title: &str, text: &str) -> Html {
    let has_stages = versions.task.split('/').next() == Some(tracks::PROJECTS);
    let result = versions.passes.of(text).map(|entry| match entry.passed {
        0 => texts::NEEDS_RUN.to_owned(),
        stage => texts::result(has_stages.then_some(stage), entry.survived >= stage),
    });
    html! { <p><strong>{ title }</strong>{ " " }{ result }</p> }
}

fn version(
    versions: &ProgramVersions,
    text: &str,
    on_use: &Callback<String>,
    on_delete: &Callback<Vec<String>>,
) -> Html {
    let click = |callback: Callback<String>| {
        let text = text.to_owned();
        move |event: MouseEvent| {
            // After a deletion, the second click of a double click would hit the next version.
            if event.detail() < 2 {
                callback.emit(text.clone());
            }
        }
    };
    html! {
        <div class="version" data-test="version" data-text={text.to_owned()}>
            { heading(versions, &version_title(versions, text), text) }
            <VersionDiff current={versions.current.clone()} version={text.to_owned()} />
            <p class="saving-buttons">
                <button type="button" class="button is-small" onclick={click(on_use.clone())}>{ texts::USE }</button>
                <CopyButton text={text.to_owned()} label={texts::COPY} />
                <button type="button" class="button is-small is-stop" onclick={click(on_delete.reform(|text| vec![text]))}>
                    { texts::DELETE }
                </button>
            </p>
        </div>
    }
}

/// Someone who pastes from their own editor collects many versions, which could fill the storage.
fn delete_all_button(versions: &ProgramVersions, on_delete: &Callback<Vec<String>>) -> Html {
    let unpassed: Vec<_> =
        versions.others.iter().filter(|text| versions.passes.of(text).is_none()).cloned().collect();
    let count = unpassed.len();
    html! {
        if count > 2 {
            <ConfirmButton label={texts::DELETE_ALL} warning={texts::deletion_warning(count)} confirmation={texts::DELETE_THEM}
                on_confirm={on_delete.reform(move |()| unpassed.clone())} />
        }
    }
}
