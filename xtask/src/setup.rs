//! Finds or installs what a build needs. Each `need_` function does nothing if its tool is already there.

use crate::download::{from_archive, from_conda, install_somehow};
use crate::shell::{DevResult, RunCommand as _, command, find_program, info, tools_folder, variable};
use crate::toolchain::{WASM_TARGET, need_target};
use std::env::consts::ARCH;
use std::fs;

/// The linter oxlint needs this version.
const NODE_MIN: &str = "20.19";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HostSystem {
    Debian,
    Ubuntu,
    Fedora,
    MacOs,
    Windows,
    Other,
}

pub fn host_system() -> HostSystem {
    match command("uname -s").probe().as_deref() {
        Some("Darwin") => return HostSystem::MacOs,
        Some(kernel) if kernel.contains("_NT") => return HostSystem::Windows,
        _ => {}
    }
    let path = variable("OS_RELEASE").unwrap_or_else(|| "/etc/os-release".to_owned());
    let Ok(release) = fs::read_to_string(path) else { return HostSystem::Other };
    let is_like = |name| release.lines().any(|line| line.starts_with("ID") && line.contains(name));
    // ID_LIKE covers derived systems. Ubuntu is like Debian, so it comes first.
    let known =
        [("ubuntu", HostSystem::Ubuntu), ("debian", HostSystem::Debian), ("fedora", HostSystem::Fedora)];
    known.into_iter().find(|(name, _)| is_like(*name)).map_or(HostSystem::Other, |(_, system)| system)
}

/// Compares the first two numbers in a text such as `go1.24.3` with a minimum such as `1.22`.
pub fn is_at_least(version: &str, minimum: &str) -> bool {
    let numbers = |text: &str| -> Vec<u32> {
        text.split(|next: char| !next.is_ascii_digit()).flat_map(str::parse).take(2).collect()
    };
    numbers(version) >= numbers(minimum)
}

/// Returns the value of a line `KEY = "VALUE"`, so that each version is stated in only one place.
pub fn pinned_version(file: &str, key: &str) -> DevResult<String> {
    let text = fs::read_to_string(file)?;
    let value = text.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(" = "));
    Ok(value.ok_or(format!("{file} has no {key}"))?.trim_matches(['"', '=']).to_owned())
}

pub fn need_node() -> DevResult {
    let (node_advice, npm_advice) = match host_system() {
        HostSystem::Debian => {
            ("sudo apt install nodejs npm (before Debian 13, use https://nodejs.org)", "sudo apt install npm")
        }
        HostSystem::Ubuntu => ("sudo snap install node --classic", "sudo apt install npm"),
        HostSystem::Fedora => ("sudo dnf install nodejs npm", "sudo dnf install npm"),
        HostSystem::MacOs => ("brew install node", "brew install node"),
        HostSystem::Windows | HostSystem::Other => ("see https://nodejs.org", "see https://nodejs.org"),
    };
    let version = command("node --version").probe().ok_or(format!("Node is missing: {node_advice}"))?;
    let mut problems = Vec::new();
    if !is_at_least(&version, NODE_MIN) {
        let version = version.trim_start_matches('v');
        problems.push(format!("Node {version} is older than version {NODE_MIN}: {node_advice}"));
    }
    if find_program("npm").is_none() {
        problems.push(format!("npm is missing: {npm_advice}"));
    }
    if problems.is_empty() { Ok(()) } else { Err(problems.join("\n     ").into()) }
}

pub fn need_npm() -> DevResult {
    const INSTALLED: &str = "node_modules/.netsplit-lock";
    need_node()?;
    let wanted = fs::read("package-lock.json")?;
    if fs::read(INSTALLED).is_ok_and(|installed| installed == wanted) {
        return Ok(());
    }
    info("installing the npm packages of package-lock.json");
    command("npm ci --no-fund --no-audit").stdout(std::io::stderr()).run()?;
    Ok(fs::write(INSTALLED, wanted)?)
}

fn need_trunk() -> DevResult {
    let version = pinned_version("Trunk.toml", "trunk-version")?;
    if command("trunk --version").probe() == Some(format!("trunk {version}")) {
        return Ok(());
    }
    let platform = match (host_system(), ARCH) {
        (HostSystem::MacOs, _) => "apple-darwin",
        (_, "x86_64") => "unknown-linux-musl",
        _ => "unknown-linux-gnu",
    };
    let url = format!(
        "https://github.com/trunk-rs/trunk/releases/download/v{version}/trunk-{ARCH}-{platform}.tar.gz"
    );
    let is_installed = install_somehow(&[
        &|| from_archive(&url, "trunk").and_then(|()| command("trunk --version").read().map(drop)),
        &|| from_conda("trunk", &format!("trunk={version}")),
        &|| build_trunk(&version, &["--locked"]),
        // Trunk's own lock file can name a version that the registry no longer has.
        &|| build_trunk(&version, &[]),
    ]);
    if is_installed { Ok(()) } else { Err(format!("Trunk {version} couldn't be installed").into()) }
}

/// Trunk runs for seconds per build, so optimising it would cost more time than it saves.
fn build_trunk(version: &str, flags: &[&str]) -> DevResult {
    info(&format!("building Trunk {version} (once; this takes a few minutes)"));
    let mut install =
        command(&format!("cargo install trunk --version ={version} --debug --force --no-default-features"));
    install.args(["--features", "rustls"]).args(flags).arg("--root").arg(tools_folder());
    install.env_remove("CARGO_TARGET_DIR").env("CARGO_PROFILE_DEV_DEBUG", "0");
    install.env("CARGO_PROFILE_DEV_DEBUG_ASSERTIONS", "false").run()
}

pub fn need_site_tools() -> DevResult {
    if host_system() == HostSystem::Windows {
        return Err(
            "on Windows, build the site in WSL: https://learn.microsoft.com/windows/wsl/install".into()
        );
    }
    need_npm()?;
    need_target(WASM_TARGET)?;
    need_trunk()
}
