//! Runs a task's picture function. It lies in a module of `lib`, like the helpers of scenarios. But it has an
//! interpreter of its own and gets only copies, so it can't change a run.

mod records;

use super::files::modules::ScenarioFiles;
use super::files::scenarios::PRELUDE;
use super::functions::generated_prelude;
use crate::interpreter::error::PythonError;
use crate::interpreter::host::{Host, HostResponse};
use crate::interpreter::resource_limits::SCENARIO_LIMIT;
use crate::interpreter::session::Interpreter;
use crate::interpreter::snapshot::{ObjectForm, snapshot_of, to_plain_data};
use crate::interpreter::values::unwrapped;
use engine::{CrashedDisk, LostMemory, ProcessState, World};
use monty_types::{CallArgs, MontyObject, ObjectRef};
use records::{RowUpdate, RunRecords, milliseconds};
use std::collections::{BTreeMap, BTreeSet};
use trace::{ProcessId, ProcessKind, Snapshot, Value};
use worker_api::PictureSpec;

/// A picture is cut off after this many values.
const VALUES_MAX: usize = 20_000;
const TEXT_CHARS_MAX: usize = 200;
const HOST_CALLS_MAX: u32 = 10_000;

#[derive(Debug)]
pub struct PictureFunction {
    interpreter: Interpreter,
    /// The pending call of the driver. Without it, the interpreter has ended.
    waiting: Option<u32>,
    words: BTreeSet<String>,
    records: RunRecords,
    /// The memory of the processes that have crashed since the last call.
    lost: BTreeMap<ProcessId, LostMemory>,
    /// The number of values that all calls have copied in and out.
    pub copied: usize,
}

/// The parsed files of a picture function.
#[derive(Debug, Clone)]
pub struct PictureProgram {
    files: ScenarioFiles,
    /// The names that the function can read.
    words: BTreeSet<String>,
}

impl PictureProgram {
    /// Fails with a message for the task's author.
    pub fn parse(spec: &PictureSpec) -> Result<Self, String> {
        let (module, function) =
            spec.name.split_once('.').ok_or_else(|| format!("{:?} is not `module.function`", spec.name))?;
        let main =
            format!("from lib.{module} import {function}\n_sim_picture_functions.append({function})\n");
        let files = ScenarioFiles::parse(&main, &spec.library).map_err(|error| error.message)?;
        Ok(Self { files, words: crate::syntax::reachable::reachable_words(function, &spec.library) })
    }
}

impl PictureFunction {
    /// Fails with a message for the task's author.
    pub fn start(PictureProgram { files, words }: PictureProgram) -> Result<Self, String> {
        let mut interpreter = Interpreter::new(0, SCENARIO_LIMIT);
        let mut host = PictureHost::default();
        load(&files, &mut interpreter, &mut host).map_err(|exception| exception.summary())?;
        Ok(Self {
            interpreter,
            waiting: host.waiting,
            words,
            records: RunRecords::default(),
            lost: BTreeMap::new(),
            copied: 0,
        })
    }

    /// Without this, the picture knows a crashed node only as it was at the last call.
    pub fn note_crash(&mut self, crash: &CrashedDisk) {
        self.lost.insert(crash.process, crash.memory.clone());
    }

    /// Reads the `changed` processes again, and returns the picture or the exception that the function raised.
    pub fn call(&mut self, world: &mut World, changed: &BTreeSet<ProcessId>) -> Result<Value, String> {
        let call = self.waiting.take().ok_or("it needs too much time or memory")?;
        let states: Vec<_> = changed.iter().filter_map(|process| self.state(world, *process)).collect();
        let updates = self.records.updates(world, |list| self.words.contains(list));
        let updates = updates.into_iter().map(|RowUpdate { list, index, fields }| {
            let fields =
                MontyObject::dict(fields.into_iter().map(|(name, value)| (MontyObject::string(name), value)));
            MontyObject::tuple([MontyObject::string(list), MontyObject::int(index as i64), fields])
        });
        let now = milliseconds(world.now());
        let news = MontyObject::tuple([now, MontyObject::list(states), MontyObject::list(updates)]);
        let mut host = PictureHost { world: Some(world), ..PictureHost::default() };
        self.interpreter
            .resolve(call, HostResponse::Value(news), &mut host)
            .map_err(|exception| exception.summary())?;
        self.waiting = host.waiting;
        self.copied += host.copied;
        host.result.unwrap_or(Ok(Value::Null))
    }

    /// Returns the name of a process, the field of `run` that lists it, and its variables.
    fn state(&mut self, world: &mut World, process: ProcessId) -> Option<MontyObject> {
        let place = match (world.kind(process)?, world.state(process)?) {
            (ProcessKind::Client, _) => return None,
            (_, ProcessState::Starting | ProcessState::Removed) => "",
            (_, ProcessState::Dead) => "crashed",
            (ProcessKind::Node, _) => "nodes",
            (ProcessKind::Service, _) => "services",
        };
        let is_read = ["nodes", "services", "crashed"].iter().any(|field| self.words.contains(*field));
        let lost = self.lost.remove(&process);
        let state = is_read
            .then(|| {
                state_of(world, process)
                    .or_else(|| lost.map(|memory| view_or_variables(memory.view, memory.variables)))
            })
            .flatten();
        // The variables of a learner's module have names such as `ring.nodes`, and are known here as `nodes`.
        let copy = state.map(|state| {
            let named =
                state.root().fields().filter_map(|(name, value)| Some((name.rsplit('.').next()?, value)));
            to_plain_data(named.filter(|(name, _)| self.words.contains(*name)), ObjectForm::Dict)
        });
        self.copied += copy.as_ref().map_or(0, |copy| copy.count);
        let variables = copy.map_or_else(MontyObject::none, |copy| copy.object);
        let name = MontyObject::string(world.directory().name(process));
        Some(MontyObject::tuple([name, MontyObject::string(place), variables]))
    }
}

/// Returns `None` if the process is down. A module shows the fields of its view in place of variables.
fn state_of(world: &mut World, process: ProcessId) -> Option<Snapshot> {
    world.inspect(process, |program, context| match program.as_any() {
        Some(_) => view_or_variables(None, program.variables(context)),
        None => view_or_variables(program.view(context), None),
    })
}

fn view_or_variables(view: Option<Value>, variables: Option<Snapshot>) -> Snapshot {
    match (view, variables) {
        (Some(Value::Map(fields)), _) => Snapshot::of_variables(&fields),
        (_, variables) => variables.unwrap_or_else(|| Snapshot::of_variables::<&str>(&[])),
    }
}

fn load(
    files: &ScenarioFiles,
    interpreter: &mut Interpreter,
    host: &mut PictureHost<'_>,
) -> Result<(), PythonError> {
    // A module may import one that serves scenarios, and that one needs their prelude to load.
    for source in [PRELUDE, generated_prelude(), include_str!("driver.py")] {
        interpreter.feed(source, host)?;
    }
    crate::load::polyfill::load(files.scripts(), interpreter, host)?;
    files.scripts().try_for_each(|script| interpreter.feed(&script.text, host))?;
    interpreter.feed("await _sim_picture_loop(_sim_picture_functions[0])", host)
}

#[derive(Default)]
struct PictureHost<'a> {
    world: Option<&'a mut World>,
    waiting: Option<u32>,
    result: Option<Result<Value, String>>,
    copied: usize,
    calls: u32,
}

impl PictureHost<'_> {
    fn clocks(&mut self, name: &str) -> MontyObject {
        let read = |world: &mut World| {
            world.inspect(world.directory().id(name)?, |_, context| [context.now, context.clock])
        };
        MontyObject::tuple(self.world.as_deref_mut().and_then(read).unwrap_or_default().map(milliseconds))
    }

    fn files(&mut self, name: &str) -> MontyObject {
        let disk = self.world.as_deref().and_then(|world| world.disk(world.directory().id(name)?));
        let files =
            disk.iter().flat_map(|disk| disk.list().filter_map(|name| Some((name, disk.content(name)?))));
        MontyObject::dict(files.map(|(name, content)| {
            // The function will probably parse the content, so a few bytes cost as much as a value.
            self.copied += content.len() / 8;
            (MontyObject::string(name), MontyObject::bytes(content))
        }))
    }
}

impl Host for PictureHost<'_> {
    fn call(&mut self, id: u32, name: &str, args: &CallArgs) -> HostResponse {
        let text = args.arg(0).and_then(|argument| argument.as_str()).unwrap_or_default();
        match name {
            "_sim_picture_next" => {
                self.waiting = Some(id);
                return HostResponse::Pending;
            }
            "_sim_picture_files" => return HostResponse::Value(self.files(text)),
            "_sim_picture_clocks" => return HostResponse::Value(self.clocks(text)),
            "_sim_picture_error" => self.result = Some(Err(text.to_owned())),
            "_sim_picture_result" => {
                let mut budget = VALUES_MAX;
                self.result = args.arg(0).map(|picture| Ok(plain_data(picture, 0, &mut budget)));
                self.copied += VALUES_MAX - budget;
            }
            _ => {}
        }
        HostResponse::none()
    }

    fn admit_call(&mut self) -> bool {
        self.calls += 1;
        self.calls <= HOST_CALLS_MAX
    }
}

/// A broken program can put anything into its variables. So whatever JSON can't hold becomes a list or a text.
fn plain_data(object: ObjectRef<'_>, depth: usize, budget: &mut usize) -> Value {
    *budget = budget.saturating_sub(1);
    if depth >= Value::DEPTH_MAX || *budget == 0 {
        return Value::text("…");
    }
    let object = unwrapped(object);
    let text = |object: ObjectRef<'_>| {
        object.as_str().map_or_else(|| snapshot_of(object).root().show(TEXT_CHARS_MAX), str::to_owned)
    };
    let count = *budget;
    let mut inner = |item| plain_data(item, depth + 1, budget);
    match (object.type_name(), object.items()) {
        ("NoneType", _) => Value::Null,
        ("bool", _) => Value::Bool(object.as_bool().unwrap_or_default()),
        ("int", _) if let Some(number) = object.as_int() => Value::Int(number),
        ("float", _) if let Some(number) = object.as_float().filter(|number| number.is_finite()) => {
            Value::Float(number)
        }
        ("dict", _) => {
            let pairs = object.pairs().unwrap_or_default().into_iter().take(count);
            Value::map(pairs.map(|(key, value)| (text(key), inner(value))))
        }
        (_, Some(items)) => Value::List(items.into_iter().take(count).map(inner).collect()),
        _ => Value::Text(text(object)),
    }
}
