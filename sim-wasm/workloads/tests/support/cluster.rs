//! A director that creates a cluster and runs one load against it.

use super::stub::{StubBehaviour, StubNode};
use engine::{
    Director, DirectorInput, Engine, Latency, Limits, Process, Random, RunRecord, StopReason, World,
};
use trace::{EventKind, ProcessId, ProcessKind, Time, Trace, Value};
use workloads::{ConfiguredWorkload, Load, LoadPlan, build_workload};

pub type NodeFactory = Box<dyn Fn() -> Box<dyn Process> + Send>;

pub struct LoadedCluster {
    pub nodes: usize,
    pub clients: usize,
    pub program: NodeFactory,
    /// The latency between nodes.
    pub latency: Latency,
    pub client_latency: Latency,
    pub workload: ConfiguredWorkload,
    pub plan: LoadPlan,
    pub load: Option<Load>,
}

impl LoadedCluster {
    /// Creates a cluster with one client per node and no latency.
    pub fn new(nodes: usize, program: NodeFactory, workload: &str, plan: LoadPlan) -> Self {
        Self::with_options(nodes, program, workload, &[], plan)
    }

    pub fn with_stubs(
        nodes: usize,
        behaviour: StubBehaviour,
        workload: &'static str,
        plan: LoadPlan,
    ) -> Self {
        let stub = StubNode::new(workload, behaviour);
        Self::new(nodes, Box::new(move || Box::new(stub.clone())), workload, plan)
    }

    pub fn with_options(
        nodes: usize,
        program: NodeFactory,
        workload: &str,
        options: &[(&str, Value)],
        plan: LoadPlan,
    ) -> Self {
        let options: Vec<(String, Value)> =
            options.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
        Self {
            nodes,
            clients: nodes,
            program,
            latency: Latency::Constant(Time::ZERO),
            client_latency: Latency::Constant(Time::ZERO),
            workload: build_workload(workload, &options).unwrap(),
            plan,
            load: None,
        }
    }

    pub fn run(self, seed: u64) -> LoadRun {
        let mut engine = self.engine(seed);
        let stop_reason = engine.run();
        let trace = RunRecord::from(engine.world.recorder().clone()).trace;
        LoadRun { stop_reason, engine, trace }
    }

    /// Returns an engine that has not started yet.
    pub fn engine(self, seed: u64) -> Engine<Self> {
        let limits = Limits { events_max: 5_000_000, ..Limits::default() };
        Engine::new(World::new(Box::new(Random { seed }), limits), self)
    }

    fn start(&mut self, world: &mut World) -> Load {
        world.set_latency(self.latency);
        world.set_client_latency(self.client_latency);
        let mut join = |name: String, kind, program| world.join(&name, kind, program).unwrap();
        let nodes: Vec<ProcessId> = (0..self.nodes)
            .map(|index| join(format!("n{index}"), ProcessKind::Node, Some((self.program)())))
            .collect();
        let clients =
            (0..self.clients).map(|index| join(format!("c{index}"), ProcessKind::Client, None)).collect();
        Load::start(world, 1, self.workload.clone(), self.plan, clients, nodes)
    }
}

impl Director for LoadedCluster {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match (input, &mut self.load) {
            // The nodes join first, so they have started before clients send requests.
            (DirectorInput::Start, _) => {
                let load = self.start(world);
                self.load = Some(load);
            }
            (DirectorInput::Time { token }, Some(load)) => {
                assert!(load.on_timer(token, world), "unknown timer token")
            }
            (DirectorInput::Message { client, payload, .. }, Some(load)) => {
                assert!(load.on_message(client, payload, world), "unknown client");
            }
            (DirectorInput::Stream { .. }, Some(_)) => panic!("a load has no connections"),
            (_, None) => panic!("an input arrived before the start"),
        }
        !self.load.as_ref().is_some_and(Load::is_done)
    }
}

/// A finished run.
pub struct LoadRun {
    pub stop_reason: StopReason,
    pub engine: Engine<LoadedCluster>,
    trace: Trace,
}

impl LoadRun {
    pub fn load(&self) -> &Load {
        self.engine.director.load.as_ref().expect("the director starts the load")
    }

    pub const fn trace(&self) -> &Trace {
        &self.trace
    }

    /// Counts the messages between nodes.
    pub fn server_messages(&self) -> usize {
        let is_node = |process: ProcessId| self.trace().processes[process.index()].kind == ProcessKind::Node;
        let is_between_nodes = |kind: &EventKind| matches!(kind, EventKind::Send { from, to, .. } if is_node(*from) && is_node(*to));
        self.trace().events.iter().filter(|event| is_between_nodes(&event.kind)).count()
    }
}
