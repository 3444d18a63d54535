//! The lecture on paper: its slides, and the picture and the sentence of each step. The items are played one after the
//! other, because a worker keeps one session.

use super::address::OUTLINE;
use super::loading::{OpenLecture, OpenPart};
use super::outline::title_of;
use crate::components::drawing::group;
use crate::components::{Header, SideTitle, load_failure, markdown};
use crate::content::ContentError;
use crate::hooks::{FetchState, Fetched, use_load, use_page};
use crate::pages::demo::session_heading;
use crate::pages::game_page::caption;
use crate::pages::kinds::game_on_paper;
use crate::pages::recorder::until_idle;
use crate::pages::task_run::open_both_sessions;
use crate::services::{AppServices, use_services};
use crate::session::{LiveSession, SessionCommand, SessionOptions, StepCard, StepPhase};
use crate::strings::lecture as texts;
use picture::{ArenaSize, Drawing, DrawnSize, RunCursor, Sentence, draw_scene};
use std::rc::Rc;
use trace::Time;
use tracks::lecture::StepRange;
use yew::prelude::*;

const ARENA_SIZE: DrawnSize = DrawnSize::new(420.0, 300.0);

#[derive(Properties, PartialEq)]
pub struct HandoutProps {
    pub lecture: Rc<OpenLecture>,
}

#[component]
pub fn Handout(HandoutProps { lecture }: &HandoutProps) -> Html {
    use_page(&lecture.title);
    let services = use_services();
    let parts = lecture.parts.clone();
    let Fetched { state: sections, retry } = use_load(lecture.source.address().to_string(), move |_| {
        all_sections(parts.clone(), services.clone())
    });
    let onclick = |_| crate::browser::window().iter().for_each(|window| _ = window.print());
    let content = match &sections {
        FetchState::Ready(sections) => {
            html! { <div class="handout-parts" data-test="handout">{ (**sections).clone() }</div> }
        }
        FetchState::Failed(reason) => load_failure(texts::FAILED, reason, &retry),
        FetchState::Loading | FetchState::NotFound => {
            html! { <p class="quiet" role="status">{ texts::PLAYING }</p> }
        }
    };
    html! {
        <>
            <Header />
            <main class="handout" id="content">
                { session_heading(&lecture.title) }
                <p class="lecture-tools">
                    <button type="button" class="button is-primary" disabled={sections.ready().is_none()} {onclick}>{ texts::PRINT }</button>
                    <a class="button" href={lecture.in_view(OUTLINE).to_string()}>{ texts::OUTLINE }</a>
                </p>
                { content }
            </main>
        </>
    }
}

async fn all_sections(parts: Vec<OpenPart>, services: AppServices) -> Result<Rc<Html>, ContentError> {
    let mut sections = Vec::new();
    for (position, part) in parts.iter().enumerate() {
        let body = match part {
            OpenPart::Slide(slide) => markdown::render_tree(&slide.body_markdown().nodes),
            OpenPart::Demo { demo, .. } if let Some(game) = game_on_paper(demo, &services).await => game?,
            OpenPart::Demo { demo, range } => {
                let sessions = match demo.run() {
                    Some(address) => {
                        open_both_sessions(address.clone(), Some(Rc::clone(demo)), &services).await?
                    }
                    None => {
                        vec![LiveSession::open(Rc::clone(demo), &SessionOptions::default(), services.clone())]
                    }
                };
                html! { <><p>{ &demo.card.summary }</p>{ steps(&sessions, *range).await? }</> }
            }
            OpenPart::Run { address, .. } => {
                steps(&open_both_sessions(address.clone(), None, &services).await?, None).await?
            }
        };
        // The page has the title already.
        let has_heading =
            !matches!(part, OpenPart::Slide(slide) if slide.heading.is_empty() || position == 0);
        let class = if matches!(part, OpenPart::Slide(_)) { "handout-slide" } else { "handout-item" };
        let heading = match part {
            OpenPart::Slide(slide) => markdown::render_tree(&slide.heading_markdown().nodes),
            OpenPart::Demo { .. } | OpenPart::Run { .. } => title_of(part).into(),
        };
        sections.push(html! { <section {class}>if has_heading { <h2>{ heading }</h2> }{ body }</section> });
    }
    Ok(Rc::new(sections.into_iter().collect()))
}

async fn settle(session: &LiveSession) -> Result<(), ContentError> {
    until_idle(session)
        .await
        .ok_or_else(|| ContentError::FetchFailed(texts::stopped(&session.demo.card.title)))
}

/// The first session leads, and the second one of a pair is drawn at the same time.
async fn steps(sessions: &[Rc<LiveSession>], range: Option<StepRange>) -> Result<Html, ContentError> {
    for session in sessions {
        settle(session).await?;
    }
    let leader = &sessions[0];
    let StepRange { first, last } = range.unwrap_or(StepRange { first: 1, last: leader.demo.steps.len() });
    let mut figures = Vec::new();
    for index in first - 1..last {
        leader.send(SessionCommand::ShowResult(index));
        settle(leader).await?;
        let card = leader.state().step_card();
        let cursor = leader.animator.cursor();
        let scenes = sessions.iter().enumerate().map(|(side, session)| {
            let place = if side == 0 { ScenePlace::Exact(cursor) } else { ScenePlace::At(cursor.at) };
            html! { <div>if sessions.len() > 1 { <SideTitle {session} /> }{ scene(session, place, &card.sentence()) }</div> }
        });
        figures.push(html! { <figure data-test="handout-step"><div class="handout-scenes">{ for scenes }</div>{ step_words(&card) }</figure> });
    }
    Ok(figures.into_iter().collect())
}

#[derive(Clone, Copy)]
enum ScenePlace {
    Exact(RunCursor),
    At(Time),
}

fn scene(session: &LiveSession, place: ScenePlace, sentence: &Sentence) -> Html {
    session.animator.read(|trace, index| {
        let cursor = match place {
            ScenePlace::Exact(cursor) => cursor,
            ScenePlace::At(time) => RunCursor::at_time(trace, time),
        };
        let drawn = draw_scene(
            trace,
            index,
            cursor,
            sentence,
            ArenaSize::from_pixels(ARENA_SIZE.width, ARENA_SIZE.height),
            None,
        );
        let has_arena = drawn.picture.is_none() || !index.cast().is_picture_alone;
        let drawings = has_arena.then_some(drawn.cluster).into_iter().chain(drawn.picture);
        html! { <div class="handout-scene">{ for drawings.map(picture) }</div> }
    })
}

fn picture(drawing: Drawing) -> Html {
    html! {
        <svg class="drawing" viewBox={format!("0 0 {} {}", drawing.width, drawing.height)} role="img" aria-label={drawing.to_text()}>
            <g>{ for drawing.groups.into_iter().map(group) }</g>
        </svg>
    }
}

fn step_words(card: &StepCard) -> Html {
    let result = if let StepPhase::Reached(result) = &card.phase { result.as_str() } else { "" };
    html! {
        <figcaption>
            <p class="quiet">
                { caption(&card.text) }{ " " }{ caption(&card.question) }
                if let Some(answer) = card.answer { { " " }<b>{ caption(&card.choices[answer]) }</b> }
            </p>
            <p>{ caption(result) }</p>
        </figcaption>
    }
}
