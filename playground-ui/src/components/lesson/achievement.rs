//! A milestone of the course, as a goal or once it is reached.

use crate::components::{Icon, IconKind, render_code_spans};
use crate::strings::course as texts;
use tracks::TaskCard;
use yew::prelude::*;

pub fn achievement(task: &TaskCard, is_earned: bool) -> Option<Html> {
    let text = task.achievement.as_ref()?;
    let label = if is_earned { texts::EARNED.to_owned() } else { texts::goal(&task.title) };
    Some(html! {
        <p class="achievement" data-test="achievement" data-earned={is_earned.to_string()}>
            <Icon icon={IconKind::Trophy} />
            <span><strong>{ label }</strong>{ " " }{ render_code_spans(text) }</span>
        </p>
    })
}
