//! Loads `scenarios.py` and the modules of `lib` that it imports. Each file has its own namespace (see
//! [`super::mangling`]). An error in `lib` reports both the module's line and the scenario's line.

use super::mangling::{self, FileNamespace, MissingName};
use crate::api::DIRECTOR;
use crate::interpreter::error::PythonError;
use crate::load::polyfill::ProgramFeatures;
use crate::load::script::PythonScript;
use crate::run::director::evidence::unreadable::NearbyCode;
use crate::run::director::exceptions::explain_exception;
use crate::syntax::scan::shorten_line;
use crate::syntax::text::SourceText;
use std::collections::BTreeSet;
use trace::{Diagnostic, Origin, Severity, TracebackFrame};

/// The files in dependency order, with `scenarios.py` last.
#[derive(Debug, Clone)]
pub struct ScenarioFiles(Vec<ScenarioFile>);

#[derive(Debug, Clone)]
struct ScenarioFile {
    /// The name of a module of `lib`; `None` for `scenarios.py`.
    module: Option<String>,
    script: PythonScript,
}

impl ScenarioFiles {
    /// Parses the source and its imports. `library` holds the name and text of each importable module.
    pub fn parse(source: &str, library: &[(String, String)]) -> Result<Self, Diagnostic> {
        let features = ProgramFeatures::find(library.iter().map(|(_, text)| text.as_str()).chain([source]));
        let mut resolver = ImportResolver { library, features, files: Vec::new(), import_stack: Vec::new() };
        resolver.add(None, source)?;
        mangle_files(&mut resolver.files)?;
        Ok(Self(resolver.files))
    }

    /// Returns the scripts in load order.
    pub fn scripts(&self) -> impl Iterator<Item = &PythonScript> {
        self.0.iter().map(|file| &file.script)
    }

    /// Returns a diagnostic whose frames also point into `lib`.
    fn explain_in_all_files(&self, exception: &PythonError, script_names: &[String]) -> Diagnostic {
        let named = |file: &ScenarioFile| PythonScript {
            file: file.module.as_ref().map(|module| format!("lib/{module}.py").into()),
            ..file.script.clone()
        };
        let scripts: Vec<PythonScript> = self.0.iter().map(named).collect();
        let sources: Vec<_> = scripts.iter().zip(script_names.iter().map(String::as_str)).collect();
        explain_exception(exception, &sources, DIRECTOR)
    }

    pub fn code_near(&self, exception: &PythonError, script_names: &[String]) -> NearbyCode<'_> {
        const LINES_ABOVE_MAX: usize = 12;
        let lines_up_from = |frame: &TracebackFrame| {
            let path = |file: &ScenarioFile| file.module.as_ref().map(|module| format!("lib/{module}.py"));
            let file = self.0.iter().find(|file| path(file) == frame.file);
            let lines: Vec<&str> =
                file.iter().flat_map(|file| file.script.original.lines()).take(frame.line as usize).collect();
            lines
                .into_iter()
                .rev()
                .take_while(|line| !line.starts_with("def ") && !line.starts_with("async def "))
                .take(LINES_ABOVE_MAX)
        };
        let frames = self.explain_in_all_files(exception, script_names).frames;
        NearbyCode {
            near: frames.iter().rev().flat_map(lines_up_from).collect(),
            all: self.scripts().flat_map(|script| script.original.lines()).collect(),
        }
    }

    /// Converts an exception to a diagnostic. `script_names` holds the traceback names of the files loaded so
    /// far.
    pub fn explain(&self, exception: &PythonError, script_names: &[String]) -> Diagnostic {
        let mut diagnostic = self.explain_in_all_files(exception, script_names);
        let innermost = diagnostic.frames.last().cloned();
        diagnostic.frames.retain(|frame| frame.file.is_none());
        if let Some(frame) = innermost
            && let Some(module) =
                frame.file.as_deref().and_then(|file| file.strip_prefix("lib/")?.strip_suffix(".py"))
        {
            diagnostic.message = with_module_location(&diagnostic.message, module, frame.line, &frame.code);
            if diagnostic.frames.is_empty() {
                diagnostic.frames.extend(self.scripts().last().and_then(|main| import_frame(module, main)));
            }
        }
        diagnostic
    }
}

/// Appends a location in `lib` to the message, because a diagnostic's frames can point only into
/// `scenarios.py`.
fn with_module_location(message: &str, module: &str, line: u32, code: &str) -> String {
    let code = if code.is_empty() { String::new() } else { format!(": `{code}`") };
    format!("{message}, in lib/{module}.py line {line}{code}")
}

/// Returns the line on which a script imports a module of `lib`.
fn import_frame(module: &str, script: &PythonScript) -> Option<TracebackFrame> {
    let is_import = |line: &str| {
        let mut words = line.split_whitespace();
        words.next() == Some("from")
            && words.next().and_then(|word| word.strip_prefix("lib.")) == Some(module)
    };
    let (line, code) = (1..).zip(script.original.lines()).find(|(_, line)| is_import(line))?;
    Some(TracebackFrame {
        file: None,
        line,
        column: 1,
        column_end: 1,
        function: None,
        code: shorten_line(code),
    })
}

struct ImportResolver<'a> {
    library: &'a [(String, String)],
    features: ProgramFeatures,
    files: Vec<ScenarioFile>,
    /// The modules that are being resolved, each imported by the previous one. A repeat means an import
    /// cycle.
    import_stack: Vec<String>,
}

impl ImportResolver<'_> {
    fn add(&mut self, module: Option<&str>, text: &str) -> Result<(), Diagnostic> {
        let script = PythonScript::scenarios(text, self.features.clone())
            .map_err(|error| locate_in_module(error, module))?;
        for name in &script.library {
            self.import(name).map_err(|mut error| {
                // The outermost import wins, so the diagnostic shows the scenario's own line.
                error.frames = import_frame(name, &script).into_iter().collect();
                error
            })?;
        }
        self.files.push(ScenarioFile { module: module.map(str::to_owned), script });
        Ok(())
    }

    fn import(&mut self, name: &str) -> Result<(), Diagnostic> {
        if self.files.iter().any(|file| file.module.as_deref() == Some(name)) {
            return Ok(());
        }
        if self.import_stack.iter().any(|module| module == name) {
            let chain = self
                .import_stack
                .iter()
                .map(|module| format!("lib/{module}.py"))
                .collect::<Vec<_>>()
                .join(", ");
            let advice = "Move what they need from each other into a module of its own.";
            return Err(scenario_error(format!("these modules import each other: {chain}"), advice));
        }
        let Some((_, text)) = self.library.iter().find(|(known, _)| known == name) else {
            let advice = "Make the file, or import another.";
            return Err(scenario_error(format!("there is no module tracks/lib/{name}.py"), advice));
        };
        self.import_stack.push(name.to_owned());
        self.add(Some(name), text)?;
        self.import_stack.pop();
        Ok(())
    }
}

/// Gives each file its own namespace.
fn mangle_files(files: &mut [ScenarioFile]) -> Result<(), Diagnostic> {
    let parsed = files.iter().map(|file| {
        SourceText::new(&file.script.text, Origin::Scenario)
            .parse()
            .map_err(|error| locate_in_module(error, file.module.as_deref()))
    });
    let parsed = parsed.collect::<Result<Vec<_>, _>>()?;
    let mut classes = BTreeSet::new();
    let names: Vec<FileNamespace> = parsed
        .iter()
        .enumerate()
        .map(|(number, module)| FileNamespace::of(module, number, &mut classes))
        .collect();
    let modules: Vec<Option<String>> = files.iter().map(|file| file.module.clone()).collect();
    let library_names =
        |name: &str| names.get(modules.iter().position(|module| module.as_deref() == Some(name))?);
    for ((file, module), own) in files.iter_mut().zip(&parsed).zip(&names) {
        match mangling::mangle(&file.script.text, module, own, library_names) {
            Ok(text) => file.script.text = text.into(),
            Err(missing) => return Err(missing_name_error(&missing, file, library_names(&missing.module))),
        }
    }
    Ok(())
}

fn missing_name_error(
    missing: &MissingName,
    file: &ScenarioFile,
    names: Option<&FileNamespace>,
) -> Diagnostic {
    let MissingName { module, name, offset } = missing;
    let known: Vec<&str> = names.map(|names| names.all().collect()).unwrap_or_default();
    let advice = format!("It has {}.", known.join(", "));
    let mut error = scenario_error(format!("lib/{module}.py has no `{name}`"), &advice);
    let line = file.script.text[..*offset].matches('\n').count() + 1;
    let line = u32::try_from(line).unwrap_or(u32::MAX);
    let code = shorten_line(file.script.line(line));
    error.frames = vec![TracebackFrame { file: None, line, column: 1, column_end: 1, function: None, code }];
    locate_in_module(error, file.module.as_deref())
}

/// Moves the diagnostic's location into its message if the file is a module of `lib`.
pub fn locate_in_module(mut error: Diagnostic, module: Option<&str>) -> Diagnostic {
    if let Some(module) = module
        && let Some(frame) = error.frames.pop()
    {
        error.message = with_module_location(&error.message, module, frame.line, &frame.code);
        error.frames.clear();
    }
    error
}

fn scenario_error(message: String, advice: &str) -> Diagnostic {
    Diagnostic::new(Severity::Fatal, Origin::Scenario, message, Some(advice.to_owned()))
}
