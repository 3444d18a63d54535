//! `./dev pack FOLDER [--root DIR]` writes the packs of a course. With `--site FOLDER`, it writes all data that the page fetches.

use std::error::Error;
use std::path::Path;
use std::process::ExitCode;
use tracks::manual::{MANUAL_NAME, Manual};
use worker_api::{Request, TaskSpec};

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let Err(error) = execute(&arguments) else { return ExitCode::SUCCESS };
    eprintln!("error: {error}");
    ExitCode::from(2)
}

fn execute(arguments: &[String]) -> Result<(), Box<dyn Error>> {
    let mut words = Vec::new();
    for argument in arguments {
        match argument.strip_prefix("--root=") {
            Some(root) => words.extend(["--root", root]),
            None => words.push(argument),
        }
    }
    match words[..] {
        ["--site", site] => pack_site(Path::new(site)),
        [folder] if !folder.starts_with('-') => pack("tracks", Path::new(folder)),
        [folder, "--root", root] | ["--root", root, folder] => pack(root, Path::new(folder)),
        _ => Err("write ./dev pack FOLDER [--root DIR]".into()),
    }
}

fn pack(root: &str, folder: &Path) -> Result<(), Box<dyn Error>> {
    println!("{}", tracks::write_packs(Path::new(root), folder)?);
    Ok(())
}

fn pack_site(site: &Path) -> Result<(), Box<dyn Error>> {
    let packs = site.join(tracks::PACKS_FOLDER);
    pack("tracks", &packs)?;
    std::fs::write(packs.join(MANUAL_NAME), tracks::encode(&Manual::read(Path::new("."))?))?;
    Ok(std::fs::write(site.join("generated/warm-up.bin"), postcard::to_allocvec(&warm_up()?)?)?)
}

/// Returns the run with which `www/start/preload.js` warms up the simulator.
fn warm_up() -> std::io::Result<Request> {
    let spec =
        TaskSpec { scenarios: std::fs::read_to_string("www/start/warm_up.py")?, ..TaskSpec::default() };
    let program = "from sim import node, reply\nnode.on('echo')(lambda msg: reply(msg, {'type': 'echo_ok'}))"
        .to_owned();
    Ok(Request::Judge { spec, program, scenarios: Vec::new(), seed: 1, seeds: 1 })
}

#[test]
fn the_command_line_of_the_first_release_writes_the_packs() {
    let folder = std::env::temp_dir().join(format!("netsplit-packs-{}", std::process::id()));
    execute(&[folder.to_str().unwrap(), "--root", "../tests/data/release_0_1/course"].map(str::to_owned))
        .unwrap();
    assert!(folder.join(tracks::pack_name("01-canary")).is_file());
    std::fs::remove_dir_all(folder).unwrap();
}
