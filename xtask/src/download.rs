//! Installs a tool into the cache without root: from its makers' archive, or from conda-forge.

use crate::shell::{
    DevResult, RunCommand as _, command, empty_folder, find_program, info, tools_folder, variable,
};
use std::fs;
use std::path::Path;

const CURL: &str =
    "curl --fail --silent --show-error --location --proto =https --connect-timeout 10 --max-time 300";

pub fn need_downloads() -> DevResult {
    match variable("NETSPLIT_BUILD_TOOLS") {
        Some(_) => Err("NETSPLIT_BUILD_TOOLS allows only package registries".into()),
        None => Ok(()),
    }
}

/// Tries one way after the other, and says why each has failed. Returns whether one has worked.
pub fn install_somehow(ways: &[&dyn Fn() -> DevResult]) -> bool {
    ways.iter().any(|install| {
        let Err(error) = install() else { return true };
        error.message.iter().for_each(|message| info(message));
        false
    })
}

/// Installs the program at `path` in an archive, if that matches the checksum beside it.
pub fn from_archive(url: &str, path: &str) -> DevResult {
    need_downloads()?;
    info(&format!("downloading {url}"));
    let name = path.rsplit('/').next().unwrap_or(path);
    let folder = empty_folder(tools_folder().join(name))?;
    let archive = folder.join("archive");
    command(CURL).arg(url).stdout(fs::File::create(&archive)?).run()?;
    let expected = command(CURL).arg(format!("{url}.sha256")).read()?;
    let hasher = if find_program("sha256sum").is_some() { "sha256sum" } else { "shasum -a 256" };
    let actual = command(hasher).arg(&archive).read()?;
    if expected.split_whitespace().next() != actual.split_whitespace().next() {
        return Err("the download doesn't match its checksum".into());
    }
    command("tar -xzf archive").current_dir(&folder).run()?;
    fs::remove_file(archive)?;
    link(&folder.join(path))
}

pub fn from_conda(name: &str, package: &str) -> DevResult {
    find_program("micromamba").ok_or(format!("with micromamba, {name} could come from conda-forge"))?;
    info(&format!("installing {package} from conda-forge"));
    let folder = tools_folder().join("conda").join(name);
    let mut create =
        command("micromamba create --quiet --yes --override-channels --channel conda-forge --prefix");
    create.arg(&folder).arg(package).stdout(std::io::stderr()).run()?;
    link(&folder.join("bin").join(name))
}

fn link(program: &Path) -> DevResult {
    if !program.is_file() {
        return Err(format!("{} is missing from its package", program.display()).into());
    }
    let folder = tools_folder().join("bin");
    fs::create_dir_all(&folder)?;
    command("ln -sf").arg(program).arg(folder).run()
}
