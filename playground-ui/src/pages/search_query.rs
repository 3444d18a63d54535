//! The query of the site's search, and its field. The query lives in the address, so that Back, a reload and a link show the
//! same list.

use crate::address::{Parameter, amend, use_visit};
use crate::components::form::labelled;
use crate::strings::{course, search as texts};
use std::cell::RefCell;
use tracks::TaskCard;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A failure message fits, but a pasted log can't block the page.
const QUERY_CHARS_MAX: usize = 2_000;
const ROWS_PER_PAGE: usize = 10;

/// Returns whether the address asks for a search.
pub fn is_in_address() -> bool {
    [Parameter::Query, Parameter::Minutes, Parameter::Level].iter().any(|name| !name.text().is_empty())
}

/// A limit of 0 accepts every task. With any other limit, only tasks are results.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub struct TaskLimits {
    pub minutes: u16,
    pub level: u16,
}

impl TaskLimits {
    pub fn accept(self, card: &TaskCard) -> bool {
        let fits_time = self.minutes == 0 || card.minutes <= self.minutes;
        fits_time && (self.level == 0 || self.level == u16::from(card.level))
    }

    /// Ignores a limit that the form doesn't offer, because the visitor could neither see nor remove it.
    fn from_address() -> Self {
        let limit = |name: Parameter, offered: &[(u16, &str)]| {
            let text = name.text();
            offered.iter().map(|(value, _)| *value).find(|value| value.to_string() == text).unwrap_or(0)
        };
        Self {
            minutes: limit(Parameter::Minutes, &course::TIMES),
            level: limit(Parameter::Level, &course::LEVELS),
        }
    }
}

#[derive(Clone, PartialEq, Eq)]
pub struct SearchQuery {
    pub text: String,
    pub limits: TaskLimits,
    /// How many results are unfolded.
    pub rows: usize,
}

impl Default for SearchQuery {
    fn default() -> Self {
        Self::new("", TaskLimits::default())
    }
}

impl SearchQuery {
    pub fn new(text: &str, limits: TaskLimits) -> Self {
        Self { text: text.chars().take(QUERY_CHARS_MAX).collect(), limits, rows: ROWS_PER_PAGE }
    }

    pub fn has_text(&self) -> bool {
        !self.text.trim().is_empty()
    }

    fn from_address(form: SearchForm) -> Self {
        let limits = match form {
            SearchForm::Text => TaskLimits::default(),
            SearchForm::TextAndLimits => TaskLimits::from_address(),
        };
        let rows = Parameter::Rows.text().parse().map_or(ROWS_PER_PAGE, |rows| ROWS_PER_PAGE.max(rows));
        Self { rows, ..Self::new(&Parameter::Query.text(), limits) }
    }

    /// The address leaves out what is as usual.
    fn write_to_address(&self) {
        let set_number = |name, number: usize, usual: usize| {
            amend(name, &if number == usual { String::new() } else { number.to_string() });
        };
        amend(Parameter::Query, &self.text);
        set_number(Parameter::Minutes, self.limits.minutes.into(), 0);
        set_number(Parameter::Level, self.limits.level.into(), 0);
        set_number(Parameter::Rows, self.rows, ROWS_PER_PAGE);
    }
}

/// A page offers a search field, alone or with the limits of time and level.
#[derive(Clone, Copy)]
pub enum SearchForm {
    Text,
    TextAndLimits,
}

/// The query of the current page, and the ways to change it.
#[derive(Clone, PartialEq)]
pub struct PageSearch {
    pub query: SearchQuery,
    on_change: Callback<SearchQuery>,
}

impl PageSearch {
    pub fn set(&self, query: SearchQuery) {
        self.on_change.emit(query);
    }

    pub fn show_more(&self) -> Callback<MouseEvent> {
        let query = self.query.clone();
        self.on_change.reform(move |_| SearchQuery { rows: query.rows + ROWS_PER_PAGE, ..query.clone() })
    }

    pub fn field(&self, placeholder: Option<&'static str>) -> Html {
        let limits = self.query.limits;
        let oninput = self.on_change.reform(move |event: InputEvent| {
            SearchQuery::new(&event.target_unchecked_into::<HtmlInputElement>().value(), limits)
        });
        let field = html! {
            <input class="field" type="search" autocomplete="off" spellcheck="false" {placeholder}
                maxlength={QUERY_CHARS_MAX.to_string()} value={self.query.text.clone()} {oninput} />
        };
        labelled(texts::LABEL, field)
    }
}

/// Reads the query after each link, Back and Forward. A change replaces the address, so it adds nothing to the history.
#[hook]
pub fn use_page_search(form: SearchForm) -> PageSearch {
    let visit = use_visit();
    let current = use_memo(visit, |_| RefCell::new(SearchQuery::from_address(form)));
    let update = use_force_update();
    let query = current.borrow().clone();
    let on_change = Callback::from(move |query: SearchQuery| {
        query.write_to_address();
        current.replace(query);
        update.force_update();
    });
    PageSearch { query, on_change }
}
