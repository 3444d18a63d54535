//! The list of puzzles, with a mark for those that the visitor has solved.

use super::demo::{loading, session_heading};
use crate::components::{Footer, Header, Icon, IconKind, load_failure, third_party_tag};
use crate::hooks::{FetchState, use_course_progress, use_page};
use crate::route::{Link, Route};
use crate::state::CourseProgress;
use crate::strings::{home, puzzle as texts};
use tracks::demo::DemoCard;
use yew::prelude::*;

#[component]
pub fn PuzzleList() -> Html {
    let (progress, retry) = use_course_progress();
    use_page(texts::TITLE);
    let list = match &progress {
        FetchState::Ready(progress) => {
            let cards =
                (1..).zip(progress.course.puzzles()).map(|(number, puzzle)| card(progress, number, puzzle));
            html! { <ol class="demo-cards" data-test="puzzles">{ for cards }</ol> }
        }
        FetchState::Failed(reason) => load_failure(home::FAILED, reason, &retry),
        FetchState::Loading | FetchState::NotFound => loading(),
    };
    html! {
        <>
            <Header />
            <main class="home is-wide" id="content">
                <div class="page-head">{ session_heading(texts::TITLE) }<p class="lead">{ texts::LEAD }</p></div>
                { list }
            </main>
            <Footer />
        </>
    }
}

fn card(progress: &CourseProgress, number: usize, puzzle: &DemoCard) -> Html {
    let is_solved = progress.has_solved_demo(&puzzle.slug);
    html! {
        <li>
            <Link to={Route::demo(&puzzle.slug)} classes={classes!("demo-card", "puzzle-card", is_solved.then_some("is-done"))}>
                <h2><span class="chapter-disc">{ number }</span>{ " " }{ &puzzle.title }{ third_party_tag(puzzle.is_third_party) }</h2>
                <p>{ &puzzle.summary }</p>
                if is_solved { <p class="puzzle-solved"><Icon icon={IconKind::Pass} />{ texts::SOLVED }</p> }
            </Link>
        </li>
    }
}
