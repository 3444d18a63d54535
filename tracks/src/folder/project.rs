//! Reads the folder of a project, and cuts its brief and its scenarios into stages.

use super::{CourseReader, FolderEntry};
use crate::course::{Task, TaskCard};
use crate::error::{AuthorError, LintRule};
use crate::format::{ProjectFile, StageFile};
use crate::markdown::MarkdownStructure;
use crate::project::{PROJECTS, Project, ProjectCard, Stage};
use crate::run_names::hunt_names;
use crate::{lint, source};

pub const PROJECT_FILE: &str = "project.toml";
/// The folders of the reference and of the second solution.
pub const SOLUTION_FOLDERS: [&str; 2] = ["solution", "second"];

const OTHER_ENTRIES: [&str; 4] = [PROJECT_FILE, "brief.md", "scenarios.py", "mistakes"];

impl CourseReader {
    pub(super) fn read_project(&mut self, slug: &str) -> Option<Task> {
        let path = format!("{}/{PROJECTS}/{slug}", self.course_name);
        if !self.is_folder(&path) {
            return None;
        }
        self.check_project_files(&path);
        let file = self.read_toml::<ProjectFile>(&format!("{path}/{PROJECT_FILE}"));
        let [brief, scenarios] =
            ["brief.md", "scenarios.py"].map(|name| self.read_text(&format!("{path}/{name}")));
        let file = file?;
        let brief = brief?;
        let scenarios = scenarios?;
        let StagedBrief { lesson, stages } = cut_into_stages(&path, &brief, &scenarios, &file.stages)
            .map_err(|error| self.report(error))
            .ok()?;
        let solutions =
            SOLUTION_FOLDERS.map(|name| self.read_solution(slug, file.starts_from.as_deref(), name));
        let functions = stages.iter().flat_map(|stage| stage.pass.functions());
        let task = Task {
            id: format!("{PROJECTS}/{slug}"),
            picture_library: self.read_picture_libraries(&format!("{path}/{PROJECT_FILE}"), functions),
            lesson,
            library: self.read_library(&format!("{path}/scenarios.py"), &scenarios),
            mistakes: self.read_edited_programs(&path, &solutions),
            poster: self.read_poster(&path),
            scenarios,
            ..described_task(slug, file, stages, solutions)
        };
        self.errors.extend(lint::check_project(&path, &task));
        self.check_references(&path, &task);
        Some(task)
    }

    fn check_project_files(&mut self, path: &str) {
        let expected: Vec<&str> = OTHER_ENTRIES.into_iter().chain(SOLUTION_FOLDERS).collect();
        for FolderEntry { name, .. } in self.read_folder(path) {
            if !expected.contains(&name.as_str()) && name != crate::POSTER_FILE {
                let message = format!("a project's folder may contain only {}", expected.join(", "));
                self.report_unexpected_file(&format!("{path}/{name}"), &message);
            }
        }
    }

    /// The tracks and the project that a project or an incident names must exist.
    pub(super) fn check_references(&mut self, path: &str, task: &Task) {
        let tracks = task.card.project.iter().flat_map(|card| card.tracks.clone());
        let tracks = tracks.chain(task.card.case.iter().flat_map(|card| card.tracks.clone()));
        let base = task.project.iter().filter_map(|project| project.starts_from.as_ref());
        for target in tracks.chain(base.map(|slug| format!("{PROJECTS}/{slug}"))) {
            let exists = |name: &&str| self.is_file(&self.own_or_base(&format!("{target}/{name}")));
            if !["track.toml", "task.toml", PROJECT_FILE].iter().any(exists) {
                let message = format!("there is no track, task or project {target}");
                self.report(AuthorError::new(LintRule::Fields, path, message, "correct the name"));
            }
        }
    }
}

fn described_task(slug: &str, file: ProjectFile, stages: Vec<Stage>, solutions: [String; 2]) -> Task {
    let ProjectFile { title, summary, level, minutes, achievement, tracks, starts_from, live, .. } = file;
    let titles = stages.iter().map(|stage| stage.title.clone()).collect();
    let mut hunts = Vec::new();
    for (number, stage) in (1..).zip(&stages) {
        hunts.extend(stage.hunts.iter().map(|name| (name.clone(), number)));
    }
    let has_hunt = !hunts.is_empty();
    let project = Some(ProjectCard { summary, stages: titles, tracks, hunts });
    let [solution, second_solution] = solutions;
    Task {
        card: TaskCard {
            slug: slug.to_owned(),
            title,
            level,
            minutes,
            achievement,
            has_hunt,
            project,
            ..TaskCard::default()
        },
        concepts: file.concepts,
        looks: file.looks,
        citations: file.cites,
        checks: file.checks.into_iter().collect(),
        solution,
        project: Some(Project { stages, starts_from, live, second_solution }),
        ..Task::default()
    }
}

struct StagedBrief {
    /// The part of the brief that holds for all stages.
    lesson: String,
    stages: Vec<Stage>,
}
fn cut_into_stages(
    path: &str,
    brief: &str,
    scenarios: &str,
    files: &[StageFile],
) -> Result<StagedBrief, AuthorError> {
    let cut = |name: &str, text: &str, marker: &str| {
        stage_bounds(text, marker).filter(|bounds| bounds.len() == files.len() + 1).ok_or_else(|| {
            let message = format!("this file doesn't have the {} stages of {PROJECT_FILE}", files.len());
            let fix = format!("begin each stage with a line `{marker}N: Title`, and count from 1");
            AuthorError::new(LintRule::Fields, format!("{path}/{name}"), message, fix)
        })
    };
    let sections = cut("brief.md", brief, "## Stage ")?;
    let parts = cut("scenarios.py", scenarios, "# Stage ")?;
    let stage = |(index, file): (usize, &StageFile)| {
        let section = &brief[sections[index]..sections[index + 1]];
        let (heading, text) = section.split_once('\n').unwrap_or((section, ""));
        let code = &scenarios[parts[index]..parts[index + 1]];
        Stage {
            title: heading.split_once(':').map_or("", |(_, title)| title.trim()).to_owned(),
            brief: text.trim().to_owned(),
            hints: file.hints.clone(),
            pass: file.pass.clone(),
            scenarios: source::functions(code)
                .into_iter()
                .chain(hunt_names(code))
                .map(str::to_owned)
                .collect(),
            hunts: hunt_names(code).into_iter().map(str::to_owned).collect(),
            scenarios_end: parts[index + 1],
        }
    };
    let lesson = brief[..sections[0]].trim_end().to_owned();
    Ok(StagedBrief { lesson, stages: files.iter().enumerate().map(stage).collect() })
}

/// Returns the offset of each line that consists of the marker, a number and perhaps a title, and then the end of the
/// text. The numbers must count from 1.
pub(super) fn stage_bounds(text: &str, marker: &str) -> Option<Vec<usize>> {
    let mut bounds = Vec::new();
    for block in MarkdownStructure::of(text).outer_blocks() {
        let title = text[block.range.clone()].strip_prefix(marker);
        if let Some(number) = title.and_then(|rest| rest.split(':').next()?.trim().parse::<usize>().ok()) {
            bounds.push(block.range.start);
            if bounds.len() != number {
                return None;
            }
        }
    }
    bounds.push(text.len());
    Some(bounds)
}
