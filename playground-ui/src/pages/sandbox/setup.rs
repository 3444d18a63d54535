//! Reads a setup from the sandbox's form. The worker checks it, and explains what is wrong.

use crate::components::form::FormValues;
use crate::strings::session::{forms, sandbox as texts};
use protocol::live::{Catalog, CatalogEntry, CatalogOption, LiveSetup, LoadSetup, ProcessSetup};
use trace::Value;

const DEFAULT_LOAD_CLIENTS: u8 = 2;
const DEFAULT_RATE: u16 = 20;

pub fn read(values: &FormValues, catalog: &Catalog, previous: &LiveSetup) -> Option<LiveSetup> {
    let services = catalog.services.iter().filter(|service| values.text(&service.name).is_some());
    let load = chosen(values, texts::WORKLOAD, &catalog.workloads).map(|workload| LoadSetup {
        workload: workload.module,
        options: workload.options,
        clients: values.number(texts::LOAD_CLIENTS).unwrap_or(DEFAULT_LOAD_CLIENTS),
        rate: values.number(texts::RATE).unwrap_or(DEFAULT_RATE),
    });
    let nodes = nodes(values, catalog, previous)?;
    // The viewer who picks another module wants to see it run. Their program stays in the editor.
    let keeps_program =
        nodes.first()?.module == previous.nodes.first()?.module && nodes.iter().any(|node| node.is_edited);
    Some(LiveSetup {
        seed: values.number(texts::SEED)?,
        nodes,
        services: services.map(|service| process(values, texts::SERVICES, service)).collect(),
        clients: values.number(texts::OWN_CLIENTS)?,
        timeout_ms: values.number(texts::TIMEOUT)?,
        latency_ms: latency(values, previous)?,
        topology: values.text(texts::TOPOLOGY),
        load,
        program: previous.program.clone().filter(|_| keeps_program),
    })
}

/// The bound that the viewer has changed pushes the other one along.
fn latency(values: &FormValues, previous: &LiveSetup) -> Option<(u32, u32)> {
    let (low, high): (u32, u32) = (values.number(forms::LATENCY_MIN)?, values.number(forms::LATENCY_MAX)?);
    Some(if low == previous.latency_ms.0 { (low.min(high), high) } else { (low, high.max(low)) })
}

fn nodes(values: &FormValues, catalog: &Catalog, previous: &LiveSetup) -> Option<Vec<ProcessSetup>> {
    let first = chosen(values, texts::MODULE, &catalog.modules)?;
    let second =
        chosen(values, texts::SECOND_MODULE, &catalog.modules).filter(|second| second.module != first.module);
    let mut nodes = LiveSetup::new(&first.module, values.number(texts::NODES)?).nodes;
    let second_from = nodes.len().saturating_sub(values.number(texts::SECOND_COUNT).unwrap_or(1)).max(1);
    let are_all_edited = previous.nodes.iter().all(|node| node.is_edited);
    for (index, node) in nodes.iter_mut().enumerate() {
        let template = second.as_ref().filter(|_| index >= second_from).unwrap_or(&first);
        (node.module, node.options) = (template.module.clone(), template.options.clone());
        node.is_edited = previous.nodes.get(index).map_or(are_all_edited, |node| node.is_edited);
    }
    Some(nodes)
}

fn chosen(values: &FormValues, field: &str, entries: &[CatalogEntry]) -> Option<ProcessSetup> {
    Some(process(values, field, entry(entries, &values.text(field)?)?))
}

/// An option that isn't JSON counts as text, so that words need no quotes.
fn process(values: &FormValues, group: &str, entry: &CatalogEntry) -> ProcessSetup {
    let options = entry.options.iter().filter_map(|option| {
        let text = values.text(&option_name(group, entry, option))?;
        Some((option.name.clone(), Value::from_json(&text).unwrap_or_else(|_| Value::text(text))))
    });
    ProcessSetup {
        options: Value::Map(options.collect()).to_json(),
        ..ProcessSetup::new(&entry.name, &entry.name)
    }
}

pub fn entry<'a>(entries: &'a [CatalogEntry], name: &str) -> Option<&'a CatalogEntry> {
    entries.iter().find(|entry| entry.name == name)
}

/// The name includes the module, so that its options don't carry over to the next module.
pub fn option_name(group: &str, entry: &CatalogEntry, option: &CatalogOption) -> String {
    format!("{group}/{}/{}", entry.name, option.name)
}
