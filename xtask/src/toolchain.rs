//! Finds or installs the parts of Rust. With rustup, the script `dev` has put the pinned version first on the PATH.
//! Without it, any Rust that is new enough builds the site and the program, and only the linters are refused.

use crate::shell::{DevResult, RunCommand as _, command};
use std::path::Path;

pub const WASM_TARGET: &str = "wasm32-unknown-unknown";
pub const WASI_TARGET: &str = "wasm32-wasip1";

pub fn has_rustup() -> bool {
    command("rustup --help").probe().is_some()
}

pub fn need_target(name: &str) -> DevResult {
    let folder = command("rustc --print target-libdir --target").arg(name).read()?;
    if Path::new(&folder).is_dir() {
        return Ok(());
    }
    if has_rustup() {
        return command("rustup target add").arg(name).run();
    }
    Err(format!(
        "your Rust lacks the target {name}. Add its package, or install https://rustup.rs\n     \
         conda-forge   conda install --channel conda-forge rust-std-{name}"
    )
    .into())
}

/// Each version of Clippy and Rustfmt has other rules, so only the pinned one can judge a change.
pub fn need_component(name: &str) -> DevResult {
    if !has_rustup() {
        return Err(
            format!("this command needs the pinned version of {name}. Install https://rustup.rs").into()
        );
    }
    if command("rustup component list --installed").read()?.contains(name) {
        return Ok(());
    }
    command("rustup component add").arg(name).run()
}
