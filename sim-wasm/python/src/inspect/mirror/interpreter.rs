//! The interpreter that holds the copies. Its program gets each change from `_sim_next_update` in `copies.py`.

use super::NodeMirror;
use super::patch::{CopyClasses, PatchWriter};
use crate::interpreter::error::PythonError;
use crate::interpreter::host::{Host, HostResponse};
use crate::interpreter::session::Interpreter;
use monty_types::unstable::{MontyNode, into_graph_parts};
use monty_types::{CallArgs, ExcType, MontyObject};
use trace::Value;

const HOST_CALLS_MAX: u32 = 10_000;

/// Serves the host functions of the program that reads the copies.
pub trait MirrorReader: Clone {
    fn call(&mut self, name: &str, args: &CallArgs) -> HostResponse;

    /// See [`Host::notice_failure`].
    fn notice_failure(&mut self, _exception: Option<PythonError>) {}
}

#[derive(Debug)]
pub struct MirrorInterpreter<R> {
    pub interpreter: Interpreter,
    pub host: MirrorHost<R>,
    classes: CopyClasses,
}

#[derive(Debug, Clone)]
pub struct MirrorHost<R> {
    pub reader: R,
    /// The call that waits for the next update.
    waiting: u32,
    /// The class that the last request has defined.
    defined: Option<MontyNode>,
    calls: u32,
}

impl<R: MirrorReader> MirrorInterpreter<R> {
    pub fn start(interpreter: Interpreter, reader: R) -> Self {
        let host = MirrorHost { reader, waiting: 0, defined: None, calls: 0 };
        let mut started = Self { interpreter, host, classes: CopyClasses::default() };
        started.feed(include_str!("copies.py")).expect("the source has only definitions");
        started
    }

    pub fn feed(&mut self, source: &str) -> Result<(), PythonError> {
        self.interpreter.feed(source, &mut self.host)
    }

    /// Updates the copy of a node if it has `changed`, and lets the program go on with `rest`. An error ends the program.
    pub fn update(
        &mut self,
        name: &str,
        changed: Option<&NodeMirror>,
        rest: &Value,
    ) -> Result<(), PythonError> {
        self.host.calls = 0;
        loop {
            match PatchWriter::update(&self.classes, name, changed, rest) {
                Ok(update) => return self.resume(update),
                Err(missing) => {
                    self.resume(missing.definition())?;
                    // A file of invariants can call the host by itself, and so take this request.
                    let misuse = || {
                        PythonError::new(
                            ExcType::RuntimeError,
                            Some("an invariant can't act or wait".to_owned()),
                        )
                    };
                    let class = self.host.defined.take().ok_or_else(misuse)?;
                    self.classes.insert(missing, class);
                }
            }
        }
    }

    fn resume(&mut self, request: MontyObject) -> Result<(), PythonError> {
        self.interpreter.resolve(self.host.waiting, HostResponse::Value(request), &mut self.host)
    }

    pub fn fork(&self) -> Option<Self> {
        Some(Self {
            interpreter: self.interpreter.fork()?,
            host: self.host.clone(),
            classes: self.classes.clone(),
        })
    }
}

impl<R: MirrorReader> Host for MirrorHost<R> {
    fn call(&mut self, id: u32, name: &str, args: &CallArgs) -> HostResponse {
        if name != "_sim_wait_for_update" {
            return self.reader.call(name, args);
        }
        self.waiting = id;
        // The interpreter exports a class only together with an instance.
        let exported = args.arg(0).map(|instance| into_graph_parts(instance.to_owned()).0.into_nodes());
        self.defined = exported.into_iter().flatten().find(|node| matches!(node, MontyNode::ClassType(_)));
        HostResponse::Held
    }

    fn notice_failure(&mut self, handled: &dyn Fn() -> Option<PythonError>) {
        self.reader.notice_failure(handled());
    }

    fn admit_call(&mut self) -> bool {
        self.calls += 1;
        self.calls <= HOST_CALLS_MAX
    }
}
