//! Cluster membership: adds, replaces and removes nodes and services, and chooses their programs.

use super::host::DirectorHost;
use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::values::from_python;
use crate::run::arguments::Arguments;
use crate::run::node::NodeRules;
use engine::{Process, World};
use monty_types::{ExcType, MontyObject, ObjectRef};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Diagnostic, Origin, ProcessId, ProcessKind, RunPart, Value};
use workloads::{TOPOLOGIES, Topology};

/// Creates the programs for a scenario's nodes and services.
pub trait ProgramProvider: Send {
    /// Creates the program for node `name`: the named `program`, or by default the submission.
    fn node(&mut self, name: &str, rules: &NodeRules, program: Option<&str>) -> ProvidedProgram;

    /// Creates the program for a prebuilt service.
    fn service(&mut self, module: &str, options: &[(String, Value)]) -> ProvidedProgram;

    /// Makes a world check the named invariants of a file such as `lib/rules.py`, unless this run checks none.
    fn attach_invariants(&self, _world: &mut World, _path: &str, _names: &[String]) -> Result<(), String> {
        Ok(())
    }

    /// Copies the provider for a snapshot, or returns `None` if that is impossible.
    fn fork(&self) -> Option<Box<dyn ProgramProvider>>;
}

/// The origin of an error says whether the program is broken or the scenario asked for an invalid one.
pub type ProvidedProgram = Result<Box<dyn Process>, Diagnostic>;

/// The processes that the scenario has created.
#[derive(Debug, Default, Clone)]
pub struct Participants {
    client_count: u32,
    node_count: u32,
    /// The rules of the last `cluster` call.
    rules: Option<NodeRules>,
    cores: u32,
    /// Each node's rules and named program, which a replacement node inherits.
    node_configs: BTreeMap<ProcessId, (NodeRules, Option<String>)>,
    actors: BTreeSet<ProcessId>,
    /// Every link that was ever intercepted. An actor may forward a held message after the interception ends.
    pub(super) intercepted_links: BTreeSet<(ProcessId, ProcessId)>,
}

impl Participants {
    pub(super) fn is_actor(&self, process: ProcessId) -> bool {
        self.actors.contains(&process)
    }

    pub(super) fn add_actor(&mut self, process: ProcessId) {
        self.actors.insert(process);
    }

    /// Returns the next unused name of the form `c1`, `c2`, ...
    pub(super) fn next_client_name(&mut self, world: &World) -> String {
        next_name("c", &mut self.client_count, world)
    }
}

fn next_name(prefix: &str, count: &mut u32, world: &World) -> String {
    loop {
        *count += 1;
        let name = format!("{prefix}{count}");
        if world.directory().id(&name).is_none() {
            return name;
        }
    }
}

impl DirectorHost<'_> {
    pub(super) fn cluster(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let nodes = match arguments.get("nodes") {
            None => 3,
            Some(nodes) => nodes.as_int().filter(|nodes| (1..=100).contains(nodes)).ok_or_else(|| {
                arguments.expected_error("nodes", "a whole number: cluster(nodes=...) makes 1 to 100 nodes")
            })?,
        };
        let latency = arguments.latency("latency")?;
        let clients = arguments.latency("clients")?;
        self.state.participants.rules = Some(read_rules(arguments)?);
        self.state.participants.cores = arguments.count("cores", 1, 1_000)?.unwrap_or(1);
        let default_program = arguments.optional_text("program")?;
        let programs = read_programs(arguments)?;
        let mut joined = Vec::new();
        if let Some(latency) = latency {
            self.world.set_latency(latency);
        }
        if let Some(latency) = clients {
            self.world.set_client_latency(latency);
        }
        for name in self.new_node_names(arguments, nodes as usize)? {
            if !self.world.includes(RunPart::Node { name: name.clone() }) {
                continue;
            }
            let program =
                programs.iter().find(|(node, _)| *node == name).map(|(_, program)| program.as_str());
            joined.push(self.add_node(arguments, &name, program.or(default_program))?);
        }
        if let Some((name, _)) = programs.iter().find(|(name, _)| self.world.directory().id(name).is_none()) {
            return Err(
                arguments.value_error(format!("`programs` names {name:?}, and there is no such node"))
            );
        }
        self.set_neighbours(arguments, &joined)?;
        Ok(HostResponse::Value(MontyObject::list(joined.into_iter().map(|node| self.name_of(node)))))
    }

    fn new_node_names(&mut self, arguments: &Arguments<'_>, count: usize) -> Result<Vec<String>, PyError> {
        let given = arguments.items("names", "a list of names")?.unwrap_or_default();
        let names: Option<Vec<String>> = given.iter().map(|name| name.as_str().map(str::to_owned)).collect();
        let names = names.filter(|names| names.len() <= count);
        let mut names = names
            .ok_or_else(|| arguments.expected_error("names", "a list with at most one name per node"))?;
        if names.is_empty() && arguments.flag("from_zero", false)? {
            names.push("n0".to_owned());
        }
        names.resize_with(count, || next_name("n", &mut self.state.participants.node_count, self.world));
        Ok(names)
    }

    pub(super) fn join(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let name = match arguments.optional_text("name")? {
            Some(name) => name.to_owned(),
            None => next_name("n", &mut self.state.participants.node_count, self.world),
        };
        let node = self.add_node(arguments, &name, arguments.optional_text("program")?)?;
        Ok(HostResponse::Value(self.name_of(node)))
    }

    /// Adds a node with the rules of the last `cluster` call.
    pub(super) fn add_node(
        &mut self,
        arguments: &Arguments<'_>,
        name: &str,
        program: Option<&str>,
    ) -> Result<ProcessId, PyError> {
        let rules = self.state.participants.rules.clone();
        let rules = rules.ok_or_else(|| {
            arguments.value_error("there is no cluster yet to join: begin with cluster(nodes=3)")
        })?;
        self.add_node_with_rules(arguments, name, &rules, program)
    }

    fn add_node_with_rules(
        &mut self,
        arguments: &Arguments<'_>,
        name: &str,
        rules: &NodeRules,
        program: Option<&str>,
    ) -> Result<ProcessId, PyError> {
        if name.is_empty() || self.world.directory().id(name).is_some() {
            return Err(arguments.value_error(self.join_error(name)));
        }
        let provided = self.provider.node(name, rules, program);
        let process = self.accept_program(arguments, provided)?;
        let joined = self.world.join(name, ProcessKind::Node, Some(process));
        let node = joined.ok_or_else(|| arguments.value_error(self.join_error(name)))?;
        self.state.participants.node_configs.insert(node, (rules.clone(), program.map(str::to_owned)));
        if self.state.participants.cores > 1 {
            self.world.set_cores(node, self.state.participants.cores as usize);
        }
        Ok(node)
    }

    /// Raises the scenario's own mistake at its calling line. An error in the program itself ends the
    /// scenario.
    fn accept_program(
        &mut self,
        arguments: &Arguments<'_>,
        provided: ProvidedProgram,
    ) -> Result<Box<dyn Process>, PyError> {
        match provided {
            Ok(program) => Ok(program),
            Err(diagnostic) if diagnostic.origin == Origin::Scenario => {
                Err(arguments.value_error(diagnostic.message))
            }
            Err(diagnostic) => {
                self.world.diagnose(diagnostic);
                self.state.has_failed = true;
                Err(PyError { kind: ExcType::RuntimeError, message: "the program cannot be run".to_owned() })
            }
        }
    }

    pub(super) fn service(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let module = arguments.text("module")?;
        let name = arguments.optional_text("name")?.unwrap_or(module);
        let options = arguments.options(|value| from_python(value, self.world.limits()))?;
        let provided = self.provider.service(module, &options);
        let program = self.accept_program(arguments, provided)?;
        let joined = self.world.join(name, ProcessKind::Service, Some(program));
        joined.ok_or_else(|| arguments.value_error(self.join_error(name)))?;
        Ok(HostResponse::Value(MontyObject::string(name)))
    }

    /// Sets the program that a crashed node runs after its next restart.
    pub(super) fn install(
        &mut self,
        arguments: &Arguments<'_>,
        node: ProcessId,
        program: &str,
    ) -> Result<(), PyError> {
        let Some((rules, program_name)) = self.state.participants.node_configs.get_mut(&node) else {
            return Err(arguments.value_error("only nodes can be given another program"));
        };
        let rules = rules.clone();
        *program_name = Some(program.to_owned());
        let name = self.world.directory().name(node).to_owned();
        let provided = self.provider.node(&name, &rules, Some(program));
        let program = self.accept_program(arguments, provided)?;
        self.world.install(node, program);
        Ok(())
    }

    pub(super) fn leave(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let node = self.fault_target(arguments)?;
        self.world.leave(node);
        Ok(HostResponse::none())
    }

    pub(super) fn replace(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let node = self.fault_target(arguments)?;
        let old = arguments.text("name")?;
        let new = arguments.optional_text("as_")?.unwrap_or(old).to_owned();
        let Some((rules, program)) = self.state.participants.node_configs.get(&node).cloned() else {
            return Err(arguments.value_error(format!("{old} is not a node: only nodes can be replaced")));
        };
        if new != old && self.world.directory().id(&new).is_some() {
            return Err(arguments.value_error(self.join_error(&new)));
        }
        self.world.leave(node);
        let joined = self.add_node_with_rules(arguments, &new, &rules, program.as_deref())?;
        self.inherit_neighbours(node, joined);
        self.world.watch_replacement(node, joined);
        if new == old {
            self.redirect_loads(node, joined);
        }
        Ok(HostResponse::Value(MontyObject::string(new)))
    }

    fn set_neighbours(&mut self, arguments: &Arguments<'_>, joined: &[ProcessId]) -> Result<(), PyError> {
        let Some(value) = arguments.get("neighbours") else { return Ok(()) };
        if let Some(pairs) = value.pairs() {
            return pairs
                .into_iter()
                .try_for_each(|(node, others)| self.set_node_neighbours(arguments, node, others));
        }
        let shape = value.as_str().and_then(Topology::from_name).ok_or_else(|| {
            let shapes = TOPOLOGIES.join(", ");
            arguments.expected_error(
                "neighbours",
                format!("one of {shapes}, or a dict such as {{\"n1\": [\"n2\"]}}"),
            )
        })?;
        for (node, others) in joined.iter().zip(shape.neighbours(joined.len())) {
            self.world.set_neighbours(*node, others.into_iter().map(|other| joined[other]).collect());
        }
        Ok(())
    }

    fn set_node_neighbours(
        &mut self,
        arguments: &Arguments<'_>,
        node: ObjectRef<'_>,
        others: ObjectRef<'_>,
    ) -> Result<(), PyError> {
        let find = |name| self.resolve_name(Some(name)).map_err(|error| arguments.value_error(error.message));
        let node = find(node)?;
        let others = others.items().filter(|_| others.as_str().is_none()).ok_or_else(|| {
            arguments.expected_error("neighbours", "a dict of lists of names, such as {\"n1\": [\"n2\"]}")
        })?;
        let others = others.into_iter().map(find).collect::<Result<Vec<_>, _>>()?;
        self.world.set_neighbours(node, others);
        Ok(())
    }

    /// Puts the new node in the old node's place in the topology.
    fn inherit_neighbours(&mut self, old: ProcessId, new: ProcessId) {
        let graph = self.world.directory().neighbours.clone();
        for (node, mut others) in graph {
            let node = if node == old { new } else { node };
            others.iter_mut().filter(|other| **other == old).for_each(|other| *other = new);
            self.world.set_neighbours(node, others);
        }
    }
}

fn read_rules(arguments: &Arguments<'_>) -> Result<NodeRules, PyError> {
    let expected = "a list of names of the node API, such as [\"rpc\", \"node.peers\"]";
    let names = arguments.items("without", expected)?.unwrap_or_default();
    let withheld = names.into_iter().map(|name| name.as_str().map(str::to_owned));
    let withheld =
        withheld.collect::<Option<_>>().ok_or_else(|| arguments.expected_error("without", expected))?;
    let crash_on_error = arguments.flag("crash_on_error", false)?;
    let workers = arguments.count("workers", 1, NodeRules::WORKERS_MAX as u32)?.unwrap_or(64);
    Ok(NodeRules { withheld, crash_on_error, workers: workers as usize })
}

/// Returns pairs of a node name and a program name.
fn read_programs(arguments: &Arguments<'_>) -> Result<Vec<(String, String)>, PyError> {
    let Some(value) = arguments.get("programs") else { return Ok(Vec::new()) };
    let error = || {
        arguments.expected_error("programs", "a dict of nodes and programs, such as {\"n3\": \"reference\"}")
    };
    let pairs = value.pairs().ok_or_else(error)?;
    let pair = |(node, program): (ObjectRef<'_>, ObjectRef<'_>)| {
        Some((node.as_str()?.to_owned(), program.as_str()?.to_owned()))
    };
    pairs.into_iter().map(|item| pair(item).ok_or_else(error)).collect()
}
