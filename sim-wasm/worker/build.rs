//! Gives the worker with Python a larger stack.

/// The optimised interpreter has large frames. With the default of 1 MiB, nested calls of built-in functions overflow
/// the stack before they raise `RecursionError`.
const STACK_BYTES: usize = 8 << 20;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|architecture| architecture == "wasm32") {
        println!("cargo::rustc-link-arg-bin=netsplit-worker=-zstack-size={STACK_BYTES}");
    }
}
