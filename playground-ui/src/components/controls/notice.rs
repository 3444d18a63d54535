//! A banner that says what happened and what the user can do.

use crate::components::protect_code;
use crate::fetch::Freshness;
use crate::hooks::use_freshness;
use crate::strings::{common, session::problems};
use yew::prelude::*;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoticeLevel {
    Info,
    Warning,
    Error,
}

#[derive(Properties, PartialEq)]
pub struct NoticeProps {
    pub level: NoticeLevel,
    pub title: AttrValue,
    /// Advice and buttons, shown below the title.
    #[prop_or_default]
    pub children: Html,
    /// The `data-test` attribute, by which browser tests find the element.
    #[prop_or_default]
    pub test_id: AttrValue,
    /// A status says the same, so a screen reader needn't announce this notice.
    #[prop_or_default]
    pub is_told: bool,
}

#[component]
pub fn Notice(props: &NoticeProps) -> Html {
    let (class, role) = match props.level {
        NoticeLevel::Info => ("notice", "status"),
        NoticeLevel::Warning => ("notice is-warning", "status"),
        NoticeLevel::Error => ("notice is-error", "alert"),
    };
    html! {
        <div {class} role={(!props.is_told).then_some(role)} data-test={props.test_id.clone()}>
            <p class="notice-title">{ protect_code(&props.title) }</p>
            { props.children.clone() }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct BugReportProps {
    pub cause: AttrValue,
}

/// Shows the details of a bug in Netsplit, with a button that copies them and a link for reports.
#[component]
pub fn BugReport(props: &BugReportProps) -> Html {
    Html::VRef(crate::browser::bug_report(&props.cause))
}

pub fn load_failure(title: &'static str, reason: &str, retry: &Callback<()>) -> Html {
    html! { <FailureNotice {title} {retry} test_id="load-failed"><p>{ reason }</p></FailureNotice> }
}

#[derive(Properties, PartialEq)]
pub struct FailureNoticeProps {
    pub title: AttrValue,
    pub retry: Callback<()>,
    pub test_id: AttrValue,
    #[prop_or_default]
    pub is_outdated: bool,
    #[prop_or_default]
    pub children: Html,
}

/// After a new release, the files of this page are gone, and only a reload helps. The address keeps the place.
#[component]
pub fn FailureNotice(props: &FailureNoticeProps) -> Html {
    let is_outdated = use_freshness(()) == Some(Freshness::Outdated) || props.is_outdated;
    let (title, label, onclick) = if is_outdated {
        (problems::OUTDATED.into(), common::RELOAD, Callback::from(|_| crate::address::reload()))
    } else {
        (props.title.clone(), common::RETRY, props.retry.reform(|_| ()))
    };
    html! {
        <Notice level={NoticeLevel::Error} {title} test_id={&props.test_id}>
            { (!is_outdated).then(|| props.children.clone()) }
            <button type="button" class="button" data-retry="" {onclick}>{ label }</button>
        </Notice>
    }
}

/// Marks a demo that has come with a link.
pub fn third_party_tag(is_linked: bool) -> Option<Html> {
    is_linked.then(|| html! { <>{ " " }<span class="origin-tag" title={common::THIRD_PARTY_TITLE}>{ common::THIRD_PARTY }</span></> })
}

pub fn elective_tag(is_elective: bool) -> Html {
    html! { if is_elective { { " " }<span class="elective-tag" title={common::ELECTIVE_TITLE}>{ common::ELECTIVE }</span> } }
}
