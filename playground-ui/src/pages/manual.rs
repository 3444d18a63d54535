//! The manual: its table of contents, its chapters, and a search over their sections.

use super::NotFound;
use super::frame::{SlugProps, when_loaded};
use crate::components::form::labelled;
use crate::components::{Footer, Header, dom, markdown, render_code_spans};
use crate::hooks::{HEADING_ID, has_navigated, use_pack, use_page};
use crate::route::use_fragment;
use crate::strings::manual as texts;
use crate::view::parameter;
use tracks::manual::{Chapter, ChapterSection, MANUAL_NAME, Manual, manual_href};
use tracks::search::has_keywords;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const HITS_MAX: usize = 30;
const EXCERPT_CHARS_MAX: usize = 200;

#[component]
pub fn ManualPage(SlugProps { slug }: &SlugProps) -> Html {
    let (fetched, query, root) = (use_pack::<Manual>(MANUAL_NAME), use_state_eq(String::new), use_node_ref());
    let manual = fetched.0.ready();
    let chapter = manual.iter().flat_map(|manual| &manual.chapters).find(|chapter| chapter.slug == *slug);
    use_page(&chapter.map_or(texts::TITLE, Chapter::title).replace('`', ""));
    use_anchor(&root, chapter.map(|_| slug.clone()).filter(|_| query.is_empty()));
    let oninput = use_callback(query.setter(), |event: InputEvent, query| {
        query.set(event.target_unchecked_into::<HtmlInputElement>().value())
    });
    let onclick = use_callback(query.setter(), |event: MouseEvent, query| {
        if dom::targets(&event, "a") {
            query.set(String::new());
        }
    });
    if manual.is_some() && chapter.is_none() {
        return html! { <NotFound message={texts::MISSING} /> };
    }
    let content = when_loaded(&fetched, |manual| match chapter {
        Some(chapter) if query.trim().is_empty() => {
            html! { <article class="prose">{ for chapter.sections.iter().map(section) }</article> }
        }
        _ => hits(manual, &query),
    });
    html! {
        <>
            <Header />
            <main ref={root} class="manual" id="content" {onclick}>
                <nav aria-label={texts::TITLE}>
                    { labelled(texts::SEARCH, html! { <input class="field" type="search" value={(*query).clone()} {oninput} /> }) }
                    { chapter.filter(|_| !slug.is_empty()).map(outline) }
                </nav>
                { content }
            </main>
            <Footer />
        </>
    }
}

/// Moves to the section that the address names, or else to the top of the chapter.
#[hook]
fn use_anchor(root: &NodeRef, shown_chapter: Option<String>) {
    let anchor = parameter(&use_fragment(), "at").map(str::to_owned);
    use_effect_with((root.clone(), anchor, shown_chapter), |(root, anchor, _)| {
        let heading =
            anchor.as_ref().and_then(|anchor| dom::find(root, &format!("[data-anchor='{anchor}']")));
        // The reader of the first page may have scrolled on before the app started.
        let top = root.cast().filter(|_| has_navigated());
        heading.clone().or(top).iter().for_each(dom::scroll_window_to);
        dom::focus(heading.filter(|_| dom::find(root, "input:focus").is_none()));
    });
}

fn section(ChapterSection { level, heading, anchor, text }: &ChapterSection) -> Html {
    html! {
        <>
            <@{format!("h{level}")} id={(*level == 1).then_some(HEADING_ID)} data-anchor={anchor.clone()} tabindex="-1">
                { render_code_spans(heading) }
            </@>
            { markdown::render(text) }
        </>
    }
}

fn section_link(chapter: &Chapter, section: &ChapterSection) -> Html {
    html! { <a href={manual_href(&chapter.slug, &section.anchor)}>{ render_code_spans(&section.heading) }</a> }
}

fn outline(chapter: &Chapter) -> Html {
    let sections = chapter.sections.iter().filter(|section| section.level == 2);
    html! {
        <>
            <a href="#/manual">{ texts::CONTENTS }</a>
            <ul>{ for sections.map(|section| html! { <li>{ section_link(chapter, section) }</li> }) }</ul>
        </>
    }
}

fn hits(manual: &Manual, query: &str) -> Html {
    let found = manual.search(query);
    let hit = |(chapter, section): &(&Chapter, &ChapterSection)| {
        html! {
            <li>
                <small class="quiet">{ render_code_spans(chapter.title()) }</small>
                { section_link(chapter, section) }<p>{ excerpt(&section.text, query) }</p>
            </li>
        }
    };
    html! {
        <div class="manual-hits" data-test="manual-hits">
            <h1 aria-live="polite">{ texts::found(found.len(), HITS_MAX) }</h1>
            <ol>{ for found.iter().take(HITS_MAX).map(hit) }</ol>
        </div>
    }
}

/// Returns the first sentence or row that has the most words of the query.
fn excerpt(source: &str, query: &str) -> String {
    let text = markdown::plain_text(source);
    let misses =
        |sentence: &&str| query.split_whitespace().filter(|word| !has_keywords(sentence, word)).count();
    let sentence = text.lines().flat_map(|line| line.split_inclusive(". ")).min_by_key(misses);
    crate::describe::cluster::shorten(
        sentence.unwrap_or_default().trim_start_matches(" · "),
        EXCERPT_CHARS_MAX,
    )
}
