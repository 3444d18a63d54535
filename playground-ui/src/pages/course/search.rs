//! Finds tasks by text, time and level. The search index is downloaded when the learner first types.

use super::tasks::{link, link_row, task_row};
use crate::components::dom::focus;
use crate::components::form::{FormValues, labelled, select_option};
use crate::components::load_failure;
use crate::hooks::{FetchState, use_search_index};
use crate::route::Route;
use crate::state::{CourseProgress, CourseTask};
use crate::strings::course as texts;
use std::cell::RefCell;
use std::rc::Rc;
use tracks::search::{SearchHit, SearchIndex, has_keywords};
use wasm_bindgen::JsValue;
use yew::prelude::*;

const RESULTS_PER_PAGE: usize = 10;

/// A limit of 0 accepts every task.
#[derive(Clone, PartialEq, Default)]
struct TaskQuery {
    text: String,
    minutes: u16,
    level: u16,
    extra_pages: usize,
}

thread_local! {
    /// The results are still there when the learner comes back from a task.
    static LAST_QUERY: RefCell<TaskQuery> = RefCell::default();
}

impl TaskQuery {
    fn read(form: &FormValues) -> Self {
        let limit = |name| form.number(name).unwrap_or_default();
        let text = form.text(texts::SEARCH).unwrap_or_default();
        Self { text, minutes: limit(texts::TIME), level: limit(texts::LEVEL), extra_pages: 0 }
    }

    /// Returns the tasks, each with a line that says where it matches. Without a text, unsolved tasks come
    /// first, and projects are left out.
    fn find<'a>(&self, progress: &'a CourseProgress, index: &SearchIndex) -> Vec<(&'a CourseTask, String)> {
        let tasks = &progress.tasks;
        let describe = |hit: SearchHit| {
            let task = progress.all().nth(hit.task)?;
            let reason = texts::field(hit.field).map(|field| format!(" · {field}: {}", hit.text));
            Some((task, task.track_title.clone() + &reason.unwrap_or_default()))
        };
        let mut found: Vec<_> = if self.text.is_empty() {
            let group = |is_solved| tasks.iter().filter(move |task| task.progress.is_solved() == is_solved);
            group(false).chain(group(true)).map(|task| (task, task.track_title.clone())).collect()
        } else {
            index.search(&self.text).into_iter().filter_map(describe).collect()
        };
        found.retain(|(CourseTask { card, .. }, _)| {
            let fits_time = self.minutes == 0 || card.minutes <= self.minutes;
            let fits_level = self.level == 0 || self.level == u16::from(card.level);
            fits_time && fits_level
        });
        found
    }
}

#[derive(Properties, PartialEq)]
pub struct TaskSearchProps {
    pub progress: Rc<CourseProgress>,
}

#[component]
pub fn TaskSearch(TaskSearchProps { progress }: &TaskSearchProps) -> Html {
    let query = use_state_eq(|| LAST_QUERY.with_borrow(Clone::clone));
    use_effect_with((*query).clone(), |query| LAST_QUERY.set(query.clone()));
    let (index, retry) = use_search_index(!query.text.is_empty());
    let form = use_search_form(&query);
    let (status, content) = match index {
        _ if *query == TaskQuery::default() => Default::default(),
        _ if query.text.is_empty() => results(progress, &SearchIndex::default(), &query),
        FetchState::Ready(index) => results(progress, &index, &query),
        FetchState::Failed(reason) => (String::new(), load_failure(texts::SEARCH_FAILED, &reason, &retry)),
        _ => (texts::SEARCHING.to_owned(), Html::default()),
    };
    html! {
        <div class="search" role="search" data-test="search">
            { form }<p class="quiet" role="status">{ status }</p>{ content }
        </div>
    }
}

#[hook]
fn use_search_form(query: &UseStateHandle<TaskQuery>) -> Html {
    let (form, input) = (use_node_ref(), use_node_ref());
    let oninput = {
        let (form, query) = (form.clone(), query.clone());
        move |_| FormValues::read(&form).iter().for_each(|values| query.set(TaskQuery::read(values)))
    };
    let clear = {
        let (input, query) = (input.clone(), query.clone());
        move |_| {
            query.set(TaskQuery::default());
            // The button disappears, and the focus must not be lost with it.
            focus(input.cast());
        }
    };
    let select = |label, options: &[(u16, &str)], chosen: u16| {
        let options =
            options.iter().map(|(value, text)| select_option(&value.to_string(), text, *value == chosen));
        // A prerendered page can't create JavaScript's strings.
        let value = if crate::prerender::IS_ACTIVE { JsValue::NULL } else { chosen.to_string().into() };
        labelled(label, html! { <select class="field" name={label} ~value={value}>{ for options }</select> })
    };
    html! {
        <form ref={form} {oninput} onsubmit={|event: SubmitEvent| event.prevent_default()}>
            { labelled(texts::SEARCH, html! {
                <input ref={input} class="field" type="search" name={texts::SEARCH} autocomplete="off"
                    spellcheck="false" placeholder={texts::SEARCH_EXAMPLE} value={query.text.clone()} />
            }) }
            { select(texts::TIME, &texts::TIMES, query.minutes) }
            { select(texts::LEVEL, &texts::LEVELS, query.level) }
            <button type="button" class="button" hidden={**query == TaskQuery::default()} onclick={clear}>
                { texts::CLEAR }
            </button>
        </form>
    }
}

/// Returns the status line and the list.
fn results(
    progress: &CourseProgress,
    index: &SearchIndex,
    query: &UseStateHandle<TaskQuery>,
) -> (String, Html) {
    let (found, shown) = (query.find(progress, index), (query.extra_pages + 1) * RESULTS_PER_PAGE);
    let demos = progress.course.demos.iter();
    let demos = demos.filter(|demo| has_keywords(&format!("{} {}", demo.slug, demo.title), &query.text));
    let show_more = {
        let query = query.clone();
        move |_| query.set(TaskQuery { extra_pages: query.extra_pages + 1, ..(*query).clone() })
    };
    let list = html! {
        <>
            { link_row(texts::DEMOS, demos.map(|demo| link(Route::demo(&demo.slug), "", &demo.title)).collect()) }
            <ol class="tasks">{ for found.iter().take(shown).map(|(task, detail)| task_row(task, detail)) }</ol>
            if found.len() > shown { <button type="button" class="button" onclick={show_more}>{ texts::MORE }</button> }
        </>
    };
    (texts::found(found.len(), query.minutes + query.level > 0), list)
}
