//! Tests the store with several tabs that are interrupted at every access to the storage.

mod browser;
mod learner;

use super::{DraftVersions, HuntRecord, LessonPlace, OpenProgram, Passes, TaskProgress};
pub use browser::ModelBrowser;
use learner::{ConfirmedWork, GivenUpTexts, ModelLearner, STARTER, TASK};
use std::sync::Arc;

const ACTIONS_PER_TAB: usize = 8;
/// This tab only looks. The others work.
const IDLE_TAB: usize = 0;

const FORMAT_8: [(&str, &str); 4] = [
    ("netsplit:1:draft:01-messages/echo", r#"{"text":"old draft;"}"#),
    ("netsplit:1:versions:01-messages/echo", r#"["old version;","older version;"]"#),
    ("netsplit:1:progress:01-messages/echo?stage=2", r#"{"seeds":0,"tried":true}"#),
    ("netsplit:1:parts:01-messages/echo", r#"{"open":1,"answers":{"0":{"chosen":2}}}"#),
];

struct ModelVisit {
    browser: Arc<ModelBrowser>,
    saved: Vec<ConfirmedWork>,
    given_up: GivenUpTexts,
}

/// Lets two or three tabs work beside the idle one. With an odd seed, they start from work in format 8.
fn visit(seed: u64) -> ModelVisit {
    let has_old_work = seed % 2 == 1;
    let browser = ModelBrowser::new(seed, if has_old_work { &FORMAT_8 } else { &[] });
    let tabs = browser.open(if seed.is_multiple_of(3) { 4 } else { 3 }, |tab| {
        let mut learner = ModelLearner::new(tab);
        for _ in 0..ACTIONS_PER_TAB {
            if tab.index == IDLE_TAB { learner.look() } else { learner.act() }
        }
        (learner.saved, learner.given_up)
    });
    let mut visit = ModelVisit { browser, saved: Vec::new(), given_up: GivenUpTexts::default() };
    if has_old_work {
        visit.saved.extend([ConfirmedWork::Text("old draft;".to_owned()), ConfirmedWork::Answer(0)]);
        visit
            .saved
            .extend(["old version;", "older version;"].map(|text| ConfirmedWork::Version(text.to_owned())));
    }
    for (saved, given_up) in tabs {
        visit.saved.extend(saved);
        visit.given_up.edited.extend(given_up.edited);
        visit.given_up.used.extend(given_up.used);
        visit.given_up.deleted.extend(given_up.deleted);
    }
    visit
}

impl ModelVisit {
    /// Returns the saved work that a new tab doesn't find.
    fn lost(&self) -> Vec<ConfirmedWork> {
        let mut tabs = self.browser.open(1, |_| {
            let versions = DraftVersions::load(TASK);
            self.saved.iter().filter(|work| !self.is_found(work, &versions)).cloned().collect()
        });
        tabs.remove(0)
    }

    fn is_found(&self, work: &ConfirmedWork, versions: &DraftVersions) -> bool {
        match work {
            ConfirmedWork::Version(text) if !self.given_up.used.contains(text) => {
                self.is_kept(text, versions)
            }
            ConfirmedWork::Text(text) | ConfirmedWork::Version(text) => self.lives_on(text, versions),
            ConfirmedWork::Answer(part) => LessonPlace::load(TASK).answers.contains_key(part),
            ConfirmedWork::Tick(stage) => TaskProgress::load(stage).is_some_and(TaskProgress::is_solved),
            ConfirmedWork::Pass => !Passes::load(TASK).is_empty(),
            ConfirmedWork::Find(seed) => HuntRecord::load(TASK).finds.iter().any(|(_, found)| found == seed),
        }
    }

    fn is_kept(&self, text: &str, versions: &DraftVersions) -> bool {
        text == STARTER || versions.contains(text) || self.given_up.deleted.contains(text)
    }

    /// Returns whether the text is kept, or one that edits have made of it.
    fn lives_on(&self, text: &str, versions: &DraftVersions) -> bool {
        let mut edits = self.given_up.edited.iter();
        self.is_kept(text, versions)
            || edits.any(|(before, after)| before == text && self.lives_on(after, versions))
    }
}

#[test]
fn no_order_of_tabs_loses_a_text_an_answer_or_a_tick() {
    for seed in 0..testing::cases(4_000) {
        assert_eq!(visit(seed).lost(), [], "seed {seed}");
    }
}

#[test]
fn a_tab_that_only_looks_never_writes() {
    for seed in 0..testing::cases(1_000) {
        assert_eq!(visit(seed).browser.writes_of(IDLE_TAB), 0, "seed {seed}");
    }
}

/// The number of one of two editors, its new text, and whether that is a replacement.
type EditorChange<'a> = (usize, &'a str, bool);

/// Returns the versions, the current one first.
fn versions_after(changes: &[EditorChange<'_>]) -> Vec<String> {
    let mut tabs = ModelBrowser::reliable().open(1, |_| {
        let mut editors = [0, 1].map(|_| OpenProgram::new(TASK, STARTER, STARTER));
        for &(editor, text, is_replacement) in changes {
            editors[editor].change(text, is_replacement);
        }
        DraftVersions::load(TASK).iter().cloned().collect()
    });
    tabs.remove(0)
}

const TYPED: bool = false;
const REPLACED: bool = true;

#[test]
fn typing_makes_one_version_per_tab() {
    assert_eq!(versions_after(&[(0, "a1", TYPED), (0, "a2", TYPED), (0, "a1", TYPED)]), ["a1"]);
    let turns = [(0, "a1", TYPED), (1, "b1", TYPED), (0, "a2", TYPED), (1, "b2", TYPED)];
    assert_eq!(versions_after(&turns), ["b2", "a2"]);
}

#[test]
fn switching_and_undoing_the_switch_loses_nothing() {
    let switches = [(0, "a", TYPED), (1, "b", TYPED), (1, "a", REPLACED), (1, "b", REPLACED)];
    assert_eq!(versions_after(&switches), ["b", "a"]);
}

#[test]
fn typing_past_a_kept_version_leaves_it() {
    let changes =
        [(0, "ab", TYPED), (0, "x", REPLACED), (0, "a", TYPED), (0, "ab", TYPED), (0, "abc", TYPED)];
    assert_eq!(versions_after(&changes), ["abc", "ab"]);
}

#[test]
fn neither_the_starter_nor_an_empty_program_is_kept() {
    let changes = [(0, "a", TYPED), (0, STARTER, REPLACED), (0, "\n", REPLACED), (0, "b", REPLACED)];
    assert_eq!(versions_after(&changes), ["b", "a"]);
}
