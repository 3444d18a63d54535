//! A simulated machine, whose PATH holds only basic utilities and small stand-in scripts.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Linux and macOS both have these.
const UTILITIES: &str = "bash cat cksum cp dirname env find grep gzip id ln sed sh tar";

pub struct FakeMachine {
    root: PathBuf,
}

impl FakeMachine {
    pub fn fresh(name: &str, kernel: &str, os_release: &str) -> Self {
        let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("fake machines").join(name);
        let _ = fs::remove_dir_all(&root);
        fs::create_dir_all(&root).unwrap();
        let machine = Self { root };
        machine.shell(&format!(
            r#"mkdir -p bin node_modules target/debug target/xtask/debug; project="{}/.."
            cp "$project/dev" .; chmod +x dev; ln -s "{}" target/xtask/debug
            for name in {UTILITIES}; do ln -s "$(command -v $name)" bin/$name; done
            echo 'trunk-version = "=1.2.3"' >Trunk.toml
            echo 'rust-version = "1.80"' >Cargo.toml
            touch package-lock.json; echo '{os_release}' >os-release"#,
            env!("CARGO_MANIFEST_DIR"),
            env!("CARGO_BIN_EXE_netsplit-xtask")
        ));
        machine.install("uname", &format!("echo {kernel}"));
        machine.install("sha256sum", r#"cksum "$1""#);
        machine
    }

    pub fn equipped(name: &str, os_release: &str) -> Self {
        let machine = Self::fresh(name, "Linux", os_release);
        for program in ["cargo", "cc", "npm", "netsplit-prerenderer"] {
            machine.install(program, &format!("echo {program} $*"));
        }
        machine.install("rustup", r#"[ "$1" = which ] && echo "$HOME/bin/rustc" || echo rustup $*"#);
        machine.install("rustc", r#"echo "$HOME""#);
        machine.shell("mv bin/netsplit-prerenderer target/debug");
        machine.install("node", "[ $1 = --version ] && echo v20.19.0 || echo $CHROMIUM");
        machine.install("go", "echo go1.22.0");
        let python = include_str!("../../../tests/cpython/version.txt").trim();
        machine.install("python3", &format!("echo Python {python}.0"));
        machine.shell("mkdir -p tests/data/guests; touch tests/data/guests/build.sh");
        machine.install("trunk", "echo trunk 1.2.3");
        machine
    }

    /// Every job passes on this machine, but the Rust tests fail while there is a file `bug`.
    pub fn with_history(name: &str) -> Self {
        let machine = Self::equipped(name, "ID=fedora");
        machine
            .install("cargo", "[ $1 = test ] && [ -e bug ] && exit 1; echo test result: 1 passed, 0 failed");
        machine.install("node", "[ $1 = --version ] && echo v20.19.0 || echo 1 passed, 0 failed");
        machine.install("netsplit", "echo 1 passed, 0 failed");
        machine.shell(r#"mv bin/netsplit target/debug; ln -s "$(command -v git)" bin; git init --quiet"#);
        machine.shell(r"printf '%s\n' '/*/' commit >.gitignore");
        machine
    }

    /// Commits what a script changes, and returns the option that counts changes from this commit.
    pub fn commit(&self, script: &str) -> String {
        self.shell(script);
        self.shell("git add --all; git -c user.name=A -c user.email= commit --no-gpg-sign -qm a");
        self.shell("git rev-parse HEAD >commit");
        format!("--since {}", fs::read_to_string(self.root.join("commit")).unwrap())
    }

    /// A child process writes all scripts, because Linux can't run a file that another test's fork holds open.
    pub fn shell(&self, script: &str) {
        assert!(Command::new("sh").args(["-ec", script]).current_dir(&self.root).status().unwrap().success());
    }

    pub fn install(&self, name: &str, script: &str) {
        self.shell(&format!("cat >bin/{name} <<'END'\n#!/bin/sh\n{script}\nEND\nchmod +x bin/{name}"));
    }

    /// Runs a command, checks its exit code and some of its output, and returns all output.
    pub fn expect(&self, command: &str, code: i32, parts: &[&str]) -> String {
        self.expect_with(&[], command, code, parts)
    }

    pub fn expect_with(
        &self,
        variables: &[(&str, &str)],
        command: &str,
        code: i32,
        parts: &[&str],
    ) -> String {
        let output = Command::new(self.root.join("dev"))
            .args(command.split(' '))
            .env_clear()
            .envs(variables.iter().copied())
            .envs([("PATH", self.root.join("bin")), ("OS_RELEASE", self.root.join("os-release"))])
            .env("HOME", &self.root)
            .output()
            .unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert_eq!(output.status.code(), Some(code), "{text}");
        for part in parts {
            assert!(text.contains(part), "{part:?} is missing from:\n{text}");
        }
        text
    }
}
