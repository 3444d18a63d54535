//! The header's button for the hunts that go on in the background. Its list opens only on request, so it covers nothing.

use crate::address::Destination;
use crate::components::controls::popup::use_popup;
use crate::components::{Icon, IconKind, icon_button};
use crate::strings::common;
use crate::strings::failures::hunt::{STOP, background as texts};
use std::rc::Rc;
use yew::prelude::*;

/// The most urgent comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum HuntNews {
    Found,
    Survived,
    Undecided,
    Running,
}

impl HuntNews {
    pub const fn text(self) -> &'static str {
        match self {
            Self::Found => texts::FOUND,
            Self::Survived => texts::SURVIVED,
            Self::Undecided => texts::UNDECIDED,
            Self::Running => texts::RUNNING,
        }
    }

    const fn icon(self) -> IconKind {
        match self {
            Self::Found => IconKind::Bug,
            Self::Survived => IconKind::Shield,
            Self::Undecided => IconKind::Unknown,
            Self::Running => IconKind::Eye,
        }
    }
}

/// The header gets a list of these as a context.
#[derive(Clone, PartialEq)]
pub struct HuntEntry {
    pub news: HuntNews,
    pub task: Destination,
    pub on_remove: Callback<MouseEvent>,
}

#[component]
pub fn HuntMenu() -> Html {
    let entries = use_context::<Rc<[HuntEntry]>>().unwrap_or_default();
    let node = use_node_ref();
    let popup = use_popup(&node, Some(".hunt-panel a"));
    let is_open = *popup;
    let Some(news) = entries.iter().map(|entry| entry.news).min() else { return Html::default() };
    let class = classes!("button", "is-quiet", "is-small", (news == HuntNews::Found).then_some("has-find"));
    // A hunt speaks only when it has a result.
    let label_class = (news == HuntNews::Running).then_some("visually-hidden");
    html! {
        <div ref={node} class="background-hunts">
            <button type="button" {class} data-test="background-hunt" title={news.text()} aria-expanded={is_open.to_string()}
                onclick={move |_| popup.set(!is_open)}><Icon icon={news.icon()} /><span class={label_class}>{ news.text() }</span></button>
            <div class="hunt-panel" hidden={!is_open}>{ for entries.iter().map(row) }</div>
        </div>
    }
}

fn row(HuntEntry { news, task, on_remove }: &HuntEntry) -> Html {
    let is_running = *news == HuntNews::Running;
    let (icon, label) = if is_running { (IconKind::Stop, STOP) } else { (IconKind::Close, common::CLOSE) };
    let on_open = (!is_running).then(|| on_remove.clone());
    html! {
        <p>
            <span>{ news.text() }{ texts::IN }<a href={task.to.to_string()} onclick={on_open}>{ &task.title }</a></span>
            { icon_button(icon, label, on_remove.clone()) }
        </p>
    }
}
