//! The controls that filter the event table by process, category and text.

use crate::components::controls::icon::{Icon, IconKind};
use crate::describe::EventCategory;
use crate::state::EventFilter;
use crate::strings::task::view as texts;
use trace::{ProcessId, ProcessInfo};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct FilterBarProps {
    pub filter: EventFilter,
    pub processes: Vec<ProcessInfo>,
    pub on_change: Callback<EventFilter>,
}

#[component]
pub fn FilterBar(props: &FilterBarProps) -> Html {
    let filter = props.filter.clone();
    let on_text = props.on_change.reform(move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        EventFilter { text, ..filter.clone() }
    });
    let on_clear = props.on_change.reform(|_: MouseEvent| EventFilter::default());
    html! {
        <div class="event-filter" role="group" aria-label={texts::TABLE}>
            { process_select(props) }
            { category_select(props) }
            <input type="search" class="field" aria-label={texts::FILTER_TEXT} placeholder={texts::FILTER_TEXT}
                data-test="filter-text" autocomplete="off" value={props.filter.text.clone()} oninput={on_text} />
            <button type="button" class="button is-quiet is-square" aria-label={texts::CLEAR} title={texts::CLEAR}
                disabled={props.filter.is_empty()} onclick={on_clear}><Icon icon={IconKind::Close} /></button>
        </div>
    }
}

fn process_select(props: &FilterBarProps) -> Html {
    let filter = props.filter.clone();
    let onchange = props.on_change.reform(move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        EventFilter { process: value.parse().ok().map(ProcessId), ..filter.clone() }
    });
    let option = |(index, info): (usize, &ProcessInfo)| {
        let selected = props.filter.process.is_some_and(|process| process.index() == index);
        html! { <option key={index} value={index.to_string()} {selected}>{ info.name.clone() }</option> }
    };
    html! {
        <select class="field" aria-label={texts::FILTER_PROCESS} data-test="filter-process" {onchange}>
            <option key="all" value="" selected={props.filter.process.is_none()}>{ texts::ALL_PROCESSES }</option>
            { for props.processes.iter().enumerate().map(option) }
        </select>
    }
}

fn category_select(props: &FilterBarProps) -> Html {
    let filter = props.filter.clone();
    let onchange = props.on_change.reform(move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        let category = EventCategory::ALL.into_iter().find(|category| category.slug() == value);
        EventFilter { category, ..filter.clone() }
    });
    let option = |category: EventCategory| {
        let selected = props.filter.category == Some(category);
        html! { <option key={category.slug()} value={category.slug()} {selected}>{ category.title() }</option> }
    };
    html! {
        <select class="field" aria-label={texts::FILTER_KIND} data-test="filter-kind" {onchange}>
            <option key="all" value="" selected={props.filter.category.is_none()}>{ texts::ALL_EVENTS }</option>
            { for EventCategory::ALL.map(option) }
        </select>
    }
}
