//! Fetches the course index and one pack per track, and caches them until the page is reloaded.
//! The demos share a few small packs.
//!
//! The home page needs only the index, `course.pack`, with one title per task. A track's pack arrives with its first
//! page, and holds shared code once (`tracks::TrackPack`). The course's first task also has a small pack of its own.
//! The search arrives when the learner types.

use crate::browser::is_single_file;
use crate::fetch::{self, Freshness};
use crate::host::PageHost;
use crate::search::SiteSearch;
use crate::store;
use crate::strings::posts::{POSTS, SitePost};
use serde::de::DeserializeOwned;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use tracks::demo::{DEMO_INDEX_NAME, Demo, DemoCard, DemoPack, demo_pack_name};
use tracks::manual::MANUAL_NAME;
use tracks::search::SEARCH_INDEX_NAME;
use tracks::{Course, PACKS_FOLDER, Roads, Task, Track, TrackPack};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ContentError {
    NotFound,
    /// The download or the decoding failed, for this reason.
    FetchFailed(String),
}

/// Returns the posts of a site with these demos. Posts embed our own demos, and a single file has no other pages.
pub fn site_posts(demos: &[DemoCard]) -> &'static [SitePost] {
    let has_our_demos = demos.iter().any(|demo| !demo.is_third_party);
    if has_our_demos && !is_single_file() { &POSTS } else { &[] }
}

/// Returns the path of one of the site's screenshots. A single file has none.
pub fn screenshot(name: &str, theme: &str) -> Option<String> {
    (!is_single_file()).then(|| format!("pictures/{name}-{theme}.png"))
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
    roads: Option<Rc<Roads>>,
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

    /// Returns the labels and pictures of the page Course.
    pub async fn roads(&self) -> Result<Rc<Roads>, ContentError> {
        let cached = self.cache.borrow().roads.clone();
        let roads = match cached {
            Some(roads) => roads,
            None => Rc::new(fetch_pack(tracks::ROADS_NAME).await?),
        };
        Ok(Rc::clone(self.cache.borrow_mut().roads.insert(roads)))
    }

    pub async fn task(&self, id: &str) -> Result<Rc<Task>, ContentError> {
        let known = self.course().await?.task_ids();
        // A player keeps the tracks of its earlier posts under their old numbers.
        let id = tracks::renumbered(id, &known).filter(|_| PageHost::current().has_site).unwrap_or(id);
        let (track, _) = id.split_once('/').expect("the ID of a task names its track");
        let track = self.track(track).await?;
        track.tasks.iter().find(|task| task.id == id).cloned().map(Rc::new).ok_or(ContentError::NotFound)
    }

    /// Returns a track with all its tasks. It checks the index first, so that a mistyped URL isn't reported
    /// as a network error.
    pub async fn track(&self, slug: &str) -> Result<Rc<Track>, ContentError> {
        let is_listed = self.course().await?.tracks.iter().any(|track| track.slug == slug);
        // A player also has the tracks of its earlier posts, which may be from another course than its index.
        if !is_listed && PageHost::current().has_site {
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
        if is_first && !has_track && !is_single_file() && !has_hunt() {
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
