//! Builds the world of a live session from a valid setup.

use crate::actions::set_latency;
use crate::clients::LiveClients;
use crate::playback::LivePlayback;
use crate::scenario::ScenarioLoader;
use engine::{Engine, Limits, Process, Random, World};
use modules::{Module, ModuleFamily, ModuleRole};
use spelling::nearest;
use trace::{Diagnostic, ProcessId, ProcessInfo, Time, Value};
use worker_api::live::{EVENTS_MAX, LiveSetup, LoadSetup, ProcessSetup, RunStart, SAMPLE_WORKLOAD, TIME_MAX};
use workloads::{FinishMode, Load, LoadPlan, Rate, TOPOLOGIES, Topology, build_samples, build_workload};

/// Creates this many processes that run a learner's source.
pub type ProgramLoader = fn(&str, usize) -> Result<Vec<Box<dyn Process>>, Diagnostic>;

/// Makes a world check the invariants in a learner's source.
pub type InvariantLoader = fn(&str, &mut World);

/// The programs that a simulator can run.
#[derive(Debug, Clone, Copy)]
pub struct LivePrograms {
    pub families: &'static [ModuleFamily],
    pub loader: Option<ProgramLoader>,
    pub invariants: Option<InvariantLoader>,
    pub scenarios: Option<ScenarioLoader>,
    /// Whether modules add pictures to their views.
    pub has_pictures: bool,
}

impl LivePrograms {
    pub const fn of(families: &'static [ModuleFamily]) -> Self {
        Self { families, loader: None, invariants: None, scenarios: None, has_pictures: true }
    }
}

#[derive(Debug)]
pub enum StartError {
    Setup(String),
    Program(Vec<Diagnostic>),
}

impl StartError {
    pub fn message(&self) -> String {
        match self {
            Self::Setup(message) => message.clone(),
            Self::Program(_) => "Your program couldn't be loaded.".to_owned(),
        }
    }
}

impl From<String> for StartError {
    fn from(message: String) -> Self {
        Self::Setup(message)
    }
}

pub fn build(start: &RunStart, available: LivePrograms) -> Result<LivePlayback, StartError> {
    let no_python = || "This simulator can't run Python.".to_owned();
    let setup = match start {
        RunStart::Cluster(setup) => setup,
        RunStart::Scenario(scenario) => {
            let load = available.scenarios.ok_or_else(no_python)?;
            return Ok(LivePlayback::of_scenario(load(scenario).map_err(StartError::Program)?));
        }
        RunStart::RecordedRun => unreachable!("the page lets nobody act in a recorded run"),
    };
    let mut edited = Vec::new();
    if let Some(source) = &setup.program {
        let load = available.loader.ok_or_else(no_python)?;
        edited = load(source, setup.edited_count()).map_err(|error| StartError::Program(vec![error]))?;
    }
    Ok(LivePlayback::new(build_engine(setup, available, edited)?))
}

/// `edited` has the programs of the nodes that don't run their module.
pub fn build_engine(
    setup: &LiveSetup,
    available: LivePrograms,
    edited: Vec<Box<dyn Process>>,
) -> Result<Engine<LiveClients>, String> {
    // The simulator enforces the time limit itself, because a silent cluster never reaches the engine's.
    let limits = Limits { events_max: EVENTS_MAX, time_max: Time(u64::MAX), ..Limits::default() };
    let mut world = World::new(Box::new(Random { seed: setup.seed }), limits);
    let (min_ms, max_ms) = setup.latency_ms;
    set_latency(&mut world, min_ms, max_ms);
    world.record_views(&[], &[]);
    if let (Some(load), Some(source)) = (available.invariants, &setup.program) {
        load(source, &mut world);
    }
    let mut programs = programs(setup, available, edited)?.into_iter();
    let join = |ProcessInfo { name, kind }| {
        world.join(&name, kind, programs.next()).ok_or_else(|| format!("{name} can't join the cluster."))
    };
    let processes = setup.processes().into_iter().map(join).collect::<Result<Vec<_>, _>>()?;
    for (id, process) in processes.iter().zip(setup.nodes.iter().chain(&setup.services)) {
        world.skew_clock(*id, i64::from(process.clock_skew_ms) * 1_000);
    }
    if let Some(name) = &setup.topology {
        set_topology(&mut world, name)?;
    }
    let clients = &processes[setup.nodes.len() + setup.services.len()..];
    let (viewer_clients, load_clients) = clients.split_at(setup.clients.into());
    let timeout = Time::from_ms(setup.timeout_ms.into());
    let load =
        setup.load.as_ref().map(|load| start_load(&mut world, setup, load, load_clients)).transpose()?;
    Ok(Engine::new(world, LiveClients::new(viewer_clients.to_vec(), timeout, load)))
}

/// Returns the programs of the nodes, followed by those of the services.
fn programs(
    setup: &LiveSetup,
    available: LivePrograms,
    mut edited: Vec<Box<dyn Process>>,
) -> Result<Vec<Box<dyn Process>>, String> {
    let nodes = setup.nodes.iter().map(|node| match edited.pop_if(|_| node.is_edited) {
        Some(program) => Ok(program),
        None => module_process(available, ModuleRole::Node, node),
    });
    let services =
        setup.services.iter().map(|service| module_process(available, ModuleRole::Service, service));
    nodes.chain(services).collect()
}

fn module_process(
    available: LivePrograms,
    role: ModuleRole,
    setup: &ProcessSetup,
) -> Result<Box<dyn Process>, String> {
    let modules =
        || available.families.iter().flat_map(|family| family.modules).filter(|module| module.role == role);
    let Some(module) = modules().find(|module| module.name == setup.module) else {
        let suggestion = nearest(&setup.module, modules().map(|module| module.name));
        return Err(format!(
            "There is no module {:?} for {}. Did you mean {suggestion:?}?",
            setup.module, setup.name
        ));
    };
    let create =
        if available.has_pictures { Module::create_pictured_process } else { Module::create_process };
    let process = create(module, &parse_options(&setup.options)?);
    process.map_err(|reason| format!("{} can't start: {reason}", setup.name))
}

fn parse_options(json: &str) -> Result<Vec<(String, Value)>, String> {
    match Value::from_json(json) {
        Ok(Value::Map(options)) => Ok(options),
        _ if json.trim().is_empty() => Ok(Vec::new()),
        _ => Err(r#"Options must be a JSON object, such as {"fanout": 2}."#.to_owned()),
    }
}

fn set_topology(world: &mut World, name: &str) -> Result<(), String> {
    let unknown = || format!("There is no topology {name:?}. Choose one of {}.", TOPOLOGIES.join(", "));
    let topology = Topology::from_name(name).ok_or_else(unknown)?;
    let nodes = world.directory().nodes.clone();
    for (node, neighbours) in nodes.iter().zip(topology.neighbours(nodes.len())) {
        world.set_neighbours(*node, neighbours.into_iter().map(|index| nodes[index]).collect());
    }
    Ok(())
}

fn start_load(
    world: &mut World,
    setup: &LiveSetup,
    load: &LoadSetup,
    clients: &[ProcessId],
) -> Result<Load, String> {
    let mut options = parse_options(&load.options)?;
    if load.workload == "broadcast" {
        // This workload sends a topology to the nodes, which by default must be the one that the viewer sees.
        options.insert(0, ("topology".to_owned(), Value::text(setup.topology.as_deref().unwrap_or("total"))));
    }
    let is_sample = load.workload == SAMPLE_WORKLOAD;
    let workload = if is_sample { build_samples(&options) } else { build_workload(&load.workload, &options) };
    let workload = workload.map_err(|reason| format!("The load can't start: {reason}"))?;
    let plan = LoadPlan {
        timeout: Some(Time::from_ms(setup.timeout_ms.into())),
        finish_mode: FinishMode::Manual,
        ..LoadPlan::maelstrom(Rate::per_second(load.rate.into()), TIME_MAX)
    };
    let nodes = world.directory().nodes.clone();
    Ok(Load::start(world, 0, workload, plan, clients.to_vec(), nodes))
}
