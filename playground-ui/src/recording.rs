//! A demo with the worker's responses for all its steps. A run is deterministic, so a page can play them without a simulator.
//!
//! `recorder` makes a recording when a site or a demo is published, and the demo's file `embeds.html` holds it as text.
//!
//! Architecture Invariant: a recording only saves downloads. The page fetches or computes everything that it lacks.

use crate::fetch;
use crate::prerender::{self, SharedRecording};
use publish::embeds;
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use trace::Digest;
use tracks::Task;
use tracks::demo::Demo;
use worker_api::live::{LiveSlice, PlacedAction, RunStart, SessionRecord, SliceRequest};
use worker_api::{Request, Response};

/// This is the size before compression. A longer demo runs live.
const BYTES_MAX: usize = 4 << 20;

#[derive(Serialize, Deserialize)]
pub struct DemoRecording {
    /// The ID of the site's build. Another build may compute another run.
    build: String,
    pub demo: Demo,
    /// The task whose run the demo shows, which saves the download of a whole track. It stays encoded, because only
    /// the app's part for runs should have the code that reads it.
    task: Option<Vec<u8>>,
    /// The responses that open the run of a task.
    responses: Vec<RecordedResponse>,
    /// The digest of the run's start.
    start: Option<Digest>,
    /// Each slice builds on the one before it.
    slices: Vec<RecordedSlice>,
    /// The highest amount of each chart in the steps and at all positions of the slider, by its title.
    pub chart_tops: Vec<(String, f64)>,
}

impl PartialEq for DemoRecording {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl SharedRecording {
    #[must_use]
    pub fn decode(text: &str) -> Option<Self> {
        Some(Self(Rc::new(DemoRecording::decode(text)?)))
    }
}

#[derive(Serialize, Deserialize)]
struct RecordedResponse {
    request: Digest,
    /// It stays encoded like the task, because the code that reads a response is large.
    response: Vec<u8>,
}

#[derive(Serialize, Deserialize)]
struct RecordedSlice {
    actions: Vec<PlacedAction>,
    slice: LiveSlice,
}

fn bytes_of(data: &impl Serialize) -> Vec<u8> {
    postcard::to_allocvec(data).expect("requests and responses are plain data")
}

fn digest_of(data: &impl Serialize) -> Digest {
    Digest::of_bytes(&bytes_of(data))
}

impl DemoRecording {
    /// Returns the recording that an embed has loaded together with the app.
    pub fn of_embed() -> Option<Rc<Self>> {
        let shared = prerender::recording().map(|shared| shared.0.downcast().expect("`decode` has made it"));
        shared.or_else(|| Self::in_file(&fetch::preloaded_text(embeds::FILE)?))
    }

    /// Fetches the recording of one of the site's demos, if the site has such files and can be reached.
    pub async fn fetch(slug: &str) -> Option<Rc<Self>> {
        crate::browser::site_mark(embeds::RECORDED_MARK)?;
        Self::in_file(&fetch::second_file(slug).await?)
    }

    fn in_file(html: &str) -> Option<Rc<Self>> {
        let recording = Self::decode(embeds::recording_in(html)?)?;
        (recording.build == fetch::build_id()).then(|| Rc::new(recording))
    }

    /// The text has a checksum. The reader needn't hear of any damage, because the demo then runs live.
    fn decode(text: &str) -> Option<Self> {
        let bytes = links::decode_bytes_up_to(text, BYTES_MAX).ok()?;
        postcard::from_bytes(&bytes).ok()
    }

    pub fn task(&self) -> Option<Task> {
        postcard::from_bytes(self.task.as_ref()?).ok()
    }

    pub fn response(&self, request: &Request) -> Option<Response> {
        let digest = digest_of(request);
        let found = self.responses.iter().find(|recorded| recorded.request == digest)?;
        postcard::from_bytes(&found.response).ok()
    }

    pub fn has_run(&self, start: &RunStart) -> bool {
        self.start == Some(digest_of(start))
    }

    /// Counts the slices that lead to the requested part of the run, or else as far as its actions were recorded.
    pub fn slices_needed(&self, request: &SliceRequest) -> Option<usize> {
        let has_actions = |recorded: &RecordedSlice| recorded.actions == request.record.actions;
        let is_enough =
            |recorded: &RecordedSlice| has_actions(recorded) && recorded.slice.known_until >= request.until;
        let last =
            self.slices.iter().position(is_enough).or_else(|| self.slices.iter().rposition(has_actions))?;
        Some(last + 1)
    }

    pub fn slice(&self, index: usize) -> &LiveSlice {
        &self.slices[index].slice
    }
}

impl DemoRecording {
    pub fn new(demo: Demo, build: &str) -> Self {
        let build = build.to_owned();
        Self {
            build,
            demo,
            task: None,
            responses: Vec::new(),
            start: None,
            slices: Vec::new(),
            chart_tops: Vec::new(),
        }
    }

    pub fn add_task(&mut self, task: &Task) {
        self.task = Some(bytes_of(task));
    }

    pub fn add_response(&mut self, request: &Request, response: &Response) {
        self.responses.push(RecordedResponse { request: digest_of(request), response: bytes_of(response) });
    }

    pub fn add_slice(&mut self, record: &SessionRecord, slice: LiveSlice) {
        let start = digest_of(&record.start);
        assert_eq!(*self.start.get_or_insert(start), start, "all slices belong to one session");
        self.slices.push(RecordedSlice { actions: record.actions.clone(), slice });
    }

    pub const fn slice_count(&self) -> usize {
        self.slices.len()
    }

    /// Keeps only the first `count` slices.
    pub fn truncate(&mut self, count: usize) {
        self.slices.truncate(count);
    }

    /// Returns `None` if the recording is too long. The text needs no escaping in HTML.
    pub fn encode(&self) -> Option<String> {
        let bytes = bytes_of(self);
        (bytes.len() < BYTES_MAX).then(|| links::encode_bytes(&bytes))
    }
}
