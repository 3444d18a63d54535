//! The ways to open the sandbox, as they stand in its address, and the cluster with which each one begins.

use crate::address::{Address, Parameter, Route};
use crate::hooks::ProgramSlot;
use crate::session::SessionOptions;
use crate::strings::session::sandbox as texts;
use tracks::demo::{Demo, DemoCard, DemoCast, DemoStart};
use worker_api::live::{LiveSetup, NODES_MAX};

pub const DEFAULT_MODULE: &str = "raft";
const MODULE_NODES: usize = 5;
const OWN_CODE_NODES: usize = 3;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SandboxStart {
    OwnCode,
    /// The code and the cluster of the demo with this slug.
    DemoCode(String),
    /// Five nodes with this module. Any module opens, even one that the form doesn't offer.
    Module(String),
    /// The ready cluster that is made from the demo with this slug.
    Ready(String),
    /// The program and the cluster of the project with this slug.
    Project(String),
    /// The same for the first step of an incident.
    Incident(String),
    /// The learner's system at the end of the path with this slug.
    Ending(String),
}

impl SandboxStart {
    /// Returns `None` if the address leaves the choice to the viewer. A link brings its own cluster.
    pub fn of(address: &Address) -> Option<Self> {
        let named = [
            (Parameter::Project, Self::Project as fn(String) -> Self),
            (Parameter::Incident, Self::Incident),
            (Parameter::Ending, Self::Ending),
            (Parameter::Cluster, Self::Ready),
        ];
        for (parameter, start) in named {
            if let Some(slug) = address.get(parameter).filter(|slug| is_slug(slug)) {
                return Some(start(slug.to_owned()));
            }
        }
        let options = SessionOptions::of(address);
        let start = address.get(Parameter::Start).unwrap_or_default();
        match start.split_once(':').unwrap_or((start, "")) {
            ("module", name) if is_slug(name) => Some(Self::Module(name.to_owned())),
            _ if options.link.is_some() => Some(Self::Module(DEFAULT_MODULE.to_owned())),
            ("own", "") => Some(Self::OwnCode),
            ("demo", slug) if is_slug(slug) => Some(Self::DemoCode(slug.to_owned())),
            _ if options == SessionOptions::default() && !address.has(Parameter::View) => None,
            _ => Some(Self::Module(DEFAULT_MODULE.to_owned())),
        }
    }

    pub fn address(&self) -> Address {
        let sandbox = Address::from(Route::Sandbox);
        match self {
            Self::OwnCode => sandbox.with(Parameter::Start, "own"),
            Self::DemoCode(slug) => sandbox.with(Parameter::Start, &format!("demo:{slug}")),
            Self::Module(name) => sandbox.with(Parameter::Start, &format!("module:{name}")),
            Self::Ready(slug) => sandbox.with(Parameter::Cluster, slug),
            Self::Incident(slug) => sandbox.with(Parameter::Incident, slug),
            Self::Ending(slug) => sandbox.with(Parameter::Ending, slug),
            Self::Project(slug) => sandbox.with(Parameter::Project, slug),
        }
    }
}

fn is_slug(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
}

pub fn with_module(module: &str) -> Demo {
    with_setup(LiveSetup::new(module, MODULE_NODES))
}

pub fn with_setup(setup: LiveSetup) -> Demo {
    let card = DemoCard {
        slug: "sandbox".to_owned(),
        title: texts::TITLE.to_owned(),
        summary: texts::SUMMARY.to_owned(),
        ..DemoCard::default()
    };
    Demo {
        slowdown: Some(50),
        starter: include_str!("starter.py").to_owned(),
        editable: numbered_nodes().collect(),
        ..Demo::new(card, DemoStart::Cluster(setup))
    }
}

pub fn with_own_code() -> Demo {
    running_saved_code(with_setup(LiveSetup::new(DEFAULT_MODULE, OWN_CODE_NODES)))
}

/// The demo keeps its slug, so its code is saved apart from the viewer's own. It also keeps its buttons, because most
/// clusters are idle without their requests.
pub fn with_demo_code(demo: &Demo) -> Demo {
    let mut demo = running_saved_code(Demo {
        cast: DemoCast::default(),
        steps: Vec::new(),
        slider: Vec::new(),
        pictures: Vec::new(),
        ..demo.clone()
    });
    let added: Vec<String> = numbered_nodes().filter(|name| !demo.editable.contains(name)).collect();
    demo.editable.extend(added);
    demo
}

fn running_saved_code(mut demo: Demo) -> Demo {
    let program = ProgramSlot::of_demo(&demo).program();
    let editable = demo.editable.clone();
    demo.set_program(&program, |name| editable.iter().any(|node| node == name));
    demo
}

fn numbered_nodes() -> impl Iterator<Item = String> {
    LiveSetup::new("", NODES_MAX).nodes.into_iter().map(|node| node.name)
}

#[cfg(test)]
mod tests {
    use super::Address;
    use super::SandboxStart::{self, DemoCode, Module, OwnCode, Project, Ready};

    #[test]
    fn each_start_survives_its_address() {
        for start in [
            OwnCode,
            DemoCode("b-tree".to_owned()),
            Module("raft-kv".to_owned()),
            Project("counter".to_owned()),
            Ready("paxos".to_owned()),
        ] {
            assert_eq!(SandboxStart::of(&start.address()), Some(start));
        }
    }

    #[test]
    fn only_an_address_without_a_setup_leaves_the_choice() {
        for query in ["", "?utm_source=x", "?start=demo:../x", "?start=module:"] {
            assert_eq!(SandboxStart::of(&Address::parse(query)), None, "{query}");
        }
        for query in ["?seed=7", "?speed=20", "?view=embed", "?view=present", "?start=own&session=abc"] {
            assert_eq!(SandboxStart::of(&Address::parse(query)), Some(Module("raft".to_owned())), "{query}");
        }
    }
}
