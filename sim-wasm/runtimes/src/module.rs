//! Checks that a file is a WASI program that can be a node, before any runtime sees it.

use wasi::runtime::{ARGUMENTS_MAX, ModuleNeeds};
use wasmparser::types::Types;
use wasmparser::{
    Encoding, ExternalKind, FuncType, Import, Parser, Payload, TypeRef, ValType, Validator, WasmFeatures,
};

/// Every runtime has these features.
const FEATURES: WasmFeatures =
    WasmFeatures::WASM2.union(WasmFeatures::EXTENDED_CONST).difference(WasmFeatures::GC_TYPES);
const TABLE_ELEMENTS_MAX: u64 = 1_000_000;

const IMPORT_MODULE: &str = "wasi_snapshot_preview1";
pub const START: &str = "_start";
pub const MEMORY: &str = "memory";

const TARGETS: &str =
    "Build it for WASI preview 1: GOOS=wasip1 GOARCH=wasm in Go, or --target wasm32-wasip1 in Rust and C.";
const THREADS: &str = "it uses threads, and a simulated node has only one. Build it for wasm32-wasip1, or test it as a native program.";

/// Returns whether a file begins like WebAssembly.
#[must_use]
pub fn is_module(bytes: &[u8]) -> bool {
    bytes.starts_with(b"\0asm")
}

pub struct InspectedModule {
    pub needs: ModuleNeeds,
    pub types: Types,
}

/// The error says why the module can't run, in a sentence that begins with "it".
pub fn inspect(bytes: &[u8]) -> Result<InspectedModule, String> {
    if !is_module(bytes) {
        return Err(format!("it isn't WebAssembly. {TARGETS}"));
    }
    let mut outline = ModuleOutline::default();
    for payload in Parser::new(0).parse_all(bytes) {
        match payload.map_err(damaged)? {
            Payload::Version { encoding: Encoding::Component, .. } => {
                return Err(format!("it is a component for WASI preview 2. {TARGETS}"));
            }
            payload => outline.add(payload).map_err(damaged)?,
        }
    }
    let functions = outline.function_names()?;
    let types = Validator::new_with_features(FEATURES).validate_all(bytes).map_err(damaged)?;
    let known = types.as_ref();
    if (0..known.table_count()).map(|index| known.table_at(index).initial).sum::<u64>() > TABLE_ELEMENTS_MAX {
        return Err(format!("its tables have more than {TABLE_ELEMENTS_MAX} functions."));
    }
    Ok(InspectedModule { needs: ModuleNeeds { functions, pages: known.memory_at(0).initial as u32 }, types })
}

pub fn damaged(error: impl std::fmt::Display) -> String {
    format!("it is damaged, or needs a feature of WebAssembly that Netsplit lacks ({error}).")
}

#[derive(Default)]
struct ModuleOutline<'a> {
    types: Vec<FuncType>,
    imports: Vec<Import<'a>>,
    exports: Vec<(&'a str, ExternalKind)>,
    shares_memory: bool,
    runs_at_load: bool,
}

impl<'a> ModuleOutline<'a> {
    fn add(&mut self, payload: Payload<'a>) -> wasmparser::Result<()> {
        match payload {
            Payload::TypeSection(types) => {
                self.types = types.into_iter_err_on_gc_types().collect::<Result<_, _>>()?
            }
            Payload::ImportSection(imports) => {
                self.imports = imports.into_iter().collect::<Result<_, _>>()?
            }
            Payload::ExportSection(exports) => {
                for export in exports {
                    self.exports.push(export.map(|export| (export.name, export.kind))?);
                }
            }
            Payload::MemorySection(memories) => {
                for memory in memories {
                    self.shares_memory |= memory?.shared;
                }
            }
            Payload::StartSection { .. } => self.runs_at_load = true,
            _ => {}
        }
        Ok(())
    }

    fn function_names(&self) -> Result<Vec<String>, String> {
        let is_shared = |import: &Import<'_>| matches!(import.ty, TypeRef::Memory(memory) if memory.shared);
        if self.shares_memory || self.imports.iter().any(is_shared) {
            return Err(THREADS.to_owned());
        }
        if let Some(Import { module, name, .. }) = self.imports.iter().find(|import| !self.is_wasi(import)) {
            let name: String = format!("{module}.{name}").chars().take(80).collect();
            return Err(format!("it imports {name:?}, which is no function of WASI. {TARGETS}"));
        }
        let needed = [(START, ExternalKind::Func), (MEMORY, ExternalKind::Memory)];
        if self.runs_at_load
            || self.imports.is_empty()
            || !needed.iter().all(|export| self.exports.contains(export))
        {
            return Err(format!("it is a library, or has no main function for WASI. {TARGETS}"));
        }
        Ok(self.imports.iter().map(|import| import.name.to_owned()).collect())
    }

    /// Every function of WASI takes integers, and returns an error number or nothing.
    fn is_wasi(&self, import: &Import<'_>) -> bool {
        let TypeRef::Func(index) = import.ty else { return false };
        import.module == IMPORT_MODULE
            && self.types.get(index as usize).is_some_and(|signature| {
                signature.params().len() <= ARGUMENTS_MAX
                    && signature.params().iter().all(|kind| matches!(kind, ValType::I32 | ValType::I64))
                    && matches!(signature.results(), [] | [ValType::I32])
            })
    }
}
