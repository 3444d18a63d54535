//! Explains the exception that has ended a scenario or a fault schedule.

use super::functions::{methods, object_of};
use crate::api::Export;
use crate::explain;
use crate::interpreter::error::PythonError;
use crate::interpreter::host::TOO_MANY_CALLS;
use crate::interpreter::resource_limits::{TOO_MANY_INSTRUCTIONS, TOO_SLOW};
use crate::load::script::PythonScript;
use monty_types::ExcType;
use trace::Diagnostic;

const TIME_LIMIT_ADVICE: &str = "First check how many messages the program sends: the checks read them all. If these are few, \
                        the scenario has a loop that never ends.";

const ASYNCIO_ADVICE: &str = "Import `gather` and `start` from `sim`: `start(...)` begins work in the background, and returns \
    an awaitable for its result.";

const FRACTION_ADVICE: &str = "`now()` and other times can have a fraction: write `int(now())`.";

/// A timeout also addresses the learner, whose program may have caused it.
pub(super) fn explain_exception(
    exception: &PythonError,
    sources: &[(&PythonScript, &str)],
    exports: &'static [Export],
) -> Diagnostic {
    let mut diagnostic = explain::diagnostic(exception, sources, exports);
    let message = exception.message().unwrap_or_default();
    if let Some(missing) = explain_missing_method(message) {
        diagnostic.message = missing.message;
        diagnostic.advice = Some(missing.advice);
        return diagnostic;
    }
    let known =
        [("module 'asyncio'", ASYNCIO_ADVICE), ("'float' object cannot be interpreted", FRACTION_ADVICE)];
    if let Some((_, advice)) = known.iter().find(|(pattern, _)| message.contains(pattern)) {
        diagnostic.advice = Some((*advice).to_owned());
    }
    let summary = match exception.exc_type() {
        ExcType::TimeoutError if message == TOO_MANY_INSTRUCTIONS || message == TOO_SLOW => {
            let cause =
                if message == TOO_SLOW { "took too long on this computer" } else { "computed for too long" };
            diagnostic.message = format!("the scenario does not come to an end: it {cause}");
            diagnostic.advice = Some(TIME_LIMIT_ADVICE.to_owned());
            return diagnostic;
        }
        ExcType::TimeoutError if message == TOO_MANY_CALLS => {
            "the scenario does not come to an end: it makes calls without waiting".to_owned()
        }
        ExcType::MemoryError => "the scenario ran out of memory".to_owned(),
        _ => return diagnostic,
    };
    diagnostic.message = summary;
    diagnostic.advice =
        Some("Look for a loop that never ends, or for something that grows without end.".to_owned());
    diagnostic
}

struct MissingMethod {
    message: String,
    advice: String,
}

/// Returns a message and advice if the error is about an unknown method of an API object.
fn explain_missing_method(message: &str) -> Option<MissingMethod> {
    let (class, rest) = message.strip_prefix('\'')?.split_once("' object has no attribute '")?;
    let object = object_of(class)?;
    let missing = rest.trim_end_matches('\'');
    let known: Vec<String> = methods(object).into_iter().collect();
    let advice = format!(
        "Available: {}.",
        known.iter().map(|method| format!("{object}.{method}")).collect::<Vec<_>>().join(", ")
    );
    Some(MissingMethod { message: format!("{object} has no `{missing}`"), advice })
}
