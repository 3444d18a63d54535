//! Demos: live clusters or runs of tasks, with buttons, captions and guided steps. `tracks/demos/README.md` describes each field.
//!
//! Selectors, conditions and texts are pure functions of a run. So the page and `verify` share one [`Guide`],
//! and the steps still work after the viewer has acted by hand or edited the code.

mod action;
mod caption;
mod card;
mod condition;
mod derived;
mod editing;
mod facts;
pub(crate) mod file;
mod guide;
mod live_slider;
mod moment;
mod placeholders;
mod puzzle;
mod puzzle_run;
mod rules;
mod scene;
mod scope;
mod selector;
mod sentence;
mod slider;
mod step_writer;
mod tables;
mod text;

pub use action::{DemoAction, MessageSelector, NumberedMessage};
pub use caption::{DemoCaption, FilledCaption};
pub use card::{DemoCard, DemoKind};
pub use condition::StepCondition;
pub use derived::{CaptionedMoment, ProgramRun, derive_steps};
pub use editing::{EditedStep, SettingsEditor, settings_of_run, settings_of_setup};
pub use file::DemoError;
pub use guide::{Guide, StepOutcome};
pub use live_slider::LiveSlider;
pub use moment::StepMoment;
pub use placeholders::FilledText;
pub use puzzle::{Puzzle, PuzzleAttempt, PuzzleSketch, PuzzleSource, PuzzleTable, SketchedMessage, verb_of};
pub use puzzle_run::{BadgeChange, PuzzleMessage, PuzzleRow, PuzzleRun};
pub use scene::StepScene;
pub use selector::Selector;
pub use sentence::NewStep;
pub use slider::SliderPosition;
pub use step_writer::{RESULT_PROMPT, record_button, record_sentence, record_steps};
pub use text::{DemoText, FILE_BYTES_MAX, NEW_DEMO};

use crate::RunAddress;
use crate::challenge::{Challenge, PackedChallenge};
use serde::{Deserialize, Serialize};
use trace::{EventId, Looks, Trace};
use worker_api::live::LiveSetup;

/// The folder of the demos, inside the course's folder.
pub const DEMOS_FOLDER: &str = "demos";
/// The demo on the home page. `www/start.js` preloads it and its worker.
pub const HOME_DEMO: &str = "raft-election";
/// The file name of the pack that lists all [`DemoCard`]s.
pub const DEMO_INDEX_NAME: &str = "demos.pack";

/// The demos share this many packs, because some hosts take only 1,000 files.
const SHARED_PACKS: usize = 5;

/// The demos that have the same [`demo_pack_name`].
pub type DemoPack = Vec<Demo>;

/// The name follows from the slug, so that a demo loads without any index. The home page loads only its own demo.
#[must_use]
pub fn demo_pack_name(slug: &str) -> String {
    if slug == HOME_DEMO {
        return "demo-home.pack".to_owned();
    }
    let sum: usize = slug.bytes().map(usize::from).sum();
    format!("demo-{}.pack", sum % SHARED_PACKS)
}

/// The run that a demo plays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DemoStart {
    Cluster(LiveSetup),
    /// The run of a task, or two side by side.
    Run(RunAddress),
    /// A cluster whose messages the player spoils.
    Puzzle(LiveSetup, Box<Puzzle>),
    /// The day of whichever design the player chooses.
    Challenge(PackedChallenge),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Demo {
    pub card: DemoCard,
    /// The ID of the task in which learners build this.
    pub task: Option<String>,
    /// A page of Markdown below the cluster. It may be empty.
    pub text: String,
    pub start: DemoStart,
    /// The demo plays this many times slower than real time. Without it, the speed follows from the latency.
    pub slowdown: Option<u32>,
    pub badges: Vec<String>,
    pub cast: DemoCast,
    /// The Python program that behaves like the demo's module. Without a module, the nodes run it from the start.
    pub starter: String,
    /// If the starter is inside the demo's file, this many lines come before it.
    pub starter_offset: u32,
    /// The author sees the settings and the program apart, and each has its own line numbers.
    #[serde(skip)]
    pub is_split: bool,
    /// The [`DemoText::settings`] of a copy that runs the starter.
    pub settings: String,
    /// The names of the nodes on which the starter can run.
    pub editable: Vec<String>,
    pub names: Vec<(String, Selector)>,
    pub buttons: Vec<DemoButton>,
    pub captions: Vec<DemoCaption>,
    pub steps: Vec<DemoStep>,
    /// This is empty unless the demo has a slider with a step.
    pub slider: Vec<SliderPosition>,
    pub live_slider: Option<LiveSlider>,
    pub pictures: Vec<DemoPicture>,
    /// The step that ends at the demo's key moment, counted from 1.
    pub thumbnail_step: Option<usize>,
}

/// How the processes appear on the arena.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DemoCast {
    /// The name and the role of a process.
    pub roles: Vec<(String, String)>,
    pub hidden: Vec<String>,
    /// The author's heading for each side of a pair, or none.
    pub sides: Vec<String>,
    /// The picture of the data draws the nodes itself, so it replaces the arena.
    pub is_picture_alone: bool,
    /// The picture of the data carries the idea, so the arena shrinks to a strip.
    pub is_picture_first: bool,
    pub looks: Looks,
}

impl DemoCast {
    /// Adds the clients that only set a scenario up.
    #[must_use]
    pub fn hidden_in_scenario(&self) -> Vec<String> {
        self.hidden.iter().cloned().chain(["operator", "adversary"].map(str::to_owned)).collect()
    }

    /// A demo that starts from the run of a task has that task's looks, unless it has its own.
    #[must_use]
    pub fn looks_or(&self, of_task: &Looks) -> Looks {
        if self.looks == Looks::default() { of_task } else { &self.looks }.clone()
    }
}

/// A row of still frames from one run of a demo's cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DemoPicture {
    pub title: String,
    /// Each frame shows the end of a step, with `text` as its heading and `result` as its caption.
    pub frames: Vec<DemoStep>,
}

impl Demo {
    /// Returns a demo without steps, buttons or a program.
    #[must_use]
    pub fn new(card: DemoCard, start: DemoStart) -> Self {
        Self {
            cast: DemoCast { is_picture_first: matches!(start, DemoStart::Run(_)), ..DemoCast::default() },
            card,
            start,
            task: None,
            text: String::new(),
            slowdown: None,
            badges: Vec::new(),
            starter: String::new(),
            starter_offset: 0,
            is_split: false,
            settings: String::new(),
            editable: Vec::new(),
            names: Vec::new(),
            buttons: Vec::new(),
            captions: Vec::new(),
            steps: Vec::new(),
            slider: Vec::new(),
            live_slider: None,
            pictures: Vec::new(),
            thumbnail_step: None,
        }
    }

    #[must_use]
    pub const fn cluster(&self) -> Option<&LiveSetup> {
        match &self.start {
            DemoStart::Cluster(setup) | DemoStart::Puzzle(setup, _) => Some(setup),
            DemoStart::Run(_) | DemoStart::Challenge(_) => None,
        }
    }

    /// Returns the path of the demo's file in its course.
    #[must_use]
    pub fn path(&self) -> String {
        [DEMOS_FOLDER, &self.card.topic, &self.card.slug].join("/").replace("//", "/") + ".toml"
    }

    /// Puts a program on the nodes of a cluster that `is_edited` accepts.
    pub fn set_program(&mut self, source: &str, is_edited: impl Fn(&str) -> bool) {
        if let DemoStart::Cluster(setup) | DemoStart::Puzzle(setup, _) = &mut self.start {
            *setup = setup.with_program(source, is_edited);
        }
    }

    #[must_use]
    pub const fn run(&self) -> Option<&RunAddress> {
        if let DemoStart::Run(address) = &self.start { Some(address) } else { None }
    }

    #[must_use]
    pub fn puzzle(&self) -> Option<&Puzzle> {
        if let DemoStart::Puzzle(_, puzzle) = &self.start { Some(puzzle) } else { None }
    }

    #[must_use]
    pub fn challenge(&self) -> Option<Challenge> {
        if let DemoStart::Challenge(packed) = &self.start { Some(packed.unpack()) } else { None }
    }

    /// Returns the program that the nodes run until the viewer edits it, or `None` if they run a module or a task's program.
    #[must_use]
    pub fn own_program(&self) -> Option<&String> {
        self.cluster()?.nodes.iter().any(|node| node.module.is_empty()).then_some(&self.starter)
    }

    /// Returns whether a step names a fixed moment. Its texts are then true only in one run.
    #[must_use]
    pub fn has_fixed_moments(&self) -> bool {
        self.steps.iter().any(|step| step.stop_at.or(step.scene_at).is_some())
    }

    /// Returns the last event before each fixed moment, so that a long run is drawn exactly there.
    #[must_use]
    pub fn fixed_events(&self, trace: &Trace) -> Vec<EventId> {
        let moments = self.steps.iter().flat_map(|step| [step.scene_at, step.stop_at]).flatten();
        moments
            .filter_map(|moment| Some(EventId(moment.0.event_count(trace).checked_sub(1)? as u32)))
            .collect()
    }

    /// Returns a demo of the same cluster whose steps are the frames of the picture. It has clients only if
    /// a frame sends a request.
    #[must_use]
    pub fn for_picture(&self, picture: &DemoPicture) -> Self {
        let mut actions = picture.frames.iter().flat_map(DemoStep::all_actions);
        let has_requests = actions.any(|action| matches!(action, DemoAction::Request { .. }));
        let setup = self.cluster().expect("only a demo of a cluster has pictures");
        let setup = LiveSetup { clients: if has_requests { setup.clients } else { 0 }, ..setup.clone() };
        Self {
            start: DemoStart::Cluster(setup),
            steps: picture.frames.clone(),
            slider: Vec::new(),
            live_slider: None,
            buttons: Vec::new(),
            captions: Vec::new(),
            ..self.clone()
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DemoButton {
    pub label: String,
    #[serde(rename = "do")]
    pub actions: Vec<DemoAction>,
}

impl DemoButton {
    /// Returns whether the button breaks something.
    #[must_use]
    pub fn is_fault(&self) -> bool {
        self.actions.iter().any(DemoAction::is_fault)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DemoStep {
    /// The page shows this before the step runs. Without it, the step runs as soon as the viewer goes on.
    pub text: String,
    pub question: Option<String>,
    pub choices: Vec<String>,
    /// The right one of `choices`.
    pub answer: Option<String>,
    /// The label of the button that runs the step.
    pub button: String,
    /// While the step is open, these replace the demo's roles of the same processes.
    #[serde(deserialize_with = "tables::pairs")]
    pub roles: Vec<(String, String)>,
    #[serde(deserialize_with = "tables::pairs")]
    pub remember: Vec<(String, Selector)>,
    /// These actions happen before the page shows the text and the question.
    pub scene: Vec<DemoAction>,
    /// The scene lasts until these conditions hold.
    pub scene_until: Vec<StepCondition>,
    /// The scene lasts until this moment of the run.
    pub scene_at: Option<StepMoment>,
    #[serde(rename = "do")]
    pub actions: Vec<DemoAction>,
    /// The step ends at this moment of the run, and has no other goal.
    pub stop_at: Option<StepMoment>,
    pub until: Vec<StepCondition>,
    pub for_ms: u32,
    pub within_ms: u32,
    /// The page shows this when the goal is reached.
    pub result: String,
    /// The words of `text` and `result` to mark. Without them, the page chooses.
    pub marks: Option<Vec<String>>,
    /// The texts quote a lesson or a check, so their braces are no placeholders.
    #[serde(skip)]
    pub is_literal: bool,
}

impl DemoStep {
    #[must_use]
    pub const fn has_scene(&self) -> bool {
        !self.scene.is_empty() || !self.scene_until.is_empty() || self.scene_at.is_some()
    }

    /// Returns whether the step only stops the clock, so that it can start without changing the run.
    #[must_use]
    pub const fn is_plain_stop(&self) -> bool {
        self.stop_at.is_some() && self.scene.is_empty() && self.actions.is_empty()
    }

    /// Returns whether the viewer has something to read before the step runs.
    #[must_use]
    pub const fn has_introduction(&self) -> bool {
        !self.text.is_empty() || self.question.is_some()
    }

    /// Returns whether the label of the button says what happens, unlike the labels that a step gets by default.
    #[must_use]
    pub fn has_own_button(&self) -> bool {
        self.button != Self::default().button && self.button != derived::BUTTON
    }

    pub fn all_actions(&self) -> impl Iterator<Item = &DemoAction> {
        self.scene.iter().chain(&self.actions)
    }

    pub fn selectors(&self) -> impl Iterator<Item = &Selector> {
        let conditions = self.scene_until.iter().chain(&self.until).flat_map(StepCondition::selectors);
        let remembered = self.remember.iter().map(|(_, selector)| selector);
        self.all_actions().flat_map(DemoAction::selectors).chain(conditions).chain(remembered)
    }
}

impl Default for DemoStep {
    fn default() -> Self {
        Self {
            text: String::new(),
            question: None,
            choices: Vec::new(),
            answer: None,
            button: "Continue".to_owned(),
            roles: Vec::new(),
            remember: Vec::new(),
            scene: Vec::new(),
            scene_until: Vec::new(),
            scene_at: None,
            actions: Vec::new(),
            stop_at: None,
            until: Vec::new(),
            for_ms: 0,
            within_ms: 5_000,
            result: String::new(),
            marks: None,
            is_literal: false,
        }
    }
}
