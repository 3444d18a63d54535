//! The controls that filter the event table by process, category and text.

use super::icon::{Icon, IconKind};
use crate::describe::EventCategory;
use crate::hooks::TaskController;
use crate::pages::task::{EventFilter, IndexedRun, RunViewAction, TaskAction};
use crate::strings::task::view as say;
use trace::ProcessId;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct FilterBarProps {
    pub controller: TaskController,
    pub run: IndexedRun,
}

#[component]
pub fn FilterBar(props: &FilterBarProps) -> Html {
    let filter = &props.controller.state.run_view.filter;
    let set = {
        let dispatch = props.controller.state.dispatcher();
        Callback::from(move |filter| dispatch.dispatch(TaskAction::RunView(RunViewAction::Filter(filter))))
    };
    let on_process = {
        let (set, filter) = (set.clone(), filter.clone());
        Callback::from(move |event: Event| {
            let value = event.target_unchecked_into::<HtmlSelectElement>().value();
            set.emit(EventFilter { process: value.parse().ok().map(ProcessId), ..filter.clone() });
        })
    };
    let on_category = {
        let (set, filter) = (set.clone(), filter.clone());
        Callback::from(move |event: Event| {
            let value = event.target_unchecked_into::<HtmlSelectElement>().value();
            let category = EventCategory::ALL.into_iter().find(|category| category.slug() == value);
            set.emit(EventFilter { category, ..filter.clone() });
        })
    };
    let on_text = {
        let (set, filter) = (set.clone(), filter.clone());
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            set.emit(EventFilter { text, ..filter.clone() });
        })
    };
    let on_clear = set.reform(|_: MouseEvent| EventFilter::default());
    let process_option = |(index, info): (usize, &trace::ProcessInfo)| {
        let selected = filter.process.is_some_and(|process| process.index() == index);
        html! { <option key={index} value={index.to_string()} {selected}>{ info.name.clone() }</option> }
    };
    let category_option = |category: EventCategory| {
        let selected = filter.category == Some(category);
        html! { <option key={category.slug()} value={category.slug()} {selected}>{ category.title() }</option> }
    };
    html! {
        <div class="event-filter" role="group" aria-label={say::TABLE}>
            <select class="field" aria-label={say::FILTER_PROCESS} data-test="filter-process" onchange={on_process}>
                <option key="all" value="" selected={filter.process.is_none()}>{ say::ALL_PROCESSES }</option>
                { for props.run.report.trace.processes.iter().enumerate().map(process_option) }
            </select>
            <select class="field" aria-label={say::FILTER_KIND} data-test="filter-kind" onchange={on_category}>
                <option key="all" value="" selected={filter.category.is_none()}>{ say::ALL_EVENTS }</option>
                { for EventCategory::ALL.map(category_option) }
            </select>
            <input type="search" class="field" aria-label={say::FILTER_TEXT} placeholder={say::FILTER_TEXT}
                data-test="filter-text" autocomplete="off" value={filter.text.clone()} oninput={on_text} />
            <button type="button" class="button is-quiet is-square" aria-label={say::CLEAR} title={say::CLEAR}
                disabled={filter.is_empty()} onclick={on_clear}><Icon icon={IconKind::Close} /></button>
        </div>
    }
}
