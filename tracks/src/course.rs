//! What a course is made of: plain data, the same on disk, in a pack and on screen.

use crate::signature::FailureSignature;
use crate::source;
use serde::{Deserialize, Serialize};
use trace::protocol::{GivenFile, NodePrograms, Submission, TaskSpec};

/// What error messages call the reference solution.
const SOLUTION_FILE: &str = "solution.py";

/// All tracks, as the home page lists them.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Course {
    /// In the order of the curriculum.
    pub tracks: Vec<TrackCard>,
}

/// A track without its tasks' texts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrackCard {
    /// The folder's name: `01-messages`.
    pub slug: String,
    /// Its title.
    pub title: String,
    /// One or two sentences on what one can build after it.
    pub summary: String,
    /// Where it belongs.
    pub category: Category,
    /// Its tasks in order.
    pub tasks: Vec<TaskCard>,
}

/// A task without its texts.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct TaskCard {
    /// The folder's name: `echo`.
    pub slug: String,
    /// Its title.
    pub title: String,
    /// 1 to 3: how hard, within the course.
    pub level: u8,
    /// About how long it takes.
    pub minutes: u16,
}

/// The eight categories of the curriculum.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Category {
    /// Messages, identifiers, gossip, the wire.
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
    /// Time, and what is newest.
    Frontier,
    /// Observability and security.
    Trust,
}

/// A track, whole.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Track {
    /// What the home page shows of it.
    pub card: TrackCard,
    /// What one will be able to answer after it.
    pub questions: Vec<InterviewQuestion>,
    /// What goes wrong in real systems.
    pub common_mistakes: Vec<String>,
    /// What is weighed against what.
    pub comparisons: Vec<String>,
    /// Where to read on.
    pub reading: Vec<Citation>,
    /// Its tasks in order, whole.
    pub tasks: Vec<Task>,
}

/// An interview question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct InterviewQuestion {
    /// The question.
    #[serde(rename = "asks")]
    pub question: String,
    /// A good answer; empty until somebody has written one.
    #[serde(default)]
    pub answer: String,
}

/// A source worth reading.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Citation {
    /// Author, title, year.
    pub title: String,
    /// Where it can be read, when it has a lasting address.
    #[serde(default)]
    pub url: String,
}

/// A task, whole.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Task {
    /// `<track>/<task>`: folder, address on the page, test name and progress key in one.
    pub id: String,
    /// What lists show of it.
    pub card: TaskCard,
    /// The ideas it teaches, in a few words each.
    pub concepts: Vec<String>,
    /// From a nudge to nearly the answer.
    pub hints: Vec<String>,
    /// The sources its lesson rests on.
    pub citations: Vec<Citation>,
    /// Its checks in order: (name, the sentence that tells a learner what is demanded).
    pub checks: Vec<(String, String)>,
    /// The functions that the learner writes.
    pub functions: Vec<String>,
    /// Code that the learner reads and does not write, without the functions of `steps`. It is loaded first and shares
    /// one namespace with the learner's program.
    pub given: Vec<GivenFile>,
    /// What the learner hands in.
    pub submission: Submission,
    /// The modules that speak its messages: each can play the nodes, all of them or every second one.
    pub modules: Vec<String>,
    /// The lesson, Markdown.
    pub lesson: String,
    /// What the editor holds at first.
    pub starter: String,
    /// What to write in place of the starter to pass every check.
    pub solution: String,
    /// The scenarios, Python.
    pub scenarios: String,
    /// Modules of `tracks/lib` that the scenarios import: (name, text).
    pub library: Vec<(String, String)>,
    /// Programs that fail, as real people fail.
    pub mistakes: Vec<Mistake>,
}

/// A wrong solution that a real learner writes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mistake {
    /// The file's name without `.py`.
    pub slug: String,
    /// The check it must fail.
    pub failing_check: String,
    /// A sentence that would help the one who made it.
    pub explanation: String,
    /// What differs from the solution: its functions take the place of the solution's.
    pub program: String,
    /// How it was seen to fail.
    pub signatures: Vec<FailureSignature>,
}

impl Task {
    /// What a judge needs of the task.
    #[must_use]
    pub fn spec(&self) -> TaskSpec {
        TaskSpec {
            task: self.id.clone(),
            scenarios: self.scenarios.clone(),
            library: self.library.clone(),
            checks: self.checks.iter().map(|(name, _)| name.clone()).collect(),
            given: self.given.clone(),
            replaced: Vec::new(),
            submission: self.submission,
            node_programs: NodePrograms::Learner,
        }
    }

    /// The same for one of the task's mistakes, which holds only what differs from the solution.
    #[must_use]
    pub fn spec_for_mistakes(&self) -> TaskSpec {
        let mut spec = self.spec();
        spec.given.push(GivenFile { name: SOLUTION_FILE.to_owned(), text: self.solution.clone() });
        spec
    }

    /// The same with the reference solution running these functions in the learner's place.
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
