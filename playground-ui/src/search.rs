//! The one search of the site, over the course, the demos, the glossary and the manual. It loads when a visitor first types.

use crate::strings::linearizable;
use crate::strings::session::sandbox;
use tracks::manual::Manual;
use tracks::search::{
    EntryKind, FailureIndex, MessageHit, Ranking, SearchEntry, SearchIndex, WordCorrection,
};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

// `www/browser/search.js` has these functions.
#[wasm_bindgen(js_namespace = netsplitSearch)]
extern "C" {
    /// `www/search` describes the function that the promise gives.
    #[wasm_bindgen(js_name = loadRanker)]
    fn load_ranker(entries: &str) -> js_sys::Promise;

    /// Filters a list that is already on the page. Returns whether every word of the query begins a word of the text.
    #[wasm_bindgen(js_name = hasKeywords)]
    pub fn has_keywords(text: &str, query: &str) -> bool;

    /// Returns how many words of the query begin a word of the text.
    #[wasm_bindgen(js_name = countKeywords)]
    pub fn count_keywords(text: &str, query: &str) -> usize;
}

#[derive(PartialEq)]
pub struct SiteSearch {
    entries: Vec<SearchEntry>,
    messages: FailureIndex,
    ranker: js_sys::Function,
}

pub struct SearchHit<'a> {
    pub entry: &'a SearchEntry,
    /// The text of a task that matches a pasted message.
    pub message: Option<MessageHit>,
}

#[derive(Default)]
pub struct SearchResults<'a> {
    pub hits: Vec<SearchHit<'a>>,
    /// No hit has all words of the query.
    pub are_only_near: bool,
    pub corrections: Vec<WordCorrection>,
}

impl SiteSearch {
    /// Fails with the browser's reason if the ranker's script doesn't arrive.
    pub async fn new(index: SearchIndex, manual: &Manual) -> Result<Self, String> {
        let SearchIndex { mut entries, messages } = index;
        entries.extend(manual.search_entries());
        entries.push(page_entry("linearizable", linearizable::TITLE, linearizable::LEAD));
        entries.push(page_entry("sandbox", sandbox::TITLE, sandbox::SUMMARY));
        let json = serde_json::to_string(&entries).expect("an entry has only texts");
        let ranker = JsFuture::from(load_ranker(&json)).await;
        let reason = |error: JsValue| String::from(error.unchecked_into::<js_sys::Error>().message());
        let ranker = ranker.map_err(reason)?;
        Ok(Self { entries, messages, ranker: ranker.unchecked_into() })
    }

    /// Entries of the `preferred` kind rank somewhat higher.
    pub fn find(&self, query: &str, preferred: EntryKind) -> SearchResults<'_> {
        let ranking = self.rank(query, preferred);
        let of_message = if ranking.is_name { Vec::new() } else { self.messages.search(query) };
        let are_only_near = of_message.is_empty() && !ranking.has_all_words;
        let corrections = if of_message.is_empty() { ranking.corrections } else { Vec::new() };
        let is_new = |position: &usize| of_message.iter().all(|hit| hit.task != *position);
        let by_words: Vec<usize> = ranking.positions.into_iter().filter(is_new).collect();
        let of_message = of_message
            .into_iter()
            .map(|hit| SearchHit { entry: &self.entries[hit.task], message: Some(hit) });
        let by_words =
            by_words.into_iter().map(|position| SearchHit { entry: &self.entries[position], message: None });
        SearchResults { hits: of_message.chain(by_words).collect(), are_only_near, corrections }
    }

    fn rank(&self, query: &str, preferred: EntryKind) -> Ranking {
        let json = self.ranker.call2(&JsValue::NULL, &query.into(), &format!("{preferred:?}").into());
        let json = json.ok().and_then(|json| json.as_string()).expect("the ranker takes any text");
        serde_json::from_str(&json).expect("the ranker is from the same build")
    }
}

fn page_entry(address: &str, title: &str, detail: &str) -> SearchEntry {
    let address = address.to_owned();
    let title = title.to_owned();
    let detail = detail.to_owned();
    SearchEntry { kind: EntryKind::Page, address, title, detail, ..SearchEntry::default() }
}
