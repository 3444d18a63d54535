//! The box after a Run that passes: the hunt, the achievement, and the other things to do with the program.

use super::ResultsProps;
use super::earlier_code::EarlierCodeCredit;
use crate::components::achievement;
use crate::components::lesson::stages::break_link;
use crate::state::Standing;
use crate::strings::project;
use crate::strings::task::verdict::ALL_HELD;
use yew::prelude::*;

pub fn passed_notice(props: &ResultsProps) -> Html {
    let ResultsProps { task, stage, standing, .. } = props;
    let is_whole = stage.is_none_or(|number| number == task.card.last_stage());
    let tone = if *standing == Standing::OpenBug { "is-warning" } else { "is-solved" };
    let has_claim = is_whole && (*standing == Standing::Survived || !task.card.has_hunt);
    html! {
        <div key="solved" class={classes!("notice", "passed-box", tone)} data-test="passed-box">
            <p>{ ALL_HELD }</p>
            <p class="notice-buttons">
                if is_whole && stage.is_some() { { break_link(task, "button") } }
                { for props.projects.iter().map(|next| html! {
                    <a href={next.to.to_string()} class="button">{ format!("{}: {}", project::PROJECT, next.title) }</a>
                }) }
                { props.search.clone() }
                if is_whole { { props.folder.clone() } }
            </p>
            <EarlierCodeCredit ..props.clone() />
            { props.hunt.clone() }
            if has_claim { { achievement(&task.id, &task.card, *standing) } }
        </div>
    }
}
