//! Records how values flow through a whole run, so that `why` can follow them backwards. This is known as dynamic slicing.
//!
//! - `statements`, `functions`, `assignments` and `expressions` put a **probe** around each expression that matters.
//!   `code` lists them.
//! - `tracer.py` numbers each object by its identity, and reports a **reading** whenever a probe has a value.
//! - `recorder` collects the readings in a `RunFlow`. Their order is its clock.
//! - `heap` keeps every write to every variable, entry and field, so an alias can't hide a change.
//!
//! Architecture Invariant: an object is copied once, and afterwards only its changes are reported.

/// Defines an ID that is the index of an item in a `Vec`.
macro_rules! index_type {
    ($id:ident, $item:ty) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub struct $id(pub usize);

        impl std::ops::Index<$id> for Vec<$item> {
            type Output = $item;

            fn index(&self, id: $id) -> &$item {
                &self[id.0]
            }
        }

        impl std::ops::IndexMut<$id> for Vec<$item> {
            fn index_mut(&mut self, id: $id) -> &mut $item {
                &mut self[id.0]
            }
        }
    };
}

mod assignments;
pub mod code;
mod expressions;
mod functions;
pub mod heap;
pub mod recorder;
pub mod run;
mod statements;
