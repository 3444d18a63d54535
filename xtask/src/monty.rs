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
        ["check"] => check(),
        ["move", version] => move_to(version),
        _ => Err("write ./dev monty, alone or with save, check or move VERSION".into()),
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

/// Lets Cargo download a release, as the only dependency of a scratch package.
fn published_sources(version: &str) -> DevResult<PathBuf> {
    let package = empty_folder(target_folder().join("monty-release"))?;
    let manifest = format!(
        "[workspace]\n[package]\nname = 'scratch'\nedition = '2024'\n[lib]\npath = 'lib.rs'\n\
         [dependencies]\nmonty = '={version}'\n"
    );
    fs::write(package.join("Cargo.toml"), manifest)?;
    let metadata = shell::command("cargo metadata --format-version=1").current_dir(package).read()?;
    let wanted = format!("monty-{version}/Cargo.toml");
    let path = metadata.split('"').map(Path::new).find(|path| path.ends_with(&wanted));
    Ok(path.ok_or("cargo metadata doesn't list monty")?.with_file_name("src"))
}

/// Replays the commits on another release. Git merges each one three ways, and stops at a conflict.
fn move_to(version: &str) -> DevResult {
    let sources = published_sources(version)?;
    open()?;
    let patched = git("rev-parse HEAD").read()?;
    let pinned = git("rev-list --max-parents=0 HEAD").read()?;
    git("switch --quiet --orphan release").run()?;
    shell::command("cp -R").arg(sources).arg(repository()).run()?;
    commit("published")?;
    git("switch --quiet --create moved").arg(patched).run()?;
    git("rebase --quiet --no-gpg-sign --onto release").arg(pinned).run().map_err(|_| {
        format!("resolve the conflicts in {}, each with git rebase --continue", repository().display())
    })?;
    info(&format!("the commits now apply to {version}. CONTRIBUTING.md has the next steps"));
    Ok(())
}

/// Runs the interpreter's cases with its checks of reference counts.
fn check() -> DevResult {
    // These tests are short, so compiling without optimisation is quicker. The frames are then far larger.
    const STACK_BYTES: &str = "268435456";
    let mut test =
        crate::cargo::in_workspace("test --test judge --features netsplit-judge/reference-checks")?;
    test.args(
        ["monty", "python"].map(|name| format!("--config=profile.dev.package.netsplit-{name}.opt-level=0")),
    );
    test.args(["--", "--include-ignored", "monty_cases"]);
    test.env("RUST_MIN_STACK", STACK_BYTES).run()
}

fn open() -> DevResult {
    let folder = repository();
    if folder.exists() {
        return Err(
            format!("{} may hold your edits. Go on there, or delete it first", folder.display()).into()
        );
    }
    let sources = published_sources(&pinned_version("sim-wasm/monty/Cargo.toml", "version")?)?;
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
    if repository().join(".git/rebase-merge").exists() {
        return Err(format!("finish the rebase in {} first", repository().display()).into());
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
