//! The list of all demos, by topic. Its thumbnails are stored with the list, so it simulates nothing.

use super::demo::{loading, session_heading};
use super::outdated::UnlessOutdated;
use crate::address::{Link, Route};
use crate::components::{DataDrawing, Footer, Header, Notice, NoticeLevel, load_failure};
use crate::content::site_posts;
use crate::hooks::{FetchState, Fetched, use_demo_list, use_page};
use crate::strings::posts::SitePost;
use crate::strings::session::{demos as texts, sandbox};
use crate::strings::{authoring, challenge, linearizable, puzzle};
use picture::DrawingOptions;
use std::rc::Rc;
use tracks::demo::DemoCard;
use yew::prelude::*;

/// The exercise on linearizability stands among the demos of this topic.
pub const THEORY_TOPIC: &str = "foundations";

#[derive(Properties, PartialEq)]
pub struct DemoListProps {
    /// The list stands in for a demo that doesn't exist.
    #[prop_or_default]
    pub is_fallback: bool,
    /// The results of a search take the place of the demos.
    #[prop_or_default]
    pub is_searching: bool,
    /// The field of the search, with its results.
    #[prop_or_default]
    pub search: Html,
    /// The content below the demos.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn DemoList(props: &DemoListProps) -> Html {
    let Fetched { state: cards, retry } = use_demo_list();
    use_page(texts::TITLE);
    let list = match cards {
        _ if props.is_searching => Html::default(),
        FetchState::Ready(cards) => groups(&cards),
        FetchState::Failed(reason) => load_failure(texts::LIST_FAILED, &reason, &retry),
        FetchState::Loading | FetchState::NotFound => loading(),
    };
    html! {
        <>
            <Header />
            <main class="home is-wide" id="content">
                <div class="page-head">{ session_heading(texts::TITLE) }<p class="lead">{ texts::LEAD }{ " " }
                    <Link to={Route::MakeDemo}>{ authoring::INVITATION }</Link></p></div>
                if props.is_fallback {
                    <UnlessOutdated><Notice level={NoticeLevel::Warning} title={texts::MISSING} test_id="missing" /></UnlessOutdated>
                }
                { props.search.clone() }{ list }{ props.children.clone() }
            </main>
            <Footer />
        </>
    }
}

/// The topics stand in the order of their first demos.
fn groups(demos: &[DemoCard]) -> Html {
    let mut topics = Vec::new();
    for demo in demos.iter().filter(|demo| !demo.is_game()) {
        if !topics.contains(&&demo.topic) {
            topics.push(&demo.topic);
        }
    }
    let of_topic = |topic: &String| {
        let cards = demos.iter().filter(|demo| demo.topic == *topic && !demo.is_game());
        let cards = cards.map(demo_card);
        let exercise = (topic == THEORY_TOPIC)
            .then(|| card(Route::Linearizable, linearizable::TITLE, linearizable::LEAD, None));
        group(&texts::topic(topic), cards.chain(exercise).collect())
    };
    let posts = site_posts(demos);
    html! {
        <div class="demo-groups" data-test="demos">
            if demos.iter().any(|demo| demo.is_puzzle()) { <p class="lead">{ puzzle::LEAD }{ " " }<Link to={Route::Puzzles}>{ puzzle::ALL }</Link></p> }
            if demos.iter().any(DemoCard::is_challenge) { <p class="lead">{ challenge::LEAD }{ " " }<Link to={Route::Challenges}>{ challenge::ALL }</Link></p> }
            { for topics.into_iter().map(of_topic) }
            if !posts.is_empty() { { group(texts::POSTS, posts.iter().map(post_card).collect()) } }
            { group(texts::OWN, card(Route::Sandbox, sandbox::TITLE, sandbox::SUMMARY, None)) }
        </div>
    }
}

fn demo_card(demo: &DemoCard) -> Html {
    card(Route::demo(&demo.slug), &demo.title, &demo.summary, Some(demo))
}

fn post_card(post: &SitePost) -> Html {
    html! { <li><a class="demo-card" href={post.href()}><h3>{ post.title }</h3><p>{ post.summary }</p></a></li> }
}

fn group(heading: &str, cards: Html) -> Html {
    html! { <section><h2>{ heading }</h2><ul class="demo-cards">{ cards }</ul></section> }
}

fn card(to: Route, title: &str, summary: &str, demo: Option<&DemoCard>) -> Html {
    html! {
        <li>
            <Link {to} classes="demo-card">
                { demo.and_then(thumbnail) }
                <h3>{ title }</h3><p>{ summary }</p>
            </Link>
        </li>
    }
}

/// A thumbnail is the whole picture, scaled to its card. Drawn at the card's size, it would be folded.
pub fn thumbnail(demo: &DemoCard) -> Option<Html> {
    let DrawingOptions { width, height_max, .. } = DrawingOptions::default();
    let data = Rc::new(demo.thumbnail.clone()?);
    Some(
        html! { <div class="demo-thumbnail" aria-hidden="true"><DataDrawing {data} {width} {height_max} /></div> },
    )
}
