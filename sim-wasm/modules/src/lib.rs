//! Prebuilt programs in Rust, which a scenario can add to a cluster by name.
//!
//! - `services` has the services of Maelstrom.
//! - `task_services` has the services that learners' nodes call in some tasks.
//! - `demos` has small nodes that each show one idea in a live demo.
//! - The other families in [`FAMILIES`] have the reference nodes of the course's tracks.
//! - `kit` is the framework for task services and reference nodes.
//!
//! `docs/modules.md` is generated from [`FAMILIES`]. `verify` tests every module that a task offers, alone and together
//! with the solution.
//!
//! A module's picture is the field `picture` of its view, and no part of a trace. Only live sessions ask for it
//! ([`Module::create_pictured_process`]), so judged runs pay nothing.
//!
//! Architecture Invariant: a module is an ordinary [`engine::Process`]. It acts and makes random choices only
//! through its context. It does not depend on tasks, checks or Python.

mod caches;
mod clocks;
mod consensus;
mod coordination;
mod crdts;
mod decentralised;
mod demos;
mod events;
mod files;
mod gossip;
mod identifiers;
mod kit;
mod messages;
mod observability;
mod operations;
mod processing;
mod proxies;
mod queues;
mod reference;
mod search;
mod security;
mod services;
mod sharding;
mod storage;
mod task_services;
mod wire;

pub use reference::reference;

use engine::Process;
use kit::{ModuleProcess, PicturedProcess};
use settings::{Setting, Settings};
use trace::Value;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ModuleRole {
    /// The module runs as a member of the cluster.
    Node,
    /// The module runs outside the cluster, and handles requests from nodes and clients.
    Service,
}

/// A prebuilt program.
#[derive(Debug, Clone, Copy)]
pub struct Module {
    /// The name that scenarios and the page use.
    pub name: &'static str,
    /// The behaviour and guarantees of the module, as Markdown for `docs/modules.md`.
    pub description: &'static str,
    pub role: ModuleRole,
    pub settings: &'static [Setting],
    factory: fn(&Settings) -> Box<dyn ModuleProcess>,
}

impl Module {
    /// Creates an instance of the module in its initial state.
    ///
    /// # Errors
    /// Returns a message if an option is unknown or has an invalid value.
    pub fn create_process(&self, options: &[(String, Value)]) -> Result<Box<dyn Process>, String> {
        Ok(self.instantiate(options)?)
    }

    /// Creates an instance whose view also has the field `picture`, if the module draws one.
    ///
    /// # Errors
    /// Returns a message if an option is unknown or has an invalid value.
    pub fn create_pictured_process(&self, options: &[(String, Value)]) -> Result<Box<dyn Process>, String> {
        Ok(Box::new(PicturedProcess::new(self.instantiate(options)?)))
    }

    fn instantiate(&self, options: &[(String, Value)]) -> Result<Box<dyn ModuleProcess>, String> {
        let settings = Settings::read(&format!("module \"{}\"", self.name), self.settings, options)?;
        Ok((self.factory)(&settings))
    }
}

#[derive(Debug)]
pub struct ModuleFamily {
    pub heading: &'static str,
    pub modules: &'static [Module],
}

/// The only module of the smallest worker. The linker leaves the others out, as long as that worker uses only this table.
pub static HOME_FAMILIES: &[ModuleFamily] =
    &[ModuleFamily { heading: "Home page", modules: &[consensus::RAFT] }];

/// All modules, grouped under the headings of `docs/modules.md`.
/// With a `const`, every crate that reads the table would compile much of the modules' code again.
pub static FAMILIES: &[ModuleFamily] = &[
    ModuleFamily { heading: "Maelstrom's services", modules: services::MODULES },
    ModuleFamily { heading: "Services for tasks", modules: task_services::MODULES },
    ModuleFamily { heading: "Messages", modules: messages::MODULES },
    ModuleFamily { heading: "Unique identifiers", modules: identifiers::MODULES },
    ModuleFamily { heading: "Gossip", modules: gossip::MODULES },
    ModuleFamily { heading: "Wire protocols", modules: wire::MODULES },
    ModuleFamily { heading: "CRDTs and counters", modules: crdts::MODULES },
    ModuleFamily { heading: "Consensus and atomic commit", modules: consensus::MODULES },
    ModuleFamily { heading: "Sharding", modules: sharding::MODULES },
    ModuleFamily { heading: "Caches", modules: caches::MODULES },
    ModuleFamily { heading: "Proxies and load balancers", modules: proxies::MODULES },
    ModuleFamily { heading: "Message queues", modules: queues::MODULES },
    ModuleFamily { heading: "Storage engines", modules: storage::MODULES },
    ModuleFamily { heading: "File systems", modules: files::MODULES },
    ModuleFamily { heading: "Orchestration, scheduling and migrations", modules: operations::MODULES },
    ModuleFamily { heading: "Coordination services", modules: coordination::MODULES },
    ModuleFamily { heading: "Event sourcing", modules: events::MODULES },
    ModuleFamily { heading: "Batch and stream processing", modules: processing::MODULES },
    ModuleFamily { heading: "Search", modules: search::MODULES },
    ModuleFamily { heading: "Clocks and time", modules: clocks::MODULES },
    ModuleFamily { heading: "Decentralised systems", modules: decentralised::MODULES },
    ModuleFamily { heading: "Observability", modules: observability::MODULES },
    ModuleFamily { heading: "Security", modules: security::MODULES },
    ModuleFamily { heading: "Nodes for demos", modules: demos::MODULES },
];

pub fn modules(role: ModuleRole) -> impl Iterator<Item = &'static Module> {
    FAMILIES.iter().flat_map(|family| family.modules).filter(move |module| module.role == role)
}

#[must_use]
pub fn module(role: ModuleRole, name: &str) -> Option<&'static Module> {
    modules(role).find(|module| module.name == name)
}
