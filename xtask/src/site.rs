//! Builds the site with Trunk, and is Trunk's hook for the Rust code.
//!
//! Trunk's own pipeline for Rust would call Cargo once per module, and so compile the shared crates with several sets of
//! features. It also can't split a module.

use crate::cargo;
use crate::setup::need_site_tools;
use crate::shell::{
    DevResult, RunCommand as _, command, empty_folder, executable, info, target_folder, variable,
};
use crate::toolchain::WASM_TARGET;
use std::fs;
use std::path::{Path, PathBuf};

const APP: &str = "netsplit-playground-ui";
const PLAYER: &str = "netsplit-player";
const SIMULATOR: &str = "netsplit-worker";
/// Each WebAssembly module, with the kind of its glue script.
const MODULES: [(&str, &str); 6] = [
    (APP, "web"),
    (SIMULATOR, "no-modules"),
    (PLAYER, "web"),
    ("netsplit-live-worker", "no-modules"),
    ("netsplit-home-worker", "no-modules"),
    ("netsplit-runtime", "web"),
];
/// This variable asks the hook to split the app although it isn't published.
const SPLIT_VARIABLE: &str = "NETSPLIT_SPLIT";
/// The browser tests run whole hunts. `./dev serve` goes without this, because it would start later.
const FAST_INTERPRETER: &str = "--config=profile.preview.package.netsplit-monty.opt-level=2";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SiteKind {
    /// The site of `./dev serve`, which is quick to build.
    Preview,
    /// The preview with all its pages, and with a split app.
    Tested,
    Published,
    /// The published site, for a release of the program. Its pages come from the crates that the release needs anyway.
    /// It has no address, because every user publishes it somewhere else.
    Packaged,
}

pub fn folder() -> String {
    variable("NETSPLIT_DIST").unwrap_or_else(|| "dist".to_owned())
}

pub fn serve(arguments: &[&str]) -> DevResult {
    need_site_tools()?;
    info("building; the site will be on http://127.0.0.1:8080 (Ctrl-C stops)");
    command("trunk serve").args(arguments).env("RUST_LIB_BACKTRACE", "0").hand_over()
}

pub fn build(kind: SiteKind, arguments: &[&str]) -> DevResult {
    need_site_tools()?;
    let site = folder();
    let mut trunk = command("trunk build --dist");
    trunk.arg(&site).args(arguments).env("RUST_LIB_BACKTRACE", "0").stdout(std::io::stderr());
    match kind {
        SiteKind::Preview => return trunk.run(),
        SiteKind::Tested => trunk.env(SPLIT_VARIABLE, "1").run()?,
        SiteKind::Published | SiteKind::Packaged => trunk.arg("--release").run()?,
    }
    info("writing the pages");
    let build_program = if kind == SiteKind::Packaged { cargo::release_program } else { cargo::program };
    let url = variable("NETSPLIT_URL").filter(|_| kind != SiteKind::Packaged);
    build_program("netsplit-prerenderer")?.arg(&site).args(url).run()?;
    command("node www/previews.mjs").arg(&site).run()?;
    if kind != SiteKind::Tested {
        info("compressing");
        command("node www/precompress.mjs").arg(&site).run()?;
    }
    info(&format!("built {site}/"));
    Ok(())
}

/// Writes the WebAssembly modules and the packs of the course into Trunk's staging folder.
pub fn compile() -> DevResult {
    let staging = PathBuf::from(variable("TRUNK_STAGING_DIR").ok_or("only Trunk runs this command")?);
    let is_published = variable("TRUNK_PROFILE").as_deref() == Some("release");
    let is_split = is_published || variable(SPLIT_VARIABLE).is_some();
    let profiles: &[&str] = if is_published { &["worker", "page", "dev"] } else { &["preview", "dev"] };
    // Each profile has its own folder, so one build can use the cores that another leaves idle.
    in_parallel(profiles, |profile| match *profile {
        "dev" => pack_course(&staging),
        _ => compile_modules(profile, is_split),
    })?;
    in_parallel(&MODULES, |&(name, glue)| {
        let profile = match (is_published, name) {
            (false, _) => "preview",
            (true, SIMULATOR) => "worker",
            (true, _) => "page",
        };
        let module = target_folder().join(WASM_TARGET).join(profile).join(format!("{name}.wasm"));
        let glue = if [APP, PLAYER].contains(&name) && is_split { "split" } else { glue };
        let bound = bind(&module, glue, is_published)?;
        command("cp -R").arg(bound.join(".")).arg(&staging).run()
    })
}

fn in_parallel<J: Sync>(jobs: &[J], work: impl Fn(&J) -> DevResult + Sync) -> DevResult {
    std::thread::scope(|scope| {
        let threads: Vec<_> = jobs.iter().map(|job| scope.spawn(|| work(job))).collect();
        threads.into_iter().try_for_each(|thread| thread.join().expect("a job returns its errors"))
    })
}

fn pack_course(staging: &Path) -> DevResult {
    let [packer, _] = cargo::build(["netsplit-pack", "netsplit-bindgen"])?;
    executable(packer).arg("--site").arg(staging).run()
}

fn compile_modules(profile: &str, is_split: bool) -> DevResult {
    let selection = match profile {
        "worker" => "--bin netsplit-worker --no-default-features --features python",
        "page" => "--package netsplit-app --no-default-features --features runtime",
        _ => "--package netsplit-app",
    };
    let mut build = command(&format!("cargo build --package netsplit-worker {selection}"));
    if is_split && profile != "worker" {
        build.arg("--features=split");
    }
    if is_split && profile == "preview" {
        build.arg(FAST_INTERPRETER);
    }
    build.args(["--target", WASM_TARGET, "--profile", profile]).run()
}

/// Runs wasm-bindgen unless its output is newer than its inputs, and returns the folder of that output.
/// For all modules it takes 17 s on two slow cores, which `./dev serve` would spend on every saved lesson.
fn bind(module: &Path, glue: &str, is_published: bool) -> DevResult<PathBuf> {
    let bindgen = cargo::output_path("debug", "netsplit-bindgen");
    let output = module.with_extension(glue);
    let modified = |path: &Path| fs::metadata(path).and_then(|metadata| metadata.modified());
    let newest_input = modified(module)?.max(modified(&bindgen)?).max(modified("www/parts.mjs".as_ref())?);
    if modified(&output).is_ok_and(|written| written > newest_input) {
        return Ok(output);
    }
    let unfinished = empty_folder(module.with_extension("unfinished"))?;
    let order = is_published.then_some("--order");
    if glue == "split" {
        let parts = empty_folder(module.with_extension("parts"))?;
        cargo::program("netsplit-splitter")?.arg(module).arg(&parts).run()?;
        let main = parts.join(module.file_name().expect("a module is a file"));
        executable(bindgen).arg(glue).arg(&main).arg(&parts).args(order).run()?;
        command("node www/parts.mjs").arg(main.with_extension("js")).arg(&unfinished).run()?;
    } else {
        executable(bindgen).arg(glue).arg(module).arg(&unfinished).args(order).run()?;
    }
    fs::rename(unfinished, empty_folder(output.clone())?)?;
    Ok(output)
}
