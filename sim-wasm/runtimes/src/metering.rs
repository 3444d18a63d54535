//! Rewrites a module so that it counts its own work and memory, and traps at their limits. A browser's runtime can do neither.
//!
//! The counters are new globals behind the module's own, so no index changes. The module is validated first, and therefore
//! can't name them.

use crate::module::{InspectedModule, MEMORY, damaged, inspect};
use wasi::runtime::{GuestEnd, ModuleNeeds};
use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, Encode, EntityType, ExportKind, GlobalType, InstructionSink,
    MemorySection, MemoryType, Module, RawSection, SectionId, ValType,
};
use wasmparser::{BinaryReader, CodeSectionReader, FunctionBody, Operator, Parser, Payload};

/// A call or a round of a loop costs one unit, and so do 64 bytes that one instruction copies or fills.
pub const FUEL_PER_INPUT: i32 = 200_000_000;
const BYTES_PER_FUEL_LOG2: i32 = 6;

/// A runtime sets these two exported globals. The one whose limit has ended the guest is negative.
pub const FUEL: &str = "netsplit_fuel";
pub const PAGES_MAX: &str = "netsplit_pages_max";

pub const fn end_of_trap(fuel: i32, pages_max: i32) -> GuestEnd {
    match (fuel, pages_max) {
        (..0, _) => GuestEnd::EndlessLoop,
        (_, ..0) => GuestEnd::OutOfMemory,
        _ => GuestEnd::Trap,
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MemoryOwner {
    Module,
    /// The module imports `netsplit.memory`. That may be larger than the module believes, so a host can use it again.
    Host,
}

pub struct MeteredModule {
    pub bytes: Vec<u8>,
    pub needs: ModuleNeeds,
}

impl MeteredModule {
    /// # Errors
    /// Says why the module can't be a node, in a sentence that begins with "it".
    pub fn new(bytes: &[u8], owner: MemoryOwner) -> Result<Self, String> {
        let InspectedModule { needs, types } = inspect(bytes)?;
        let [fuel, pages_max, pages, operand] =
            [0, 1, 2, 3].map(|offset| types.as_ref().global_count() + offset);
        let meter = ModuleMeter { fuel, pages_max, pages, operand, first_pages: needs.pages, owner };
        Ok(Self { bytes: meter.rewrite(bytes).map_err(damaged)?, needs })
    }
}

/// The first four fields are the indexes of the new globals.
struct ModuleMeter {
    fuel: u32,
    pages_max: u32,
    /// The size of the memory as the module sees it.
    pages: u32,
    /// Holds the top of the stack for a moment.
    operand: u32,
    first_pages: u32,
    owner: MemoryOwner,
}

impl ModuleMeter {
    fn rewrite(&self, bytes: &[u8]) -> wasmparser::Result<Vec<u8>> {
        let minimum = self.first_pages.into();
        let memory =
            MemoryType { minimum, maximum: None, memory64: false, shared: false, page_size_log2: None };
        // A module may have no globals. They come just before the exports, which it must have.
        let mut module = Module::new();
        let mut globals = &[0][..];
        for payload in Parser::new(0).parse_all(bytes) {
            let payload = payload?;
            let Some((id, range)) = payload.as_section() else { continue };
            let data = &bytes[range];
            match (payload, self.owner) {
                (Payload::CustomSection(_), _) | (Payload::MemorySection(_), MemoryOwner::Host) => {}
                (Payload::MemorySection(_), MemoryOwner::Module) => {
                    _ = module.section(MemorySection::new().memory(memory))
                }
                (Payload::ImportSection(_), MemoryOwner::Host) => {
                    let import = entry(&[&"netsplit", &MEMORY, &EntityType::Memory(memory)]);
                    extend_section(&mut module, id, data, &[import])?;
                }
                (Payload::GlobalSection(_), _) => globals = data,
                (Payload::ExportSection(_), _) => self.add_globals(&mut module, globals, data)?,
                (Payload::CodeSectionStart { .. }, _) => _ = module.section(&self.code(data)?),
                _ => _ = module.section(&RawSection { id, data }),
            }
        }
        Ok(module.finish())
    }

    fn add_globals(&self, module: &mut Module, globals: &[u8], exports: &[u8]) -> wasmparser::Result<()> {
        let kind = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
        let global = |value: u32| entry(&[&kind, &ConstExpr::i32_const(value.cast_signed())]);
        extend_section(module, SectionId::Global.into(), globals, &[0, 0, self.first_pages, 0].map(global))?;
        let export = |name: &str, index: u32| entry(&[&name, &ExportKind::Global, &index]);
        let added = [export(FUEL, self.fuel), export(PAGES_MAX, self.pages_max)];
        extend_section(module, SectionId::Export.into(), exports, &added)
    }

    fn code(&self, section: &[u8]) -> wasmparser::Result<CodeSection> {
        let mut code = CodeSection::new();
        for body in CodeSectionReader::new(BinaryReader::new(section, 0))? {
            code.raw(&self.function(&body?, section)?);
        }
        Ok(code)
    }

    fn function(&self, body: &FunctionBody<'_>, section: &[u8]) -> wasmparser::Result<Vec<u8>> {
        let mut reader = body.get_operators_reader()?;
        let mut code = section[body.range().start..reader.original_position()].to_vec();
        self.charge_one(&mut code);
        while !reader.eof() {
            let (operator, start) = reader.read_with_offset()?;
            let original = &section[start..reader.original_position()];
            match operator {
                Operator::Loop { .. } => {
                    code.extend(original);
                    self.charge_one(&mut code);
                }
                Operator::MemoryCopy { .. }
                | Operator::MemoryFill { .. }
                | Operator::MemoryInit { .. }
                | Operator::TableCopy { .. }
                | Operator::TableFill { .. }
                | Operator::TableInit { .. } => {
                    self.charge_length(&mut code);
                    code.extend(original);
                }
                Operator::MemorySize { .. } => _ = InstructionSink::new(&mut code).global_get(self.pages),
                Operator::MemoryGrow { .. } => self.grow_memory(&mut code),
                // Only dynamic linking needs this, and WebAssembly lets any growth fail.
                Operator::TableGrow { .. } => _ = InstructionSink::new(&mut code).drop().drop().i32_const(-1),
                _ => code.extend(original),
            }
        }
        Ok(code)
    }

    fn charge_one(&self, code: &mut Vec<u8>) {
        self.subtract_fuel(InstructionSink::new(code).global_get(self.fuel).i32_const(1));
    }

    /// The length is on top of the stack, and stays there.
    fn charge_length(&self, code: &mut Vec<u8>) {
        let mut sink = InstructionSink::new(code);
        sink.global_set(self.operand).global_get(self.operand).global_get(self.fuel);
        self.subtract_fuel(sink.global_get(self.operand).i32_const(BYTES_PER_FUEL_LOG2).i32_shr_u());
    }

    /// The stack has the fuel and the cost.
    fn subtract_fuel(&self, sink: &mut InstructionSink<'_>) {
        sink.i32_sub().global_set(self.fuel);
        sink.global_get(self.fuel).i32_const(0).i32_lt_s().if_(BlockType::Empty).unreachable().end();
    }

    /// Like `memory.grow`, this replaces the number of new pages on the stack with the old size.
    fn grow_memory(&self, code: &mut Vec<u8>) {
        let Self { pages, pages_max, operand, .. } = *self;
        let fail_if = |sink: &mut InstructionSink<'_>| {
            sink.if_(BlockType::Empty).i32_const(-1).global_set(pages_max).unreachable().end();
        };
        let mut sink = InstructionSink::new(code);
        sink.global_set(operand).global_get(pages);
        fail_if(sink.global_get(operand).global_get(pages_max).global_get(pages).i32_sub().i32_gt_u());
        sink.global_get(pages).global_get(operand).i32_add().global_set(pages);
        sink.global_get(pages).memory_size(0).i32_gt_u().if_(BlockType::Empty);
        fail_if(sink.global_get(pages).memory_size(0).i32_sub().memory_grow(0).i32_const(0).i32_lt_s());
        sink.end();
    }
}

fn entry(fields: &[&dyn Encode]) -> Vec<u8> {
    let mut bytes = Vec::new();
    fields.iter().for_each(|field| field.encode(&mut bytes));
    bytes
}

/// Writes a section with further entries. A section begins with their number.
fn extend_section(
    module: &mut Module,
    id: u8,
    section: &[u8],
    entries: &[Vec<u8>],
) -> wasmparser::Result<()> {
    let mut reader = BinaryReader::new(section, 0);
    let count = entry(&[&(reader.read_var_u32()? as usize + entries.len())]);
    let data = [&count, &section[reader.current_position()..], &entries.concat()].concat();
    module.section(&RawSection { id, data: &data });
    Ok(())
}
