//! The address of a page: its route, and the parameters that say what plays there, and how far it has come.
//!
//! The app names each page by a fragment such as `#/demo/gossip?step=2`, which works on any host and in a single file.
//! `www/boot/address.js` translates between these and the addresses of the prerendered pages.
//!
//! Architecture Invariant: only `bar` reads or writes the browser's address, and `./dev tidy` checks that.

mod bar;
mod embed;
mod link;
mod parameter;
mod route;
#[cfg(test)]
mod tests;

pub use bar::{PageVisit, amend, history_entry, reload, use_address, use_visit};
pub use embed::{EmbedControls, FigureControl};
pub use link::{Destination, Link};
pub use parameter::{Parameter, ParameterRole};
pub use route::{FIXED_ROUTES, Route};

use links::Assignment;
use std::fmt;
use tracks::{RunAddress, path_name};

/// The value of [`Parameter::Result`].
pub const SHOWN: &str = "1";
/// The value of [`Parameter::View`] for presenter mode.
pub const PRESENT: &str = "present";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Address {
    pub route: Route,
    /// The values have their escapes.
    parameters: Vec<(Parameter, String)>,
}

impl From<Route> for Address {
    fn from(route: Route) -> Self {
        Self { route, parameters: Vec::new() }
    }
}

impl From<&RunAddress> for Address {
    fn from(run: &RunAddress) -> Self {
        Self::parse(&run.to_string())
    }
}

impl Address {
    /// Reads a fragment, or the ID of a task, a stage or a demo. It ignores unknown parameters, because other sites add
    /// their own to links.
    #[must_use]
    pub fn parse(fragment: &str) -> Self {
        let mut parts = fragment.split(['?', '&']);
        let mut address = Self::from(Route::parse(parts.next().unwrap_or_default()));
        for (name, value) in parts.filter_map(|pair| pair.split_once('=')) {
            // This was the first link of the course in version 1.2.
            let is_entrance = (name, value) == ("from", "start") && address.route != Route::MakeDemo;
            let (name, value) = if is_entrance { ("road", path_name("")) } else { (name, value) };
            address.parameters.extend(Parameter::named(name).map(|parameter| (parameter, value.to_owned())));
        }
        address
    }

    /// Returns the address of a step of the path with this slug.
    #[must_use]
    pub fn on_road(id: &str, path: &str) -> Self {
        Self::parse(id).with(Parameter::Road, path_name(path))
    }

    /// Returns the address of another stage of the open project, which stays on the same road.
    #[must_use]
    pub fn of_stage(project: &str, number: usize) -> Self {
        let stage = Self::parse(project).with_number(Parameter::Stage, Some(number as u64));
        stage.with_all(&PageVisit::current().address, &[ParameterRole::Page])
    }

    /// Returns the page for an assignment, or without one if the assignment is incomplete.
    #[must_use]
    pub fn of_assignment(route: Route, assignment: &Assignment) -> Self {
        Self::from(route).with(Parameter::Assignment, &assignment.encode().unwrap_or_default())
    }

    #[must_use]
    pub fn get(&self, parameter: Parameter) -> Option<&str> {
        self.parameters.iter().find(|(other, _)| *other == parameter).map(|(_, value)| value.as_str())
    }

    #[must_use]
    pub fn has(&self, parameter: Parameter) -> bool {
        self.get(parameter).is_some()
    }

    /// A value that is no number counts as missing.
    #[must_use]
    pub fn number(&self, parameter: Parameter) -> Option<u64> {
        self.get(parameter)?.parse().ok()
    }

    /// An empty value removes the parameter.
    #[must_use]
    pub fn with(mut self, parameter: Parameter, value: &str) -> Self {
        self.parameters.retain(|(other, _)| *other != parameter);
        self.parameters.extend((!value.is_empty()).then(|| (parameter, value.to_owned())));
        self
    }

    /// `None` removes the parameter.
    #[must_use]
    pub fn with_number(self, parameter: Parameter, number: Option<u64>) -> Self {
        self.with(parameter, &number.map(|number| number.to_string()).unwrap_or_default())
    }

    /// Adds those parameters of `other` that have one of these roles.
    #[must_use]
    pub fn with_all(self, other: &Self, roles: &[ParameterRole]) -> Self {
        let chosen = other.parameters().filter(|(parameter, _)| roles.contains(&parameter.role()));
        chosen.fold(self, |address, (parameter, value)| address.with(parameter, value))
    }

    pub fn parameters(&self) -> impl Iterator<Item = (Parameter, &str)> {
        self.parameters.iter().map(|(parameter, value)| (*parameter, value.as_str()))
    }

    /// Returns another route with the same parameters.
    #[must_use]
    pub fn at(self, route: Route) -> Self {
        Self { route, ..self }
    }

    /// Returns the address at which the same content begins on its own page.
    #[must_use]
    pub fn content_at(&self, route: &Route) -> Self {
        Self::from(route.clone()).with_all(self, &[ParameterRole::Content])
    }

    /// Returns the live run of this task, unless the address names no program.
    #[must_use]
    pub fn run_of(&self, task: &str) -> Option<RunAddress> {
        RunAddress::of_task(task, &self.to_string()).ok()
    }
}

/// Writes the fragment, with its `#`.
impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{}", self.route.to_path())?;
        for (index, (parameter, value)) in self.parameters().enumerate() {
            write!(f, "{}{}={value}", if index == 0 { "?" } else { "&" }, parameter.name())?;
        }
        Ok(())
    }
}
