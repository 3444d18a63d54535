//! Parses scenarios, programs and picture functions, and keeps the last result of each. Parsing takes up to a third of a run, and the next
//! run nearly always has the same sources.

use python::{NodeProgram, PictureProgram, Scenarios};
use std::cell::RefCell;
use std::sync::Mutex;
use trace::Diagnostic;
use worker_api::{GivenFile, PictureSpec, TaskSpec};

#[derive(Clone, PartialEq)]
struct ScenarioTexts {
    scenarios: String,
    library: Vec<(String, String)>,
}

#[derive(PartialEq)]
struct ProgramTexts {
    given: Vec<GivenFile>,
    replaced: Vec<String>,
    source: String,
}

/// A program with the notes that each of its runs reports.
#[derive(Clone)]
pub struct NotedProgram {
    pub program: NodeProgram,
    pub notes: Vec<Diagnostic>,
}

thread_local! {
    static LAST_SCENARIOS: RefCell<Option<(ScenarioTexts, Scenarios)>> = const { RefCell::new(None) };
    static LAST_PROGRAM: RefCell<Option<(ProgramTexts, NotedProgram)>> = const { RefCell::new(None) };
    static LAST_PICTURE: RefCell<Option<(PictureSpec, PictureProgram)>> = const { RefCell::new(None) };
}

/// The threads of one Run take the scenarios from the thread that has listed them.
static SHARED_SCENARIOS: Mutex<Option<(ScenarioTexts, Scenarios)>> = Mutex::new(None);

pub fn parse_scenarios(spec: &TaskSpec) -> Result<Scenarios, Diagnostic> {
    let sources = || ScenarioTexts { scenarios: spec.scenarios.clone(), library: spec.library.clone() };
    let shared = || SHARED_SCENARIOS.lock().expect("nothing panics with the lock");
    let share_or_parse = || {
        let mut last = shared().clone();
        let scenarios = reuse(&mut last, sources(), || Scenarios::parse(&spec.scenarios, &spec.library));
        *shared() = last;
        scenarios
    };
    let scenarios = LAST_SCENARIOS.with_borrow_mut(|last| reuse(last, sources(), share_or_parse))?;
    Ok(scenarios.with_variation(spec.variation.clone()))
}

pub fn parse_program(spec: &TaskSpec, source: &str) -> Result<NotedProgram, Diagnostic> {
    let sources = ProgramTexts {
        given: spec.given.clone(),
        replaced: spec.replaced.clone(),
        source: source.to_owned(),
    };
    let parse = || {
        let program = NodeProgram::new(&spec.given, &spec.replaced, source)?;
        let notes = program.code().differences().chain(program.code().warnings()).collect();
        Ok(NotedProgram { program, notes })
    };
    LAST_PROGRAM.with_borrow_mut(|last| reuse(last, sources, parse))
}

/// Each action of a viewer starts the picture function again.
pub fn parse_picture(spec: &PictureSpec) -> Result<PictureProgram, String> {
    LAST_PICTURE.with_borrow_mut(|last| reuse(last, spec.clone(), || PictureProgram::parse(spec)))
}

fn reuse<S: PartialEq, T: Clone, E>(
    last: &mut Option<(S, T)>,
    sources: S,
    parse: impl FnOnce() -> Result<T, E>,
) -> Result<T, E> {
    let parsed = match last.take() {
        Some((known, parsed)) if known == sources => parsed,
        _ => parse()?,
    };
    *last = Some((sources, parsed.clone()));
    Ok(parsed)
}
