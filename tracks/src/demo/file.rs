//! The fields of a demo's TOML file, and the rules that their types don't express.

use crate::demo::{
    Demo, DemoAction, DemoButton, DemoCaption, DemoCard, DemoCast, DemoPicture, DemoStep, Selector,
    SliderPosition, StepCondition, slider, tables,
};
use crate::number_ranges::plain_message;
use crate::source::line_of;
use indexmap::IndexMap;
use protocol::live::{LiveSetup, LoadSetup, ProcessSetup};
use serde::Deserialize;
use std::fmt;
use toml::Spanned;
use toml::de::{DeTable, Deserializer};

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

/// A broken rule. Its line is the first one after the byte `start` that has the text `near`.
struct BrokenRule {
    start: usize,
    near: String,
    message: String,
}

fn broken(near: &str, message: &str) -> BrokenRule {
    BrokenRule { start: 0, near: near.to_owned(), message: message.to_owned() }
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
    title: String,
    summary: String,
    text: String,
    task: Option<String>,
    module: String,
    nodes: Option<DemoNodes>,
    #[serde(deserialize_with = "tables::json")]
    options: String,
    modules: IndexMap<String, String>,
    services: IndexMap<String, String>,
    clients: Option<u8>,
    timeout_ms: Option<u32>,
    latency_ms: Option<(u32, u32)>,
    clock_skew_ms: IndexMap<String, i32>,
    topology: Option<String>,
    load: Option<DemoLoad>,
    seed: Option<u64>,
    slowdown: Option<u32>,
    badges: Vec<String>,
    roles: IndexMap<String, String>,
    hidden: Vec<String>,
    picture_alone: bool,
    #[serde(deserialize_with = "tables::pairs")]
    names: Vec<(String, Selector)>,
    buttons: Vec<Spanned<DemoButton>>,
    captions: Vec<Spanned<DemoCaption>>,
    steps: Vec<Spanned<DemoStep>>,
    slider: Vec<SliderPosition>,
    pictures: Vec<DemoPicture>,
    thumbnail: Option<usize>,
}

#[derive(Debug, Deserialize)]
#[serde(untagged, expecting = "expected a number of nodes or a list of names")]
enum DemoNodes {
    Count(u8),
    Names(Vec<String>),
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct DemoLoad {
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

    /// Returns the demo, or the first problem in its `text`. `card` has the fields that don't come from this file.
    pub fn into_demo(self, text: &str, card: DemoCard, starter: String) -> Result<Demo, DemoError> {
        let mut setup = self.setup();
        let checked = self.check_cluster(&setup, &starter).and_then(|()| self.check_script(&setup));
        checked.map_err(|BrokenRule { start, near, message }| DemoError {
            line: Some(line_of(text, start + text[start..].find(&near).map_or(0, |at| at + near.len()))),
            message,
        })?;
        let editable = setup.nodes.iter().filter(|node| node.module == self.module && !starter.is_empty());
        let editable: Vec<String> = editable.map(|node| node.name.clone()).collect();
        if self.module.is_empty() {
            setup = setup.with_program(&starter, |name| editable.iter().any(|node| node == name));
        }
        Ok(Demo {
            card: DemoCard { title: self.title, summary: self.summary, ..card },
            task: self.task,
            text: self.text,
            setup,
            slowdown: self.slowdown.unwrap_or(100),
            badges: self.badges,
            cast: DemoCast {
                roles: self.roles.into_iter().collect(),
                hidden: self.hidden,
                is_picture_alone: self.picture_alone,
            },
            starter,
            starter_offset: self.program.map_or(0, |program| line_of(text, program.code.span().start)),
            settings: String::new(),
            editable,
            names: self.names,
            buttons: self.buttons.into_iter().map(Spanned::into_inner).collect(),
            captions: self.captions.into_iter().map(Spanned::into_inner).collect(),
            steps: self.steps.into_iter().map(Spanned::into_inner).collect(),
            slider: self.slider,
            pictures: self.pictures,
            thumbnail_step: self.thumbnail,
        })
    }

    fn setup(&self) -> LiveSetup {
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
            scenario: None,
        }
    }

    fn check_cluster(&self, setup: &LiveSetup, starter: &str) -> Result<(), BrokenRule> {
        let has_code = !self.module.is_empty() || !starter.trim().is_empty();
        let is_step = |step| (1..=self.steps.len()).contains(&step);
        let longest = self.buttons.len().max(self.captions.len()).max(self.steps.len()).max(self.names.len());
        for (holds, near, message) in [
            (!self.title.trim().is_empty() && self.nodes.is_some(), "", "a demo needs `title` and `nodes`"),
            (has_code, "", "a demo needs a program, as `code` in the table [program], or a `module`"),
            (
                self.thumbnail.is_none_or(is_step),
                "\nthumbnail",
                "`thumbnail` must be the number of a step, from 1",
            ),
            (
                matches!(self.slowdown, None | Some(1..=2_000)),
                "\nslowdown",
                "`slowdown` must be from 1 to 2000",
            ),
            (
                self.slider.is_empty() || !self.steps.is_empty(),
                "\n[slider",
                "a demo with a slider needs a step",
            ),
            (longest <= 50, "", "a demo can have at most 50 each of buttons, captions, steps and names"),
        ] {
            holds.then_some(()).ok_or_else(|| broken(near, message))?;
        }
        setup.validate().map_err(|message| {
            let field =
                ["load", "services", "clients", "latency"].into_iter().find(|word| message.contains(word));
            broken(&format!("\n{}", field.unwrap_or("nodes")), message.trim_end_matches('.'))
        })
    }

    fn check_script(&self, setup: &LiveSetup) -> Result<(), BrokenRule> {
        let processes = setup.processes();
        let mut known: Vec<&str> = processes.iter().map(|process| process.name.as_str()).collect();
        check_names(self.modules.keys().chain(self.clock_skew_ms.keys()).map(String::as_str), &known)?;
        check_names(self.roles.keys().chain(&self.hidden).map(String::as_str), &known)?;
        check_each("caption", &self.captions, |caption| {
            check_names(caption.when.names().into_iter().filter(|name| *name != "node"), &known)
        })?;
        known.push("n");
        define(&self.names, &mut known)?;
        for DemoPicture { title, frames } in &self.pictures {
            let mut known = known.clone();
            let checked = frames.iter().try_for_each(|frame| check_step(frame, &mut known));
            checked.map_err(|rule| broken(title, &format!("picture {title:?}: {}", rule.message)))?;
        }
        for SliderPosition { step, .. } in &self.slider {
            if step.question.is_some() || step.has_scene() {
                return Err(broken("\n[slider", "the step of a slider can't have a question or a scene"));
            }
            let checked = check_step(step, &mut known.clone());
            checked.map_err(|rule| broken("\n[slider", &format!("slider: {}", rule.message)))?;
        }
        check_each("step", &self.steps, |step| check_step(step, &mut known))?;
        check_each("button", &self.buttons, |button| {
            check_names(
                button.actions.iter().flat_map(DemoAction::selectors).flat_map(Selector::names),
                &known,
            )
        })
    }
}

fn check_each<'a, T>(
    kind: &str,
    tables: &'a [Spanned<T>],
    mut check: impl FnMut(&'a T) -> Result<(), BrokenRule>,
) -> Result<(), BrokenRule> {
    (1..).zip(tables).try_for_each(|(number, table)| {
        check(table.get_ref()).map_err(|rule| BrokenRule {
            start: table.span().start,
            message: format!("{kind} {number}: {}", rule.message),
            ..rule
        })
    })
}

fn check_step<'a>(step: &'a DemoStep, known: &mut Vec<&'a str>) -> Result<(), BrokenRule> {
    if step.text.is_empty() || step.result.is_empty() || (step.until.is_empty() && step.for_ms == 0) {
        return Err(broken("", "a step needs `text`, `result`, and `until` or `for_ms`"));
    }
    match (&step.question, &step.answer, step.choices.len()) {
        (None, None, 0) => {}
        (Some(_), Some(answer), 2..) if step.choices.contains(answer) => {}
        _ => {
            return Err(broken("", "a `question` needs at least two `choices`, and one of them as `answer`"));
        }
    }
    let is_valid = |condition: &StepCondition| match condition.nodes {
        Some(_) => condition.selectors().count() == 1,
        None => condition.responses.is_some() != condition.messages.is_some(),
    };
    let conditions = step.scene_until.iter().chain(&step.until);
    if !conditions.clone().all(is_valid) {
        return Err(broken(
            "",
            "a condition has either `nodes` without `from` and `to`, or `responses`, or `messages`",
        ));
    }
    if !step.scene_until.is_empty() && !step.actions.is_empty() {
        return Err(broken(
            "scene_until",
            "a step with `scene_until` can't have `do`; end its scene with `wait_ms`",
        ));
    }
    check_names(step.roles.iter().map(|(name, _)| name.as_str()), known)?;
    define(&step.remember, known)?;
    let selectors = step.all_actions().flat_map(DemoAction::selectors);
    let selectors = selectors.chain(conditions.flat_map(StepCondition::selectors));
    check_names(selectors.flat_map(Selector::names), known)
}

fn define<'a>(names: &'a [(String, Selector)], known: &mut Vec<&'a str>) -> Result<(), BrokenRule> {
    for (name, selector) in names {
        check_names(selector.names().into_iter(), known)?;
        known.push(name);
    }
    Ok(())
}

/// A mistyped name would select nothing, and a condition with `count = 0` would then prove nothing.
fn check_names<'a>(mut used: impl Iterator<Item = &'a str>, known: &[&str]) -> Result<(), BrokenRule> {
    match used.find(|name| !known.contains(name)) {
        Some(name) => {
            Err(broken(name, &format!("the name {name} is not defined here (known: {})", known.join(", "))))
        }
        None => Ok(()),
    }
}
