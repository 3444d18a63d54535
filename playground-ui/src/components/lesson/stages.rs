//! The parts of a project's lesson: the links to its stages, and the brief of one stage.

use super::terms::TextWithTerms;
use crate::address::Address;
use crate::components::{markdown, standing_icon};
use crate::hooks::without_scripts;
use crate::state::Standing;
use crate::strings::project as texts;
use tracks::{Stage, Task};
use yew::prelude::*;

/// A passed stage shows only its number, which leaves the room to those ahead.
pub fn stepper(project: &Task, current: usize, stages: &[Standing]) -> Html {
    let step = |(number, stage): (usize, &Stage)| {
        let standing = stages[number - 1];
        let is_passed = standing.is_passed();
        let is_current = number == current;
        html! {
            <li data-passed={is_passed.to_string()}>
                <a href={Address::of_stage(&project.id, number).to_string()}
                    title={texts::stage(number, &stage.title)} aria-current={is_current.then_some("step")}>
                    <span class="step-number">{ number }</span>{ " " }
                    <span class={(is_passed && !is_current).then_some("visually-hidden")}>{ &stage.title }</span>
                    { standing_icon(standing) }
                </a>
            </li>
        }
    };
    html! {
        <nav key="stages" class="stepper" aria-label={texts::STAGES} data-test="stages">
            <ol>{ for (1..).zip(project.stages()).map(step) }</ol>
        </nav>
    }
}

/// The stage comes first, because it has the goal.
pub fn brief(project: &Task, number: usize, common: Html) -> Html {
    let Some(stage) = project.stages().get(number - 1) else { return common };
    let own = html! {
        <section class="prose stage-brief" data-test="stage-brief">
            <h2>{ texts::stage(number, &stage.title) }</h2><TextWithTerms markdown={stage.brief.clone()} />
        </section>
    };
    // Without JavaScript, the link to a stage leads down this page.
    let later = (1..).zip(project.stages()).skip(1).map(|(number, stage)| html! {
        <><h2><a name={format!("?stage={number}")} />{ texts::stage(number, &stage.title) }</h2>{ markdown::render(&stage.brief) }</>
    });
    html! { <>{ own }<h2>{ texts::ALL_STAGES }</h2>{ common }if number == 1 { { without_scripts(|| html! { <div class="prose">{ for later }</div> }) } }</> }
}

pub fn break_link(project: &Task, class: &'static str) -> Html {
    let href = format!("#/sandbox?project={}", project.card.slug);
    html! { <a {class} {href} title={texts::BREAK_TITLE}>{ texts::BREAK }</a> }
}
