//! Collects the texts of a course for its search index.

use super::messages::{PHRASE_WORDS, words};
use super::{EntryKind, FailureIndex, SearchEntry, SearchField, SearchIndex};
use crate::demo::{Demo, DemoKind};
use crate::glossary::GlossaryTerm;
use crate::{CourseScan, LearningPath, Task, Track};
use std::collections::{BTreeMap, BTreeSet};

/// A word that more lessons have says little about one of them, and would only make the index larger.
const LESSONS_PER_WORD_MAX: usize = 30;

impl SearchIndex {
    #[must_use]
    pub fn new(scan: &CourseScan, demos: &[Demo]) -> Self {
        let mut entries = task_entries(&scan.tracks);
        entries.extend(demos.iter().map(demo_entry));
        entries.extend(
            scan.tracks.iter().filter(|track| crate::is_lesson_track(&track.card.slug)).map(track_entry),
        );
        entries.extend(scan.paths.iter().map(path_entry));
        for entry in &mut entries {
            add_other_names(entry, scan);
        }
        entries.extend(scan.glossary.terms.iter().map(term_entry));
        Self { entries, messages: FailureIndex::new(&scan.tracks) }
    }
}

fn task_entries(tracks: &[Track]) -> Vec<SearchEntry> {
    let tasks = || tracks.iter().flat_map(|track| track.tasks.iter().map(move |task| (track, task)));
    let mut lesson_counts: BTreeMap<String, usize> = BTreeMap::new();
    for word in tasks().flat_map(|(_, task)| lesson_words(task)) {
        *lesson_counts.entry(word).or_default() += 1;
    }
    let entry = |(track, task): (&Track, &Task)| {
        let address = task.id.clone();
        let title = task.card.title.clone();
        let entry =
            SearchEntry { address, title, detail: track.card.title.clone(), ..SearchEntry::default() };
        if let Some(case) = &task.card.case {
            // The other texts of a case would give its cause away.
            return SearchEntry { text: case.summary.clone(), ..entry };
        }
        let rare = lesson_words(task).into_iter().filter(|word| lesson_counts[word] <= LESSONS_PER_WORD_MAX);
        let names = task.functions.iter().chain(task.checks.iter().map(|(name, _)| name));
        let text: Vec<String> = task.idea.iter().chain(names).cloned().chain(rare).collect();
        SearchEntry {
            names: vec![task.card.slug.clone()],
            topics: task.concepts.clone(),
            text: text.join(" "),
            ..entry
        }
    };
    tasks().map(entry).collect()
}

/// Cuts a lesson only at ASCII's spaces and signs, which end a word in every language. Numbers are left out.
fn lesson_words(task: &Task) -> BTreeSet<String> {
    let is_separator = |letter: char| letter.is_ascii() && !letter.is_ascii_alphanumeric() && letter != '_';
    let is_prose = |word: &&str| !word.is_ascii() || word.starts_with(char::is_alphabetic);
    let page = task.lesson_without_recipe() + task.recipe().unwrap_or_default();
    page.split(is_separator).filter(is_prose).map(str::to_ascii_lowercase).collect()
}

fn demo_entry(demo: &Demo) -> SearchEntry {
    SearchEntry {
        kind: match demo.card.kind {
            DemoKind::Puzzle(_) => EntryKind::Puzzle,
            DemoKind::Challenge(_) => EntryKind::Challenge,
            DemoKind::FreePlay => EntryKind::Page,
            DemoKind::Cluster | DemoKind::Run => EntryKind::Demo,
        },
        address: format!("demo/{}", demo.card.slug),
        title: demo.card.title.clone(),
        names: vec![demo.card.slug.clone()],
        topics: demo.task.iter().chain([&demo.card.topic]).cloned().collect(),
        detail: demo.card.summary.clone(),
        text: String::new(),
    }
}

fn track_entry(Track { card, .. }: &Track) -> SearchEntry {
    let address = card.slug.clone();
    let title = card.title.clone();
    let detail = card.summary.clone();
    SearchEntry { kind: EntryKind::Page, address, title, detail, ..SearchEntry::default() }
}

fn path_entry(path: &LearningPath) -> SearchEntry {
    SearchEntry {
        kind: EntryKind::Path,
        address: if path.slug.is_empty() { "course".to_owned() } else { format!("course/{}", path.slug) },
        title: path.title.clone(),
        detail: path.summary.clone(),
        ..SearchEntry::default()
    }
}

fn term_entry(term: &GlossaryTerm) -> SearchEntry {
    SearchEntry {
        kind: EntryKind::Term,
        address: format!("glossary?term={}", term.name.replace([' ', '&', '?', '#', '%'], "+")),
        title: term.name.clone(),
        names: term.also.clone(),
        detail: term.text.clone(),
        ..SearchEntry::default()
    }
}

/// A task or a demo is also found by the terms that it teaches, and by the lectures that use it.
fn add_other_names(entry: &mut SearchEntry, scan: &CourseScan) {
    if entry.kind == EntryKind::Path {
        return;
    }
    for term in scan.glossary.terms.iter().filter(|term| term.see == entry.address) {
        entry.names.extend(term.also.iter().chain([&term.name]).cloned());
    }
    let demo = entry.address.strip_prefix("demo/");
    for unit in scan.syllabi.iter().filter(|syllabus| syllabus.external).flat_map(|syllabus| &syllabus.units)
    {
        if unit.tasks.contains(&entry.address) || unit.demos.iter().any(|slug| Some(slug.as_str()) == demo) {
            entry.text += &format!(" {}", unit.title);
        }
    }
}

impl FailureIndex {
    pub(super) fn new(tracks: &[Track]) -> Self {
        let mut texts: BTreeMap<_, BTreeSet<usize>> = BTreeMap::new();
        let mut templates: BTreeMap<_, BTreeSet<usize>> = BTreeMap::new();
        let tasks = tracks.iter().flat_map(|track| &track.tasks);
        for (position, task) in tasks.clone().enumerate() {
            for text in texts_of(task) {
                texts.entry(text).or_default().insert(position);
            }
            for signature in task.mistakes.iter().flat_map(|mistake| &mistake.signatures) {
                templates.entry(signature.template_digest.clone()).or_default().insert(position);
            }
        }
        let mut texts: Vec<_> =
            texts.into_iter().map(|((field, text), tasks)| (field, text, Vec::from_iter(tasks))).collect();
        texts.sort_by_key(|(field, _, tasks)| (*field, tasks[0]));
        let templates =
            templates.into_iter().map(|(digest, tasks)| (digest, Vec::from_iter(tasks))).collect();
        Self { texts, templates, task_count: tasks.count() }
    }
}

fn texts_of(task: &Task) -> Vec<(SearchField, String)> {
    let mut texts = Vec::new();
    if task.card.case.is_some() {
        return texts;
    }
    texts.extend(task.functions.iter().map(|name| (SearchField::Function, format!("`{name}`"))));
    texts.extend(task.checks.iter().map(|(name, text)| (SearchField::Check, format!("`{name}` {text}"))));
    texts.extend(task.mistakes.iter().map(|mistake| (SearchField::Mistake, mistake.explanation.clone())));
    let sources = task.library.iter().map(|(_, source)| source).chain([&task.scenarios]);
    texts.extend(sources.flat_map(|source| sentences(source)).map(|text| (SearchField::Scenario, text)));
    texts
}

/// Returns the longer string literals of Python source, but no docstrings or comments.
fn sentences(source: &str) -> impl Iterator<Item = String> {
    let lines = source.split("\"\"\"").step_by(2).flat_map(str::lines);
    let code = lines.filter(|line| !line.trim_start().starts_with('#'));
    let literals = code.flat_map(|line| line.split('"').skip(1).step_by(2));
    literals.map(without_placeholders).filter(|text| words(text).count() >= PHRASE_WORDS)
}

fn without_placeholders(literal: &str) -> String {
    let mut text = String::new();
    let mut depth = 0_usize;
    for letter in literal.trim().chars() {
        match (letter, depth) {
            ('{', _) => depth += 1,
            ('}', 1..) => {
                depth -= 1;
                text.extend((depth == 0).then_some('…'));
            }
            (_, 0) => text.push(letter),
            _ => {}
        }
    }
    text
}
