//! The fields of a demo's TOML file.

use crate::challenge::Challenge;
use crate::demo::slider::{self, SliderTable};
use crate::demo::{
    Demo, DemoButton, DemoCaption, DemoCard, DemoCast, DemoKind, DemoPicture, DemoStart, DemoStep,
    PuzzleTable, Selector, tables,
};
use crate::number_ranges::plain_message;
use crate::source::line_of;
use indexmap::IndexMap;
use serde::Deserialize;
use std::fmt;
use toml::Spanned;
use toml::de::{DeTable, Deserializer};
use trace::Looks;
use worker_api::live::{LiveSetup, LoadSetup, ProcessSetup};

const CLUSTER_SLOWDOWN: u32 = 100;
/// A service with this module always shows its queue.
const QUEUE_MODULE: &str = "queue-server";
/// All challenges look alike. The page adds the tiers and the queues of a design.
const CHALLENGE_LOOKS: &str = r#"
messages = [{ when = "type = error", useless = true }, { color = "blue" }]
queue_max = 60
travel_ms = 200
"#;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DemoError {
    pub line: Option<u32>,
    pub message: String,
}

impl fmt::Display for DemoError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.line.iter().try_for_each(|line| write!(f, "line {line}: "))?;
        f.write_str(&self.message)
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, expecting = "a table [program] with the field `code`")]
pub struct ProgramTable {
    pub code: Spanned<String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DemoFile {
    pub order: i32,
    pub program: Option<ProgramTable>,
    pub starter: Option<String>,
    pub given: Vec<String>,
    pub constants: IndexMap<String, toml::Value>,
    pub(super) title: String,
    pub(super) summary: String,
    pub(super) text: String,
    pub(super) task: Option<String>,
    pub run: Option<String>,
    pub(super) sides: Vec<String>,
    pub(super) module: String,
    pub(super) nodes: Option<DemoNodes>,
    #[serde(deserialize_with = "tables::json")]
    pub(super) options: String,
    pub(super) modules: IndexMap<String, String>,
    #[serde(deserialize_with = "tables::services")]
    pub(super) services: IndexMap<String, String>,
    pub(super) clients: Option<u8>,
    pub(super) timeout_ms: Option<u32>,
    pub(super) latency_ms: Option<(u32, u32)>,
    pub(super) clock_skew_ms: IndexMap<String, i32>,
    #[serde(deserialize_with = "tables::topology")]
    pub(super) topology: Option<String>,
    pub(super) load: Option<DemoLoad>,
    pub(super) seed: Option<u64>,
    pub(super) slowdown: Option<u32>,
    pub(super) badges: Vec<String>,
    pub(super) roles: IndexMap<String, String>,
    pub(super) hidden: Vec<String>,
    pub(super) looks: Looks,
    pub(super) picture_alone: bool,
    pub(super) picture_first: Option<bool>,
    #[serde(deserialize_with = "tables::pairs")]
    pub(super) names: Vec<(String, Selector)>,
    pub(super) buttons: Vec<Spanned<DemoButton>>,
    pub(super) captions: Vec<Spanned<DemoCaption>>,
    pub(super) steps: Vec<Spanned<DemoStep>>,
    pub(super) slider: Vec<SliderTable>,
    pub(super) pictures: Vec<DemoPicture>,
    pub(super) thumbnail: Option<usize>,
    pub(super) puzzle: Option<PuzzleTable>,
    pub challenge: Option<Challenge>,
}

#[derive(Debug, Deserialize)]
#[serde(untagged, expecting = "expected a number of nodes or a list of names")]
pub enum DemoNodes {
    Count(i64),
    Names(Vec<String>),
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DemoLoad {
    workload: String,
    #[serde(default, deserialize_with = "tables::json")]
    options: String,
    clients: u8,
    rate: u16,
}

impl DemoFile {
    pub fn parse(text: &str) -> Result<Self, DemoError> {
        let explain = |error: toml::de::Error| {
            let line = line_of(text, error.span().map_or(0, |span| span.start));
            let content = text.lines().nth(line as usize - 1).unwrap_or_default();
            let message = plain_message(&error);
            let cause = match content.chars().find(|letter| "\"“”„‘\u{a0}".contains(*letter)) {
                _ if content.starts_with("```") => "this line is a fence from Markdown; delete it",
                None | Some('"') => &message,
                Some('\u{a0}') => "this line has a no-break space; type a plain space instead",
                Some(_) => "this line has curly quotes; type straight ones (\") instead",
            };
            DemoError { line: Some(line), message: cause.to_owned() }
        };
        let mut table = DeTable::parse(text).map_err(explain)?;
        if let Some(slider) = table.get_mut().get_mut("slider") {
            let line = Some(line_of(text, slider.span().start));
            slider::expand(slider)
                .ok_or_else(|| DemoError { line, message: slider::VALUES_RULE.to_owned() })?;
        }
        Self::deserialize(Deserializer::from(table)).map_err(explain)
    }

    fn cast(&self) -> DemoCast {
        let mut looks = self.looks.clone();
        let queue_servers = self.services.iter().filter(|(_, module)| *module == QUEUE_MODULE);
        looks.queues.extend(queue_servers.map(|(name, _)| name.clone()));
        DemoCast {
            roles: self.roles.clone().into_iter().collect(),
            hidden: self.hidden.clone(),
            sides: self.sides.clone(),
            looks,
            is_picture_alone: self.picture_alone,
            is_picture_first: self.picture_first.unwrap_or(self.run.is_some()),
        }
    }

    pub(super) fn starter_offset(&self, text: &str) -> u32 {
        self.program.as_ref().map_or(0, |program| line_of(text, program.code.span().start))
    }

    /// Returns the demo, or the first problem in its `text`. `card` has the fields that don't come from this file.
    pub fn into_demo(self, text: &str, card: DemoCard, starter: String) -> Result<Demo, DemoError> {
        if let Some(challenge) = self.challenge.clone() {
            Self::check_challenge(&challenge, &self.title, text)?;
            return Ok(self.into_challenge(&challenge, card));
        }
        let mut start = self.checked_start(&starter).map_err(|rule| rule.in_text(text))?;
        let mut editable = Vec::new();
        if let DemoStart::Cluster(setup) = &mut start {
            let nodes = setup.nodes.iter().filter(|node| node.module == self.module && !starter.is_empty());
            editable.extend(nodes.map(|node| node.name.clone()));
            if self.module.is_empty() {
                *setup = setup.with_program(&starter, |name| editable.iter().any(|node| node == name));
            }
        }
        let cast = self.cast();
        let puzzle = self.checked_puzzle(&start, text).map_err(|rule| rule.in_text(text))?;
        let starter_offset = self.starter_offset(text);
        let (kind, start) = match (start, puzzle) {
            (DemoStart::Cluster(setup), Some(puzzle)) => {
                (DemoKind::Puzzle(puzzle.sketch.clone()), DemoStart::Puzzle(setup, Box::new(puzzle)))
            }
            (run @ DemoStart::Run(_), _) => (DemoKind::Run, run),
            (cluster, _) => (DemoKind::Cluster, cluster),
        };
        Ok(Demo {
            card: DemoCard { title: self.title, summary: self.summary, kind, ..card },
            task: self.task,
            text: self.text,
            start,
            slowdown: self.slowdown.or(self.run.is_none().then_some(CLUSTER_SLOWDOWN)),
            badges: self.badges,
            cast,
            starter,
            starter_offset,
            is_split: false,
            settings: String::new(),
            editable,
            names: self.names,
            buttons: self.buttons.into_iter().map(Spanned::into_inner).collect(),
            captions: self.captions.into_iter().map(Spanned::into_inner).collect(),
            steps: self.steps.into_iter().map(Spanned::into_inner).collect(),
            live_slider: SliderTable::live_slider(&self.slider),
            slider: self.slider.into_iter().filter_map(SliderTable::into_position).collect(),
            pictures: self.pictures,
            thumbnail_step: self.thumbnail,
        })
    }

    fn into_challenge(self, challenge: &Challenge, card: DemoCard) -> Demo {
        let kind = if challenge.free_play {
            DemoKind::FreePlay
        } else {
            DemoKind::Challenge(challenge.sketched_tiers())
        };
        let card = DemoCard { title: self.title, summary: self.summary, kind, ..card };
        let mut demo = Demo::new(card, DemoStart::Challenge(challenge.pack()));
        demo.task = self.task;
        demo.text = self.text;
        demo.cast.looks = toml::from_str(CHALLENGE_LOOKS).expect("these looks are valid");
        demo
    }

    pub(super) fn setup(&self) -> LiveSetup {
        let names = match &self.nodes {
            Some(DemoNodes::Count(count)) => (1..=*count).map(|number| format!("n{number}")).collect(),
            Some(DemoNodes::Names(names)) => names.clone(),
            None => Vec::new(),
        };
        let process = |name: &String, module: &String| ProcessSetup {
            options: if *module == self.module { self.options.clone() } else { String::new() },
            clock_skew_ms: self.clock_skew_ms.get(name).copied().unwrap_or_default(),
            ..ProcessSetup::new(name, module)
        };
        let load =
            |DemoLoad { workload, options, clients, rate }| LoadSetup { workload, options, clients, rate };
        let defaults = LiveSetup::new(&self.module, 0);
        LiveSetup {
            seed: self.seed.unwrap_or(defaults.seed),
            nodes: names
                .iter()
                .map(|name| process(name, self.modules.get(name).unwrap_or(&self.module)))
                .collect(),
            services: self.services.iter().map(|(name, module)| process(name, module)).collect(),
            clients: self.clients.unwrap_or(defaults.clients),
            timeout_ms: self.timeout_ms.unwrap_or(defaults.timeout_ms),
            latency_ms: self.latency_ms.unwrap_or(defaults.latency_ms),
            topology: self.topology.clone(),
            load: self.load.clone().map(load),
            program: None,
        }
    }
}
