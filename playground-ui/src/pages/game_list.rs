//! The lists of challenges and of puzzles, with a mark for those that the visitor has solved.

use super::demo::{loading, session_heading};
use super::game_page::caption;
use super::sketch::sketch;
use crate::address::{Link, Route, use_address};
use crate::components::{Footer, Header, Icon, IconKind, load_failure};
use crate::hooks::{FetchState, Fetched, use_course_progress, use_page};
use crate::state::CourseProgress;
use crate::strings::{challenge, home, puzzle};
use tracks::demo::{DemoCard, DemoKind};
use yew::prelude::*;

#[component]
pub fn GameList() -> Html {
    let Fetched { state: progress, retry } = use_course_progress();
    let route = use_address().route;
    let has_puzzles = route == Route::Puzzles;
    let (title, lead) =
        if has_puzzles { (puzzle::TITLE, puzzle::LEAD) } else { (challenge::TITLE, challenge::LEAD) };
    use_page(title);
    let list = match &progress {
        FetchState::Ready(progress) if has_puzzles => {
            cards(progress, "puzzles", &mut progress.course.puzzles())
        }
        FetchState::Ready(progress) if progress.course.challenges().next().is_none() => {
            html! { <p>{ challenge::NONE }</p> }
        }
        FetchState::Ready(progress) => cards(progress, "challenges", &mut progress.course.challenges()),
        FetchState::Failed(reason) => load_failure(home::FAILED, reason, &retry),
        FetchState::Loading | FetchState::NotFound => loading(),
    };
    let tab = |to: Route, label: &str| {
        html! { <a href={format!("#{}", to.to_path())} aria-current={(to == route).then_some("page")}>{ label }</a> }
    };
    html! {
        <>
            <Header />
            <main class="home is-wide" id="content">
                <div class="page-head game-head">
                    { session_heading(title) }
                    <nav class="bar-links game-kinds" aria-label={challenge::SECTION}>
                        { tab(Route::Challenges, challenge::TITLE) }{ tab(Route::Puzzles, puzzle::TITLE) }
                    </nav>
                    <p class="lead">{ lead }</p>
                </div>
                { list }
            </main>
            <Footer />
        </>
    }
}

fn cards(
    progress: &CourseProgress,
    test_id: &'static str,
    games: &mut dyn Iterator<Item = &DemoCard>,
) -> Html {
    let cards = (1..).zip(games).map(|(number, game)| card(progress, number, game));
    html! { <ol class="demo-cards" data-test={test_id}>{ for cards }</ol> }
}

fn card(progress: &CourseProgress, number: usize, game: &DemoCard) -> Html {
    let is_solved = progress.has_solved_demo(&game.slug);
    let mark = if game.is_puzzle() { puzzle::SOLVED } else { challenge::WON };
    let (picture, text) = match &game.kind {
        DemoKind::Puzzle(sketch) => {
            let promise = html! { <><b>{ puzzle::BREAK }</b>{ " " }{ caption(&sketch.promise) }</> };
            (Some(super::puzzle::sketch(sketch)), promise)
        }
        _ => (sketch(game), html! { { &game.summary } }),
    };
    html! {
        <li>
            <Link to={Route::demo(&game.slug)} classes={classes!("demo-card", "puzzle-card", is_solved.then_some("is-done"))}>
                { picture }
                <h2><span class="chapter-disc">{ number }</span>{ " " }{ &game.title }</h2>
                <p>{ text }</p>
                if is_solved { <p class="puzzle-solved"><Icon icon={IconKind::Pass} />{ mark }</p> }
            </Link>
        </li>
    }
}
