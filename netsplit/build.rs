//! Puts the course and the site into the program.
//!
//! `NETSPLIT_SITE` names a built site. Without it, a release build, such as that of `cargo install`, builds the
//! site first. Other builds embed nothing and read the checkout, so that editing a task recompiles nothing. An
//! empty `NETSPLIT_SITE` asks for that in any profile.
//!
//! It also computes the digest by which `verify --cache` knows that its proofs still hold.

use std::error::Error;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

type EmbedResult<T> = Result<T, Box<dyn Error>>;

/// These entries of `tracks/` belong to the crate and not to the course.
const NOT_COURSE: [&str; 2] = ["Cargo.toml", "src"];

/// These sources decide whether a task is valid, with those of the crates in `sim-wasm`. The page is not among them.
const PROVER_SOURCES: [&str; 10] = [
    "Cargo.lock",
    "Cargo.toml",
    "rust-toolchain.toml",
    "netsplit/src",
    "playground-ui/picture/src",
    "playground-ui/proof/src",
    "sim-wasm/monty",
    "sim-wasm/python/build.rs",
    "sim-wasm/python/unicode_names2",
    "tracks/src",
];

/// No proof runs these parts of those sources. `tests/module_layers.rs` checks that.
const OUTSIDE_PROOFS: &str = include_str!("outside_proofs.txt");

/// Cargo sets variables with these prefixes for this build. They would select the wrong compiler and flags for
/// the site.
const BUILD_VARIABLES: [&str; 9] = [
    "CARGO_BUILD_",
    "CARGO_CFG_",
    "CARGO_ENCODED_",
    "CARGO_FEATURE_",
    "CARGO_MANIFEST_",
    "CARGO_PKG_",
    "RUSTC",
    "RUSTDOC",
    "RUSTUP_TOOLCHAIN",
];

fn main() -> EmbedResult<()> {
    println!("cargo::rerun-if-env-changed=NETSPLIT_SITE");
    let checkout = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?).join("..");
    let output = PathBuf::from(env::var("OUT_DIR")?);
    println!("cargo::rustc-env=NETSPLIT_PROVER_DIGEST={:x}", prover_digest(&checkout)?);
    let site = match env::var_os("NETSPLIT_SITE") {
        Some(site) => (!site.is_empty()).then(|| checkout.join(site)),
        None if env::var("PROFILE")? == "release" => Some(build_site(&checkout, &output.join("site"))?),
        None => None,
    };
    let code = match site {
        Some(site) if !site.join("files.json").is_file() => {
            return Err(format!("there is no built site in {}: run ./dev build", site.display()).into());
        }
        Some(site) => {
            let course = table(&checkout.join("tracks"))?;
            format!("Some(EmbeddedFiles {{ course: {course}, site: {} }})", table(&site)?)
        }
        None => "None".to_owned(),
    };
    Ok(fs::write(output.join("embedded.rs"), code)?)
}

fn prover_digest(checkout: &Path) -> EmbedResult<u64> {
    let mut sources = PROVER_SOURCES.map(|path| checkout.join(path)).to_vec();
    for entry in fs::read_dir(checkout.join("sim-wasm"))? {
        let folder = entry?.path();
        if folder.is_dir() {
            sources.extend([folder.join("Cargo.toml"), folder.join("src")]);
        }
    }
    sources.sort();
    let mut hasher = DefaultHasher::new();
    for source in sources {
        println!("cargo::rerun-if-changed={}", source.display());
        hash_files(&source, &mut hasher)?;
    }
    Ok(hasher.finish())
}

fn hash_files(path: &Path, hasher: &mut DefaultHasher) -> EmbedResult<()> {
    if OUTSIDE_PROOFS.lines().any(|outside| path.ends_with(outside)) {
        return Ok(());
    }
    path.file_name().hash(hasher);
    if path.is_file() {
        fs::read(path)?.hash(hasher);
        return Ok(());
    }
    let mut entries = fs::read_dir(path)?.map(|entry| Ok(entry?.path())).collect::<EmbedResult<Vec<_>>>()?;
    entries.sort();
    entries.iter().try_for_each(|entry| hash_files(entry, hasher))
}

fn build_site(checkout: &Path, site: &Path) -> EmbedResult<PathBuf> {
    for source in ["teaching", "docs", "playground-ui", "sim-wasm", "www"] {
        println!("cargo::rerun-if-changed={}", checkout.join(source).display());
    }
    let mut build = Command::new("bash");
    build.arg(checkout.join("dev")).arg("build").env("NETSPLIT_DIST", site).env_remove("CARGO");
    // Every user of the program publishes its site at another address.
    build.env_remove("NETSPLIT_URL");
    build.env("CARGO_TARGET_DIR", site.with_file_name("target"));
    for (name, _) in env::vars_os() {
        if BUILD_VARIABLES.iter().any(|prefix| name.to_string_lossy().starts_with(prefix)) {
            build.env_remove(name);
        }
    }
    let status = build.status().map_err(|error| format!("building the site needs bash: {error}"))?;
    if status.success() { Ok(site.to_owned()) } else { Err("the site couldn't be built".into()) }
}

/// Returns Rust code for a sorted table of the folder's files. Of a file and its compressed copies, only one has
/// its content, and `site::copies` restores the others.
fn table(folder: &Path) -> EmbedResult<String> {
    println!("cargo::rerun-if-changed={}", folder.display());
    let mut paths = Vec::new();
    collect_paths(folder, "", &mut paths)?;
    paths.sort();
    let has = |path: &str| paths.binary_search(&path.to_owned()).is_ok();
    let row = |path: &String| {
        if path.strip_suffix(".gz").is_some_and(has) || has(&format!("{path}.br")) {
            format!("({path:?}, &[]),\n")
        } else {
            format!("({path:?}, include_bytes!({:?})),\n", folder.join(path))
        }
    };
    Ok(format!("&[\n{}]", paths.iter().map(row).collect::<String>()))
}

fn collect_paths(folder: &Path, prefix: &str, paths: &mut Vec<String>) -> EmbedResult<()> {
    for entry in fs::read_dir(folder.join(prefix))? {
        let path = format!("{prefix}{}", entry?.file_name().display());
        if NOT_COURSE.contains(&path.as_str()) {
            continue;
        }
        if folder.join(&path).is_dir() {
            collect_paths(folder, &format!("{path}/"), paths)?;
        } else {
            paths.push(path);
        }
    }
    Ok(())
}
