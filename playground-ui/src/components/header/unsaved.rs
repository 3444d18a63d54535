//! Says that a win couldn't be stored. It stands over every page, because the tick also shows on every page until this one closes.

use super::backup::BackupLink;
use crate::components::{Notice, NoticeLevel};
use crate::hooks::use_storage_revision;
use crate::store::TaskProgress;
use crate::strings::common;
use crate::strings::saving::unsaved as texts;
use std::collections::BTreeSet;
use yew::prelude::*;

#[component]
pub fn UnsavedWins() -> Html {
    use_storage_revision();
    let known = use_state(BTreeSet::new);
    let wins = TaskProgress::unsaved_wins();
    if wins.is_subset(&known) {
        return Html::default();
    }
    let close = move |_| known.set(wins.clone());
    html! {
        <div class="unsaved-wins">
            <Notice level={NoticeLevel::Warning} title={texts::TITLE} test_id="unsaved-wins">
                <p>{ texts::ADVICE }</p>
                <p class="saving-buttons">
                    <BackupLink />
                    <button type="button" class="button is-small" onclick={close}>{ common::CLOSE }</button>
                </p>
            </Notice>
        </div>
    }
}
