//! The outline's list of the lines that the slides don't show as their author probably meant them.

use crate::components::{Notice, NoticeLevel};
use crate::strings::lecture as texts;
use tracks::lecture::LectureWarning;
use yew::prelude::*;

/// A deck of another tool can have hundreds of warnings, which would push the outline off the screen.
const OPEN_COUNT: usize = 3;

pub fn warning_list(warnings: &[LectureWarning]) -> Html {
    let row = |warning: &LectureWarning| {
        html! { <li><b>{ texts::line(warning.line) }</b>{ " " }<span>{ texts::warning(warning) }</span></li> }
    };
    let list = |warnings: &[LectureWarning]| html! { <ul class="lecture-warnings">{ for warnings.iter().map(row) }</ul> };
    let open_count = if warnings.len() > OPEN_COUNT + 1 { OPEN_COUNT } else { warnings.len() };
    let (first, rest) = warnings.split_at(open_count);
    html! {
        if !warnings.is_empty() {
            <Notice level={NoticeLevel::Info} title={texts::WARNINGS} test_id="lecture-warnings">
                { list(first) }
                if !rest.is_empty() { <details><summary>{ texts::more_warnings(rest.len()) }</summary>{ list(rest) }</details> }
            </Notice>
        }
    }
}
