//! Shortens the names under which a module imports its glue, which makes the app's download about 7 kB smaller.
//!
//! A name such as `__wbg_stack_575c4e0918581b9c` keeps only the start of its hash. So it still means the same function in
//! every build, and a glue script from another release can't put a wrong one in its place.

use std::collections::BTreeMap;
use std::error::Error;
use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{ImportSection, Module};
use wasmparser::{ImportSectionReader, Parser};

const HASH_DIGITS: usize = 16;
const KEPT_DIGITS: usize = 6;

/// Has the long name for each short one.
#[derive(Default)]
struct ShortImports(BTreeMap<String, String>);

impl ShortImports {
    /// A name stays long if another one has taken its short form.
    fn shorten(&mut self, name: &str) -> Option<String> {
        let (_, hash) = name.strip_prefix("__wbg_")?.rsplit_once('_')?;
        let short = (hash.len() == HASH_DIGITS).then(|| format!("${}", &hash[..KEPT_DIGITS]))?;
        (self.0.entry(short.clone()).or_insert_with(|| name.to_owned()) == name).then_some(short)
    }
}

impl Reencode for ShortImports {
    type Error = std::convert::Infallible;

    fn parse_import_section(
        &mut self,
        imports: &mut ImportSection,
        section: ImportSectionReader<'_>,
    ) -> Result<(), reencode::Error> {
        for import in section.into_imports() {
            let import = import?;
            let name = self.shorten(import.name);
            imports.import(
                import.module,
                name.as_deref().unwrap_or(import.name),
                self.entity_type(import.ty)?,
            );
        }
        Ok(())
    }
}

/// Returns the module and its glue script.
pub fn with_short_names(module: &[u8], glue: String) -> Result<(Vec<u8>, String), Box<dyn Error>> {
    let mut names = ShortImports::default();
    let mut shortened = Module::new();
    names.parse_core_module(&mut shortened, Parser::new(0), module)?;
    let glue = names.0.iter().fold(glue, |glue, (short, long)| glue.replace(long, short));
    Ok((shortened.finish(), glue))
}

#[cfg(test)]
mod tests {
    use super::with_short_names;

    fn module_and_glue(names: [&str; 3]) -> (Vec<u8>, String) {
        let imports = names.map(|name| format!(r#"(import "glue" "{name}" (func))"#)).concat();
        (wat::parse_str(format!("(module {imports})")).unwrap(), names.join(": f, "))
    }

    #[test]
    fn the_module_and_its_glue_get_the_same_names_and_no_two_are_equal() {
        let (module, glue) =
            module_and_glue(["__wbg_new_bb74001155cb8ca8", "__wbg_get_bb7400ffffffffff", "__wbindgen_init"]);
        let expected = module_and_glue(["$bb7400", "__wbg_get_bb7400ffffffffff", "__wbindgen_init"]);
        assert_eq!(with_short_names(&module, glue).unwrap(), expected);
    }
}
