//! The fast native runtime: Wasmtime, which compiles a module to machine code.
//!
//! A guest is a future that is pending inside a system call. That call has borrowed the store, so everything else reaches the guest
//! as an order in a mailbox, which one poll carries out.

use crate::metering::{FUEL, FUEL_PER_INPUT, MemoryOwner, MeteredModule, PAGES_MAX, end_of_trap};
use crate::module::{MEMORY, START, damaged};
use std::future::poll_fn;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, Waker};
use wasi::Errno;
use wasi::runtime::{Guest, GuestEnd, ModuleNeeds, Runtime, SystemCall, memory_range};
use wasmtime::{
    Caller, Config, Engine, Extern, Func, FuncType, Global, Instance, Memory, Module, Store, Trap, Val,
};

const STACK_BYTES_MAX: usize = 1024 * 1024;

pub struct CompiledModule {
    module: Module,
    needs: ModuleNeeds,
}

impl CompiledModule {
    /// # Errors
    /// Fails like [`MeteredModule::new`].
    pub fn new(bytes: &[u8]) -> Result<Self, String> {
        let MeteredModule { bytes, needs } = MeteredModule::new(bytes, MemoryOwner::Module)?;
        let mut config = Config::new();
        config.max_wasm_stack(STACK_BYTES_MAX).cranelift_nan_canonicalization(true);
        config.wasm_backtrace_max_frames(None).generate_address_map(false);
        let module = Engine::new(&config).and_then(|engine| Module::new(&engine, bytes)).map_err(damaged)?;
        Ok(Self { module, needs })
    }
}

impl Runtime for CompiledModule {
    fn needs(&self) -> &ModuleNeeds {
        &self.needs
    }

    fn instantiate(&self, pages_max: u32) -> Result<Box<dyn Guest>, GuestEnd> {
        let mailbox = Arc::<Mutex<GuestMailbox>>::default();
        let life = Box::pin(run(self.module.clone(), pages_max, Arc::clone(&mailbox)));
        Ok(Box::new(CompiledGuest { life, mailbox }))
    }
}

enum GuestOrder {
    Return(u32),
    Refuel,
    /// These two copy between the memory at this place and the mailbox's bytes.
    Read(std::ops::Range<usize>),
    Write(std::ops::Range<usize>),
}

#[derive(Default)]
struct GuestMailbox {
    order: Option<GuestOrder>,
    bytes: Vec<u8>,
    /// The call in which the guest waits, once it has started.
    call: Option<SystemCall>,
    memory_bytes: usize,
}

fn open(mailbox: &Mutex<GuestMailbox>) -> MutexGuard<'_, GuestMailbox> {
    mailbox.lock().unwrap_or_else(PoisonError::into_inner)
}

/// These exist once the module is instantiated.
#[derive(Clone, Copy)]
struct GuestExports {
    memory: Memory,
    fuel: Global,
}

/// Returns `None` if the module can't start.
async fn run(module: Module, pages_max: u32, mailbox: Arc<Mutex<GuestMailbox>>) -> Option<GuestEnd> {
    let mut store = Store::new(module.engine(), None);
    let signatures = module.imports().filter_map(|import| import.ty().func().cloned()).enumerate();
    let imports: Vec<Extern> = signatures
        .map(|(import, signature)| system_function(&mut store, import, signature, Arc::clone(&mailbox)))
        .collect();
    let instance = Instance::new_async(&mut store, &module, &imports).await.ok()?;
    let fuel = instance.get_global(&mut store, FUEL)?;
    let limit = instance.get_global(&mut store, PAGES_MAX)?;
    fuel.set(&mut store, FUEL_PER_INPUT.into()).ok()?;
    limit.set(&mut store, pages_max.cast_signed().into()).ok()?;
    *store.data_mut() = Some(GuestExports { memory: instance.get_memory(&mut store, MEMORY)?, fuel });
    Some(match instance.get_func(&mut store, START)?.call_async(&mut store, &[], &mut []).await {
        Ok(()) => GuestEnd::Exit(0),
        Err(error) if error.downcast_ref() == Some(&Trap::StackOverflow) => GuestEnd::StackOverflow,
        Err(_) => end_of_trap(fuel.get(&mut store).i32()?, limit.get(&mut store).i32()?),
    })
}

fn system_function(
    store: &mut Store<Option<GuestExports>>,
    import: usize,
    signature: FuncType,
    mailbox: Arc<Mutex<GuestMailbox>>,
) -> Extern {
    let widen =
        |argument: &Val| argument.i64().or(argument.i32().map(i64::from)).unwrap_or_default().cast_unsigned();
    Extern::Func(Func::new_async(store, signature, move |mut caller, arguments, results| {
        let mailbox = Arc::clone(&mailbox);
        let call = SystemCall::new(import, arguments.iter().map(widen));
        open(&mailbox).call = Some(call);
        open(&mailbox).order = None;
        Box::new(poll_fn(move |_| obey(&mut caller, &mut open(&mailbox), results)))
    }))
}

fn obey(
    caller: &mut Caller<'_, Option<GuestExports>>,
    mailbox: &mut GuestMailbox,
    results: &mut [Val],
) -> Poll<wasmtime::Result<()>> {
    let GuestExports { memory, fuel } =
        caller.data().expect("a module runs nothing while it is instantiated");
    match mailbox.order.take() {
        None => mailbox.memory_bytes = memory.data_size(caller),
        Some(GuestOrder::Refuel) => fuel.set(caller, FUEL_PER_INPUT.into())?,
        Some(GuestOrder::Read(range)) => memory.data(caller)[range].clone_into(&mut mailbox.bytes),
        Some(GuestOrder::Write(range)) => memory.data_mut(caller)[range].copy_from_slice(&mailbox.bytes),
        Some(GuestOrder::Return(result)) => {
            results.fill(result.cast_signed().into());
            return Poll::Ready(Ok(()));
        }
    }
    Poll::Pending
}

struct CompiledGuest {
    life: Pin<Box<dyn Future<Output = Option<GuestEnd>> + Send>>,
    mailbox: Arc<Mutex<GuestMailbox>>,
}

impl CompiledGuest {
    /// Only [`GuestOrder::Return`] lets the guest compute, so no other order can end it.
    fn send(&mut self, order: GuestOrder) -> Poll<Option<GuestEnd>> {
        open(&self.mailbox).order = Some(order);
        self.life.as_mut().poll(&mut Context::from_waker(Waker::noop()))
    }
}

impl Guest for CompiledGuest {
    fn resume(&mut self, result: u32) -> Result<SystemCall, GuestEnd> {
        match self.send(GuestOrder::Return(result)) {
            Poll::Ready(end) => Err(end.unwrap_or(GuestEnd::Trap)),
            Poll::Pending => Ok(open(&self.mailbox).call.expect("only a system call is ever pending")),
        }
    }

    /// A guest starts with all its fuel.
    fn refuel(&mut self) {
        if open(&self.mailbox).call.is_some() {
            _ = self.send(GuestOrder::Refuel);
        }
    }

    fn read(&mut self, at: u32, buffer: &mut [u8]) -> Result<(), Errno> {
        let range = memory_range(at, buffer.len(), open(&self.mailbox).memory_bytes)?;
        _ = self.send(GuestOrder::Read(range));
        buffer.copy_from_slice(&open(&self.mailbox).bytes);
        Ok(())
    }

    fn write(&mut self, at: u32, bytes: &[u8]) -> Result<(), Errno> {
        let range = memory_range(at, bytes.len(), open(&self.mailbox).memory_bytes)?;
        bytes.clone_into(&mut open(&self.mailbox).bytes);
        _ = self.send(GuestOrder::Write(range));
        Ok(())
    }
}
