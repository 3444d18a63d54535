//! The fields of a demo's TOML file, and the rules that their types don't express.

use crate::demo::{
    Demo, DemoAction, DemoButton, DemoCaption, DemoCard, DemoPicture, DemoStep, Selector, StepCondition,
    tables,
};
use indexmap::IndexMap;
use protocol::live::{LiveSetup, LoadSetup, ProcessSetup};
use serde::Deserialize;

#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DemoFile {
    pub order: i32,
    pub starter: Option<String>,
    pub given: Vec<String>,
    pub constants: IndexMap<String, toml::Value>,
    title: String,
    summary: String,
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
    #[serde(deserialize_with = "tables::selectors")]
    names: Vec<(String, Selector)>,
    buttons: Vec<DemoButton>,
    captions: Vec<DemoCaption>,
    steps: Vec<DemoStep>,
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
    /// Returns the demo, or its first problem. `card` has the fields that don't come from this file.
    pub fn into_demo(self, card: DemoCard, starter: String) -> Result<Demo, String> {
        let setup = self.setup();
        self.check(&setup)?;
        let editable = setup.nodes.iter().filter(|node| node.module == self.module);
        let editable = editable.map(|node| node.name.clone()).collect();
        let Self { title, summary, task, badges, names, buttons, captions, steps, pictures, .. } = self;
        let card = DemoCard { title, summary, ..card };
        let slowdown = self.slowdown.unwrap_or(100);
        Ok(Demo {
            card,
            task,
            setup,
            slowdown,
            badges,
            starter,
            editable,
            names,
            buttons,
            captions,
            steps,
            pictures,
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
        }
    }

    fn check(&self, setup: &LiveSetup) -> Result<(), String> {
        if self.title.is_empty() || self.summary.is_empty() || self.module.is_empty() || self.steps.is_empty()
        {
            return Err("a demo needs `title`, `summary`, `module` and at least one step".to_owned());
        }
        if self.thumbnail.is_some_and(|step| !(1..=self.steps.len()).contains(&step)) {
            return Err("`thumbnail` must be the number of a step, from 1".to_owned());
        }
        setup.validate()?;
        let processes = setup.processes();
        let mut known: Vec<&str> = processes.iter().map(|process| process.name.as_str()).collect();
        check_names(self.modules.keys().chain(self.clock_skew_ms.keys()).map(String::as_str), &known)?;
        check_names(
            self.captions.iter().flat_map(|caption| caption.when.names()).filter(|name| *name != "node"),
            &known,
        )?;
        known.push("n");
        define(&self.names, &mut known)?;
        for DemoPicture { title, frames } in &self.pictures {
            let mut known = known.clone();
            for frame in frames {
                check_step(frame, &mut known).map_err(|problem| format!("picture {title:?}: {problem}"))?;
            }
        }
        for (number, step) in (1..).zip(&self.steps) {
            check_step(step, &mut known).map_err(|problem| format!("step {number}: {problem}"))?;
        }
        let actions = self.buttons.iter().flat_map(|button| &button.actions);
        check_names(actions.flat_map(DemoAction::selectors).flat_map(Selector::names), &known)
    }
}

fn check_step<'a>(step: &'a DemoStep, known: &mut Vec<&'a str>) -> Result<(), String> {
    if step.text.is_empty() || step.result.is_empty() || (step.until.is_empty() && step.for_ms == 0) {
        return Err("a step needs `text`, `result`, and `until` or `for_ms`".to_owned());
    }
    match (&step.question, &step.answer, step.choices.len()) {
        (None, None, 0) => {}
        (Some(_), Some(answer), 2..) if step.choices.contains(answer) => {}
        _ => return Err("a `question` needs at least two `choices`, and one of them as `answer`".to_owned()),
    }
    let is_valid = |condition: &StepCondition| match condition.nodes {
        Some(_) => condition.selectors().count() == 1,
        None => condition.responses.is_some() != condition.messages.is_some(),
    };
    if !step.until.iter().all(is_valid) {
        return Err("a condition has either `nodes` without `from` and `to`, or `responses`, or `messages`"
            .to_owned());
    }
    define(&step.remember, known)?;
    let selectors = step.actions.iter().flat_map(DemoAction::selectors);
    let selectors = selectors.chain(step.until.iter().flat_map(StepCondition::selectors));
    check_names(selectors.flat_map(Selector::names), known)
}

fn define<'a>(names: &'a [(String, Selector)], known: &mut Vec<&'a str>) -> Result<(), String> {
    for (name, selector) in names {
        check_names(selector.names().into_iter(), known)?;
        known.push(name);
    }
    Ok(())
}

/// A mistyped name would select nothing, and a condition with `count = 0` would then prove nothing.
fn check_names<'a>(mut used: impl Iterator<Item = &'a str>, known: &[&str]) -> Result<(), String> {
    match used.find(|name| !known.contains(name)) {
        Some(name) => Err(format!("the name {name} is not defined here (known: {})", known.join(", "))),
        None => Ok(()),
    }
}
