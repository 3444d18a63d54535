//! The runtime that works everywhere: the interpreter wasmi.

use crate::errno::Errno;
use crate::module::{MEMORY, START, damaged};
use crate::runtime::{CALL_DEPTH_MAX, Guest, GuestEnd, Runtime, SystemCall, memory_range};
use wasmi::errors::LimiterError;
use wasmi::{
    Caller, CompilationMode, Config, Engine, Error, Extern, Func, Instance, Memory, Module, ResourceLimiter,
    ResumableCall, ResumableCallHostTrap, Store, TrapCode, Val,
};

/// One unit is about one instruction. The longest honest handler that we know needs a ninth of this.
const FUEL_PER_INPUT: u64 = 4_000_000_000;
/// wasmi relies on the compiler to turn its calls into jumps, and some builds miss a few. Each portion of fuel starts with an empty
/// native stack, so a long loop can't overflow it.
const FUEL_PORTION: u64 = 100_000;
const STACK_BYTES_MAX: usize = 16 * 1024 * 1024;
const TABLE_ELEMENTS_MAX: usize = 1_000_000;

pub struct InterpretedModule(Module);

impl InterpretedModule {
    pub fn new(bytes: &[u8]) -> Result<Self, String> {
        let mut config = Config::default();
        // Lazy translation would cost the fuel of whichever node calls a function first.
        config.compilation_mode(CompilationMode::Eager).consume_fuel(true).ignore_custom_sections(true);
        config.set_max_recursion_depth(CALL_DEPTH_MAX).set_max_stack_height(STACK_BYTES_MAX);
        config.wasm_multi_memory(false).wasm_relaxed_simd(false);
        Module::new(&Engine::new(&config), bytes).map(Self).map_err(damaged)
    }
}

struct InterpreterData {
    memory_bytes_max: usize,
    call: SystemCall,
    has_result: bool,
}

/// wasmi's own limiter would also trap if a growth has merely used up its portion of fuel.
impl ResourceLimiter for InterpreterData {
    fn memory_growing(&mut self, _: usize, desired: usize, _: Option<usize>) -> Result<bool, LimiterError> {
        (desired <= self.memory_bytes_max)
            .then_some(true)
            .ok_or(LimiterError::ResourceLimiterDeniedAllocation)
    }

    fn table_growing(&mut self, _: usize, desired: usize, _: Option<usize>) -> Result<bool, LimiterError> {
        Ok(desired <= TABLE_ELEMENTS_MAX)
    }

    fn instances(&self) -> usize {
        1
    }

    fn tables(&self) -> usize {
        4
    }

    fn memories(&self) -> usize {
        1
    }
}

impl Runtime for InterpretedModule {
    fn instantiate(&self, memory_bytes_max: usize) -> Result<Box<dyn Guest>, GuestEnd> {
        let data = InterpreterData { memory_bytes_max, call: SystemCall::default(), has_result: false };
        let mut store = Store::new(self.0.engine(), data);
        store.limiter(|data| data);
        let signatures = self.0.imports().filter_map(|import| import.ty().func().cloned());
        let imports: Vec<Extern> = (signatures.enumerate())
            .map(|(import, signature)| {
                let function = move |caller: Caller<'_, _>, arguments: &[Val], results: &mut [Val]| {
                    Err(suspend(caller, import, arguments, !results.is_empty()))
                };
                Func::new(&mut store, signature, function).into()
            })
            .collect();
        let instance =
            Instance::new(&mut store, &self.0, &imports).map_err(|error| match error.as_trap_code() {
                Some(_) => end_of(&error),
                None => GuestEnd::OutOfMemory,
            })?;
        let start = instance.get_func(&store, START).ok_or(GuestEnd::Trap)?;
        let memory = instance.get_memory(&store, MEMORY).ok_or(GuestEnd::Trap)?;
        Ok(Box::new(InterpretedGuest { store, memory, start, suspended: None, fuel: 0 }))
    }
}

/// Any error of a host function suspends the guest. This kind needs no text.
fn suspend(
    mut caller: Caller<'_, InterpreterData>,
    import: usize,
    arguments: &[Val],
    has_result: bool,
) -> Error {
    let mut call = SystemCall { import, ..SystemCall::default() };
    for (slot, argument) in call.arguments.iter_mut().zip(arguments) {
        let narrow = || argument.i32().unwrap_or_default().cast_unsigned().into();
        *slot = argument.i64().map_or_else(narrow, i64::cast_unsigned);
    }
    let data = caller.data_mut();
    (data.call, data.has_result) = (call, has_result);
    Error::i32_exit(0)
}

fn end_of(error: &Error) -> GuestEnd {
    match error.as_trap_code() {
        Some(TrapCode::StackOverflow) => GuestEnd::StackOverflow,
        Some(TrapCode::GrowthOperationLimited) => GuestEnd::OutOfMemory,
        _ => GuestEnd::Trap,
    }
}

struct InterpretedGuest {
    store: Store<InterpreterData>,
    memory: Memory,
    start: Func,
    suspended: Option<ResumableCallHostTrap>,
    /// The fuel that the store hasn't got yet.
    fuel: u64,
}

impl Guest for InterpretedGuest {
    fn resume(&mut self, result: u32) -> Result<SystemCall, GuestEnd> {
        let results = &[Val::I32(result.cast_signed())][..usize::from(self.store.data().has_result)];
        let mut outcome = match self.suspended.take() {
            Some(call) => call.resume(&mut self.store, results, &mut []),
            None => self.start.call_resumable(&mut self.store, &[], &mut []),
        };
        loop {
            match outcome.map_err(|error| end_of(&error))? {
                ResumableCall::Finished => return Err(GuestEnd::Exit(0)),
                ResumableCall::HostTrap(call) => {
                    self.suspended = Some(call);
                    return Ok(self.store.data().call);
                }
                ResumableCall::OutOfFuel(call) => {
                    let portion = call.required_fuel().max(FUEL_PORTION);
                    self.fuel = self.fuel.checked_sub(portion).ok_or(GuestEnd::EndlessLoop)?;
                    self.store.set_fuel(portion).expect("the configuration turns fuel on");
                    outcome = call.resume(&mut self.store, &mut []);
                }
            }
        }
    }

    fn refuel(&mut self) {
        self.fuel = FUEL_PER_INPUT;
    }

    fn read(&mut self, at: u32, buffer: &mut [u8]) -> Result<(), Errno> {
        let memory = self.memory.data(&self.store);
        buffer.copy_from_slice(&memory[memory_range(at, buffer.len(), memory.len())?]);
        Ok(())
    }

    fn write(&mut self, at: u32, bytes: &[u8]) -> Result<(), Errno> {
        let memory = self.memory.data_mut(&mut self.store);
        let range = memory_range(at, bytes.len(), memory.len())?;
        memory[range].copy_from_slice(bytes);
        Ok(())
    }
}
