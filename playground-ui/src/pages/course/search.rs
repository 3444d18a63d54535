//! The page of the site's search, which also finds tasks by time and level.

use super::tasks::task_row;
use crate::components::dom::{find, find_in_page, focus};
use crate::components::form::{FormValues, labelled, select_option};
use crate::components::{Header, PlainGroup};
use crate::hooks::{use_course_progress, use_page};
use crate::pages::demo::session_heading;
use crate::pages::frame::when_loaded;
use crate::pages::search_query::{PageSearch, SearchForm, SearchQuery, TaskLimits, use_page_search};
use crate::pages::search_results::{SearchResultList, paged_rows};
use crate::state::CourseProgress;
use crate::strings::{course as texts, search};
use tracks::search::EntryKind;
use wasm_bindgen::JsCast as _;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[component]
pub fn SearchPage() -> Html {
    let search = use_page_search(SearchForm::TextAndLimits);
    let progress = use_course_progress();
    let form = use_search_form(&search);
    use_page(search::TITLE);
    // A visitor who comes back to results keeps their place.
    let is_empty = search.query == SearchQuery::default();
    use_effect_with((), move |()| focus(find_in_page(".search input").filter(|_| is_empty)));
    html! {
        <>
            <Header />
            <main class="home is-plain" id="content">
                <PlainGroup>
                    <div class="page-head">{ session_heading(search::TITLE) }<p class="lead">{ search::LEAD }</p></div>
                    <div class="search" role="search" data-test="search">
                        { form }
                        if search.query.has_text() {
                            <SearchResultList search={search.clone()} preferred={EntryKind::Task} />
                        } else if search.query.limits != TaskLimits::default() {
                            { when_loaded(&progress, |progress| within_limits(progress, &search)) }
                        }
                    </div>
                </PlainGroup>
            </main>
        </>
    }
}

#[hook]
fn use_search_form(search: &PageSearch) -> Html {
    let form = use_node_ref();
    let query = &search.query;
    // An option that the reader has chosen no longer follows its attribute.
    use_effect_with((form.clone(), query.limits), |(form, limits)| {
        for (name, value) in [(texts::TIME, limits.minutes), (texts::LEVEL, limits.level)] {
            let list = find(form, &format!("[name='{name}']")).expect("the form has both lists");
            list.unchecked_into::<HtmlSelectElement>().set_value(&value.to_string());
        }
    });
    let choose_limits = {
        let form = form.clone();
        let search = search.clone();
        Callback::from(move |_| {
            let Some(values) = FormValues::read(&form) else { return };
            let limit = |name| values.number(name).unwrap_or_default();
            let limits = TaskLimits { minutes: limit(texts::TIME), level: limit(texts::LEVEL) };
            search.set(SearchQuery::new(&search.query.text, limits));
        })
    };
    let clear = {
        let form = form.clone();
        let search = search.clone();
        move |_| {
            search.set(SearchQuery::default());
            // The button disappears, and the focus must not be lost with it.
            focus(find(&form, "input"));
        }
    };
    let select = |label, options: &[(u16, &str)], chosen: u16| {
        let options =
            options.iter().map(|(value, text)| select_option(&value.to_string(), text, *value == chosen));
        let oninput = choose_limits.clone();
        labelled(label, html! { <select class="field" name={label} {oninput}>{ for options }</select> })
    };
    html! {
        <form ref={form} onsubmit={|event: SubmitEvent| event.prevent_default()}>
            { search.field(Some(search::EXAMPLE)) }
            { select(texts::TIME, &texts::TIMES, query.limits.minutes) }
            { select(texts::LEVEL, &texts::LEVELS, query.limits.level) }
            <button type="button" class="button" hidden={*query == SearchQuery::default()} onclick={clear}>
                { texts::CLEAR }
            </button>
        </form>
    }
}

/// Unsolved tasks come first, and projects are left out.
fn within_limits(progress: &CourseProgress, search: &PageSearch) -> Html {
    let limits = search.query.limits;
    let mut tasks: Vec<_> = progress.tasks.iter().filter(|task| limits.accept(&task.card)).collect();
    tasks.sort_by_key(|task| task.progress.is_solved());
    let rows: Vec<Html> = tasks.iter().map(|task| task_row(task, &task.track_title)).collect();
    html! {
        <div class="search-results">
            <p class="quiet" role="status">{ search::found(rows.len(), false, true) }</p>{ paged_rows(rows, search) }
        </div>
    }
}
