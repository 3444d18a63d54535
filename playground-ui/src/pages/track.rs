//! The page of a track: its summary, tasks, common mistakes, comparisons, interview questions and further
//! reading.

use super::NotFound;
use super::home::TaskRow;
use crate::components::{Header, Notice, NoticeLevel, SourceList};
use crate::hooks::{FetchState, HEADING_ID, use_page, use_storage_revision, use_track};
use crate::route::Route;
use crate::store::TaskProgress;
use crate::strings::{common, home, not_found, task, track as texts};
use std::rc::Rc;
use tracks::{Citation, InterviewQuestion, TaskCard, Track};
use yew::prelude::*;
use yew_router::prelude::Link;

#[derive(Properties, PartialEq)]
pub struct TrackPageProps {
    /// The slug of the track.
    pub track: String,
}

#[component]
pub fn TrackPage(props: &TrackPageProps) -> Html {
    let (track, retry) = use_track(&props.track);
    match track {
        FetchState::Loading => html! {
            <>
                <Header />
                <main class="status-page" id="content"><p class="quiet" role="status">{ task::LOADING }</p></main>
            </>
        },
        FetchState::Failed(reason) => html! {
            <>
                <Header />
                <main class="status-page" id="content">
                    <Notice level={NoticeLevel::Error} title={texts::FAILED} test_id="load-failed">
                        <p>{ reason }</p>
                        <button type="button" class="button" onclick={retry.reform(|_: MouseEvent| ())}>
                            { common::RETRY }
                        </button>
                    </Notice>
                </main>
            </>
        },
        FetchState::NotFound => html! { <NotFound message={not_found::track(&props.track)} /> },
        FetchState::Ready(track) => html! { <TrackContent {track} /> },
    }
}

#[derive(Properties, PartialEq)]
struct TrackContentProps {
    track: Rc<Track>,
}

#[component]
fn TrackContent(props: &TrackContentProps) -> Html {
    use_storage_revision();
    let track = &props.track;
    use_page(&track.card.title);
    let progress = |card: &TaskCard| {
        TaskProgress::load(&format!("{}/{}", track.card.slug, card.slug)).unwrap_or_default()
    };
    let minutes: u32 = track.card.tasks.iter().map(|card| u32::from(card.minutes)).sum();
    html! {
        <>
            <Header key="header" />
            <main key="main" class="home track-page" id="content">
                <p class="track-category">
                    <Link<Route> to={Route::Home}>{ home::category(track.card.category) }</Link<Route>>
                </p>
                <h1 id={HEADING_ID} tabindex="-1">{ track.card.title.clone() }</h1>
                <p class="lead">{ track.card.summary.clone() }</p>
                <p class="quiet">{ texts::size(track.card.tasks.len(), minutes) }</p>
                <ol class="tasks" data-test="track-tasks">
                    { for track.card.tasks.iter().enumerate().map(|(index, card)| html! {
                        <TaskRow key={card.slug.clone()} number={index + 1} track={track.card.slug.clone()}
                            task={card.clone()} progress={progress(card)} />
                    }) }
                </ol>
                { list(texts::MISTAKES, texts::MISTAKES_INTRO, &track.common_mistakes) }
                { list(texts::COMPARISONS, texts::COMPARISONS_INTRO, &track.comparisons) }
                { questions(&track.questions) }
                { reading(&track.reading) }
            </main>
        </>
    }
}

fn list(title: &'static str, description: &'static str, items: &[String]) -> Html {
    if items.is_empty() {
        return Html::default();
    }
    html! {
        <section class="track-part">
            <h2>{ title }</h2>
            <p class="quiet">{ description }</p>
            <ul>{ for items.iter().map(|item| html! { <li key={item.clone()}>{ item.clone() }</li> }) }</ul>
        </section>
    }
}

fn questions(questions: &[InterviewQuestion]) -> Html {
    if questions.is_empty() {
        return Html::default();
    }
    let question = |question: &InterviewQuestion| {
        html! {
            <details key={question.question.clone()} class="question">
                <summary>{ question.question.clone() }</summary>
                <p>{ question.answer.clone() }</p>
            </details>
        }
    };
    html! {
        <section class="track-part" data-test="track-questions">
            <h2>{ texts::QUESTIONS }</h2>
            <p class="quiet">{ texts::QUESTIONS_INTRO }</p>
            { for questions.iter().map(question) }
        </section>
    }
}

fn reading(reading: &[Citation]) -> Html {
    if reading.is_empty() {
        return Html::default();
    }
    html! {
        <section class="track-part">
            <h2>{ texts::READING }</h2>
            <SourceList list={reading.to_vec()} />
        </section>
    }
}
