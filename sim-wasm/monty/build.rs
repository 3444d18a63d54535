//! Copies the sources of the published crate into the output folder, and applies the patches in the order of their names.

use diffy::patch_set::{FileOperation, ParseOptions, PatchSet};
use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

type BuildResult<T> = Result<T, Box<dyn Error>>;

const WORKSPACE_MANIFEST: &str = "../../Cargo.toml";

fn main() -> BuildResult<()> {
    println!("cargo::rerun-if-changed=patches");
    let output = PathBuf::from(env::var("OUT_DIR")?);
    let published = published_folder()?;
    println!("cargo::rustc-env=PUBLISHED_FOLDER={}", published.display());
    copy_folder(&published.join("src"), &output.join("src"))?;
    let mut patches = paths_in(Path::new("patches"))?;
    patches.retain(|path| path.extension().is_some_and(|extension| extension == "patch"));
    patches.sort();
    for patch in patches {
        apply(&patch, &output).map_err(|error| format!("{} doesn't apply: {error}", patch.display()))?;
    }
    Ok(())
}

fn published_folder() -> BuildResult<PathBuf> {
    let arguments = ["metadata", "--format-version=1", "--locked", "--manifest-path", WORKSPACE_MANIFEST];
    let output = Command::new(env::var("CARGO")?).args(arguments).output()?;
    if !output.status.success() {
        return Err(format!("cargo metadata failed: {}", String::from_utf8_lossy(&output.stderr)).into());
    }
    let metadata: serde_json::Value = serde_json::from_slice(&output.stdout)?;
    let packages = metadata["packages"].as_array().ok_or("cargo metadata lists no packages")?;
    let monty = packages.iter().find(|package| package["name"] == "monty");
    let manifest = monty.and_then(|monty| monty["manifest_path"].as_str());
    Ok(Path::new(manifest.ok_or("cargo metadata doesn't list monty")?).with_file_name(""))
}

fn paths_in(folder: &Path) -> BuildResult<Vec<PathBuf>> {
    fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect()
}

fn copy_folder(from: &Path, to: &Path) -> BuildResult<()> {
    fs::create_dir_all(to)?;
    for path in paths_in(from)? {
        let copy = to.join(path.strip_prefix(from)?);
        if path.is_dir() {
            copy_folder(&path, &copy)?;
        } else {
            fs::write(copy, fs::read(path)?)?;
        }
    }
    Ok(())
}

fn apply(patch: &Path, folder: &Path) -> BuildResult<()> {
    // Git may check the patch out with Windows line endings.
    let text = fs::read_to_string(patch)?.replace("\r\n", "\n");
    for file in PatchSet::parse(&text, ParseOptions::gitdiff()) {
        let file = file?;
        let (before, path) = match file.operation().strip_prefix(1) {
            FileOperation::Create(path) => (String::new(), path),
            FileOperation::Modify { modified, .. } => {
                (fs::read_to_string(folder.join(&*modified))?, modified)
            }
            _ => return Err("a patch may only create and change files".into()),
        };
        let hunks = file.patch().as_text().ok_or("a patch must be text")?;
        fs::write(folder.join(&*path), diffy::apply(&before, hunks)?)?;
    }
    Ok(())
}
