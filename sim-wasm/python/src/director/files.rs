//! The files that a scenario is made of: `scenarios.py` and the modules of `lib` that it imports. Each has its own
//! names (see [`super::names`]), and what goes wrong in `lib` is told with its line there and the scenario's.

use super::names::{self, Missing, Names, markers_before, unmarked};
use super::script::explain_exception;
use crate::explain::shortened;
use crate::source::{Script, SourceText};
use monty_types::MontyException;
use std::collections::BTreeSet;
use trace::{Diagnostic, Origin, Severity, TracebackFrame};

/// The files of a scenario: whoever is imported stands before whoever imports it, and `scenarios.py` is the last.
#[derive(Debug, Clone)]
pub struct Files(Vec<File>);

#[derive(Debug, Clone)]
struct File {
    /// The name of a module of `lib`; `None` for `scenarios.py`.
    module: Option<String>,
    script: Script,
}

impl Files {
    /// Reads the source and what it imports; `library` holds (name, text) of the modules that may be imported.
    ///
    /// # Errors
    /// What is wrong with them, for the author.
    pub fn read(source: &str, library: &[(String, String)]) -> Result<Self, Diagnostic> {
        let mut reading = Reading { library, files: Vec::new(), open: Vec::new() };
        reading.add(None, source)?;
        apart(&mut reading.files)?;
        Ok(Self(reading.files))
    }

    /// What the interpreter gets, in order.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|file| &*file.script.text)
    }

    /// What ended a scenario. `fed` holds what tracebacks call the files, as far as they were fed.
    pub fn explain(&self, exception: &MontyException, fed: &[String]) -> Diagnostic {
        let (main, modules) = self.0.split_last().expect("there is a scenarios.py");
        let name = fed.get(modules.len()).map_or("", String::as_str);
        let mut diagnostic = explain_exception(exception, &main.script, name);
        for frame in &mut diagnostic.frames {
            let line =
                main.script.text.lines().nth(frame.line.saturating_sub(1) as usize).unwrap_or_default();
            frame.column -= markers_before(line, frame.column);
            frame.column_end -= markers_before(line, frame.column_end);
            frame.function = frame.function.as_deref().map(unmarked);
        }
        diagnostic.message = unmarked(&diagnostic.message);
        diagnostic.advice = diagnostic.advice.as_deref().map(unmarked);
        let place_of = |name: &str| fed.iter().position(|known| known == name).and_then(|at| self.0.get(at));
        let innermost =
            exception.traceback().iter().rev().find_map(|frame| Some((frame, place_of(&frame.filename)?)));
        if let Some((frame, file)) = innermost
            && let Some(module) = &file.module
        {
            let code = shortened(file.script.line(frame.start.line));
            diagnostic.message = in_module(&diagnostic.message, module, frame.start.line, &code);
            if diagnostic.frames.is_empty() {
                diagnostic.frames.extend(import_of(module, &main.script));
            }
        }
        diagnostic
    }
}

/// What happened, with its line in a module of `lib`: the frames of a diagnostic are lines of `scenarios.py`.
fn in_module(message: &str, module: &str, line: u32, code: &str) -> String {
    let code = if code.is_empty() { String::new() } else { format!(": `{code}`") };
    format!("{message}, in lib/{module}.py line {line}{code}")
}

/// The line on which a source imports a module of `lib`.
fn import_of(module: &str, script: &Script) -> Option<TracebackFrame> {
    let is_import = |line: &str| {
        let mut words = line.split_whitespace();
        words.next() == Some("from")
            && words.next().and_then(|word| word.strip_prefix("lib.")) == Some(module)
    };
    let (line, code) = (1..).zip(script.original.lines()).find(|(_, line)| is_import(line))?;
    Some(TracebackFrame { file: None, line, column: 1, column_end: 1, function: None, code: shortened(code) })
}

// ---- reading -----------------------------------------------------------------------------------------

struct Reading<'a> {
    library: &'a [(String, String)],
    files: Vec<File>,
    /// The modules whose imports are being read, each imported by the one before it.
    open: Vec<String>,
}

impl Reading<'_> {
    fn add(&mut self, module: Option<&str>, text: &str) -> Result<(), Diagnostic> {
        let script = Script::scenarios(text).map_err(|error| of_module(error, module))?;
        for name in &script.library {
            self.import(name).map_err(|mut error| {
                // Of a chain of imports the scenario's own line is shown.
                error.frames = import_of(name, &script).into_iter().collect();
                error
            })?;
        }
        self.files.push(File { module: module.map(str::to_owned), script });
        Ok(())
    }

    fn import(&mut self, name: &str) -> Result<(), Diagnostic> {
        if self.files.iter().any(|file| file.module.as_deref() == Some(name)) {
            return Ok(());
        }
        if self.open.iter().any(|open| open == name) {
            let chain = self.open.iter().map(|open| format!("lib/{open}.py")).collect::<Vec<_>>().join(", ");
            let advice = "Move what they need from each other into a module of its own.";
            return Err(complaint(format!("these modules import each other: {chain}"), advice));
        }
        let Some((_, text)) = self.library.iter().find(|(known, _)| known == name) else {
            let advice = "Make the file, or import another.";
            return Err(complaint(format!("there is no module tracks/lib/{name}.py"), advice));
        };
        self.open.push(name.to_owned());
        self.add(Some(name), text)?;
        self.open.pop();
        Ok(())
    }
}

/// Gives each file its own names.
fn apart(files: &mut [File]) -> Result<(), Diagnostic> {
    let parsed = files.iter().map(|file| {
        SourceText::of(&file.script.text, Origin::Scenario)
            .parse()
            .map_err(|error| of_module(error, file.module.as_deref()))
    });
    let parsed = parsed.collect::<Result<Vec<_>, _>>()?;
    let mut classes = BTreeSet::new();
    let names: Vec<Names> =
        parsed.iter().enumerate().map(|(number, module)| Names::of(module, number, &mut classes)).collect();
    let modules: Vec<Option<String>> = files.iter().map(|file| file.module.clone()).collect();
    let of_library =
        |name: &str| names.get(modules.iter().position(|module| module.as_deref() == Some(name))?);
    for ((file, module), own) in files.iter_mut().zip(&parsed).zip(&names) {
        match names::marked(&file.script.text, module, own, of_library) {
            Ok(text) => file.script.text = text.into(),
            Err(missing) => return Err(missing_name(&missing, file, of_library(&missing.module))),
        }
    }
    Ok(())
}

/// A name is imported that its module does not have.
fn missing_name(missing: &Missing, file: &File, names: Option<&Names>) -> Diagnostic {
    let Missing { module, name, at } = missing;
    let known: Vec<&str> = names.map(|names| names.all().collect()).unwrap_or_default();
    let advice = format!("It has {}.", known.join(", "));
    let mut error = complaint(format!("lib/{module}.py has no `{name}`"), &advice);
    let line = file.script.text[..*at].matches('\n').count() + 1;
    let line = u32::try_from(line).unwrap_or(u32::MAX);
    let code = shortened(file.script.line(line));
    error.frames = vec![TracebackFrame { file: None, line, column: 1, column_end: 1, function: None, code }];
    of_module(error, file.module.as_deref())
}

/// A complaint about a file, which may be a module of `lib`.
pub fn of_module(mut error: Diagnostic, module: Option<&str>) -> Diagnostic {
    if let Some(module) = module
        && let Some(frame) = error.frames.pop()
    {
        error.message = in_module(&error.message, module, frame.line, &frame.code);
        error.frames.clear();
    }
    error
}

fn complaint(message: String, advice: &str) -> Diagnostic {
    Diagnostic {
        severity: Severity::Fatal,
        origin: Origin::Scenario,
        process: None,
        event: None,
        message,
        advice: Some(advice.to_owned()),
        frames: Vec::new(),
        count: 1,
    }
}
