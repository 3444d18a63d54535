//! The manual: its table of contents, its chapters, and the field of the search.

use super::NotFound;
use super::frame::{SlugProps, when_loaded};
use super::search_query::{SearchForm, use_page_search};
use super::search_results::SearchResultList;
use crate::address::{Parameter, use_address};
use crate::components::{Footer, Header, dom, markdown, render_code_spans};
use crate::hooks::{HEADING_ID, has_navigated, use_pack, use_page};
use crate::strings::{manual as texts, search};
use tracks::manual::{Chapter, ChapterSection, MANUAL_NAME, Manual, manual_href};
use tracks::search::EntryKind;
use yew::prelude::*;

/// Links of earlier releases lead to these chapters, and the second of each pair now has the topic.
const MOVED_CHAPTERS: [(&str, &str); 1] = [("public-solutions", "node")];

#[component]
pub fn ManualPage(SlugProps { slug }: &SlugProps) -> Html {
    let fetched = use_pack::<Manual>(MANUAL_NAME);
    let search = use_page_search(SearchForm::Text);
    let is_searching = search.query.has_text();
    let root = use_node_ref();
    let manual = fetched.state.ready();
    let moved = MOVED_CHAPTERS.iter().find(|(old, _)| old == slug);
    let slug = &moved.map_or_else(|| slug.clone(), |(_, new)| (*new).into());
    let chapter = manual.iter().flat_map(|manual| &manual.chapters).find(|chapter| chapter.slug == *slug);
    use_page(&chapter.map_or(texts::TITLE, Chapter::title).replace('`', ""));
    use_anchor(&root, chapter.map(|_| slug.clone()).filter(|_| !is_searching));
    if manual.is_some() && chapter.is_none() {
        return html! { <NotFound message={texts::MISSING} /> };
    }
    let content = when_loaded(&fetched, |_| match chapter {
        Some(chapter) if !is_searching => {
            html! { <article class="prose">{ for chapter.sections.iter().map(section) }</article> }
        }
        _ => {
            html! { <div><h1>{ search::RESULTS }</h1><SearchResultList search={search.clone()} preferred={EntryKind::Manual} /></div> }
        }
    });
    html! {
        <>
            <Header />
            <main ref={root} class="manual" id="content">
                <nav aria-label={texts::TITLE}>
                    { search.field(None) }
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
    let anchor = use_address().get(Parameter::At).map(str::to_owned);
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
