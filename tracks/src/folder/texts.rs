//! Finds the lines of an author's texts that the page would drop, or can't resolve.
//!
//! Architecture Invariant: these are warnings, because the task folders of earlier releases must stay valid. A file that can't be read
//! has none, because a scan of the course reports it.

use super::project::{PROJECT_FILE, stage_bounds};
use super::{CourseReader, CourseSource, FolderEntry, lecture_warnings, path};
use crate::demo::DEMOS_FOLDER;
use crate::lecture::LECTURES_FOLDER;
use crate::markdown::{Markdown, Placed, pitfalls};
use crate::source::line_of;
use crate::{AuthorError, FIGURES_FILE, LintRule, Task};
use std::ops::Range;
use toml::de::{DeTable, DeValue};
use trace::{ColorName, RuleTests, Value};

/// Gets an address that begins with `#/`, and fails with the reason if the site has no such page.
pub type LinkCheck<'a> = &'a dyn Fn(&str) -> Result<(), String>;

/// The fields that hold Markdown. A path leads through lists, and `*` stands for any key.
const TASK_FIELDS: &[&str] = &["hints", "incident.hints", "stages.hints"];
const PATH_FIELDS: &[&str] = &["notes.*.before", "notes.*.after", "ending.text"];
const DEMO_FIELDS: &[&str] = &["text"];
/// Authors expect these names of CSS to work.
const OTHER_COLORS: [&str; 8] = ["black", "brown", "cyan", "gold", "magenta", "silver", "violet", "yellow"];
/// The deepest text is `TRACK/TASK/mistakes/NAME.py`.
const DEPTH_MAX: usize = 4;

impl CourseSource {
    /// Returns the warnings for the files whose path in the course `is_selected` accepts, sorted by location.
    pub fn text_warnings(
        &self,
        is_selected: impl Fn(&str) -> bool,
        check_link: LinkCheck<'_>,
    ) -> Vec<AuthorError> {
        let mut reader = CourseReader::new(self);
        let mut warnings = Vec::new();
        for path in reader.files_below("", DEPTH_MAX).iter().filter(|path| is_selected(path)) {
            warnings.extend(reader.warnings_of(path, check_link));
        }
        warnings.sort();
        warnings.dedup();
        warnings
    }
}

/// Returns the warnings for the file of a demo that stands alone.
#[must_use]
pub fn demo_text_warnings(path: &str, text: &str, check_link: LinkCheck<'_>) -> Vec<AuthorError> {
    let mut file = CheckedText { path, text, check_link, figures: None, warnings: Vec::new() };
    file.check_fields(DEMO_FIELDS);
    file.warnings
}

enum TextKind {
    /// The sibling with this name has the title.
    Lesson {
        settings: &'static str,
    },
    Story,
    Lecture,
    Fields(&'static [&'static str]),
    Mistake,
}

fn kind_of(path: &str) -> Option<TextKind> {
    let is_toml = path.ends_with(".toml");
    Some(match path.split('/').collect::<Vec<_>>()[..] {
        [DEMOS_FOLDER, ..] if is_toml => TextKind::Fields(DEMO_FIELDS),
        [path::PATH_FILE] | [path::PATHS_FOLDER, _] if is_toml => TextKind::Fields(PATH_FIELDS),
        [LECTURES_FOLDER, name] if name.ends_with(".md") => TextKind::Lecture,
        [_, _, "task.toml" | PROJECT_FILE] => TextKind::Fields(TASK_FIELDS),
        [_, _, "lesson.md"] => TextKind::Lesson { settings: "task.toml" },
        [_, _, "brief.md"] => TextKind::Lesson { settings: PROJECT_FILE },
        [_, _, "story.md"] => TextKind::Story,
        [_, _, "mistakes", name] if name.ends_with(".py") => TextKind::Mistake,
        _ => return None,
    })
}

impl CourseReader {
    /// `folder` and the results are paths in the course. That of a folder is empty, or ends in a slash.
    fn files_below(&mut self, folder: &str, depth: usize) -> Vec<String> {
        let path = format!("{}/{folder}", self.course_name);
        let mut paths = Vec::new();
        for FolderEntry { name, is_folder } in self.read_folder(path.trim_end_matches('/')) {
            if !is_folder {
                paths.push(format!("{folder}{name}"));
            } else if depth > 1 {
                paths.extend(self.files_below(&format!("{folder}{name}/"), depth - 1));
            }
        }
        paths
    }

    fn warnings_of(&mut self, inside: &str, check_link: LinkCheck<'_>) -> Vec<AuthorError> {
        let path = &format!("{}/{inside}", self.course_name);
        let Some(kind) = kind_of(inside) else { return Vec::new() };
        let Some(text) = &self.read_text(path) else { return Vec::new() };
        let (folder, _) = path.rsplit_once('/').expect("a path begins with its course");
        let mut file = CheckedText { path, text, check_link, figures: None, warnings: Vec::new() };
        if matches!(kind, TextKind::Lesson { .. } | TextKind::Story) {
            file.figures = self.read_picture_data(&format!("{folder}/{FIGURES_FILE}"));
        }
        match kind {
            TextKind::Lesson { settings } => {
                let fields: Option<toml::Table> = self.read_toml(&format!("{folder}/{settings}"));
                file.check_title(fields.as_ref().and_then(|fields| fields.get("title")?.as_str()), settings);
                file.check_lesson(settings == PROJECT_FILE);
            }
            TextKind::Story => file.check_markdown(text, |offset| offset),
            TextKind::Lecture => {
                let lecture = self.source.read_lecture(text);
                file.warnings.extend(lecture.iter().flat_map(|lecture| lecture_warnings(path, lecture)));
            }
            TextKind::Fields(fields) => file.check_fields(fields),
            TextKind::Mistake => file.check_explanation(),
        }
        file.warnings
    }
}

struct CheckedText<'a> {
    path: &'a str,
    text: &'a str,
    check_link: LinkCheck<'a>,
    /// The data of the figures that this text can show, by name.
    figures: Option<Value>,
    warnings: Vec<AuthorError>,
}

impl CheckedText<'_> {
    fn warn(&mut self, offset: usize, message: &str, fix: &str) {
        let message = Vec::from_iter(message.split_whitespace()).join(" ");
        let warning = AuthorError::new(LintRule::ShownText, self.path, message, fix);
        self.warnings.push(warning.at_line(line_of(self.text, offset)));
    }

    /// `in_file` leads from an offset in the Markdown to one in the file.
    fn check_markdown(&mut self, markdown: &str, in_file: impl Fn(usize) -> usize) {
        let Markdown { problems, page_links, figures, .. } = Markdown::parse(markdown);
        for Placed { offset, item: problem } in problems.into_iter().chain(pitfalls(markdown)) {
            self.warn(in_file(offset), &problem.message(), problem.fix());
        }
        for Placed { offset, item: address } in page_links {
            if let Err(reason) = (self.check_link)(&address) {
                let message =
                    format!("the link to {address} is dead, because {}", reason.trim_end_matches('.'));
                self.warn(in_file(offset), &message, "correct or remove it");
            }
        }
        for Placed { offset, item: name } in figures {
            if self.figures.as_ref().and_then(|figures| figures.get(&name)).is_none() {
                let message = format!("the page shows only the caption of the figure {name}");
                self.warn(
                    in_file(offset),
                    &message,
                    "only lesson.md can have figures, after `netsplit verify --bless`",
                );
            }
        }
    }

    fn check_title(&mut self, title: Option<&str>, settings: &str) {
        let heading = self.text.lines().next().and_then(|line| line.strip_prefix("# "));
        if heading.zip(title).is_some_and(|(heading, title)| heading.trim() != title.trim()) {
            self.warn(
                0,
                &format!("the page shows the title from {settings} in place of this heading"),
                "make them equal",
            );
        }
    }

    /// The page renders each stage and the recipe on its own, so a tag or a link's label works only within its part.
    fn check_lesson(&mut self, has_stages: bool) {
        let text = self.text;
        let mut start = 0;
        for end in stage_bounds(text, "## Stage ").filter(|_| has_stages).unwrap_or_else(|| vec![text.len()])
        {
            let mut part = text[start..end].to_owned();
            if let Some(recipe) = Task::find_recipe(&part) {
                self.check_markdown(&part[recipe.steps.clone()], |offset| {
                    start + recipe.steps.start + offset
                });
                part.replace_range(recipe.fold_out.clone(), &"\n".repeat(recipe.fold_out.len()));
            }
            self.check_markdown(&part, |offset| start + offset);
            start = end;
        }
    }

    fn check_fields(&mut self, fields: &[&str]) {
        let text = self.text;
        let Ok(table) = DeTable::parse(text) else { return };
        let root = toml::Spanned::new(table.span(), DeValue::Table(table.into_inner()));
        for field in fields {
            for PlacedString { text: markdown, span } in strings_at(&root, field) {
                self.check_markdown(markdown, |offset| {
                    span.start + offset_in_literal(&text[span.clone()], markdown, offset)
                });
            }
        }
        for PlacedString { text: when, span } in strings_at(&root, "looks.*.when") {
            // A scan of the course reports a `when` that can't be read.
            let Ok(tests) = RuleTests::try_from(when.to_owned()) else { continue };
            for old in tests.old_spellings() {
                self.warn(span.start, &old.message(), &old.fix());
            }
        }
        self.check_colors(&root);
    }

    /// The `color` of a rule is any value, so a CSS colour is no error.
    fn check_colors(&mut self, root: &toml::Spanned<DeValue<'_>>) {
        for PlacedString { text: color, span } in strings_at(root, "looks.*.color") {
            let is_css = ColorName::nearest(color).is_some()
                || ["rgb(", "rgba(", "hsl(", "oklch(", "var("].iter().any(|start| color.starts_with(start))
                || OTHER_COLORS.contains(&color);
            let is_pinned = strings_at(root, &format!("looks.colors.{color}")).len() == 1;
            if is_css && !is_pinned {
                let message =
                    format!("{color:?} is none of Netsplit's colours, so the page draws another one");
                self.warn(span.start, &message, &ColorName::advice(color));
            }
        }
    }

    fn check_explanation(&mut self) {
        let header: usize = self.text.split_inclusive('\n').take(2).map(str::len).sum();
        if self.text[header..].starts_with('#') {
            let fix = "write all of `# why:` on one line, or put an empty line before this comment";
            self.warn(header, "this line is no part of the explanation that the page shows", fix);
        }
    }
}

struct PlacedString<'a> {
    text: &'a str,
    /// The bytes of its literal in the file.
    span: Range<usize>,
}

/// Returns each string at a path of fields.
fn strings_at<'a>(value: &'a toml::Spanned<DeValue<'_>>, path: &str) -> Vec<PlacedString<'a>> {
    let (key, rest) = path.split_once('.').unwrap_or((path, ""));
    match value.get_ref() {
        DeValue::String(text) if path.is_empty() => vec![PlacedString { text, span: value.span() }],
        DeValue::Array(items) => items.iter().flat_map(|item| strings_at(item, path)).collect(),
        DeValue::Table(fields) => {
            let chosen = fields.iter().filter(|(name, _)| key == "*" || name.get_ref() == key);
            chosen.flat_map(|(_, field)| strings_at(field, rest)).collect()
        }
        _ => Vec::new(),
    }
}

/// Escapes shift the offsets of a string, so this counts how often the character at `offset` has occurred before.
fn offset_in_literal(literal: &str, value: &str, offset: usize) -> usize {
    let (before, after) = value.split_at(value.floor_char_boundary(offset));
    let Some(letter) = after.chars().next() else { return 0 };
    literal.match_indices(letter).nth(before.matches(letter).count()).map_or(0, |(at, _)| at)
}
