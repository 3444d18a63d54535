//! The runtimes that execute a WASI module: an `interpreter` for every machine, and a `compiler` for native builds. The third one is the
//! browser's own, in `www/worker`. Before any of them sees a file, `module` checks it and `metering` builds its limits into it.
//!
//! Architecture Invariant: a module enforces its own limits on work and memory, so it ends at the same instruction in every runtime.

#[cfg(feature = "compiler")]
mod compiler;
mod interpreter;
mod metering;
mod module;
#[cfg(test)]
mod tests;

#[cfg(feature = "compiler")]
pub use compiler::CompiledModule;
pub use interpreter::InterpretedModule;
pub use metering::{FUEL_PER_INPUT, MemoryOwner, MeteredModule};
pub use module::is_module;
