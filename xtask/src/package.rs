//! Writes the archives of a release, and tries them.

use crate::cargo::{in_workspace, output_path, release_build};
use crate::shell::{
    self, DevResult, RunCommand as _, empty_folder, executable, info, target_folder, variable,
};
use crate::site::{self, SiteKind};
use std::fs::{self, File};
use std::path::{Path, PathBuf};

const VERSION: &str = env!("CARGO_PKG_VERSION");
const DOCUMENTS: &str = "README.md CHANGELOG.md LICENSE-APACHE LICENSE-MIT ARCHITECTURE.md CONTRIBUTING.md docs \
    benches/README.md benches/histories.md benches/public-programs.md tracks/README.md tracks/demos/README.md";

/// With `NETSPLIT_SITE`, it takes a site that is already built.
pub fn command(caller: &Path, arguments: &[&str]) -> DevResult {
    let output = match arguments {
        [folder] if !folder.starts_with('-') => caller.join(folder),
        _ => return Err("name the folder for the archives: ./dev package DIR".into()),
    };
    fs::create_dir_all(&output)?;
    let is_release = variable("NETSPLIT_PROFILE").as_deref() != Some("dev");
    let kind = if is_release { SiteKind::Packaged } else { SiteKind::Published };
    let site = match variable("NETSPLIT_SITE") {
        Some(site) => site,
        None => site::build(kind, &[]).map(|()| site::folder())?,
    };
    let program = build_with_site(&site, is_release)?;
    write_archives(&program, &site, &output).map(drop)
}

/// Packages the built site with the program that the other tests have built, and tries the archive as a user would.
pub fn test_archive() -> DevResult {
    package_and_try(false, target_folder().join("archives"))
}

/// Does the same with the program of a release. Bash gets the archive's path, so that has no backslash on Windows.
pub fn test_release() -> DevResult {
    package_and_try(true, "target/release-archives/".into())
}

fn package_and_try(is_release: bool, output: PathBuf) -> DevResult {
    let program = build_with_site(&site::folder(), is_release)?;
    let archive = write_archives(&program, &site::folder(), &empty_folder(output)?)?;
    shell::command("bash tests/archive.sh").arg(archive).arg(site::folder()).run()
}

fn build_with_site(site: &str, is_release: bool) -> DevResult<PathBuf> {
    let mut build = if is_release { release_build() } else { in_workspace("build")? };
    build.arg("--bin=netsplit").env("NETSPLIT_SITE", site).run()?;
    Ok(output_path(if is_release { "release" } else { "debug" }, "netsplit"))
}

/// Returns the path of the archive that every system can unpack.
fn write_archives(program: &Path, site: &str, output: &Path) -> DevResult<PathBuf> {
    let name = format!("netsplit-{VERSION}-{}", shell::command("rustc --print host-tuple").read()?);
    let staging = empty_folder(target_folder().join("package"))?;
    let folder = staging.join(&name);
    for document in DOCUMENTS.split(' ') {
        let copy = folder.join(document);
        fs::create_dir_all(copy.with_file_name(""))?;
        shell::command("cp -R").arg(document).arg(copy).run()?;
    }
    shell::command("cp").arg(program).arg(Path::new(site).join("notices.txt")).arg(&folder).run()?;
    shell::command("tar -cf archive").arg(&name).current_dir(&staging).run()?;
    let compress = |compressor: &str, suffix: &str| -> DevResult<PathBuf> {
        let path = output.join(format!("{name}.tar.{suffix}"));
        shell::command(compressor)
            .stdin(File::open(staging.join("archive"))?)
            .stdout(File::create(&path)?)
            .run()?;
        Ok(path)
    };
    let archive = compress("gzip", "gz")?;
    // This copy is about a fifth smaller, but not every system can unpack it.
    if shell::command("xz --version").probe().is_some() {
        compress("xz", "xz")?;
    }
    let zip = format!("netsplit-{VERSION}-site.zip");
    executable(program).arg("site").arg(output.join(&zip)).read()?;
    fs::remove_dir_all(staging)?;
    info(&format!("wrote the archives of {name}, and {zip} to {}", output.display()));
    Ok(archive)
}
