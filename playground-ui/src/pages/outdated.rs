//! Keeps a page that is older than its site from saying that something doesn't exist.

use super::frame::loading_note;
use crate::address::use_visit;
use crate::components::{Notice, NoticeLevel};
use crate::fetch::Freshness;
use crate::hooks::use_freshness;
use crate::strings::{common, not_found as texts, widgets};
use yew::html::ChildrenProps;
use yew::prelude::*;

/// Its children say that something doesn't exist.
#[component]
pub fn UnlessOutdated(props: &ChildrenProps) -> Html {
    let visit = use_visit();
    unless_outdated(use_freshness(visit), props.children.clone())
}

pub fn unless_outdated(freshness: Option<Freshness>, claim: Html) -> Html {
    match freshness {
        None => loading_note(widgets::LOADING),
        Some(Freshness::Current) => claim,
        Some(Freshness::Unknown) => html! { <>{ claim }<p class="quiet">{ texts::UNCHECKED }</p></> },
        Some(Freshness::Outdated) => outdated_notice(),
    }
}

pub fn outdated_notice() -> Html {
    html! {
        <Notice level={NoticeLevel::Warning} title={texts::OUTDATED} test_id="outdated">
            <button type="button" class="button" onclick={|_| crate::address::reload()}>{ common::RELOAD }</button>
        </Notice>
    }
}
