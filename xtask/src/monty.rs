//! `./dev monty`: turns the interpreter's patches into the commits of a scratch repository, and back.
//!
//! The subject of a commit is the name of its patch, and the rest of its message is the patch's reason.

use crate::setup::pinned_version;
use crate::shell::{self, DevResult, RunCommand as _, empty_folder, info, target_folder};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const PATCHES: &str = "sim-wasm/monty/patches";

pub fn command(arguments: &[&str]) -> DevResult {
    match arguments {
        [] => open(),
        ["save"] => save(),
        _ => Err("write ./dev monty, or ./dev monty save".into()),
    }
}

fn repository() -> PathBuf {
    target_folder().join("monty")
}

fn git(arguments: &str) -> Command {
    let mut git = shell::command(&format!("git -c user.name=Netsplit -c user.email= {arguments}"));
    git.current_dir(repository());
    git
}

fn commit(message: &str) -> DevResult {
    git("add --all").run()?;
    git("commit --quiet --no-gpg-sign --no-verify --message").arg(message).run()
}

fn published_sources() -> DevResult<PathBuf> {
    let manifest = format!("monty-{}/Cargo.toml", pinned_version("sim-wasm/monty/Cargo.toml", "version")?);
    let metadata = shell::command("cargo metadata --format-version=1").read()?;
    let path = metadata.split('"').map(Path::new).find(|path| path.ends_with(&manifest));
    Ok(path.ok_or("cargo metadata doesn't list monty")?.with_file_name("src"))
}

fn open() -> DevResult {
    let folder = repository();
    if folder.exists() {
        return Err(
            format!("{} may hold your edits. Go on there, or delete it first", folder.display()).into()
        );
    }
    let sources = published_sources()?;
    fs::create_dir_all(&folder)?;
    shell::command("cp -R").arg(sources).arg(&folder).run()?;
    git("init --quiet").run()?;
    commit("published")?;
    let mut patches = fs::read_dir(PATCHES)?.map(|entry| Ok(entry?.path())).collect::<DevResult<Vec<_>>>()?;
    patches.retain(|path| path.extension().is_some_and(|extension| extension == "patch"));
    patches.sort();
    for patch in patches {
        let text = fs::read_to_string(&patch)?;
        let (reason, _) = text.split_once("diff --git").ok_or(format!("{} is empty", patch.display()))?;
        let stem = patch.file_stem().expect("a patch has a name").to_string_lossy();
        let name = stem.trim_start_matches(|next: char| next.is_ascii_digit() || next == '-');
        git("apply").arg(shell::absolute(&patch)).run()?;
        commit(&format!("{name}\n\n{reason}"))?;
    }
    info(&format!(
        "{} has one commit per patch. Change or add commits, and run ./dev monty save",
        folder.display()
    ));
    Ok(())
}

fn save() -> DevResult {
    if !repository().join(".git").exists() {
        return Err("run ./dev monty first".into());
    }
    if !git("status --porcelain").read()?.is_empty() {
        return Err(format!("commit your changes in {} first", repository().display()).into());
    }
    let mut patches = Vec::new();
    for (index, commit) in git("rev-list --reverse --min-parents=1 HEAD").read()?.lines().enumerate() {
        let name = git("log -1 --format=%f").arg(commit).read()?;
        let reason = git("log -1 --format=%b").arg(commit).read()?;
        let diff = git("diff-tree --no-commit-id --unified=2").arg(commit).read()?;
        let lines: Vec<&str> = diff.lines().filter(|line| !line.starts_with("index ")).collect();
        patches.push((format!("{index:02}-{name}.patch"), format!("{reason}\n\n{}\n", lines.join("\n"))));
    }
    let folder = empty_folder(PATCHES.into())?;
    for (name, text) in patches {
        fs::write(folder.join(name), text)?;
    }
    info(&format!("wrote {PATCHES}/"));
    Ok(())
}
