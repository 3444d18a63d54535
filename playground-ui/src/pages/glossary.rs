//! The glossary: its page, and the dialog that explains one term of a lesson.

use super::frame::{page_frame, when_loaded};
use crate::address::Parameter;
use crate::components::form::labelled;
use crate::components::{Dialog, GlossaryContext, render_code_spans};
use crate::hooks::{use_course_progress, use_pack, use_page};
use crate::search::has_keywords;
use crate::state::CourseProgress;
use crate::strings::glossary as texts;
use tracks::glossary::{GLOSSARY_NAME, Glossary, GlossaryTerm, TERMS_NAME};
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[component]
pub fn GlossaryPage() -> Html {
    let fetched = use_pack::<Glossary>(GLOSSARY_NAME);
    let progress = use_course_progress().state.ready();
    let query = use_state_eq(|| Parameter::Term.text());
    let oninput = use_callback(query.setter(), |event: InputEvent, query| {
        query.set(event.target_unchecked_into::<HtmlInputElement>().value())
    });
    use_page(texts::TITLE);
    let content = when_loaded(&fetched, |glossary| {
        let is_found = |term: &&GlossaryTerm| {
            query.trim().is_empty()
                || term.also.iter().chain([&term.name]).any(|form| has_keywords(form, &query))
        };
        let mut terms: Vec<_> = glossary.terms.iter().filter(is_found).collect();
        terms.sort_by_cached_key(|term| term.name.to_ascii_lowercase());
        let entry = |term: &&GlossaryTerm| html! { <div><dt>{ &term.name }</dt><dd>{ definition(term, progress.as_deref()) }</dd></div> };
        html! {
            <div class="glossary" data-test="glossary">
                { labelled(texts::SEARCH, html! { <input class="field" type="search" value={(*query).clone()} {oninput} /> }) }
                <p class="quiet" role="status">{ texts::found(terms.len()) }</p>
                <dl>{ for terms.iter().map(entry) }</dl>
            </div>
        }
    });
    page_frame(texts::TITLE, texts::LEAD, content)
}

/// Without the course, the definition has no link.
fn definition(term: &GlossaryTerm, progress: Option<&CourseProgress>) -> Html {
    let title = progress.and_then(|progress| match term.see.strip_prefix("demo/") {
        Some(slug) => Some(progress.course.demos.iter().find(|demo| demo.slug == slug)?.title.clone()),
        None => Some(progress.find(&term.see)?.card.title),
    });
    html! {
        <>
            <p>{ render_code_spans(&term.text) }</p>
            if let Some(title) = title { <p class="quiet">{ texts::SEE }{ " " }<a href={format!("#/{}", term.see)}>{ title }</a></p> }
        </>
    }
}

/// Lets the terms in `content` open their definitions. If the glossary doesn't load, they stay plain text.
pub fn with_glossary(task: &str, content: Html) -> Html {
    html! { <GlossaryProvider task={task.to_owned()}>{ content }</GlossaryProvider> }
}

#[derive(Properties, PartialEq)]
struct GlossaryProviderProps {
    task: AttrValue,
    children: Html,
}

#[component]
fn GlossaryProvider(GlossaryProviderProps { task, children }: &GlossaryProviderProps) -> Html {
    let glossary = use_pack::<Glossary>(TERMS_NAME).state.ready().unwrap_or_default();
    let chosen = use_state(|| None);
    let open = use_state(|| false);
    let on_open = use_callback((chosen.setter(), open.setter()), |term: GlossaryTerm, (chosen, open)| {
        chosen.set(Some(term));
        open.set(true);
    });
    let on_close = use_callback(open.setter(), |(), open| open.set(false));
    html! {
        <ContextProvider<GlossaryContext> context={GlossaryContext { glossary, task: task.clone(), on_open }}>
            { children.clone() }
            if let Some(term) = (*chosen).clone() {
                <Dialog title={term.name.clone()} open={*open} {on_close} test_id="definition">
                    <TermCard is_taught_here={term.see == **task} term={term.clone()} />
                </Dialog>
            }
        </ContextProvider<GlossaryContext>>
    }
}

#[derive(Properties, PartialEq)]
struct TermCardProps {
    term: GlossaryTerm,
    is_taught_here: bool,
}

#[component]
fn TermCard(TermCardProps { term, is_taught_here }: &TermCardProps) -> Html {
    let progress = use_course_progress().state.ready().filter(|_| !is_taught_here);
    let content = when_loaded(&use_pack::<Glossary>(GLOSSARY_NAME), |glossary| {
        let defined = glossary.terms.iter().find(|defined| defined.without_text() == *term);
        defined.map(|defined| definition(defined, progress.as_deref())).unwrap_or_default()
    });
    html! { <><div aria-live="polite">{ content }</div><p><a href="#/glossary">{ texts::ALL }</a></p></> }
}
