//! Finds or installs the tools that only some tests need.
//!
//! A missing one stops nothing, except in CI. The tests get `NETSPLIT_NO_<TOOL>` with the command that installs it, and
//! report themselves as skipped.

use crate::download::{from_archive, from_conda, install_somehow, need_downloads};
use crate::setup::{HostSystem, host_system, is_at_least};
use crate::shell::{
    DevResult, RunCommand as _, command, executable, find_program, info, tools_folder, variable,
};
use std::env::consts::ARCH;
use std::ffi::OsString;
use std::path::PathBuf;
use std::process::Stdio;

/// Go has the WASI target since 1.21, and our programs need 1.22.
const GO_MIN: &str = "1.22";
const GO_DOWNLOAD: &str = "1.24.4";
/// The tests compare our Python with this version, because each release of CPython accepts other calls.
const PYTHON_VERSION: &str = include_str!("../../tests/cpython/version.txt").trim_ascii();
/// The last number of the version that is downloaded, and the release of python-build-standalone that has it.
const PYTHON_DOWNLOAD_PATCH: u32 = 7;
const PYTHON_DOWNLOAD_RELEASE: &str = "20240107";

const CHROMIUM_NAMES: [&str; 5] = [
    "chromium",
    "chromium-browser",
    "google-chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
];
const FIREFOX_NAMES: [&str; 3] =
    ["firefox-esr", "firefox", "/Applications/Firefox.app/Contents/MacOS/firefox"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TestTool {
    Go,
    Python,
    Chromium,
    Firefox,
    WebKit,
}

impl TestTool {
    pub const ALL: [Self; 5] = [Self::Go, Self::Python, Self::Chromium, Self::Firefox, Self::WebKit];

    /// The variable that holds the tool's path.
    fn variable(self) -> String {
        format!("{self:?}").to_uppercase()
    }

    pub fn find(self) -> Option<PathBuf> {
        let chosen = variable(&self.variable());
        let is_recent = |path: &PathBuf, question: &[&str], minimum| {
            executable(path).args(question).probe().is_some_and(|version| is_at_least(&version, minimum))
        };
        match (self, chosen.as_deref()) {
            (Self::Go, _) => find_program("go").filter(|go| is_recent(go, &["env", "GOVERSION"], GO_MIN)),
            // A user can try `sim` on a later Python. The comparisons then look for the pinned one themselves.
            (Self::Python, Some(name)) => {
                find_program(name).filter(|python| is_recent(python, &["--version"], PYTHON_VERSION))
            }
            (Self::Python, None) => pinned_python(),
            (Self::Chromium | Self::Firefox, Some(path)) => Some(path.into()),
            (Self::Chromium, None) => first_working(&CHROMIUM_NAMES).or_else(downloaded_chromium),
            (Self::Firefox, None) => first_working(&FIREFOX_NAMES),
            (Self::WebKit, _) => find_program("Xvfb").and(find_program("WebKitWebDriver")),
        }
    }

    fn install(self) -> bool {
        match self {
            Self::Go => {
                install_somehow(&[&|| from_conda("go", &format!("go-nocgo>={GO_MIN}")), &download_go])
            }
            Self::Python => {
                let name = format!("python{PYTHON_VERSION}");
                let from_forge = || from_conda(&name, &format!("python={PYTHON_VERSION}"));
                install_somehow(&[&from_forge, &download_python, &|| from_apt(&name)])
            }
            Self::Chromium => install_somehow(&[
                &|| from_apt("chromium chromium-headless-shell fonts-dejavu-core fonts-liberation"),
                &download_chromium,
            ]),
            Self::Firefox => {
                install_somehow(&[&|| from_apt("firefox-esr"), &|| from_conda("firefox", "firefox")])
            }
            Self::WebKit => install_somehow(&[&|| from_apt("webkit2gtk-driver xvfb")]),
        }
    }

    pub fn advice(self) -> String {
        use HostSystem::{Debian, Fedora, MacOs, Ubuntu};
        let advice = match (self, host_system()) {
            (Self::Chromium, Debian) => "sudo apt install chromium",
            (Self::Chromium, Ubuntu) => "sudo apt install chromium-browser",
            (Self::Chromium, Fedora) => "sudo dnf install chromium",
            (Self::Chromium, MacOs) => "brew install --cask google-chrome",
            (Self::Chromium, _) => "install Chromium or Chrome, and set CHROMIUM to its path",
            (Self::Firefox, Debian) => "sudo apt install firefox-esr",
            (Self::Firefox, Ubuntu) => "sudo snap install firefox",
            (Self::Firefox, Fedora) => "sudo dnf install firefox",
            (Self::Firefox, MacOs) => "brew install --cask firefox",
            (Self::Firefox, _) => "conda install --channel conda-forge firefox",
            (Self::WebKit, _) => "on Debian or Ubuntu, sudo apt install webkit2gtk-driver xvfb",
            (Self::Go, Fedora) => "sudo dnf install golang",
            (Self::Go, Ubuntu) => "sudo snap install go --classic",
            (Self::Go, MacOs) => "brew install go",
            (Self::Go, _) => "conda install --channel conda-forge go",
            (Self::Python, Fedora) => &format!("sudo dnf install python{PYTHON_VERSION}"),
            (Self::Python, MacOs) => &format!("brew install python@{PYTHON_VERSION}"),
            (Self::Python, _) => &format!("conda install --channel conda-forge python={PYTHON_VERSION}"),
        };
        advice.to_owned()
    }
}

/// Returns the environment that tells the tests where each tool is, or how to install it.
pub fn provide(tools: &[TestTool]) -> DevResult<Vec<(String, OsString)>> {
    let mut environment = Vec::new();
    for tool in tools {
        let missing = format!("NETSPLIT_NO_{}", tool.variable());
        // The variable is set if the command that started this one has already tried.
        if variable(&missing).is_some() {
            continue;
        }
        match tool.find().or_else(|| tool.install().then(|| tool.find())?) {
            Some(path) if !path.is_file() => {
                return Err(format!(
                    "{} is set to {}, which is not a program",
                    tool.variable(),
                    path.display()
                )
                .into());
            }
            Some(path) => environment.push((tool.variable(), path.into())),
            None if variable("CI").is_some() => {
                return Err(format!("CI skips no tests, but {tool:?} is missing: {}", tool.advice()).into());
            }
            None => environment.push((missing, tool.advice().into())),
        }
    }
    Ok(environment)
}

/// Works like [`provide`], but fails if a tool is still missing.
pub fn need_all(tools: &[TestTool]) -> DevResult {
    provide(tools)?;
    match tools.iter().find(|tool| tool.find().is_none()) {
        Some(tool) => {
            Err(format!("publishing skips no tests, but {tool:?} is missing: {}", tool.advice()).into())
        }
        None => Ok(()),
    }
}

fn pinned_python() -> Option<PathBuf> {
    let is_pinned = |version: String| version.starts_with(&format!("Python {PYTHON_VERSION}."));
    let mut found =
        [format!("python{PYTHON_VERSION}"), "python3".to_owned()].into_iter().filter_map(find_program);
    found.find(|python| executable(python).arg("--version").probe().is_some_and(is_pinned))
}

/// Being on the PATH is not enough: Ubuntu has a `chromium-browser` that only asks to be installed.
fn first_working(names: &[&str]) -> Option<PathBuf> {
    names.iter().filter_map(find_program).find(|path| executable(path).arg("--version").probe().is_some())
}

fn downloaded_chromium() -> Option<PathBuf> {
    let found =
        command("find").arg(tools_folder().join("playwright")).args(["-name", "*headless?shell"]).probe()?;
    first_working(&found.lines().collect::<Vec<_>>())
}

fn download_chromium() -> DevResult {
    need_downloads()?;
    info("downloading Chromium with Playwright");
    let mut install = command("node node_modules/playwright-core/cli.js install chromium-headless-shell");
    install.env("PLAYWRIGHT_BROWSERS_PATH", tools_folder().join("playwright")).run()
}

fn download_go() -> DevResult {
    let system = if host_system() == HostSystem::MacOs { "darwin" } else { "linux" };
    let processor = if cfg!(target_arch = "aarch64") { "arm64" } else { "amd64" };
    from_archive(
        &format!("https://dl.google.com/go/go{GO_DOWNLOAD}.{system}-{processor}.tar.gz"),
        "go/bin/go",
    )
}

fn download_python() -> DevResult {
    const RELEASES: &str = "https://github.com/astral-sh/python-build-standalone/releases/download";
    let system = if host_system() == HostSystem::MacOs { "apple-darwin" } else { "unknown-linux-gnu" };
    let build = format!("{PYTHON_VERSION}.{PYTHON_DOWNLOAD_PATCH}+{PYTHON_DOWNLOAD_RELEASE}-{ARCH}-{system}");
    from_archive(
        &format!("{RELEASES}/{PYTHON_DOWNLOAD_RELEASE}/cpython-{build}-install_only.tar.gz"),
        &format!("python/bin/python{PYTHON_VERSION}"),
    )
}

fn from_apt(packages: &str) -> DevResult {
    let as_root = if command("id -u").read()? == "0" { "env" } else { "sudo -n env" };
    if host_system() != HostSystem::Debian || command(as_root).probe().is_none() {
        return Err(format!("apt installs {packages} only on Debian, and only without a password").into());
    }
    info(&format!("installing {packages} for the tests"));
    let apt = || command(&format!("{as_root} DEBIAN_FRONTEND=noninteractive apt-get -qq --yes"));
    apt().arg("update").run()?;
    apt().args(["install", "--no-install-recommends"]).args(packages.split(' ')).stdout(Stdio::null()).run()
}
