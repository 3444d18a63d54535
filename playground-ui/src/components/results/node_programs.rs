//! Selects the program that the nodes run: the learner's, a prebuilt module, or half of each. It appears only
//! if the task has compatible modules.

use crate::strings::task::node_programs as texts;
use protocol::NodePrograms;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct NodeProgramsSelectProps {
    /// The modules that the task offers.
    pub modules: Vec<String>,
    pub selected: NodePrograms,
    pub on_change: Callback<NodePrograms>,
}

#[component]
pub fn NodeProgramsSelect(props: &NodeProgramsSelectProps) -> Html {
    if props.modules.is_empty() {
        return Html::default();
    }
    let choices = choices(&props.modules);
    let selected_index = choices.iter().position(|choice| *choice == props.selected).unwrap_or_default();
    let on_select = {
        let choices = choices.clone();
        props.on_change.reform(move |event: Event| {
            let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            let choice = usize::try_from(index).ok().and_then(|index| choices.get(index));
            choice.cloned().unwrap_or_default()
        })
    };
    let option = |(index, choice): (usize, &NodePrograms)| {
        html! { <option key={index} selected={index == selected_index}>{ option_label(choice) }</option> }
    };
    html! {
        <div class="node-programs">
            <label for="node-programs" title={texts::TITLE}>{ texts::LABEL }</label>
            <select id="node-programs" class="field" data-test="node-programs" onchange={on_select}>
                { for choices.iter().enumerate().map(option) }
            </select>
        </div>
    }
}

fn choices(modules: &[String]) -> Vec<NodePrograms> {
    let choices_for =
        |module: &String| [NodePrograms::Mixed(module.clone()), NodePrograms::Module(module.clone())];
    std::iter::once(NodePrograms::Learner).chain(modules.iter().flat_map(choices_for)).collect()
}

fn option_label(node_programs: &NodePrograms) -> String {
    match node_programs {
        NodePrograms::Learner => texts::LEARNER_ONLY.to_owned(),
        NodePrograms::Mixed(module) => texts::half(module),
        NodePrograms::Module(module) => texts::all(module),
    }
}
