//! `netsplit-bindgen web|no-modules|split MODULE FOLDER [--order]` runs wasm-bindgen. Its own command also has a test runner
//! and a web server, which take most of the time to build it. With `--order`, the module then compresses better.

mod imports;
mod order;

use std::error::Error;
use std::fs;
use std::path::Path;
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let ([glue, module, folder] | [glue, module, folder, _]) = &arguments[..] else {
        return Err("name the glue, a module and a folder".into());
    };
    let mut bindgen = Bindgen::new();
    bindgen.input_path(module).typescript(false).omit_default_module_path(false);
    bindgen.demangle(false).remove_name_section(true).remove_producers_section(true);
    match glue.as_str() {
        "no-modules" => bindgen.no_modules(true)?,
        // The parts of a split app use the linker's exports.
        _ => bindgen.web(true)?.keep_lld_exports(glue == "split"),
    };
    bindgen.generate(folder)?;
    if arguments.iter().any(|argument| argument == "--order") {
        let output = Path::new(folder).join(format!("{}_bg.wasm", bindgen.stem()?));
        let mut module = order::with_similar_functions_together(&fs::read(&output)?)?;
        // Only the app has hundreds of imports.
        if glue == "split" {
            let path = Path::new(folder).join(format!("{}.js", bindgen.stem()?));
            let script;
            (module, script) = imports::with_short_names(&module, fs::read_to_string(&path)?)?;
            fs::write(path, script)?;
        }
        fs::write(&output, module)?;
    }
    Ok(())
}
