//! The menu's entry "Report a problem". It writes a draft, and leaves it to the reader to send that.

use crate::address::{Route, use_address};
use crate::browser::{issue_address, problem_details};
use crate::components::controls::code::CodeBlock;
use crate::components::controls::copy::CopyButton;
use crate::components::controls::dialog::Dialog;
use crate::components::controls::more::{InMenu, MenuGroup};
use crate::hooks::use_course_progress;
use crate::strings::report as texts;
use tracks::Course;
use yew::prelude::*;

#[component]
pub fn ReportMenu() -> Html {
    match use_address().route {
        route @ (Route::Task { .. } | Route::Demo { .. }) => html! { <CourseReport {route} /> },
        route @ (Route::Manual | Route::Chapter { .. }) => html! { <ReportButton {route} /> },
        _ => Html::default(),
    }
}

#[derive(Properties, PartialEq)]
struct ReportProps {
    route: Route,
    /// An author's course can be private, so it must not be named in the site's public issues.
    #[prop_or_default]
    is_third_party: bool,
}

#[component]
fn CourseReport(ReportProps { route, .. }: &ReportProps) -> Html {
    let progress = use_course_progress().state.ready();
    let is_ours = progress.is_some_and(|progress| is_ours(&progress.course, route));
    html! { <ReportButton route={route.clone()} is_third_party={!is_ours} /> }
}

fn is_ours(course: &Course, route: &Route) -> bool {
    match route {
        Route::Task { track, task } => {
            let tracks = course.tracks.iter().filter(|card| card.slug == *track);
            tracks.flat_map(|card| &card.tasks).any(|card| card.slug == *task && !card.is_third_party)
        }
        Route::Demo { slug } => course.demos.iter().any(|card| card.slug == *slug && !card.is_third_party),
        _ => false,
    }
}

/// The draft always shows first, because the repository may refuse an issue, or the reader may have no account there.
#[component]
fn ReportButton(ReportProps { route, is_third_party }: &ReportProps) -> Html {
    let draft = use_state(|| None::<String>);
    let setter = draft.setter();
    let onclick = move |_| setter.set(Some(texts::body(&problem_details())));
    let title = texts::title(&route.to_path());
    let issue = draft.as_ref().filter(|_| !is_third_party).and_then(|body| issue_address(&title, body));
    let setter = draft.setter();
    html! {
        <>
            <InMenu group={MenuGroup::Site}><button type="button" class="button" {onclick}>{ texts::REPORT }</button></InMenu>
            <Dialog title={texts::REPORT} open={draft.is_some()} on_close={move |()| setter.set(None)} test_id="report">
                if let Some(text) = (*draft).clone() {
                    <p>{ if issue.is_some() { texts::OPEN_OR_COPY } else { texts::SEND_IT_YOURSELF } }</p>
                    <CodeBlock text={text.clone()} />
                    <p class="dialog-buttons">
                        <CopyButton {text} label={texts::COPY} caption={texts::COPY} />
                        if let Some(href) = issue {
                            <a class="button is-primary" {href} target="_blank" rel="noopener noreferrer">{ texts::OPEN_ISSUE }</a>
                        }
                    </p>
                }
            </Dialog>
        </>
    }
}
