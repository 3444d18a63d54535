//! The section of the home page that shows a challenge: the first one that the visitor hasn't won.

use crate::address::{Link, Route};
use crate::pages::sketch::sketch;
use crate::state::CourseProgress;
use crate::strings::challenge as texts;
use yew::prelude::*;

pub fn section(progress: &CourseProgress) -> Option<Html> {
    let open = progress.course.challenges().find(|challenge| !progress.has_solved_demo(&challenge.slug));
    let challenge = open.or_else(|| progress.course.challenges().next())?;
    Some(html! {
        <section data-test="home-challenge">
            <h2>{ texts::HOME_TITLE }</h2>
            <p class="lead">{ texts::HOME_LEAD }</p>
            <div class="home-challenge">
                { sketch(challenge) }
                <div>
                    <h3>{ &challenge.title }</h3>
                    <p>{ &challenge.summary }</p>
                    <p class="link-row">
                        <Link to={Route::demo(&challenge.slug)} classes="button is-primary">{ texts::TRY }</Link>
                        <Link to={Route::Challenges}>{ texts::ALL }</Link>
                    </p>
                </div>
            </div>
        </section>
    })
}
