//! Packs the course and the manual while Trunk builds the site. `./dev pack` also packs the course, but it needs a
//! native build of the interpreter, which takes minutes.

use std::path::Path;
use tracks::manual::{MANUAL_NAME, Manual};

fn main() -> Result<(), String> {
    let packs = Path::new("www").join(tracks::PACKS_FOLDER);
    println!("{}", tracks::write_packs(Path::new("tracks"), &packs)?);
    let manual = tracks::encode(&Manual::read(Path::new("."))?);
    std::fs::write(packs.join(MANUAL_NAME), manual).map_err(|error| error.to_string())
}
