//! The results of the site's search. It has a page, and the demos and the manual each have a field for it.

use super::course::tasks::task_row;
use super::search_query::{PageSearch, TaskLimits};
use crate::components::{load_failure, markdown, render_code_spans};
use crate::hooks::{FetchState, Fetched, use_course_progress, use_search};
use crate::search::{SearchHit, count_keywords};
use crate::state::CourseProgress;
use crate::strings::search as texts;
use std::cmp::Reverse;
use tracks::search::{EntryKind, SearchEntry};
use yew::prelude::*;

const EXCERPT_CHARS_MAX: usize = 160;

#[derive(Properties, PartialEq)]
pub struct SearchResultListProps {
    pub search: PageSearch,
    /// Among the demos, a task's result leads to its live run.
    pub preferred: EntryKind,
}

#[component]
pub fn SearchResultList(props: &SearchResultListProps) -> Html {
    let Fetched { state: search, retry } = use_search();
    let Fetched { state: progress, retry: retry_course } = use_course_progress();
    let retry = Callback::from(move |()| [&retry, &retry_course].iter().for_each(|again| again.emit(())));
    let query = &props.search.query;
    let mut is_loading = false;
    let (status, content) = match (search, progress) {
        (FetchState::Ready(search), FetchState::Ready(progress)) => {
            let results = search.find(&query.text, props.preferred);
            let rows: Vec<Html> = results.hits.iter().filter_map(|hit| row(hit, props, &progress)).collect();
            let status =
                texts::found(rows.len(), results.are_only_near, query.limits != TaskLimits::default());
            let correction = String::from_iter(results.corrections.iter().map(texts::corrected));
            (correction + &status, paged_rows(rows, &props.search))
        }
        (FetchState::Failed(reason), _) | (_, FetchState::Failed(reason)) => {
            (String::new(), load_failure(texts::FAILED, &reason, &retry))
        }
        _ => {
            is_loading = true;
            (texts::SEARCHING.to_owned(), Html::default())
        }
    };
    html! {
        <div class="search-results" data-test="search-results" data-loading={is_loading.then_some("")}>
            <p class="quiet" role="status">{ status }</p>{ content }
        </div>
    }
}

pub fn paged_rows(rows: Vec<Html>, search: &PageSearch) -> Html {
    let has_more = rows.len() > search.query.rows;
    html! {
        <>
            <ol class="tasks">{ for rows.into_iter().take(search.query.rows) }</ol>
            if has_more { <button type="button" class="button" onclick={search.show_more()}>{ texts::MORE }</button> }
        </>
    }
}

fn row(hit: &SearchHit<'_>, props: &SearchResultListProps, progress: &CourseProgress) -> Option<Html> {
    let entry = hit.entry;
    let query = &props.search.query;
    if entry.kind != EntryKind::Task {
        let label = texts::kind(entry.kind);
        let has_no_limit = query.limits == TaskLimits::default();
        return has_no_limit.then(|| link_row(entry, &entry.address, label, detail(entry, &query.text)));
    }
    let task = progress
        .all()
        .find(|task| task.id == entry.address)
        .filter(|task| query.limits.accept(&task.card))?;
    if props.preferred == EntryKind::Demo {
        // A round of "Find the bug" has the same solution as its task.
        let address = (task.track != tracks::BUG_ROUNDS).then(|| format!("{}?program=solution", task.id))?;
        return Some(link_row(entry, &address, texts::LIVE_RUN, render_code_spans(&entry.detail)));
    }
    let reason =
        hit.message.as_ref().map(|found| format!(" · {}: {}", texts::field(found.field), found.text));
    Some(task_row(task, &(entry.detail.clone() + &reason.unwrap_or_default())))
}

fn link_row(entry: &SearchEntry, address: &str, label: &str, detail: Html) -> Html {
    html! {
        <li class="task">
            <a href={format!("#/{address}")} class="task-link">
                <span class="task-title">{ render_code_spans(&entry.title) }<small>{ detail }</small></span>
                <span class="task-meta">{ label }</span>
            </a>
        </li>
    }
}

fn detail(entry: &SearchEntry, query: &str) -> Html {
    html! {
        <>
            { render_code_spans(&entry.detail) }
            if entry.kind == EntryKind::Manual {
                { " · " }<SectionExcerpt text={entry.text.clone()} query={query.trim().to_owned()} />
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct SectionExcerptProps {
    text: AttrValue,
    query: AttrValue,
}

/// Shows the first sentence or row that has the most words of the query, best as they were typed. As a component, it
/// does this work only for the rows that are unfolded.
#[component]
fn SectionExcerpt(SectionExcerptProps { text, query }: &SectionExcerptProps) -> Html {
    let text = markdown::plain_text(text);
    let fit = |sentence: &&str| Reverse((count_keywords(sentence, query), sentence.contains(query.as_str())));
    let sentence =
        text.lines().flat_map(|line| line.split_inclusive(". ")).min_by_key(fit).unwrap_or_default();
    render_code_spans(&crate::describe::cluster::shorten(
        sentence.trim_start_matches(" · "),
        EXCERPT_CHARS_MAX,
    ))
}
