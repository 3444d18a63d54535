//! Finds the rules of `looks` that never apply, their placeholders that never have a value, and labels with two colours.
//!
//! Architecture Invariant: these are warnings, and each says only what was observed. A rule can be meant for a run that `verify`
//! doesn't play, and the files of earlier releases must stay valid.

pub mod demos;
pub mod tasks;

use std::collections::{BTreeMap, BTreeSet};
use trace::{CurrentViews, Event, Look, LookRule, Looks, OldSpelling, Value, ViewSnapshot, fill_all};
use tracks::{AuthorError, CourseSource, LintRule, lines_of_field};

/// A warning about the value at a path of a TOML file, such as `looks.nodes.0`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FieldWarning {
    pub field: String,
    pub message: String,
    pub fix: String,
}

/// What the rules of one file have met so far.
pub(super) struct LooksUse<'a> {
    nodes: Vec<RuleUse<'a>>,
    messages: Vec<RuleUse<'a>>,
    /// The first two nodes that had the same label in different colours.
    clash: Option<[ColoredLabel; 2]>,
}

#[derive(Clone)]
struct ColoredLabel {
    rule_index: usize,
    look: Look,
}

struct RuleUse<'a> {
    rule: &'a LookRule,
    progress: RuleProgress,
    /// These placeholders have had no value whenever the tests held.
    unfilled: BTreeSet<&'a str>,
    /// The tests that have matched a text without quotes, by their fix.
    unquoted: BTreeMap<String, OldSpelling>,
}

/// How near a rule has come to applying.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum RuleProgress {
    Unmatched,
    TestsHeld,
    AfterEarlierRule,
    Applied,
}

impl<'a> LooksUse<'a> {
    pub fn new(looks: &'a Looks) -> Self {
        let uses = |rules: &'a [LookRule]| rules.iter().map(RuleUse::new).collect();
        Self { nodes: uses(&looks.nodes), messages: uses(&looks.messages), clash: None }
    }

    pub fn needs_views(&self) -> bool {
        !self.nodes.iter().all(RuleUse::has_applied)
    }

    pub fn is_complete(&self) -> bool {
        self.nodes.iter().chain(&self.messages).all(RuleUse::has_applied)
    }

    pub fn note_messages(&mut self, events: &[Event]) {
        if !self.messages.is_empty() {
            picture::rule_subjects(events).for_each(|fields| note(&mut self.messages, &fields));
        }
    }

    pub fn note_views(&mut self, changes: &[ViewSnapshot]) {
        let mut views = CurrentViews::default();
        let mut labels = BTreeMap::new();
        for change in changes {
            views.apply(change);
            labels.remove(&change.process);
            let Some(view) = views.get(change.process) else { continue };
            note(&mut self.nodes, view);
            let Some(label) = self.colored_label(view) else { continue };
            let clashes = |other: &&ColoredLabel| {
                other.look.label == label.look.label && other.look.color != label.look.color
            };
            if let Some(other) = labels.values().find(clashes) {
                self.clash.get_or_insert_with(|| [other.clone(), label.clone()]);
            }
            labels.insert(change.process, label);
        }
    }

    fn colored_label(&self, view: &Value) -> Option<ColoredLabel> {
        let apply = |(rule_index, rule_use): (usize, &RuleUse<'_>)| {
            Some(ColoredLabel { rule_index, look: rule_use.rule.apply(view)? })
        };
        let first =
            self.nodes.iter().enumerate().filter(|(_, other)| other.rule.gives_look()).find_map(apply);
        first.filter(|first| !first.look.label.is_empty() && !first.look.color.is_empty())
    }

    fn clash_warning(&self) -> Option<FieldWarning> {
        let [one, other] = self.clash.as_ref()?;
        Some(FieldWarning {
            field: format!("looks.nodes.{}", other.rule_index),
            message: format!(
                "two nodes said {:?} at the same time, one in the colour of {:?} and one in that of {:?}",
                one.look.label, one.look.color, other.look.color
            ),
            fix: "let the label say what the colour stands for, because readers take it for that".to_owned(),
        })
    }

    /// `runs` names what was played, as in "the runs of the solution".
    pub fn warnings(&self, runs: &str) -> Vec<FieldWarning> {
        let mut warnings = Vec::from_iter(self.clash_warning());
        for (subject, uses) in [("node", &self.nodes), ("message", &self.messages)] {
            for (index, rule) in uses.iter().enumerate() {
                let field = format!("looks.{subject}s.{index}");
                let warn = |message, fix| FieldWarning { field: field.clone(), message, fix };
                warnings.extend(rule.unquoted.values().map(|old| warn(old.message(), old.fix())));
                warnings.extend(rule.obstacle(subject).map(|obstacle| {
                    let message = format!(
                        "rule {} for {subject}s never applied in {runs}, because {obstacle}",
                        index + 1
                    );
                    warn(message, "correct or remove it, unless it is meant for other runs".to_owned())
                }));
            }
        }
        warnings
    }
}

fn note(uses: &mut [RuleUse<'_>], fields: &Value) {
    let mut taken = [false; 3];
    for rule_use in uses.iter_mut().filter(|rule_use| rule_use.rule.when.hold_for(fields)) {
        let aspects = rule_use.rule.aspects();
        let is_taken = aspects.iter().zip(taken).all(|(gives, is_taken)| is_taken || !gives);
        let progress = match rule_use.rule.apply(fields) {
            None => RuleProgress::TestsHeld,
            Some(_) if is_taken => RuleProgress::AfterEarlierRule,
            Some(_) => RuleProgress::Applied,
        };
        if progress == RuleProgress::Applied {
            taken = std::array::from_fn(|aspect| taken[aspect] || aspects[aspect]);
        }
        rule_use.progress = rule_use.progress.max(progress);
        rule_use.unfilled.retain(|path| fill_all(&format!("{{{path}}}"), fields).is_none());
        rule_use.unquoted.extend(rule_use.rule.when.unquoted_texts(fields).map(|old| (old.fix(), old)));
    }
}

impl<'a> RuleUse<'a> {
    fn new(rule: &'a LookRule) -> Self {
        let unfilled = rule.placeholders().collect();
        Self { rule, progress: RuleProgress::Unmatched, unfilled, unquoted: BTreeMap::new() }
    }

    fn has_applied(&self) -> bool {
        self.progress == RuleProgress::Applied
    }

    /// Says why the rule hasn't applied.
    fn obstacle(&self, subject: &str) -> Option<String> {
        let when = self.rule.when.text();
        Some(match self.progress {
            RuleProgress::Applied => return None,
            RuleProgress::Unmatched if when.is_empty() => format!("no {subject} was drawn with any field"),
            RuleProgress::Unmatched => format!("no {subject} passed `{when}`"),
            RuleProgress::TestsHeld if self.unfilled.is_empty() => {
                "its placeholders never had their values together".to_owned()
            }
            RuleProgress::TestsHeld => {
                let paths = Vec::from_iter(self.unfilled.iter().map(|path| format!("{{{path}}}")));
                format!("{} never had a value", trace::join_with_and(&paths))
            }
            RuleProgress::AfterEarlierRule => "an earlier rule always applied first".to_owned(),
        })
    }
}

/// Gives each warning its line. A field that the file lacks is a default, or comes from another file, so it gets no warning.
pub(super) fn in_file(path: &str, text: &str, warnings: Vec<FieldWarning>) -> Vec<AuthorError> {
    let locate = |FieldWarning { field, message, fix }| {
        let line = *lines_of_field(text, &field)?.start();
        Some(AuthorError::new(LintRule::ShownText, path, message, fix).at_line(line))
    };
    warnings.into_iter().filter_map(locate).collect()
}

/// Does the same for the file with this path in the course, which must have been read without errors.
pub(super) fn in_course(
    source: &CourseSource,
    path: &str,
    warnings: Vec<FieldWarning>,
) -> Result<Vec<AuthorError>, String> {
    if warnings.is_empty() {
        return Ok(Vec::new());
    }
    let bytes = source.files.read(path).map_err(|error| format!("Can't read {path} again: {error}"))?;
    let text = tracks::read_text_file(&bytes)
        .map_err(|error| format!("Can't read {path} again: {}", error.message))?;
    Ok(in_file(&format!("{}/{path}", source.name()), &text, warnings))
}
