//! Copies the examples from Stateright's package to `OUT_DIR`, so that the benchmark runs its authors' models.
//! Their `main` functions are left out, because they use all cores and mostly search depth first.

use std::env::var;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::Command;

const EXAMPLES: [&str; 4] = ["2pc.rs", "paxos.rs", "single-copy-register.rs", "linearizable-register.rs"];

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=../Cargo.lock");
    let folder = examples_folder()?;
    for name in EXAMPLES {
        let source = std::fs::read_to_string(folder.join(name))?;
        let (model, _) = source.split_once("\nfn main()").ok_or(format!("{name} has no main function"))?;
        // `include!` doesn't accept the documentation of a module.
        std::fs::write(Path::new(&var("OUT_DIR")?).join(name), model.replace("//!", "//"))?;
    }
    Ok(())
}

fn examples_folder() -> Result<PathBuf, Box<dyn Error>> {
    let arguments = ["metadata", "--locked", "--format-version", "1", "--filter-platform", &var("TARGET")?];
    let output = Command::new(var("CARGO")?).args(arguments).output()?;
    if !output.status.success() {
        return Err(format!("cargo metadata failed: {}", String::from_utf8_lossy(&output.stderr)).into());
    }
    let metadata: serde_json::Value = serde_json::from_slice(&output.stdout)?;
    let mut packages = metadata["packages"].as_array().into_iter().flatten();
    let package = packages.find(|package| package["name"] == "stateright");
    let manifest = package.and_then(|package| package["manifest_path"].as_str());
    Ok(Path::new(manifest.ok_or("cargo metadata doesn't list stateright")?).with_file_name("examples"))
}
