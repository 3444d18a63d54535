//! `netsplit-splitter MODULE FOLDER` writes the app without its lazy parts, each part, and the script that loads them.

use std::error::Error;
use std::path::PathBuf;
use wasm_split_cli_support::{Options, transform};

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    let [module, folder] = &arguments[..] else { return Err("name a module and a folder".into()) };
    let name = module.file_stem().ok_or("the module has no name")?.display();
    let bytes = std::fs::read(module)?;
    let main_path = folder.join(format!("{name}.wasm"));
    let glue = format!("./{name}.js");
    let mut options = Options::new(&bytes);
    options.output_dir = folder;
    options.main_out_path = &main_path;
    options.main_module = &glue;
    transform(options)?;
    Ok(())
}
