//! Runs a Stateright model in Netsplit's search. This separates the speed of the search from the speed that
//! Netsplit's models gain with packed states and cached handlers.

use crate::ExampleModel;
use search::PropertyKind;
use stateright::{Expectation, Property};

/// An action is a position in `enabled`. That is enough for a search without sleep sets that replays no path.
pub struct AdaptedModel<M: ExampleModel> {
    model: M,
    properties: Vec<Property<M>>,
    enabled: Vec<M::Action>,
}

impl<M: ExampleModel> AdaptedModel<M> {
    /// Returns the model and its initial state.
    pub fn new(model: M) -> (Self, M::State) {
        let initial = model.init_states().pop().expect("every example has one initial state");
        (Self { properties: model.properties(), model, enabled: Vec::new() }, initial)
    }
}

impl<M: ExampleModel> search::Model for AdaptedModel<M> {
    type State = M::State;
    type Action = usize;

    fn properties(&self) -> Vec<PropertyKind> {
        let kind = |property: &Property<M>| match property.expectation {
            Expectation::Always => PropertyKind::Always,
            Expectation::Sometimes => PropertyKind::Sometimes,
            Expectation::Eventually => unreachable!("the examples have no such property"),
        };
        self.properties.iter().map(kind).collect()
    }

    fn actions(&mut self, state: &M::State, actions: &mut Vec<usize>) {
        self.enabled.clear();
        self.model.actions(state, &mut self.enabled);
        actions.extend(0..self.enabled.len());
    }

    fn next_state(&mut self, state: &M::State, action: usize) -> Option<M::State> {
        self.model.next_state(state, self.enabled[action].clone())
    }

    fn holds(&mut self, property: usize, state: &M::State) -> bool {
        (self.properties[property].condition)(&self.model, state)
    }
}
