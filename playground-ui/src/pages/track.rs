//! The page of a track: its summary, tasks, demo, pictures, common mistakes, comparisons, interview questions
//! and further reading.

use super::NotInCourse;
use super::course::cases::track_cases;
use super::course::projects::track_projects;
use super::course::tasks::{link, link_row, start_row, task_row};
use super::frame::{SlugProps, loading_note, status_page};
use super::inline_demo::{DemoPictures, InlineDemo};
use crate::address::{Link, Route};
use crate::components::{Header, SourceList, achievement, load_failure};
use crate::hooks::{FetchState, Fetched, HEADING_ID, use_course_progress, use_page, use_track};
use crate::state::CourseProgress;
use crate::strings::{home, task, track as texts};
use std::rc::Rc;
use tracks::{Citation, InterviewQuestion, Track};
use yew::prelude::*;

#[component]
pub fn TrackPage(props: &SlugProps) -> Html {
    let Fetched { state: track, retry } = use_track(&props.slug);
    match track {
        FetchState::Loading => status_page(loading_note(task::LOADING)),
        FetchState::Failed(reason) => status_page(load_failure(texts::FAILED, &reason, &retry)),
        FetchState::NotFound => html! { <NotInCourse id={props.slug.clone()} /> },
        FetchState::Ready(track) => html! { <TrackContent {track} /> },
    }
}

#[derive(Properties, PartialEq)]
struct TrackContentProps {
    track: Rc<Track>,
}

#[component]
fn TrackContent(props: &TrackContentProps) -> Html {
    let track = &props.track;
    let progress = use_course_progress().state;
    use_page(&track.card.title);
    html! {
        <>
            <Header key="header" />
            <main key="main" class="home is-wide track-page" id="content">
                <div class="page-head">
                    <p class="track-category">
                        <Link to={Route::Course}>{ home::category(track.card.category) }</Link>
                    </p>
                    <h1 id={HEADING_ID} tabindex="-1">{ track.card.title.clone() }</h1>
                    <p class="lead">{ track.card.summary.clone() }</p>
                </div>
                if let Some(progress) = progress.ready() {
                    { tasks_and_demo(track, &progress) }{ track_cases(&progress, &track.card.slug) }
                    { track_projects(&progress, &track.card.slug) }
                }
                if let Some(slug) = track.demos.first() { <DemoPictures slug={slug.clone()} /> }
                <div class="track-columns">
                    { list(texts::MISTAKES, texts::MISTAKES_INTRO, &track.common_mistakes) }
                    { list(texts::COMPARISONS, texts::COMPARISONS_INTRO, &track.comparisons) }
                    { questions(&track.questions) }
                    { reading(&track.reading) }
                </div>
            </main>
        </>
    }
}

fn tasks_and_demo(track: &Track, progress: &CourseProgress) -> Html {
    let course = &progress.course;
    let tasks = progress.of_track(&track.card.slug);
    let earlier = course.tracks.iter().filter(|other| track.builds_on.contains(&other.slug));
    let earlier = earlier.map(|other| link(Route::track(&other.slug), "", &other.title));
    let more_demos = course.demos.iter().filter(|demo| track.demos.contains(&demo.slug)).skip(1);
    let more_demos = more_demos.map(|demo| link(Route::demo(&demo.slug), "", &demo.title));
    html! {
        <div class="track-columns">
            <div class="track-start">{ start_row(&tasks, texts::START) }{ link_row(texts::BUILDS_ON, earlier.collect()) }</div>
            <div class="track-tasks">
                <ol class="tasks" data-test="track-tasks">{ for tasks.iter().map(|task| task_row(task, "")) }</ol>
                { for tasks.iter().filter_map(|task| achievement(&task.id, &task.card, task.standing())) }
                { link_row(texts::MORE_DEMOS, more_demos.collect()) }
            </div>
            if let Some(slug) = track.demos.first() { <InlineDemo slug={slug.clone()} /> }
        </div>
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
