//! The page of all demos: the guided ones first, and then the live run of each task, by track.
//!
//! The player has only the list of guided demos, so an embed doesn't download the search.

use super::DemoList;
use super::frame::when_loaded;
use super::search_query::{PageSearch, SearchForm, use_page_search};
use super::search_results::SearchResultList;
use crate::hooks::use_course_progress;
use crate::state::CourseTask;
use crate::strings::run_list as texts;
use tracks::search::EntryKind;
use yew::prelude::*;

#[component]
pub fn DemosPage() -> Html {
    let search = use_page_search(SearchForm::Text);
    let is_searching = search.query.has_text();
    let progress = use_course_progress();
    let runs = when_loaded(&progress, |progress| by_track(progress.all().collect()));
    html! {
        <DemoList {is_searching} search={search_field(&search)}>
            if !is_searching {
                <section class="demo-section" data-test="live-runs"><h2>{ texts::TITLE }</h2>{ runs }</section>
            }
        </DemoList>
    }
}

fn search_field(search: &PageSearch) -> Html {
    html! {
        <div class="search" role="search">
            { search.field(Some(texts::SEARCH_EXAMPLE)) }
            if search.query.has_text() { <SearchResultList search={search.clone()} preferred={EntryKind::Demo} /> }
        </div>
    }
}

/// The tracks stand in the order of their first tasks.
fn by_track(mut tasks: Vec<&CourseTask>) -> Html {
    // A round of "Find the bug" has the same solution as its task.
    tasks.retain(|task| task.track != tracks::BUG_ROUNDS);
    let mut groups: Vec<Vec<&CourseTask>> = Vec::new();
    for task in tasks {
        match groups.iter_mut().find(|group| group[0].track == task.track) {
            Some(group) => group.push(task),
            None => groups.push(vec![task]),
        }
    }
    html! {
        <>
            <p class="quiet">{ texts::LEAD }</p>
            <div class="run-tracks">{ for groups.iter().map(|group| track(group)) }</div>
        </>
    }
}

fn track(tasks: &[&CourseTask]) -> Html {
    let item = |CourseTask { id, card, .. }: &CourseTask| {
        html! { <li><a href={format!("#/{id}?program=solution")}>{ &card.title }</a></li> }
    };
    html! {
        <details>
            <summary>{ &tasks[0].track_title }{ " " }<small class="quiet">{ texts::count(tasks.len()) }</small></summary>
            <ul>{ for tasks.iter().copied().map(item) }</ul>
        </details>
    }
}
