//! The rules of a demo's file that its types don't express.

use super::file::{DemoError, DemoFile, DemoNodes};
use super::slider::SliderTable;
use super::{DemoAction, DemoPicture, DemoStart, DemoStep, Puzzle, Selector, StepCondition, StepMoment};
use crate::challenge::{Challenge, ChallengeError};
use crate::run_address::split_address;
use crate::source::line_of;
use crate::{ProgramName, RunAddress, parameter};
use toml::Spanned;
use worker_api::live::{LiveSetup, NODES_MAX};

/// A longer heading doesn't fit over one side of a pair.
const HEADING_CHARS_MAX: usize = 40;

/// A file with a challenge has only these fields.
const CHALLENGE_FIELDS: [&str; 6] = ["title", "summary", "text", "task", "order", "challenge"];

/// A broken rule. Its line is the first one after the byte `start` that has the text `near`.
pub struct BrokenRule {
    start: usize,
    near: String,
    message: String,
}

impl BrokenRule {
    pub fn in_text(self, text: &str) -> DemoError {
        let Self { start, near, message } = self;
        let found = start + text[start..].find(&near).map_or(0, |at| at + near.len());
        DemoError { line: Some(line_of(text, found)), message }
    }
}

fn broken(near: &str, message: &str) -> BrokenRule {
    BrokenRule { start: 0, near: near.to_owned(), message: message.to_owned() }
}

impl DemoFile {
    pub(super) fn checked_start(&self, starter: &str) -> Result<DemoStart, BrokenRule> {
        self.check_numbers()?;
        self.check_node_count()?;
        let Some(address) = &self.run else {
            let setup = self.setup();
            self.check_cluster(&setup, starter)?;
            let names: Vec<_> = setup.processes().into_iter().map(|process| process.name).collect();
            return self.check_script(&names).map(|()| DemoStart::Cluster(setup));
        };
        let address = self.check_run(address, starter)?;
        self.check_script(&self.mentioned_names()).map(|()| DemoStart::Run(address))
    }

    pub(super) fn checked_puzzle(&self, start: &DemoStart, text: &str) -> Result<Option<Puzzle>, BrokenRule> {
        let Some(table) = &self.puzzle else { return Ok(None) };
        let fails = |message: &str| broken("\n[puzzle", message);
        let DemoStart::Cluster(setup) = start else {
            return Err(fails("a puzzle needs `nodes`, and no `run`"));
        };
        if !self.steps.is_empty() || !self.buttons.is_empty() {
            return Err(fails("a puzzle has neither steps nor buttons"));
        }
        let known = setup.nodes.iter().map(|node| &node.name).chain(self.names.iter().map(|(name, _)| name));
        let names = table.broken.iter().flat_map(StepCondition::selectors).flat_map(Selector::names);
        check_names(names, &Vec::from_iter(known.map(String::as_str)))?;
        Puzzle::new(table.clone(), setup, text, self.starter_offset(text))
            .map(Some)
            .map_err(|message| fails(&message))
    }

    pub(super) fn check_challenge(challenge: &Challenge, title: &str, text: &str) -> Result<(), DemoError> {
        let table = toml::de::DeTable::parse(text).expect("the file has been parsed before");
        if let Some(key) = table.get_ref().keys().find(|key| !CHALLENGE_FIELDS.contains(&&**key.get_ref())) {
            let message = format!("a challenge builds its own system, so remove `{}`", key.get_ref());
            return Err(DemoError { line: Some(line_of(text, key.span().start)), message });
        }
        if title.trim().is_empty() {
            return Err(broken("", "a challenge needs a `title`").in_text(text));
        }
        let start = text.find("[challenge").unwrap_or(0);
        challenge
            .check()
            .map_err(|ChallengeError { near, message }| BrokenRule { start, near, message }.in_text(text))
    }

    fn check_run(&self, text: &str, starter: &str) -> Result<RunAddress, BrokenRule> {
        let fails = |message: &str| broken("\nrun", message.trim_end_matches('.'));
        let address = RunAddress::parse(text).map_err(|message| fails(&message))?;
        let has_cluster = self.setup() != Self::default().setup() || !self.module.is_empty();
        let lacks_program = address.programs.contains(&ProgramName::Own) && address.failure.is_none();
        for (is_broken, message) in [
            (
                has_cluster,
                "the task builds the cluster of a `run`, so remove `nodes`, `module`, `seed` and their like",
            ),
            (!starter.trim().is_empty(), "a `run` has the programs of its task, so remove the demo's own"),
            (
                !self.slider.is_empty() || !self.pictures.is_empty(),
                "a `run` can have neither a slider nor `pictures`",
            ),
            (
                lacks_program,
                "readers don't have your program; copy the address with Copy link, which adds it",
            ),
            (
                parameter(text, "session").is_some(),
                "a `run` has no actions; remove `session`, and put them into a step",
            ),
        ] {
            (!is_broken).then_some(()).ok_or_else(|| fails(message))?;
        }
        Ok(address)
    }

    /// Only the run itself shows which processes a scenario has. So `verify` checks these names.
    fn mentioned_names(&self) -> Vec<String> {
        let steps = self.steps.iter().map(Spanned::get_ref);
        let actions = self.buttons.iter().flat_map(|button| &button.get_ref().actions);
        let selectors =
            actions.flat_map(DemoAction::selectors).chain(steps.clone().flat_map(DemoStep::selectors));
        let selectors = selectors.chain(self.names.iter().map(|(_, selector)| selector));
        let selectors = selectors.chain(self.captions.iter().map(|caption| &caption.get_ref().when));
        let roles = steps.flat_map(|step| &step.roles).map(|(name, _)| name).chain(self.roles.keys());
        roles
            .chain(&self.hidden)
            .chain(&self.looks.queues)
            .cloned()
            .chain(self.looks.placed_names().map(str::to_owned))
            .chain(selectors.flat_map(Selector::names).map(str::to_owned))
            .collect()
    }

    fn check_numbers(&self) -> Result<(), BrokenRule> {
        let has_start = self.nodes.is_some() || self.run.is_some();
        let is_pair =
            self.run.as_ref().is_some_and(|run| parameter(&split_address(run).query, "beside").is_some());
        let is_step = |step| (1..=self.steps.len()).contains(&step);
        let longest = self.buttons.len().max(self.captions.len()).max(self.steps.len()).max(self.names.len());
        for (holds, near, message) in [
            (
                !self.title.trim().is_empty() && has_start,
                "",
                "a demo needs `title` and `nodes`, or `title` and `run`",
            ),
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
            (
                self.sides.is_empty() || (is_pair && self.has_two_headings()),
                "\nsides",
                "`sides` needs a `run` with `beside`, and two different headings of 1 to 40 characters",
            ),
            (longest <= 50, "", "a demo can have at most 50 each of buttons, captions, steps and names"),
        ] {
            holds.then_some(()).ok_or_else(|| broken(near, message))?;
        }
        Ok(())
    }

    fn has_two_headings(&self) -> bool {
        let fits = |heading: &String| (1..=HEADING_CHARS_MAX).contains(&heading.trim().chars().count());
        matches!(&self.sides[..], [one, other] if one != other && fits(one) && fits(other))
    }

    /// The setup checks this too, but only after it has made a name for each node.
    fn check_node_count(&self) -> Result<(), BrokenRule> {
        match self.nodes {
            Some(DemoNodes::Count(count)) if !(1..=NODES_MAX as i64).contains(&count) => Err(broken(
                "\nnodes",
                &format!("The number of nodes must be from 1 to {NODES_MAX}, but it is {count}"),
            )),
            _ => Ok(()),
        }
    }

    fn check_cluster(&self, setup: &LiveSetup, starter: &str) -> Result<(), BrokenRule> {
        if self.module.is_empty() && starter.trim().is_empty() {
            return Err(broken(
                "",
                "a demo needs a program, as `code` in the table [program], or a `module`",
            ));
        }
        setup.validate().map_err(|message| {
            let field =
                ["load", "services", "clients", "latency"].into_iter().find(|word| message.contains(word));
            broken(&format!("\n{}", field.unwrap_or("nodes")), message.trim_end_matches('.'))
        })
    }

    fn check_script(&self, processes: &[String]) -> Result<(), BrokenRule> {
        let mut known: Vec<&str> = processes.iter().map(String::as_str).collect();
        check_names(self.modules.keys().chain(self.clock_skew_ms.keys()).map(String::as_str), &known)?;
        check_names(
            self.roles.keys().chain(&self.hidden).chain(&self.looks.queues).map(String::as_str),
            &known,
        )?;
        check_names(self.looks.placed_names(), &known)?;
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
        self.check_slider(&known).map_err(|message| broken("\n[slider", &message))?;
        let mut latest = None;
        check_each("step", &self.steps, |step| {
            check_moments(step, &mut latest)?;
            check_step(step, &mut known)
        })?;
        check_each("button", &self.buttons, |button| {
            check_names(
                button.actions.iter().flat_map(DemoAction::selectors).flat_map(Selector::names),
                &known,
            )
        })
    }

    fn check_slider(&self, known: &[&str]) -> Result<(), String> {
        for table in &self.slider {
            let checked = match (&table.step, &table.actions) {
                (Some(step), None) if step.question.is_some() || step.has_scene() => {
                    return Err("the step of a slider can't have a question or a scene".to_owned());
                }
                (Some(step), None) => check_step(step, &mut known.to_vec()),
                (None, Some(actions)) => check_names(
                    actions.iter().flat_map(DemoAction::selectors).flat_map(Selector::names),
                    known,
                ),
                _ => return Err("a slider needs either `do` or the table [slider.step]".to_owned()),
            };
            checked.map_err(|rule| format!("slider: {}", rule.message))?;
        }
        let rule = SliderTable::live_slider(&self.slider).and_then(|slider| slider.broken_rule());
        rule.map_or(Ok(()), |rule| Err(rule.to_owned()))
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

/// `latest` is the last moment of the steps before this one.
fn check_moments(step: &DemoStep, latest: &mut Option<StepMoment>) -> Result<(), BrokenRule> {
    if step.stop_at.is_some() && (!step.until.is_empty() || step.for_ms > 0) {
        return Err(broken("stop_at", "a step with `stop_at` can't have `until` or `for_ms`"));
    }
    for (field, moment) in [("scene_at", step.scene_at), ("stop_at", step.stop_at)] {
        if moment.is_some() && moment < *latest {
            return Err(broken(
                field,
                &format!("`{field}` lies before an earlier moment; a run only goes forward"),
            ));
        }
        *latest = moment.or(*latest);
    }
    Ok(())
}

fn check_step<'a>(step: &'a DemoStep, known: &mut Vec<&'a str>) -> Result<(), BrokenRule> {
    if step.result.is_empty() || (step.until.is_empty() && step.for_ms == 0 && step.stop_at.is_none()) {
        return Err(broken("", "a step needs `result`, and `until`, `for_ms` or `stop_at`"));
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
    if !step.scene_until.iter().chain(&step.until).all(is_valid) {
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
    if step.marks.as_ref().is_some_and(|marks| marks.len() > 2) {
        return Err(broken(
            "marks",
            "`marks` can have at most two entries, because more would compete for the reader's eye",
        ));
    }
    check_names(step.roles.iter().map(|(name, _)| name.as_str()), known)?;
    define(&step.remember, known)?;
    check_names(step.selectors().flat_map(Selector::names), known)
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
