//! The home page, which begins with a live demo, and the list of all tasks with the learner's progress.

use super::demo::{loading, session_heading};
use crate::components::{Header, Icon, IconKind, Notice, NoticeLevel, SessionView, load_failure};
use crate::hooks::{
    FetchState, HEADING_ID, use_course, use_demo, use_new_session, use_page, use_storage_revision,
};
use crate::route::Route;
use crate::session::SessionOptions;
use crate::store::{self, TaskProgress};
use crate::strings::session::demos;
use crate::strings::{self, common, home as texts};
use std::rc::Rc;
use tracks::{Category, Course, TaskCard, TrackCard};
use yew::prelude::*;
use yew_router::prelude::Link;

/// `www/start.js` preloads this demo.
const FRONT_DEMO: &str = "raft-election";

#[component]
pub fn Home() -> Html {
    let (course, retry) = use_course();
    let has_storage = use_memo((), |()| store::is_available());
    use_page(strings::TAGLINE);
    html! {
        <>
            <Header key="header" />
            <main key="main" class="home is-wide" id="content">
                <div key="front" class="front">
                    <div class="hero">
                        <h1 id={HEADING_ID} tabindex="-1">{ texts::TITLE }</h1>
                        <p class="lead">{ texts::LEAD }</p>
                        <div class="hero-course">if let Some(course) = course.ready() { <NextStep {course} /> }</div>
                    </div>
                    <FrontDemo />
                </div>
                if !*has_storage {
                    <Notice key="storage" level={NoticeLevel::Warning} title={common::STORAGE_BLOCKED}
                        test_id="storage-blocked" />
                }
                { course_list(&course, &retry) }
            </main>
        </>
    }
}

#[component]
fn FrontDemo() -> Html {
    let (demo, retry) = use_demo(FRONT_DEMO);
    let content = match (use_new_session(demo.ready(), SessionOptions::default()), demo) {
        (Some(session), _) => {
            html! { <SessionView {session} route={Route::demo(FRONT_DEMO)} has_start_button=true /> }
        }
        (_, FetchState::Failed(reason)) => load_failure(demos::FAILED, &reason, &retry),
        (_, FetchState::NotFound) => return Html::default(),
        _ => loading(),
    };
    html! {
        <div>
            <div class="front-demo">{ content }</div>
            <p class="front-links">
                <span>{ texts::DEMO }{ " " }<Link<Route> to={Route::demo(FRONT_DEMO)}>{ demos::TOUR }</Link<Route>></span>
                <Link<Route> to={Route::Demos}>{ demos::ALL }</Link<Route>>
            </p>
        </div>
    }
}

#[component]
pub fn CoursePage() -> Html {
    let (course, retry) = use_course();
    use_page(common::COURSE);
    html! {
        <>
            <Header />
            <main class="home is-wide" id="content">
                <div class="page-head">{ session_heading(common::COURSE) }<p class="lead">{ texts::LEAD }</p></div>
                { course_list(&course, &retry) }
            </main>
        </>
    }
}

fn course_list(course: &FetchState<Course>, retry: &Callback<()>) -> Html {
    match course {
        FetchState::Loading => html! { <p key="loading" class="quiet" role="status">{ texts::LOADING }</p> },
        FetchState::Failed(reason) => load_failure(texts::FAILED, reason, retry),
        FetchState::NotFound => empty_course(),
        FetchState::Ready(course) if course.tracks.is_empty() => empty_course(),
        FetchState::Ready(course) => html! { <Categories key="list" course={Rc::clone(course)} /> },
    }
}

fn empty_course() -> Html {
    html! { <p key="empty" class="quiet">{ texts::EMPTY }</p> }
}

#[derive(Properties, PartialEq)]
struct CourseProps {
    course: Rc<Course>,
}

fn progress_of(track: &TrackCard, task: &TaskCard) -> TaskProgress {
    TaskProgress::load(&format!("{}/{}", track.slug, task.slug)).unwrap_or_default()
}

/// Links to the first unsolved task.
#[component]
fn NextStep(props: &CourseProps) -> Html {
    use_storage_revision();
    let tasks =
        props.course.tracks.iter().flat_map(|track| track.tasks.iter().map(move |task| (track, task)));
    let tasks: Vec<_> = tasks.map(|(track, task)| (track, task, progress_of(track, task))).collect();
    let has_started = tasks.iter().any(|(_, _, progress)| progress.tried);
    let Some((track, task, _)) = tasks.iter().find(|(_, _, progress)| !progress.is_solved()) else {
        return html! { <p class="lead">{ texts::ALL_DONE }</p> };
    };
    let label =
        if has_started { format!("{}: {}", texts::CONTINUE, task.title) } else { texts::START.to_owned() };
    html! {
        <>
            <p class="next-step">
                <Link<Route> to={Route::task(&track.slug, &task.slug)} classes="button is-primary is-big">
                    <span data-test="start">{ label }</span>
                </Link<Route>>
                <Link<Route> to={Route::Sandbox} classes="button is-big">{ texts::SANDBOX }</Link<Route>>
            </p>
            <p class="quiet">{ texts::size(props.course.tracks.len(), tasks.len()) }</p>
        </>
    }
}

/// Groups the tracks by category, in the order of the course.
#[component]
fn Categories(props: &CourseProps) -> Html {
    let mut groups: Vec<(Category, Vec<&TrackCard>)> = Vec::new();
    for track in &props.course.tracks {
        match groups.iter_mut().find(|(category, _)| *category == track.category) {
            Some((_, tracks)) => tracks.push(track),
            None => groups.push((track.category, vec![track])),
        }
    }
    let group = |(category, tracks): (Category, Vec<&TrackCard>)| {
        html! {
            <section key={texts::category(category)} class="category">
                <h2>{ texts::category(category) }</h2>
                { for tracks.into_iter().map(|track| html! {
                    <TrackRow key={track.slug.clone()} track={track.clone()} />
                }) }
            </section>
        }
    };
    html! { <>{ for groups.into_iter().map(group) }</> }
}

#[derive(Properties, PartialEq)]
struct TrackRowProps {
    track: TrackCard,
}

#[component]
fn TrackRow(props: &TrackRowProps) -> Html {
    use_storage_revision();
    let track = &props.track;
    let progress: Vec<TaskProgress> = track.tasks.iter().map(|task| progress_of(track, task)).collect();
    let solved = progress.iter().filter(|progress| progress.is_solved()).count();
    html! {
        <article class="track" data-track={track.slug.clone()}>
            <header class="track-head">
                <h3><Link<Route> to={Route::track(&track.slug)}>{ track.title.clone() }</Link<Route>></h3>
                <p class="track-progress numeric">{ texts::progress(solved, track.tasks.len()) }</p>
                <p class="track-blurb">{ track.summary.clone() }</p>
            </header>
            <ol class="tasks">
                { for track.tasks.iter().zip(progress).enumerate().map(|(index, (task, progress))| html! {
                    <TaskRow key={task.slug.clone()} number={index + 1} track={track.slug.clone()} task={task.clone()}
                        {progress} />
                }) }
            </ol>
        </article>
    }
}

#[derive(Properties, PartialEq)]
pub struct TaskRowProps {
    /// The position in the track, from 1.
    pub number: usize,
    /// The slug of the track.
    pub track: String,
    pub task: TaskCard,
    pub progress: TaskProgress,
}

#[component]
pub fn TaskRow(props: &TaskRowProps) -> Html {
    let TaskRowProps { number, track, task, progress } = props;
    let (class, label, icon) = match (progress.is_solved(), progress.tried) {
        (true, _) => ("state is-solved", texts::solved_with(progress.seeds), Some(IconKind::Pass)),
        (false, true) => ("state is-tried", texts::STARTED.to_owned(), None),
        (false, false) => ("state", texts::NOT_STARTED.to_owned(), None),
    };
    html! {
        <li class="task" data-task={format!("{track}/{}", task.slug)} data-solved={progress.is_solved().to_string()}>
            <Link<Route> to={Route::task(track, &task.slug)} classes="task-link">
                <span class="task-number numeric">{ *number }</span>
                <span class="task-title">{ task.title.clone() }</span>
                <span class="task-meta">
                    <Level level={task.level} />
                    <span class="numeric">{ texts::minutes(task.minutes) }</span>
                </span>
                <span {class}>{ for icon.map(|icon| html! { <Icon {icon} /> }) }<span>{ label }</span></span>
            </Link<Route>>
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct LevelProps {
    level: u8,
}

/// Shows the difficulty as one to three bars, with a label for screen readers.
#[component]
fn Level(props: &LevelProps) -> Html {
    let mark = |step: u8| {
        let class = if step <= props.level { "level-mark is-filled" } else { "level-mark" };
        let (x, height) = (step * 8 - 7, step * 3);
        html! {
            <rect key={step} {class} x={x.to_string()} y={(12 - height).to_string()} width="5"
                height={height.to_string()} rx="1" />
        }
    };
    html! {
        <svg class="level" viewBox="0 0 24 13" role="img" aria-label={texts::level(props.level)}>
            { for (1..=3).map(mark) }
        </svg>
    }
}
