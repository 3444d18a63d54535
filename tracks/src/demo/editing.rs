//! Writes and changes the settings of a demo for an author who doesn't write TOML. An edit keeps all other text.

use super::StepMoment;
use super::step_writer::{quoted, toml_value};
use crate::RunAddress;
use serde::Deserialize;
use std::ops::Range;
use toml::Spanned;
use trace::Value;
use worker_api::live::{LiveSetup, ProcessSetup};

#[must_use]
pub fn settings_of_run(title: &str, address: &RunAddress) -> String {
    format!("title = {}\nrun = {}\n", quoted(title), quoted(&address.to_string()))
}

/// Returns `None` if a file can't describe the cluster, because its options have `null`.
/// The nodes that run the setup's program get no module.
#[must_use]
pub fn settings_of_setup(title: &str, setup: &LiveSetup, slowdown: u32) -> Option<String> {
    let LiveSetup { seed, clients, timeout_ms, latency_ms: (min_ms, max_ms), .. } = *setup;
    let runs_program = |node: &ProcessSetup| node.is_edited && setup.program.is_some();
    let names = Vec::from_iter(setup.nodes.iter().map(|node| quoted(&node.name))).join(", ");
    let mut lines = vec![format!("title = {}", quoted(title)), format!("nodes = [{names}]")];
    let main = setup.nodes.first().filter(|_| !setup.nodes.iter().any(runs_program));
    if let Some(node) = main {
        lines.push(format!("module = {}\noptions = {}", quoted(&node.module), options(&node.options)?));
    }
    let is_exception =
        |node: &&ProcessSetup| !runs_program(node) && main.is_none_or(|main| main.module != node.module);
    let module = |process: &ProcessSetup| (process.name.clone(), Value::text(&process.module));
    let skewed = setup.nodes.iter().chain(&setup.services).filter(|process| process.clock_skew_ms != 0);
    for (field, pairs) in [
        ("modules", Vec::from_iter(setup.nodes.iter().filter(is_exception).map(module))),
        ("services", setup.services.iter().map(module).collect()),
        (
            "clock_skew_ms",
            skewed.map(|one| (one.name.clone(), Value::Int(one.clock_skew_ms.into()))).collect(),
        ),
    ] {
        if !pairs.is_empty() {
            lines.push(format!("{field} = {}", toml_value(&Value::Map(pairs))?));
        }
    }
    lines.extend(setup.topology.as_ref().map(|name| format!("topology = {}", quoted(name))));
    if let Some(load) = &setup.load {
        let workload = quoted(&load.workload);
        let options = options(&load.options)?;
        let clients = load.clients;
        let rate = load.rate;
        lines.push(format!(
            "load = {{ workload = {workload}, clients = {clients}, rate = {rate}, options = {options} }}"
        ));
    }
    lines.push(format!("clients = {clients}\ntimeout_ms = {timeout_ms}\nlatency_ms = [{min_ms}, {max_ms}]"));
    Some(format!("{}\nseed = {seed}\nslowdown = {slowdown}\n", lines.join("\n")))
}

fn options(json: &str) -> Option<String> {
    if json.trim().is_empty() { Some("{}".to_owned()) } else { toml_value(&Value::from_json(json).ok()?) }
}

/// The places of the texts in a demo's settings.
#[derive(Debug)]
pub struct SettingsEditor<'a> {
    text: &'a str,
    places: SettingsPlaces,
}

#[derive(Debug, Deserialize)]
struct SettingsPlaces {
    title: Spanned<String>,
    #[serde(default)]
    steps: Vec<Spanned<StepPlaces>>,
}

#[derive(Debug, Deserialize)]
struct StepPlaces {
    text: Option<Spanned<String>>,
    result: Spanned<String>,
    stop_at: Option<Spanned<StepMoment>>,
}

pub struct EditedStep<'a> {
    /// The text that readers see before the step runs, if the step has that field.
    pub text: Option<&'a str>,
    pub result: &'a str,
    /// This is `None` unless the step's moment is fixed.
    pub moment: Option<StepMoment>,
}

impl<'a> SettingsEditor<'a> {
    /// Returns `None` if the settings lack a title, or a step lacks its result.
    #[must_use]
    pub fn new(text: &'a str) -> Option<Self> {
        Some(Self { text, places: toml::from_str(text).ok()? })
    }

    #[must_use]
    pub fn title(&self) -> &str {
        self.places.title.get_ref()
    }

    pub fn steps(&self) -> impl Iterator<Item = EditedStep<'_>> {
        self.places.steps.iter().map(Spanned::get_ref).map(|step| EditedStep {
            text: step.text.as_ref().map(|text| text.get_ref().as_str()),
            result: step.result.get_ref(),
            moment: step.stop_at.as_ref().map(|moment| *moment.get_ref()),
        })
    }

    #[must_use]
    pub fn with_title(&self, title: &str) -> String {
        self.replaced(self.places.title.span(), &quoted(title))
    }

    #[must_use]
    pub fn with_result(&self, index: usize, result: &str) -> String {
        self.replaced(self.places.steps[index].get_ref().result.span(), &quoted(result))
    }

    /// Returns `None` unless the step has the field `text`.
    #[must_use]
    pub fn with_text(&self, index: usize, text: &str) -> Option<String> {
        Some(self.replaced(self.places.steps[index].get_ref().text.as_ref()?.span(), &quoted(text)))
    }

    /// Moves a step with a fixed moment to another one, and to its place among the steps. Fails like [`Self::without_step`].
    #[must_use]
    pub fn with_moment(&self, index: usize, moment: StepMoment) -> Option<String> {
        let old = self.places.steps[index].get_ref().stop_at.as_ref()?;
        let text = self.replaced(old.span(), &quoted(&String::from(moment)));
        let changed = SettingsEditor::new(&text)?;
        let new_index = self.index_at(index, moment);
        if new_index == index {
            return Some(text);
        }
        let table = format!("\n{}\n", text[changed.table_of(index)?].trim_end());
        SettingsEditor::new(&changed.without_step(index)?)?.with_steps(new_index, &table)
    }

    /// Returns the index that a step would have at another moment. It passes only steps with a fixed moment.
    #[must_use]
    pub fn index_at(&self, index: usize, moment: StepMoment) -> usize {
        let moments = Vec::from_iter(self.steps().map(|step| step.moment));
        let before =
            moments[..index].iter().rev().take_while(|other| other.is_some_and(|other| other > moment));
        let after = moments[index + 1..].iter().take_while(|other| other.is_some_and(|other| other < moment));
        index + after.count() - before.count()
    }

    /// Returns `None` if the steps are written as a list in one field.
    #[must_use]
    pub fn without_step(&self, index: usize) -> Option<String> {
        Some(self.replaced(self.table_of(index)?, ""))
    }

    /// Puts the text of recorded steps before the step with this index, or at the end. Fails like [`Self::without_step`].
    #[must_use]
    pub fn with_steps(&self, index: usize, steps: &str) -> Option<String> {
        if index < self.places.steps.len() {
            let start = self.table_of(index)?.start;
            return Some(self.replaced(start..start, &format!("{}\n", steps.trim_start())));
        }
        Some(format!("{}\n{steps}", self.text.trim_end()))
    }

    /// Returns the bytes from a step's header to the next table.
    fn table_of(&self, index: usize) -> Option<Range<usize>> {
        let start = self.places.steps[index].span().start;
        let rest = self.text[start..].strip_prefix("[[")?;
        // A line of a text can begin with a bracket too, but then the part before it is no TOML.
        let is_whole = |end: &usize| toml::from_str::<toml::Table>(&self.text[start..*end]).is_ok();
        let mut ends = rest.match_indices("\n[").map(|(at, _)| start + "[[".len() + at + 1);
        Some(start..ends.find(is_whole).unwrap_or(self.text.len()))
    }

    fn replaced(&self, range: Range<usize>, new: &str) -> String {
        [&self.text[..range.start], new, &self.text[range.end..]].concat()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::demo::{Demo, DemoText};

    const SETTINGS: &str =
        "title = 'A' # Kept.\n\n[[steps]]\nresult = \"\"\"\n[one]\"\"\"\n\n[[steps]]\nresult = 'two'\n";

    #[test]
    fn an_edit_changes_only_its_own_text() {
        let editor = SettingsEditor::new(SETTINGS).unwrap();
        assert_eq!(editor.with_title("\"B\""), SETTINGS.replace("'A'", r#""\"B\"""#));
        assert_eq!(editor.with_result(1, "2"), SETTINGS.replace("'two'", "\"2\""));
        assert_eq!(editor.without_step(0).unwrap(), "title = 'A' # Kept.\n\n[[steps]]\nresult = 'two'\n");
        let longer = editor.with_steps(1, "\n[[steps]]\nresult = 'new'\n").unwrap();
        let editor = SettingsEditor::new(&longer).unwrap();
        assert_eq!(Vec::from_iter(editor.steps().map(|step| step.result)), ["[one]", "new", "two"]);
    }

    #[test]
    fn a_moved_step_takes_its_place_among_the_others() {
        let step = |ms| format!("\n[[steps]]\nstop_at = '{ms} ms'\nresult = 'at {ms}'\n");
        let settings = format!("title = 'A'\n{}", [10, 20, 30].map(step).concat());
        let moved = |index, ms| {
            let moment = StepMoment::after(trace::Time::from_ms(ms));
            let text = SettingsEditor::new(&settings).unwrap().with_moment(index, moment).unwrap();
            let editor = SettingsEditor::new(&text).unwrap();
            Vec::from_iter(
                editor.steps().map(|step| format!("{}: {}", step.result, step.moment.unwrap().0.at.as_ms())),
            )
            .join(", ")
        };
        assert_eq!(moved(1, 25), "at 10: 10, at 20: 25, at 30: 30");
        assert_eq!(moved(0, 40), "at 20: 20, at 30: 30, at 10: 40");
        assert_eq!(moved(2, 5), "at 30: 5, at 10: 10, at 20: 20");
    }

    #[test]
    fn the_settings_of_a_setup_describe_the_same_cluster() {
        let mut setup = LiveSetup { seed: 7, topology: Some("grid".to_owned()), ..LiveSetup::new("raft", 3) };
        setup.nodes.iter_mut().for_each(|node| node.options = r#"{"fanout":2}"#.to_owned());
        setup.nodes[1].clock_skew_ms = -30;
        setup.services.push(ProcessSetup::new("store", "lin-kv"));
        let settings = settings_of_setup("T", &setup, 50).unwrap();
        let demo = Demo::from_text(&DemoText { settings, program: String::new() }.join()).unwrap();
        assert_eq!((demo.cluster(), demo.slowdown), (Some(&setup), Some(50)));
    }
}
