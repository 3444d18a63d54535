//! `orchestrator`: a reconciliation loop. Each round collects the desired state and the machines' lists, and then
//! acts on them, so no state has to survive a crash.

use crate::kit::bodies::{field, int, natural, pairs, reject_unknown, to_text};
use crate::kit::{Item, Message, NodeContext, Picture, PictureData, Protocol, ProtocolProcess, Tone};
use crate::{Module, ModuleRole};
use settings::count;
use std::collections::{BTreeMap, BTreeSet};
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "orchestrator",
    description: "Keeps instances running on the other nodes, which run `machine`. It lists them every 200 ms, and \
           starts or stops the difference. If there is a process `config`, its `read {}` → `read_ok {wanted}` gives \
           the number of instances per service, up to 100. Otherwise three instances of `web` are wanted.",
    role: ModuleRole::Node,
    settings: &[count("dead_after", 5, 1..=100, "A machine that misses this many rounds counts as dead.")],
    factory: |settings| Box::new(ProtocolProcess::new(Orchestrator::new(settings.count("dead_after")))),
};

const WANTED_DEFAULT: usize = 3;
const WANTED_MAX: usize = 100;
const DRAWN_INSTANCES_MAX: usize = 12;
const HALF_ROUND_MS: u64 = 100;
const OBSERVE: u64 = 0;
const RECONCILE: u64 = 1;

#[derive(Debug, Clone)]
struct MachineReport {
    id: ProcessId,
    instances: Vec<String>,
    missed: u64,
}

/// An instance is named after its service: `web-1.4`.
fn service_of(instance: &str) -> &str {
    instance.rsplit_once('-').map_or(instance, |(service, _)| service)
}

impl MachineReport {
    fn count(&self, service: &str) -> usize {
        self.instances.iter().filter(|instance| service_of(instance) == service).count()
    }
}

#[derive(Debug, Clone)]
struct Orchestrator {
    dead_after: u64,
    /// The number of instances per service. Nothing starts or stops until this is known.
    wanted: Option<BTreeMap<String, usize>>,
    machines: Vec<MachineReport>,
    started: usize,
    /// The latest order, such as `start web-1.4 on m2`.
    last_order: Option<String>,
}

impl Orchestrator {
    const fn new(dead_after: u64) -> Self {
        Self { dead_after, wanted: None, machines: Vec::new(), started: 0, last_order: None }
    }

    fn counted(&self, service: &str) -> usize {
        self.machines.iter().map(|machine| machine.count(service)).sum()
    }

    fn instances(&self) -> impl Iterator<Item = &String> {
        self.machines.iter().flat_map(|machine| &machine.instances)
    }

    fn responsive(&mut self) -> impl Iterator<Item = &mut MachineReport> {
        self.machines.iter_mut().filter(|machine| machine.missed == 0)
    }

    fn observe(&mut self, context: &mut NodeContext<'_, '_>) {
        match context.lookup("config") {
            Some(config) => context.send(config, "read", []),
            None => self.wanted = Some(BTreeMap::from([("web".to_owned(), WANTED_DEFAULT)])),
        }
        for machine in &mut self.machines {
            machine.missed += 1;
            context.send(machine.id, "list", []);
        }
        context.set_timer(RECONCILE, HALF_ROUND_MS);
    }

    fn reconcile(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_timer(OBSERVE, HALF_ROUND_MS);
        for machine in self.machines.iter_mut().filter(|machine| machine.missed >= self.dead_after) {
            machine.instances.clear();
        }
        let Some(wanted) = self.wanted.clone() else { return };
        let running = self.instances().map(|instance| service_of(instance).to_owned());
        for service in running.chain(wanted.keys().cloned()).collect::<BTreeSet<_>>() {
            self.scale(&service, wanted.get(&service).copied().unwrap_or(0), context);
        }
    }

    /// Returns `None` if the responsive machines can't make up the difference.
    fn scale(&mut self, service: &str, wanted: usize, context: &mut NodeContext<'_, '_>) -> Option<()> {
        for _ in self.counted(service)..wanted {
            self.started += 1;
            let instance = format!("{service}-{}.{}", context.incarnation(), self.started);
            let machine = self.responsive().min_by_key(|machine| machine.instances.len())?;
            context.send(machine.id, "start", [("instance", Value::text(&instance))]);
            let order = format!("start {instance} on {}", context.name(machine.id));
            machine.instances.push(instance);
            self.last_order = Some(order);
        }
        for _ in wanted..self.counted(service) {
            let machine = self.responsive().max_by_key(|machine| machine.count(service))?;
            let at = machine.instances.iter().rposition(|instance| service_of(instance) == service)?;
            let instance = machine.instances.remove(at);
            context.send(machine.id, "stop", [("instance", Value::text(&instance))]);
            self.last_order = Some(format!("stop {instance} on {}", context.name(machine.id)));
        }
        Some(())
    }
}

impl Protocol for Orchestrator {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.machines = context
            .peers()
            .into_iter()
            .map(|id| MachineReport { id, instances: Vec::new(), missed: 0 })
            .collect();
        self.observe(context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match self.machines.iter_mut().find(|machine| machine.id == message.from) {
            Some(machine) if message.kind == "list_ok" => {
                machine.instances = message.list("instances").iter().map(to_text).collect();
                machine.missed = 0;
            }
            None if message.kind == "read_ok" && context.name(message.from) == "config" => {
                let wanted = field(message.body, "wanted");
                let read =
                    |(service, _): &(String, _)| (service.clone(), natural(&wanted, service).min(WANTED_MAX));
                self.wanted = Some(pairs(&wanted).iter().map(read).collect());
            }
            _ => reject_unknown(message, "the responses of machines and of `config`", context),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if token == OBSERVE {
            self.observe(context);
        } else {
            self.reconcile(context);
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        let wanted = self.wanted.iter().flat_map(BTreeMap::values).sum();
        Some(Value::map([("wanted", int(wanted)), ("counted", int(self.instances().count()))]))
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        let mut picture = Picture::new("cells", "Instances that the controller counts").with("slots", 2);
        for machine in &self.machines {
            // Every machine has missed one round until its response arrives.
            let name = format!("on {}", context.name(machine.id));
            let is_silent = machine.missed > 1;
            let tone = if is_silent { Tone::Dashed } else { Tone::Plain };
            let instances = machine
                .instances
                .iter()
                .take(DRAWN_INSTANCES_MAX)
                .map(|instance| Item::new(instance).tone(tone));
            picture = picture.row(&name, instances).entry("notes", &name, is_silent.then_some("unreachable"));
        }
        let wanted: usize = self.wanted.iter().flat_map(BTreeMap::values).sum();
        let order =
            self.last_order.as_ref().map(|order| format!(" Last order: {order}.")).unwrap_or_default();
        let note = format!("The controller wants {wanted} and counts {}.{order}", self.instances().count());
        Some(picture.with("note", note).into_value())
    }
}
