//! Fetches the course index and one pack per track, and caches them until the page is reloaded.
//! The demos share a few small packs.
//!
//! The home page needs only the index, `course.pack`, with one title per task. A track's pack arrives with its first
//! page, and holds shared code once (`tracks::TrackPack`). The course's first task also has a small pack of its own.
//! The search arrives when the learner types.

use crate::fetch::{self, Freshness};
use crate::search::SiteSearch;
use crate::store;
use serde::de::DeserializeOwned;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use tracks::demo::{DEMO_INDEX_NAME, Demo, DemoCard, DemoPack, demo_pack_name};
use tracks::manual::MANUAL_NAME;
use tracks::search::SEARCH_INDEX_NAME;
use tracks::{Course, PACKS_FOLDER, Track, TrackPack};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ContentError {
    NotFound,
    /// The download or the decoding failed, for this reason.
    FetchFailed(String),
}

/// Clones share the same cache.
#[derive(Clone, Default)]
pub struct CourseLoader {
    cache: Rc<RefCell<CourseCache>>,
}

#[derive(Default)]
struct CourseCache {
    course: Option<Rc<Course>>,
    search: Option<Rc<SiteSearch>>,
    /// The keys are the names of the packs.
    tracks: BTreeMap<String, Rc<Track>>,
}

impl PartialEq for CourseLoader {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.cache, &other.cache)
    }
}

impl CourseLoader {
    /// Returns the index of the course.
    pub async fn course(&self) -> Result<Rc<Course>, ContentError> {
        let cached = self.cache.borrow().course.clone();
        if let Some(course) = cached {
            return Ok(course);
        }
        let course: Rc<Course> = Rc::new(fetch_pack(tracks::INDEX_NAME).await?);
        store::moves::follow_course(&course);
        self.cache.borrow_mut().course = Some(Rc::clone(&course));
        Ok(course)
    }

    pub async fn search(&self) -> Result<Rc<SiteSearch>, ContentError> {
        let cached = self.cache.borrow().search.clone();
        let search = match cached {
            Some(search) => search,
            None => Rc::new(fetch_search().await?),
        };
        Ok(Rc::clone(self.cache.borrow_mut().search.insert(search)))
    }

    /// Returns a track with all its tasks. It checks the index first, so that a mistyped URL isn't reported
    /// as a network error.
    pub async fn track(&self, slug: &str) -> Result<Rc<Track>, ContentError> {
        let is_listed = self.course().await?.tracks.iter().any(|track| track.slug == slug);
        // A player also has the tracks of its earlier posts, which may be from another course than its index.
        if !is_listed && crate::host::PageHost::current().has_site {
            return Err(ContentError::NotFound);
        }
        self.track_in(tracks::pack_name(slug)).await
    }

    /// Returns a track that has at least this task, if the course has it.
    pub async fn track_with(&self, slug: &str, task: &str) -> Result<Rc<Track>, ContentError> {
        let course = self.course().await?;
        let is_first = course.first_task() == Some(format!("{slug}/{task}"));
        // A task's page resumes the hunts of its whole track.
        let has_hunt = || course.task_ids().iter().any(|id| store::UnfinishedHunt::load(id).is_some());
        let has_track = self.cache.borrow().tracks.contains_key(&tracks::pack_name(slug));
        if is_first && !has_track && !crate::browser::is_single_file() && !has_hunt() {
            return self.track_in(tracks::FIRST_TASK_NAME.to_owned()).await;
        }
        self.track(slug).await
    }

    async fn track_in(&self, name: String) -> Result<Rc<Track>, ContentError> {
        let cached = self.cache.borrow().tracks.get(&name).cloned();
        if let Some(track) = cached {
            return Ok(track);
        }
        let pack: TrackPack = match fetch_pack(&name).await {
            // A later build can lack the track. The page for unknown addresses then asks for a reload.
            Err(_) if fetch::freshness().await == Freshness::Outdated => return Err(ContentError::NotFound),
            result => result?,
        };
        let track = pack.into_track().inspect_err(|_| fetch::report_failure());
        let track = Rc::new(track.map_err(|error| ContentError::FetchFailed(error.to_string()))?);
        self.cache.borrow_mut().tracks.insert(name, Rc::clone(&track));
        Ok(track)
    }
}

pub async fn demo_list() -> Result<Rc<Vec<DemoCard>>, ContentError> {
    fetch_pack(DEMO_INDEX_NAME).await.map(Rc::new)
}

/// The list is fetched only after a failure, to tell a mistyped URL from a network error.
pub async fn demo(slug: String) -> Result<Rc<Demo>, ContentError> {
    let pack = fetch_pack::<DemoPack>(&demo_pack_name(&slug)).await;
    if pack.is_err() && demo_list().await?.iter().all(|card| card.slug != slug) {
        return Err(ContentError::NotFound);
    }
    pack?.into_iter().find(|demo| demo.card.slug == slug).map(Rc::new).ok_or(ContentError::NotFound)
}

async fn fetch_search() -> Result<SiteSearch, ContentError> {
    let index = fetch_pack(SEARCH_INDEX_NAME).await?;
    let manual = fetch_pack(MANUAL_NAME).await?;
    SiteSearch::new(index, &manual).await.map_err(ContentError::FetchFailed)
}

pub async fn fetch_pack<T: DeserializeOwned>(name: &str) -> Result<T, ContentError> {
    let bytes = fetch::bytes(&format!("{PACKS_FOLDER}/{name}")).await;
    let pack = bytes.and_then(|bytes| tracks::decode(&bytes).map_err(|error| error.to_string()));
    if pack.is_err() {
        fetch::avoid_cache();
        fetch::report_failure();
    }
    pack.map_err(ContentError::FetchFailed)
}
