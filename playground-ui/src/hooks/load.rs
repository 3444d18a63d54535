//! Hooks that load course content. Each returns the loading state and a callback that retries.

use super::use_storage_revision;
use crate::content::{self, ContentError};
use crate::fetch;
use crate::search::SiteSearch;
use crate::services::use_services;
use crate::state::CourseProgress;
use crate::store::{HuntRecord, TaskProgress};
use grading::GradedTask;
use serde::de::DeserializeOwned;
use std::cell::RefCell;
use std::future::Future;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Waker};
use tracks::Track;
use tracks::demo::{Demo, DemoCard};
use worker_api::FinishedRun;
use yew::prelude::*;

#[derive(Debug, PartialEq)]
pub enum FetchState<T> {
    Loading,
    Ready(Rc<T>),
    NotFound,
    Failed(String),
}

impl<T> FetchState<T> {
    pub fn ready(&self) -> Option<Rc<T>> {
        if let Self::Ready(content) = self { Some(Rc::clone(content)) } else { None }
    }
}

impl<T> From<Result<Rc<T>, ContentError>> for FetchState<T> {
    fn from(result: Result<Rc<T>, ContentError>) -> Self {
        match result {
            Ok(content) => Self::Ready(content),
            Err(ContentError::NotFound) => Self::NotFound,
            Err(ContentError::FetchFailed(reason)) => Self::Failed(reason),
        }
    }
}

impl<T> Clone for FetchState<T> {
    fn clone(&self) -> Self {
        match self {
            Self::Loading => Self::Loading,
            Self::Ready(content) => Self::Ready(Rc::clone(content)),
            Self::NotFound => Self::NotFound,
            Self::Failed(reason) => Self::Failed(reason.clone()),
        }
    }
}

pub struct Fetched<T> {
    pub state: FetchState<T>,
    pub retry: Callback<()>,
}

#[hook]
pub fn use_load<T, F, Fut>(key: String, fetch: F) -> Fetched<T>
where
    T: PartialEq + 'static,
    F: Fn(String) -> Fut + 'static,
    Fut: Future<Output = Result<Rc<T>, ContentError>> + 'static,
{
    let attempt = use_state(|| 0_u32);
    let update = use_force_update();
    let state = use_memo((key, *attempt), |(key, _)| {
        let state = Rc::new(RefCell::new(FetchState::Loading));
        let future = fetch(key.clone());
        let result = Rc::clone(&state);
        let load = async move {
            result.replace(future.await.into());
        };
        finish_now_or_later(Box::pin(load), Callback::from(move |()| update.force_update()));
        state
    });
    let current = state.borrow().clone();
    Fetched { state: current, retry: Callback::from(move |()| attempt.set(*attempt + 1)) }
}

/// Content that has arrived already is part of the first render.
pub fn finish_now_or_later(mut load: Pin<Box<dyn Future<Output = ()>>>, on_late: Callback<()>) {
    if load.as_mut().poll(&mut Context::from_waker(Waker::noop())).is_pending() {
        wasm_bindgen_futures::spawn_local(async move {
            load.await;
            on_late.emit(());
        });
    }
}

/// The progress follows other tabs and imported backups.
#[hook]
pub fn use_course_progress() -> Fetched<CourseProgress> {
    let content = use_services().content;
    let Fetched { state: course, retry } = use_load(String::new(), move |_| {
        let content = content.clone();
        async move { content.course().await }
    });
    let revision = use_storage_revision();
    let progress = use_memo((course, revision), |(course, _)| match course.clone() {
        FetchState::Ready(course) => {
            FetchState::Ready(Rc::new(CourseProgress::new(course, TaskProgress::load, HuntRecord::load)))
        }
        FetchState::Failed(reason) => FetchState::Failed(reason),
        FetchState::NotFound => FetchState::NotFound,
        FetchState::Loading => FetchState::Loading,
    });
    Fetched { state: (*progress).clone(), retry }
}

#[hook]
pub fn use_search() -> Fetched<SiteSearch> {
    let content = use_services().content;
    use_load(String::new(), move |_| {
        let content = content.clone();
        async move { content.search().await }
    })
}

#[hook]
pub fn use_track(slug: &str) -> Fetched<Track> {
    let content = use_services().content;
    use_load(slug.to_owned(), move |slug| {
        let content = content.clone();
        async move { content.track(&slug).await }
    })
}

#[hook]
pub fn use_demo(slug: &str) -> Fetched<Demo> {
    let recording = use_services().recording;
    use_load(slug.to_owned(), move |slug| {
        let recorded = recording.as_ref().map(|recording| &recording.demo);
        let recorded = recorded.filter(|demo| demo.card.slug == slug).cloned().map(Rc::new);
        async move { if let Some(demo) = recorded { Ok(demo) } else { content::demo(slug).await } }
    })
}

#[hook]
pub fn use_demo_list() -> Fetched<Vec<DemoCard>> {
    use_load(String::new(), |_| content::demo_list())
}

#[hook]
pub fn use_pack<T: DeserializeOwned + PartialEq + 'static>(name: &str) -> Fetched<T> {
    use_load(name.to_owned(), |name| async move { content::fetch_pack(&name).await.map(Rc::new) })
}

/// The result is `NotFound` if the course lacks one of the tasks or stages.
#[hook]
pub fn use_graded_tasks(ids: Vec<String>) -> Fetched<Vec<GradedTask>> {
    let content = use_services().content;
    use_load(ids.join(" "), move |_| {
        let content = content.clone();
        let ids = ids.clone();
        async move {
            let mut tasks = Vec::new();
            for tracks::StageAddress { task: id, stage } in ids.iter().map(|id| tracks::split_stage(id)) {
                let track = content.track(id.split('/').next().unwrap_or_default()).await?;
                let task = track.tasks.iter().find(|task| task.id == id);
                let graded = task.and_then(|task| GradedTask::new(task, stage).ok());
                tasks.push(graded.ok_or(ContentError::NotFound)?);
            }
            Ok(Rc::new(tasks))
        }
    })
}

/// Only a page that `--open` has written has such a run.
#[hook]
pub fn use_finished_run() -> FetchState<FinishedRun> {
    let fetched = use_load(FinishedRun::FILE.to_owned(), |path| async move {
        let bytes = fetch::bytes(&path).await.or(Err(ContentError::NotFound))?;
        postcard::from_bytes(&bytes)
            .map(Rc::new)
            .map_err(|error| ContentError::FetchFailed(error.to_string()))
    });
    fetched.state
}
