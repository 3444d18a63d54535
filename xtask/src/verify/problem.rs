//! What keeps a task from being sound: a closed list. What an author reads about each stands in `messages`.

use crate::verify::stub::StubProgram;
use trace::protocol::NodePrograms;
use tracks::AuthorError;

/// Something that the author of a task has to correct.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Problem {
    /// A file of the task breaks a rule.
    Files(AuthorError),
    /// A source can't be loaded.
    LoadFailure {
        /// The file and line.
        location: String,
        /// Why.
        message: String,
    },
    /// There is no scenario.
    NoScenario,
    /// A scenario stops before its end, because it crashes or because it waits forever.
    ScenarioStops {
        /// The scenario.
        scenario: String,
        /// The line of `scenarios.py`, where one is known.
        line: Option<u32>,
        /// The program that it ran.
        program: String,
        /// The seed.
        seed: u64,
        /// Why it stopped.
        message: String,
    },
    /// No scenario tests a distributed system under difficult conditions.
    TooEasy,
    /// Nodes fail, and no scenario checks that they recover.
    NeverRecovers,
    /// The empty program passes.
    EmptyPasses,
    /// A program that knows nothing about the task passes.
    StubPasses(StubProgram),
    /// The starter passes.
    StarterPasses,
    /// The starter fails, but no check of the task tells the learner why.
    StarterUnexplained,
    /// The solution fails.
    SolutionFails {
        /// The scenario.
        scenario: String,
        /// The seeds on which it fails.
        seeds: Vec<u64>,
        /// Why, on the first of them.
        reason: String,
    },
    /// The solution passes, but one of its lines raises errors.
    SolutionRaises {
        /// The scenario.
        scenario: String,
        /// The line of `solution.py`, where one is known.
        line: Option<u32>,
        /// The seeds on which it raises them.
        seeds: Vec<u64>,
        /// The first of them.
        message: String,
    },
    /// The same seed gave two different traces.
    Nondeterministic {
        /// The scenario.
        scenario: String,
        /// The seed.
        seed: u64,
    },
    /// A module that the task offers doesn't pass.
    ModuleFails {
        /// Which nodes run it.
        node_programs: NodePrograms,
        /// The scenario.
        scenario: String,
        /// The seed.
        seed: u64,
        /// Why it fails.
        reason: String,
    },
    /// Something is wrong with a check, named here.
    Check(String, CheckProblem),
    /// Something is wrong with a mistake, named here as its file is without `.py`.
    Mistake(String, MistakeProblem),
}

/// What can be wrong with a check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CheckProblem {
    /// No mistake fails it.
    NeverFails,
    /// This scenario uses it, but `task.toml` doesn't describe it.
    Undescribed(String),
    /// `task.toml` describes it, but no scenario uses it.
    Unused,
}

/// What can be wrong with a mistake.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MistakeProblem {
    /// It doesn't fail the check that it names.
    Survives {
        /// The check.
        check: String,
        /// How many seeds were tried.
        seeds: u64,
        /// The checks that it failed instead.
        failed_instead: Vec<String>,
        /// What stopped a run before the check was decided.
        fatal_error: Option<String>,
    },
    /// `seen.toml` doesn't say that it fails its check here.
    NotRecorded {
        /// The check.
        check: String,
        /// The scenario.
        scenario: String,
        /// The seed.
        seed: u64,
    },
    /// It fails its check, but the check has no message.
    NoMessage {
        /// The check.
        check: String,
    },
    /// A learner who makes it and presses Run once wouldn't see its explanation.
    NotExplained(NoExplanationCause),
}

/// Why the page wouldn't explain a mistake after one press of Run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NoExplanationCause {
    /// It fails its check only on seeds that the page doesn't try at once.
    FailsLater {
        /// The scenario.
        scenario: String,
        /// The first seed on which it fails.
        seed: u64,
    },
    /// It fails other checks on an earlier seed, where the page ends the scenario.
    FailsOthersFirst {
        /// The scenario.
        scenario: String,
        /// The first seed on which it fails.
        seed: u64,
        /// The checks that it fails there.
        checks: Vec<String>,
    },
    /// The page shows the explanations of these mistakes, whose failures look the same.
    LooksLike(Vec<String>),
}
