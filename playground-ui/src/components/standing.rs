//! The marks for a passed task, an open bug and a survived hunt, and the achievement that depends on them.

use super::{Icon, IconKind, Notice, NoticeLevel, render_code_spans};
use crate::state::Standing;
use crate::store::Passes;
use crate::strings::standing as texts;
use tracks::TaskCard;
use yew::prelude::*;

/// Shows an icon with its meaning.
pub fn standing_label(standing: Standing) -> Html {
    mark(standing, None, None)
}

/// Shows only the icon. Its meaning is there for screen readers, and as a tooltip.
pub fn standing_icon(standing: Standing) -> Html {
    mark(standing, Some("visually-hidden"), None)
}

/// Shows how many have survived and how many have an open bug, beside a count of all that have passed.
pub fn standing_counts(all: &[Standing]) -> Html {
    let counted = |standing| {
        let count = all.iter().filter(|other| **other == standing).count();
        html! { if count > 0 { { " " }{ mark(standing, Some("visually-hidden"), Some(count)) } } }
    };
    Html::from_iter([Standing::Survived, Standing::OpenBug].map(counted))
}

fn mark(standing: Standing, label_class: Option<&'static str>, count: Option<usize>) -> Html {
    let (icon, label) = match standing {
        Standing::NotPassed => return Html::default(),
        Standing::Passed => (IconKind::Pass, texts::PASSED),
        Standing::OpenBug => (IconKind::Bug, texts::OPEN_BUG),
        Standing::Survived => (IconKind::Shield, texts::SURVIVED),
    };
    html! {
        <span class="standing" data-standing={standing.slug()} title={label}>
            <Icon {icon} /><span class={label_class}>{ " " }{ label }{ " " }</span>{ count }
        </span>
    }
}

/// Draws one segment for each task or stage.
pub fn standing_bar(all: &[Standing]) -> Html {
    let segment = |standing: &Standing| html! { <span data-standing={standing.slug()} /> };
    html! { <span class="standing-bar" aria-hidden="true">{ for all.iter().map(segment) }</span> }
}

/// In another stage of a project, the notice leads to the first stage with the bug, which shows its failure.
pub fn open_bug_notice(task: &str, stages: &[Standing], shown_stage: Option<usize>) -> Html {
    let first = stages.iter().position(|stage| *stage == Standing::OpenBug).map(|index| index + 1);
    let elsewhere = first.filter(|first| shown_stage.is_some_and(|shown| shown != *first));
    html! {
        <Notice level={NoticeLevel::Warning} title={texts::BUG_TITLE} test_id="open-bug">
            <p>{ texts::BUG_ADVICE }</p>
            if let Some(number) = elsewhere {
                <p><a href={format!("#/{}", tracks::stage_id(task, number))}>{ texts::stage_of_bug(number) }</a></p>
            }
        </Notice>
    }
}

fn evidence(id: &str, task: &TaskCard) -> String {
    match Passes::load(id).survival(task.last_stage()) {
        Some(hunt) => texts::survived(hunt.runs, hunt.crashes, hunt.cuts),
        None if task.has_hunt => texts::SURVIVED_EARLIER.to_owned(),
        None => texts::PASSED_SCENARIOS.to_owned(),
    }
}

/// No test can prove the claim of an achievement. So it stays a goal, and the page says what was tested.
pub fn achievement(id: &str, task: &TaskCard, standing: Standing) -> Option<Html> {
    let text = task.achievement.as_ref()?;
    let named = text.strip_prefix("**").and_then(|rest| rest.split_once(".** "));
    let (name, claim) = named.unwrap_or((&task.title, text));
    let claim = render_code_spans(claim);
    let is_earned = standing == Standing::Survived || (standing == Standing::Passed && !task.has_hunt);
    let text = match standing {
        _ if is_earned => {
            html! { <><strong>{ texts::earned(name) }</strong>{ " " }{ evidence(id, task) }{ " " }{ texts::TESTED }{ " " }<q>{ claim }</q></> }
        }
        Standing::NotPassed => html! { <><strong>{ texts::goal(&task.title) }</strong>{ " " }{ claim }</> },
        _ => texts::waiting(name, &task.title).into(),
    };
    Some(html! {
        <p class="achievement" data-test="achievement" data-earned={is_earned.to_string()}>
            <Icon icon={IconKind::Trophy} /><span>{ text }</span>
        </p>
    })
}
