//! The ways to use Netsplit, and the ways to go on after the short path. `./dev pictures` takes their pictures.

use crate::address::{Link, Route};
use crate::content::{screenshot, site_posts};
use crate::hooks::use_was_seen;
use crate::state::CourseProgress;
use crate::strings::home::{CATALOGUE, HomeOffer, uses as texts};
use yew::prelude::*;

pub fn three_ways(progress: &CourseProgress) -> Html {
    let ways = [
        ("learn", texts::learn(progress.tasks.len()), "#/course"),
        ("embed", texts::embed(progress.course.plain_demo_count()), "posts/retries.html"),
        ("present", texts::present(), "#/teach"),
    ];
    let has_posts = !site_posts(&progress.course.demos).is_empty();
    let ways = ways.into_iter().filter(|(.., href)| href.starts_with('#') || has_posts);
    html! {
        <section>
            <h2>{ texts::TITLE }</h2>
            <ul class="offers">{ for ways.map(|(name, way, href)| offer(html! { <OfferPicture {name} /> }, way, href)) }</ul>
        </section>
    }
}

pub fn ways_on(has_tour: bool) -> Html {
    if !has_tour {
        return html! { <p><Link to={Route::Course} classes="button">{ CATALOGUE }</Link></p> };
    }
    let ways = [
        (texts::projects(), "#/projects"),
        (texts::paths(), "#/course"),
        (texts::incidents(), "#/incidents"),
    ];
    html! { <ul class="offers is-plain">{ for ways.map(|(way, href)| offer(Html::default(), way, href)) }</ul> }
}

#[derive(Properties, PartialEq)]
struct OfferPictureProps {
    name: &'static str,
}

/// A browser loads only the lazy image that the theme shows. But it loads that several screens ahead, in competition with the app.
#[component]
fn OfferPicture(OfferPictureProps { name }: &OfferPictureProps) -> Html {
    let node = use_node_ref();
    let was_seen = use_was_seen(&node);
    let image = |theme: &str| {
        let src = screenshot(name, theme)?;
        Some(
            html! { <img class={format!("for-{theme}")} loading="lazy" width="384" height="288" alt="" {src} /> },
        )
    };
    let Some((light, dark)) = image("light").zip(image("dark")) else { return Html::default() };
    html! { <div ref={node} class="offer-picture">if was_seen { { light }{ dark } }</div> }
}

fn offer(picture: Html, HomeOffer { title, text, link }: HomeOffer, href: &'static str) -> Html {
    html! { <li>{ picture }<h3>{ title }</h3><p>{ text }</p><a {href}>{ link }</a></li> }
}
