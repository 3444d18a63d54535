//! The title in the header of a task, which opens the list of all steps of its path, track, project or assignment.

use super::itinerary::destination_on;
use crate::address::Destination;
use crate::components::use_has_menu;
use crate::components::{Icon, IconKind, dom, standing_icon, use_popup};
use crate::hooks::use_course_progress;
use crate::strings::task as texts;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct StepMenuProps {
    pub list: Destination,
    /// The name of the road that the links stay on.
    pub road: String,
    pub title: String,
    pub steps: Vec<String>,
    pub position: usize,
    /// Each title comes with the position of its first step.
    pub chapters: Vec<(usize, String)>,
}

#[component]
pub fn StepMenu(props: &StepMenuProps) -> Html {
    let node = use_node_ref();
    let state = use_popup(&node, Some("a"));
    let is_open = *state;
    let has_menu = use_has_menu();
    if !has_menu {
        return html! { <span class="crumb-title">{ &props.title }</span> };
    }
    html! {
        <div ref={node} class="step-menu">
            <button type="button" class="crumb-task" data-test="steps-button" aria-expanded={is_open.to_string()}
                onclick={move |_| state.set(!is_open)}>
                <span class="crumb-position numeric">{ texts::position(&props.list.title, props.position + 1, props.steps.len()) }</span>
                { " " }<span class="crumb-title">{ &props.title }</span><Icon icon={IconKind::Down} />
            </button>
            if is_open { <StepList ..props.clone() /> }
        </div>
    }
}

#[component]
fn StepList(StepMenuProps { list, road, steps, position, chapters, .. }: &StepMenuProps) -> Html {
    let progress = use_course_progress().state.ready();
    let current = use_node_ref();
    use_effect_with((current.clone(), progress.is_some()), |(current, _)| {
        current.cast::<Element>().inspect(|link| dom::scroll_within(link, ".step-list", 0.4));
    });
    let step = |(index, id): (usize, &String)| {
        let task = progress.as_ref()?.find_on_path(id)?;
        let Destination { to, title } = destination_on(&task, road);
        let is_current = index == *position;
        let chapter = chapters.iter().find(|(start, _)| *start == index);
        Some(html! {
            <li>
                if let Some((_, title)) = chapter { <p class="step-chapter">{ title }</p> }
                <a href={to.to_string()} ref={if is_current { current.clone() } else { NodeRef::default() }} aria-current={is_current.then_some("step")}>
                    <span class="numeric">{ index + 1 }</span>{ " " }<span>{ title }</span>{ standing_icon(task.standing()) }
                </a>
            </li>
        })
    };
    html! {
        <div class="step-list" data-test="step-list">
            <a class="crumb-track" href={list.to.to_string()}>{ &list.title }</a>
            <ol>{ for steps.iter().enumerate().filter_map(step) }</ol>
        </div>
    }
}
