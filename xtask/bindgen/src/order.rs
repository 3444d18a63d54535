//! Puts similar functions of a module next to each other, which makes its download about 3% smaller.
//!
//! Generic Rust code gives many functions that are nearly equal. Brotli needs fewer bits for a near copy, and gzip finds
//! only near ones. Nothing but the functions' indexes changes.

use std::error::Error;
use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Parser, Payload, TypeRef};

/// Two functions are similar if they share runs of this many bytes.
const RUN_BYTES: usize = 6;
/// A run that more functions have says little about them, and costs much time.
const OWNERS_MAX: usize = 500;

type ReencodeResult<T> = Result<T, reencode::Error>;

struct FunctionOrder {
    /// The imported functions have the first indexes, and keep them.
    import_count: u32,
    /// The old positions of the module's own functions, in their new order.
    old_positions: Vec<usize>,
    new_positions: Vec<u32>,
}

impl Reencode for FunctionOrder {
    type Error = std::convert::Infallible;

    fn function_index(&mut self, index: u32) -> ReencodeResult<u32> {
        let own = index.checked_sub(self.import_count);
        Ok(own.map_or(index, |own| self.import_count + self.new_positions[own as usize]))
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> ReencodeResult<()> {
        let types = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        self.old_positions.iter().for_each(|old| _ = functions.function(types[*old]));
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> ReencodeResult<()> {
        let bodies = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        self.old_positions
            .clone()
            .into_iter()
            .try_for_each(|old| self.parse_function_body(code, bodies[old].clone()))
    }
}

pub fn with_similar_functions_together(module: &[u8]) -> Result<Vec<u8>, Box<dyn Error>> {
    let mut import_count = 0;
    let mut bodies = Vec::new();
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    import_count += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
            _ => {}
        }
    }
    let old_positions = FunctionLikeness::of(&bodies).chain();
    let mut new_positions = vec![0; bodies.len()];
    (0..).zip(&old_positions).for_each(|(new, old)| new_positions[*old] = new);
    let mut ordered = Module::new();
    let mut order = FunctionOrder { import_count, old_positions, new_positions };
    order.parse_core_module(&mut ordered, Parser::new(0), module)?;
    Ok(ordered.finish())
}

struct FunctionLikeness {
    /// For each run that a few functions share, these functions.
    owners: Vec<Vec<usize>>,
    /// For each function, its places in `owners`.
    shared_runs: Vec<Vec<usize>>,
    /// For each function, the number of all its different runs.
    run_counts: Vec<usize>,
}

impl FunctionLikeness {
    fn of(bodies: &[&[u8]]) -> Self {
        let mut runs = Vec::new();
        for (function, body) in bodies.iter().enumerate() {
            let number = |run: &[u8]| run.iter().fold(0, |number, byte| number << 8 | u64::from(*byte));
            runs.extend(body.windows(RUN_BYTES).map(|run| (number(run), function)));
        }
        runs.sort_unstable();
        runs.dedup();
        let mut likeness = Self {
            owners: Vec::new(),
            shared_runs: vec![Vec::new(); bodies.len()],
            run_counts: vec![0; bodies.len()],
        };
        for equal in runs.chunk_by(|(one, _), (other, _)| one == other) {
            let owners = Vec::from_iter(equal.iter().map(|(_, function)| *function));
            owners.iter().for_each(|function| likeness.run_counts[*function] += 1);
            if (2..=OWNERS_MAX).contains(&owners.len()) {
                owners
                    .iter()
                    .for_each(|function| likeness.shared_runs[*function].push(likeness.owners.len()));
                likeness.owners.push(owners);
            }
        }
        likeness
    }

    /// Returns all functions. Each is followed by the one of the rest that is most like it.
    fn chain(&self) -> Vec<usize> {
        let mut is_placed = vec![false; self.run_counts.len()];
        let mut order = Vec::new();
        for first in 0..is_placed.len() {
            let mut next = Some(first).filter(|first| !is_placed[*first]);
            while let Some(function) = next {
                is_placed[function] = true;
                order.push(function);
                next = self.most_like(function, &is_placed);
            }
        }
        order
    }

    /// The likeness of two functions is the share of their runs that both have.
    fn most_like(&self, function: usize, is_placed: &[bool]) -> Option<usize> {
        let mut common = vec![0; is_placed.len()];
        self.shared_runs[function]
            .iter()
            .flat_map(|run| &self.owners[*run])
            .for_each(|other| common[*other] += 1);
        let millionths = |other: &usize| {
            common[*other] * 1_000_000
                / (self.run_counts[function] + self.run_counts[*other] - common[*other])
        };
        (0..common.len()).filter(|other| common[*other] > 0 && !is_placed[*other]).max_by_key(millionths)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasmi::{Engine, Linker, Store};

    /// The first and the last function are nearly equal. Every way to name a function leads to one that moves.
    const MODULE: &str = r#"(module
        (import "host" "base" (func $base (result i32)))
        (global $start (mut i32) (i32.const 0))
        (table 1 funcref)
        (elem (i32.const 0) $second)
        (start $begin)
        (func $first (param i32) (result i32) (i32.add (i32.mul (local.get 0) (i32.const 1000)) (i32.const 1)))
        (func $begin (global.set $start (call $base)))
        (func (export "run") (result i32)
            (call $second (call_indirect (param i32) (result i32) (call $first (global.get $start)) (i32.const 0))))
        (func $second (param i32) (result i32) (i32.add (i32.mul (local.get 0) (i32.const 1000)) (i32.const 2))))"#;

    fn result_of(module: &[u8]) -> i32 {
        let engine = Engine::default();
        let mut store = Store::new(&engine, ());
        let mut linker = Linker::new(&engine);
        linker.func_wrap("host", "base", || 2).unwrap();
        let module = wasmi::Module::new(&engine, module).unwrap();
        let instance = linker.instantiate_and_start(&mut store, &module).unwrap();
        instance.get_typed_func::<(), i32>(&store, "run").unwrap().call(&mut store, ()).unwrap()
    }

    fn body_sizes(module: &[u8]) -> Vec<usize> {
        let size = |payload| match payload {
            Ok(Payload::CodeSectionEntry(body)) => Some(body.as_bytes().len()),
            _ => None,
        };
        Parser::new(0).parse_all(module).filter_map(size).collect()
    }

    #[test]
    fn similar_functions_become_neighbours_and_the_module_computes_the_same() {
        let before = wat::parse_str(MODULE).unwrap();
        let after = with_similar_functions_together(&before).unwrap();
        let [first, begin, run, second] = body_sizes(&before)[..] else { panic!("there are four functions") };
        assert_eq!(body_sizes(&after), [first, second, begin, run]);
        assert_eq!([result_of(&before), result_of(&after)], [2_001_002_002; 2]);
    }
}
