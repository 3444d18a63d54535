//! Packs the course while Trunk builds the site. `./dev pack` does the same, but it needs a native build of
//! the interpreter, which takes minutes.

use std::path::Path;

fn main() -> Result<(), String> {
    println!("{}", tracks::write_packs(Path::new("tracks"), Path::new("www/generated/packs"))?);
    Ok(())
}
