//! The data model of a course, shared by the folder reader, the packs and the page.

use crate::case::{CaseCard, CaseTexts};
use crate::demo::DemoCard;
use crate::earlier::EarlierTask;
use crate::figure::LessonFigure;
use crate::path::LearningPath;
use crate::poster::Poster;
use crate::project::{Project, ProjectCard};
use crate::signature::FailureSignature;
use crate::source;
use serde::{Deserialize, Serialize};
use std::ops::Range;
use worker_api::failure::{ProgramPair, TaskProgram, VariationRules};
use worker_api::{GivenFile, NodePrograms, SOLUTION_FILE, Submission, TaskKind, TaskSpec};

/// All tracks, as the page of the course lists them.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Course {
    /// The tracks in course order.
    pub tracks: Vec<TrackCard>,
    /// The short path comes first.
    pub paths: Vec<LearningPath>,
    pub demos: Vec<DemoCard>,
}

impl Course {
    pub fn puzzles(&self) -> impl Iterator<Item = &DemoCard> {
        self.demos.iter().filter(|demo| demo.is_puzzle())
    }

    pub fn challenges(&self) -> impl Iterator<Item = &DemoCard> {
        self.demos.iter().filter(|demo| demo.is_challenge())
    }

    /// Returns the ID of the task with which the course begins. A project doesn't count, because it can start from another one.
    #[must_use]
    pub fn first_task(&self) -> Option<String> {
        let track = self.tracks.first()?;
        let task = track.tasks.first().filter(|task| task.project.is_none())?;
        Some(format!("{}/{}", track.slug, task.slug))
    }

    #[must_use]
    pub fn has_demo(&self, slug: &str) -> bool {
        self.demos.iter().any(|demo| demo.slug == slug)
    }

    /// Counts the demos that are no games.
    #[must_use]
    pub fn plain_demo_count(&self) -> usize {
        self.demos.iter().filter(|demo| !demo.is_game()).count()
    }

    #[must_use]
    pub fn task_ids(&self) -> Vec<String> {
        let mut ids = Vec::new();
        for track in &self.tracks {
            ids.extend(track.tasks.iter().map(|task| format!("{}/{}", track.slug, task.slug)));
        }
        ids
    }
}

/// A track without its tasks' texts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrackCard {
    /// The folder's name: `01-messages`.
    pub slug: String,
    pub title: String,
    /// One or two sentences about the things that a learner can build after the track.
    pub summary: String,
    pub category: Category,
    pub tasks: Vec<TaskCard>,
}

/// A task without its texts.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct TaskCard {
    /// The folder's name: `echo`.
    pub slug: String,
    pub title: String,
    /// The difficulty relative to the rest of the course, from 1 to 3.
    pub level: u8,
    /// The estimated time to solve the task.
    pub minutes: u16,
    /// A sentence about the milestone that a learner reaches by solving the task.
    pub achievement: Option<String>,
    /// Without a hunt, passing the task earns its achievement.
    pub has_hunt: bool,
    pub project: Option<ProjectCard>,
    pub case: Option<CaseCard>,
    /// The task is about one machine, so a learner can skip it.
    pub is_elective: bool,
    /// The task is from an author's own course, and not from Netsplit's.
    pub is_third_party: bool,
    /// The version of each stage. A task is one stage. Packing fills them in.
    pub versions: Vec<crate::TaskVersion>,
}

/// The categories of the curriculum.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Category {
    /// Messages, identifiers, gossip, wire protocols.
    Foundations,
    /// Counters, elections, consensus, a replicated store.
    Consensus,
    /// Sharding, caches, proxies, balancers, queues.
    Scalability,
    /// Logs, files, indexes.
    Storage,
    /// Transactions, orchestration, scheduling, migrations.
    Operations,
    /// Coordination, events, batch and streams, search.
    RealSystems,
    /// Clocks and recent research.
    Frontier,
    /// Observability and security.
    Trust,
    /// Whole systems of the learner's own design.
    Projects,
}

/// A track with the full content of its tasks.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Track {
    pub card: TrackCard,
    /// The slugs of the tracks that a learner should know first.
    pub builds_on: Vec<String>,
    /// The slugs of the demos whose task is in this track. Packing fills them in.
    pub demos: Vec<String>,
    /// Questions that a learner can answer after the track.
    pub questions: Vec<InterviewQuestion>,
    /// Mistakes that occur in real systems.
    pub common_mistakes: Vec<String>,
    /// Trade-offs between the techniques of the track.
    pub comparisons: Vec<String>,
    /// Suggestions for further reading.
    pub reading: Vec<Citation>,
    pub tasks: Vec<Task>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct InterviewQuestion {
    /// `track.toml` calls this field `asks`.
    #[serde(rename = "asks")]
    pub question: String,
    /// A model answer, which may be empty.
    #[serde(default)]
    pub answer: String,
}

/// A reference to a paper, book or article.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Citation {
    /// The author, title and year.
    pub title: String,
    /// A stable URL, or empty if there is none.
    #[serde(default)]
    pub url: String,
}

/// A task with all its texts and programs.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Task {
    /// `<track>/<task>` is also the folder, the page address, the test name and the key of saved progress.
    pub id: String,
    pub card: TaskCard,
    /// The concepts that the task teaches, in a few words each.
    pub concepts: Vec<String>,
    /// The problem and the rule that solves it, for a viewer who hasn't read the lesson.
    pub idea: Option<String>,
    /// Pairs of a process and the word by which the texts call it, such as "broker".
    pub roles: Vec<(String, String)>,
    /// Hints are ordered from the most general to nearly the solution.
    pub hints: Vec<String>,
    /// The sources of the lesson.
    pub citations: Vec<Citation>,
    /// The checks in display order, as (name, description for the learner).
    pub checks: Vec<(String, String)>,
    /// The functions that the learner writes.
    pub functions: Vec<String>,
    /// Code that the learner reads but doesn't write, with `functions` removed. It is loaded first and shares
    /// one namespace with the learner's program.
    pub given: Vec<GivenFile>,
    /// The tasks whose solutions are part of `given`, in course order. Only a scan of the whole course finds them.
    pub earlier: Vec<EarlierTask>,
    /// The learner's solutions of those tasks run in place of ours, unless the learner has chosen otherwise.
    pub prefers_earlier_code: bool,
    /// This is set if the task completes a system that the learner can keep. A project has its own.
    pub kept_cluster: Option<crate::ProjectSession>,
    pub submission: Submission,
    /// The modules that implement the task's protocol. Each can run on all nodes or on every second one.
    pub modules: Vec<String>,
    /// The variables that nodes show in the cluster view. If there are none, the worker chooses.
    pub badges: Vec<String>,
    #[serde(with = "trace::packed_looks")]
    pub looks: trace::Looks,
    /// The scenario that the lesson tells the reader to look for, unless it is the first one.
    pub opens: Option<String>,
    /// No scenario has these faults.
    pub untested: Vec<crate::FaultClass>,
    /// The function that draws the state of a run, as `module.function`.
    pub picture: Option<String>,
    /// In a project, this is the table of the current stage.
    pub pass: crate::PassTable,
    /// The modules of `lib` that `picture`, `figures` and `pass` need, as (name, source).
    pub picture_library: Vec<(String, String)>,
    pub figures: Vec<LessonFigure>,
    pub poster: Option<Poster>,
    /// The lesson's file, in Markdown. A reader gets [`Self::lesson_without_recipe`].
    pub lesson: String,
    /// The initial content of the editor.
    pub starter: String,
    /// The reference solution, which replaces the starter and passes every check.
    pub solution: String,
    /// The source of `scenarios.py`, with the scenarios of parts.
    pub scenarios: String,
    /// The page has no parser, so a scan of the course notes this name.
    pub first_scenario: Option<String>,
    /// The modules of `lib` that the scenarios import, as (name, source).
    pub library: Vec<(String, String)>,
    /// The changes that the hunt may make to the scenarios. A project declares its hunts instead.
    pub variation: Option<VariationRules>,
    pub mistakes: Vec<Mistake>,
    pub project: Option<Project>,
    pub case: Option<CaseTexts>,
    /// Only `verify` needs these, so no pack has them.
    #[serde(skip)]
    pub attempts: Vec<crate::PartAttempt>,
}

/// A wrong solution that is typical of learners.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mistake {
    /// The file's name without `.py`.
    pub slug: String,
    /// The name of the check that this program must fail.
    pub failing_check: String,
    /// A learner whose program fails in the same way can ask for this text: see [`Self::note`].
    pub explanation: String,
    /// Only the functions that differ from the solution. They replace the functions of the same name. In a project, this
    /// is a whole program.
    pub program: String,
    /// The failures that `verify --bless` recorded in `seen.toml`.
    pub signatures: Vec<FailureSignature>,
    /// In a project, the first stage that the program fails.
    pub stage: Option<usize>,
    /// In a project, a run of a hunt that the program fails.
    pub find: Option<worker_api::failure::HuntRun>,
}

impl Mistake {
    /// Returns the path inside the task's folder.
    #[must_use]
    pub fn file(&self) -> String {
        format!("mistakes/{}.{}", self.slug, if self.stage.is_some() { "toml" } else { "py" })
    }
}

/// The bytes of a lesson that hold its recipe, with and without the tags.
pub(crate) struct RecipePlace {
    pub fold_out: Range<usize>,
    pub steps: Range<usize>,
}

impl Task {
    /// Returns the steps of the solution. They are a fold-out in the lesson's file, and the last hint in the page.
    #[must_use]
    pub fn recipe(&self) -> Option<&str> {
        Self::find_recipe(&self.lesson).map(|recipe| &self.lesson[recipe.steps])
    }

    /// Returns the lesson as one page, even if it has parts.
    #[must_use]
    pub fn lesson_without_recipe(&self) -> String {
        if let Some(lesson) = self.guided_lesson() {
            return self.one_page(&lesson);
        }
        let mut lesson = self.lesson.clone();
        if let Some(recipe) = Self::find_recipe(&lesson) {
            lesson.replace_range(recipe.fold_out, "");
        }
        lesson
    }

    pub(crate) fn find_recipe(lesson: &str) -> Option<RecipePlace> {
        const OPENING: &str = "<details><summary>Stuck? Show the steps</summary>";
        const CLOSING: &str = "</details>";
        let start = lesson.find(OPENING)?;
        // The steps can have fold-outs of their own.
        let mut ends = lesson[start..].match_indices(CLOSING).map(|(length, _)| start + length).zip(1..);
        let (end, _) = ends.find(|(end, count)| lesson[start..*end].matches("<details").count() <= *count)?;
        Some(RecipePlace { fold_out: start..end + CLOSING.len(), steps: start + OPENING.len()..end })
    }

    /// Returns the parts of the task that the judge needs.
    #[must_use]
    pub fn spec(&self) -> TaskSpec {
        let variation = self.variation.clone().filter(|_| self.submission == Submission::Node);
        TaskSpec {
            task: self.id.clone(),
            kind: if self.project.is_some() { TaskKind::Project } else { TaskKind::Lesson },
            scenarios: self.run_scenarios().to_owned(),
            library: self.library.clone(),
            checks: self.checks.iter().map(|(name, _)| name.clone()).collect(),
            given: self.given.clone(),
            replaced: Vec::new(),
            submission: self.submission,
            node_programs: NodePrograms::Learner,
            solution: if variation.is_some() { self.solution.clone() } else { String::new() },
            variation,
            skips_invariants: false,
        }
    }

    #[must_use]
    pub fn spec_for_grading(&self) -> TaskSpec {
        TaskSpec { skips_invariants: true, ..self.spec() }
    }

    /// Returns a program together with the solution, which runs in the same scenarios.
    #[must_use]
    pub fn program_pair(&self, spec: TaskSpec, source: &str) -> ProgramPair {
        let reference =
            TaskSpec { scenarios: spec.scenarios.clone(), library: spec.library.clone(), ..self.spec() };
        ProgramPair {
            own: TaskProgram { spec, source: source.to_owned() },
            reference: TaskProgram { spec: reference, source: self.solution.clone() },
        }
    }

    /// Returns a spec that also loads the solution, because a mistake contains only the functions that
    /// differ. The mistakes of a project are whole.
    #[must_use]
    pub fn spec_for_mistakes(&self) -> TaskSpec {
        let mut spec = self.spec();
        if self.project.is_none() {
            spec.given.push(GivenFile { name: SOLUTION_FILE.to_owned(), text: self.solution.clone() });
        }
        spec
    }

    /// Returns the programs that can run in the learner's place: the modules, and then the reference solution.
    #[must_use]
    pub fn other_programs(&self) -> Vec<&str> {
        let solution = (self.submission == Submission::Node).then_some(SOLUTION_FILE);
        self.modules.iter().map(String::as_str).chain(solution).collect()
    }

    /// Returns `spec` with another choice of the programs that its nodes run.
    #[must_use]
    pub fn with_node_programs(&self, spec: TaskSpec, node_programs: &NodePrograms) -> TaskSpec {
        let needs_solution = node_programs.uses_solution() || spec.variation.is_some();
        let solution = if needs_solution { self.solution.clone() } else { String::new() };
        TaskSpec { node_programs: node_programs.clone(), solution, ..spec }
    }

    /// Returns a spec in which the reference solution's `functions` replace the learner's.
    #[must_use]
    pub fn spec_with_reference(&self, functions: &[String]) -> TaskSpec {
        let learner_functions: Vec<&str> = self
            .functions
            .iter()
            .filter(|function| !functions.contains(function))
            .map(String::as_str)
            .collect();
        let mut spec = self.spec();
        if !functions.is_empty() {
            let text = source::without_functions(&self.solution, &learner_functions);
            spec.given.push(GivenFile { name: SOLUTION_FILE.to_owned(), text });
            spec.replaced = functions.to_vec();
        }
        spec
    }
}
