//! Demos: live clusters with buttons, captions and guided steps. `tracks/demos/README.md` describes each field.
//!
//! Selectors, conditions and texts are pure functions of a run. So the page and `verify` share one [`Guide`],
//! and the steps still work after the viewer has acted by hand or edited the code.

mod action;
mod caption;
mod condition;
mod facts;
pub(crate) mod file;
mod guide;
mod recording;
mod scene;
mod scope;
mod selector;
mod slider;
mod tables;
mod template;
mod text;

pub use action::{DemoAction, MessageSelector};
pub use caption::DemoCaption;
pub use condition::StepCondition;
pub use file::DemoError;
pub use guide::{Guide, StepOutcome};
pub use recording::{record_button, record_steps};
pub use scene::StepScene;
pub use selector::Selector;
pub use slider::SliderPosition;
pub use template::UNKNOWN_VALUE;
pub use text::{DemoText, FILE_BYTES_MAX, NEW_DEMO};

use protocol::live::LiveSetup;
use serde::{Deserialize, Serialize};

/// The folder of the demos, inside the course's folder.
pub const DEMOS_FOLDER: &str = "demos";
/// The demo on the home page. `www/start.js` preloads it and its worker.
pub const HOME_DEMO: &str = "raft-election";
/// The file name of the pack that lists all [`DemoCard`]s.
pub const DEMO_INDEX_NAME: &str = "demos.pack";

/// Each demo has its own pack, so that it loads without the course.
#[must_use]
pub fn demo_pack_name(slug: &str) -> String {
    format!("demo-{slug}.pack")
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DemoCard {
    pub slug: String,
    pub title: String,
    pub summary: String,
    /// The name of the demo's folder. It is empty for a demo directly in `demos/`.
    pub topic: String,
    /// The picture after the step [`Demo::thumbnail_step`]. Of the packs, only the list of demos has it.
    pub thumbnail: Option<trace::Value>,
    /// The demo is not one of Netsplit's own.
    pub is_third_party: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Demo {
    pub card: DemoCard,
    /// The ID of the task in which learners build this.
    pub task: Option<String>,
    /// A page of Markdown below the cluster. It may be empty.
    pub text: String,
    pub setup: LiveSetup,
    /// The demo plays this many times slower than real time.
    pub slowdown: u32,
    pub badges: Vec<String>,
    pub cast: DemoCast,
    /// The Python program that behaves like the demo's module. Without a module, the nodes run it from the start.
    pub starter: String,
    /// If the starter is inside the demo's file, this many lines come before it.
    pub starter_offset: u32,
    /// The [`DemoText::settings`] of a copy that runs the starter.
    pub settings: String,
    /// The names of the nodes on which the starter can run.
    pub editable: Vec<String>,
    pub names: Vec<(String, Selector)>,
    pub buttons: Vec<DemoButton>,
    pub captions: Vec<DemoCaption>,
    pub steps: Vec<DemoStep>,
    /// This is empty if the demo has no slider.
    pub slider: Vec<SliderPosition>,
    pub pictures: Vec<DemoPicture>,
    /// The step that ends at the demo's key moment, counted from 1.
    pub thumbnail_step: Option<usize>,
}

/// How the processes appear on the stage.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DemoCast {
    /// The name and the role of a process.
    pub roles: Vec<(String, String)>,
    pub hidden: Vec<String>,
    /// The picture of the data draws the nodes itself, so it replaces the stage.
    pub is_picture_alone: bool,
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
    /// Returns the program that the nodes run until the viewer edits it, or `None` if they run a module.
    #[must_use]
    pub fn own_program(&self) -> Option<&String> {
        self.setup.nodes.iter().any(|node| node.module.is_empty()).then_some(&self.starter)
    }

    /// Returns a demo of the same cluster whose steps are the frames of the picture. It has clients only if
    /// a frame sends a request.
    #[must_use]
    pub fn for_picture(&self, picture: &DemoPicture) -> Self {
        let mut actions = picture.frames.iter().flat_map(DemoStep::all_actions);
        let has_requests = actions.any(|action| matches!(action, DemoAction::Request { .. }));
        let setup =
            LiveSetup { clients: if has_requests { self.setup.clients } else { 0 }, ..self.setup.clone() };
        Self {
            setup,
            steps: picture.frames.clone(),
            slider: Vec::new(),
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
    /// The page shows this before the step runs.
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
    #[serde(rename = "do")]
    pub actions: Vec<DemoAction>,
    pub until: Vec<StepCondition>,
    pub for_ms: u32,
    pub within_ms: u32,
    /// The page shows this when the goal is reached.
    pub result: String,
}

impl DemoStep {
    #[must_use]
    pub const fn has_scene(&self) -> bool {
        !self.scene.is_empty() || !self.scene_until.is_empty()
    }

    pub fn all_actions(&self) -> impl Iterator<Item = &DemoAction> {
        self.scene.iter().chain(&self.actions)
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
            actions: Vec::new(),
            until: Vec::new(),
            for_ms: 0,
            within_ms: 5_000,
            result: String::new(),
        }
    }
}
