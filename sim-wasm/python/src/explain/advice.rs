//! Says what to do about an exception.
//!
//! An exception is often only the symptom of an earlier mistake, and a guard would hide that. So a guard comes with
//! the condition under which it is right.

use super::limits::TOO_MANY_EFFECTS_ADVICE;
use super::{RaisedError, attributes, calls, in_given_code, missing, names};
use crate::interpreter::error::CONNECTION_ERROR;
use crate::syntax::index::CodeSpan;
use monty_types::ExcType;
use ruff_text_size::Ranged;

const AWAIT: &str = "Write `await` before the call. Without it you get a coroutine instead of the result.";

const NONE: &str = "Find where the None comes from: often `d.get(key)` without a default, `x = items.sort()`, or a missing `return`.";

const CONVERT: &str = "One side is text, and the other a number. If both are the values that you mean, convert one: `str(number)` or `int(text)`.";

pub const EMPTY: &str =
    "If it may be empty here, test for that first. Otherwise find out why it has no items.";

const UNPACK: &str =
    "The number of names differs from the number of values. Check where the values come from.";

const SEND_LESS: &str = "Print the size of what you send, to see which field is so large.";

const ENCODE: &str = "Convert between text and bytes with `text.encode()` and `data.decode()`.";

const AS_LIST: &str =
    "This is an iterator, which you can only loop over, once. To keep its items, pass it to `list`.";

/// Mistakes with `await`, None, views and limits. `*` in a pattern stands for any text, and the first match wins.
const MISUSES: &[(&str, &str)] = &[
    ("'coroutine'", AWAIT),
    ("non-iterable coroutine", AWAIT),
    ("_GatheringFuture", "Write `await` before `gather(...)`, to get the list of its results."),
    (
        "was not awaited",
        "Write `await` before the call that has made this value. It can be in an earlier line.",
    ),
    (
        "can't be awaited",
        "Remove `await`. It's only for calls that wait, such as `rpc`, `sleep` or an `async def`.",
    ),
    ("isn't available in this task", "In this task you build it yourself. Use what the given code imports."),
    (
        "a view can only read",
        "Do this in a handler, store the result in a variable, and return the variable from the view.",
    ),
    ("emit takes one line", "Turn the message into text first: `emit(json.dumps(message))`."),
    ("things at once", TOO_MANY_EFFECTS_ADVICE),
    ("a message cannot hold more than", SEND_LESS),
    ("a message cannot hold that much", SEND_LESS),
    ("`await` doesn't work at the top level", "Put it into an `async def` with `@node.start` above it."),
    ("unfinished tasks", "Look for a loop that creates tasks without end, or for tasks that wait forever."),
    (
        "can't wait inside a thread",
        "Threads that wait are missing from this playground. Write an `async def`, or use `every` or `after`.",
    ),
    (
        "Lock.acquire would",
        "The lock is still held. If a handler holds it across an `await`, use an `asyncio.Lock` instead.",
    ),
    ("would wait forever", "Use the class of the same name in `asyncio`, and `await` the call."),
    (
        "'module' object*for setting",
        "Assigning to a module's names is missing from this playground's Python.",
    ),
    (
        "'PosixPath' and 'PosixPath'",
        "Ordering paths is missing from this playground's Python. Compare their `parts`.",
    ),
    ("complex() argument", "Pass a number or text. `__complex__` is missing from this playground's Python."),
    ("not yet supported", "This feature is missing from this playground's Python."),
    (
        "'NoneType' object is not callable",
        "You called something that is None. Was the name assigned another value, or did you write `f()` where `f` is expected?",
    ),
    ("NoneType", NONE),
];

/// Mistakes with Python's own types, in the same format.
const TYPE_MISTAKES: &[(&str, &str)] = &[
    ("'function'", "A value here is a function. To get its result, call it with `(...)`."),
    ("'builtin_function_or_method'", "A value here is a function. To get its result, call it with `(...)`."),
    (
        "object is not callable",
        "This isn't a function. Remove the `()`, look up items with `[]`, or rename a variable that hides the function.",
    ),
    ("JSON object must be", "`json.loads` reads text. A message is already a dict, so use it directly."),
    (
        "not JSON serializable",
        "JSON holds only dicts, lists, text, numbers, booleans and None. Convert the value, for example with `list(...)`.",
    ),
    ("concat*bytes", ENCODE),
    ("bytes-like", ENCODE),
    ("concatenate str", "Convert the value with `str(...)`, or write an f-string: `f\"n{value}\"`."),
    ("concatenate list", "To add one item, write `items + [item]` or `items.append(item)`."),
    ("expected str instance", "`join` needs text: `\", \".join([str(item) for item in items])`."),
    ("'str' and 'int'", CONVERT),
    ("'int' and 'str'", CONVERT),
    ("for +*: 'set'", "Add one item with `.add(item)`, and merge sets with `|`."),
    (
        "instances of 'dict' and 'dict'",
        "Dicts have no order. Compare a field, or sort with `key=lambda d: d[\"field\"]`.",
    ),
    (
        "not supported between",
        "These types have no order. Check both values. If you mean the size of a collection, use `len(...)`.",
    ),
    ("unsupported operand", "The operator doesn't work for these types. Check where both values come from."),
    (
        "'int' object is not iterable",
        "A number has no items. If you mean to count, write `range(n)`. Otherwise check where it comes from.",
    ),
    ("unhashable type", "Keys and set items must be immutable. Use an ID, a tuple or `json.dumps(value)`."),
    ("indices must be*float", "An index is a whole number. Divide with `//`, or use `int(...)`."),
    ("'float'*as an integer", "This needs a whole number. Divide with `//`, or use `int(...)`."),
    ("as an integer", "This needs a whole number, such as `len(items)` or `int(text)`."),
    (
        "string indices must be",
        "This value is text, not a dict. If it is JSON, parse it with `json.loads`. If it comes from a loop over a dict, it is only the key.",
    ),
    (
        "indices must be",
        "This value isn't a dict, so its index must be a whole number. Check both the value and the index.",
    ),
    ("'node' object is not subscriptable", "The fields of `node` need a dot: `node.id`."),
    ("'set' object is not subscriptable", "A set has no positions. Make a list first: `sorted(...)`."),
    ("'dict_*not subscriptable", "Make a list first: `list(...)`."),
    ("not subscriptable", "The value before `[` isn't a list or dict. Check where it comes from."),
    ("item assignment", "You can't change this value in place. Build a new one, or use a list or dict."),
    ("to unpack", UNPACK),
    ("cannot unpack", UNPACK),
    ("is not an iterator", "Make an iterator first: `iter(...)`."),
    ("not iterable", "This needs a collection, such as a list. Check where the value comes from."),
    ("has no len()", "This needs a collection, such as a list. Check where the value comes from."),
    ("during iteration", "Loop over a copy: `for item in list(...):`."),
    (
        "invalid literal for int",
        "`int` reads only digits. If this is the text that you mean, cut off the rest first, as in `int(\"n1\"[1:])`.",
    ),
    (
        "not in list",
        "If the item may be missing, test for it with `in`. Otherwise find out why the list lacks it.",
    ),
    (
        "argument is empty",
        "If it may be empty here, pass `default=...`. Otherwise find out why it has no items.",
    ),
    ("before global declaration", "Move `global` to the first line of the function."),
    ("prior to global declaration", "Move `global` to the first line of the function."),
    ("parameter and global", "Rename the parameter."),
    ("no binding for nonlocal", "For a top-level variable, write `global`."),
    ("'break' outside", "Indent it into a loop. To leave a function, write `return`."),
    ("'continue' not", "Indent it into a loop. To leave a function, write `return`."),
    ("must derive from", "Raise an exception: `raise ValueError(\"...\")`."),
    ("unexpected keyword argument", "Compare the name with the function's documentation."),
    ("takes*one argument", "Pass one value. Brackets make one tuple of several: `(a, b)`."),
];

pub fn advice(error: &RaisedError<'_>) -> Option<String> {
    if is_deliberate(error) {
        return None;
    }
    let text = &error.text;
    let is_after_await =
        |span: CodeSpan<'_>| span.file.source.text[..span.range.start().to_usize()].ends_with("await ");
    match error.kind {
        _ if in_given_code::applies(error) => in_given_code::advice(error),
        _ if text.contains("unpack") && error.span().is_some_and(is_in_loop_over_variable) => Some(
            "Each item needs one value for each name. If you loop over a dict, you get only its keys: use `.items()`."
                .to_owned(),
        ),
        _ if text.starts_with("'coroutine'") && error.span().is_some_and(is_after_await) => {
            Some("Put brackets around the awaited call: `(await f())[key]`.".to_owned())
        }
        ExcType::TypeError | ExcType::AttributeError if is_about_iterator(text) => Some(AS_LIST.to_owned()),
        ExcType::NameError => names::undefined_name_advice(error),
        ExcType::UnboundLocalError => names::unbound_local_advice(error),
        ExcType::KeyError => Some(attributes::key_advice(error)),
        ExcType::AttributeError if error.quoted(0) == Some("types") => attributes::attribute_advice(error),
        ExcType::SystemExit if error.span().is_some_and(|span| span.functions().next().is_none()) => {
            Some("Remove this exit. A node keeps running after its top level, to handle messages.".to_owned())
        }
        ExcType::AttributeError => look_up(MISUSES, text).or_else(|| attributes::attribute_advice(error)),
        ExcType::NotImplementedError => missing_feature_advice(text),
        ExcType::ModuleNotFoundError => missing::module_advice(error),
        ExcType::ImportError => missing::import_advice(error),
        ExcType::TypeError | ExcType::RuntimeError | ExcType::ValueError | ExcType::SyntaxError => {
            calls::argument_advice(error)
                .or_else(|| look_up(MISUSES, text))
                .or_else(|| calls::usage_advice(error))
                .or_else(|| look_up(TYPE_MISTAKES, text))
        }
        kind => general_advice(kind, text).map(str::to_owned),
    }
}

fn is_in_loop_over_variable(span: CodeSpan<'_>) -> bool {
    let header = span.statements().next().and_then(|stmt| stmt.as_for_stmt());
    header.is_some_and(|header| !header.iter.is_call_expr())
}

fn is_about_iterator(text: &str) -> bool {
    let kinds = ["enumerate", "filter", "generator", "list_iterator", "map", "zip"];
    // In `items.map(...)`, the word names no type.
    kinds
        .iter()
        .any(|kind| text.contains(&format!("'{kind}'")) && !text.contains(&format!("attribute '{kind}'")))
}

/// A program that raises an exception itself means something that we can't know, unless it exits.
fn is_deliberate(error: &RaisedError<'_>) -> bool {
    let statement = error.span().and_then(|span| Some(span.file.span(span.statements().next()?.range())));
    statement.is_some_and(|statement| statement.text().starts_with(&format!("raise {}", error.kind)))
        && !matches!(error.kind, ExcType::SystemExit | ExcType::KeyboardInterrupt)
}

fn look_up(table: &[(&str, &str)], text: &str) -> Option<String> {
    let matches =
        |pattern: &str| pattern.split('*').try_fold(text, |rest, part| Some(rest.split_once(part)?.1));
    table.iter().find(|(pattern, _)| matches(pattern).is_some()).map(|(_, advice)| (*advice).to_owned())
}

fn general_advice(kind: ExcType, text: &str) -> Option<&'static str> {
    Some(match kind {
        ExcType::IndexError if text.contains("empty") => EMPTY,
        ExcType::IndexError if text.contains("assignment") => {
            "The list has no such position. If you mean to make it longer, use `.append(item)`."
        }
        ExcType::IndexError => {
            "Positions go from 0 to `len(items) - 1`. Print the position and the length, to see which one is wrong."
        }
        ExcType::ZeroDivisionError => {
            "If the divisor may be 0 here, test for that first. Otherwise find out why it is 0."
        }
        // `str` puts the keys of a dict between single quotes, so the parser stops at the first key.
        ExcType::JsonDecodeError if text.contains("double quotes") && text.ends_with("(char 1)") => {
            "JSON needs a double quote after `{`. If this text was made with `str`, make it with `json.dumps`."
        }
        ExcType::JsonDecodeError if text.starts_with("Extra data") => {
            "This text goes on after its first JSON value. Print it, to see what else it holds."
        }
        ExcType::JsonDecodeError => {
            "This text isn't one whole JSON value. Print it, to see whether it is empty, cut off or something else."
        }
        ExcType::TimeoutError if text.starts_with("no answer") || text.contains("mailbox") => {
            "If that may happen here, catch it with `except TimeoutError:`. Otherwise find out why nothing came in time."
        }
        ExcType::RecursionError => {
            "Calls can nest about 200 deep, but only 100 deep if Python itself makes them, as with `__add__` or `__repr__`. If the recursion has no end, add one. Otherwise write a loop."
        }
        ExcType::FileNotFoundError => {
            "If the file may be missing here, test with `disk.exists(name)` first. Otherwise check its name, and the code that creates it."
        }
        CONNECTION_ERROR => {
            "The connection has ended or was refused. If that may happen here, catch it with `except ConnectionError:`."
        }
        ExcType::PermissionError => {
            "Programs can't open files here. Use the node's own disk: `from sim import disk`."
        }
        ExcType::SystemExit | ExcType::KeyboardInterrupt => {
            "This stops the whole node, like a crash. To end only this handler, use `return`."
        }
        _ => return None,
    })
}

/// Suggests a replacement for a Python feature that the interpreter lacks.
fn missing_feature_advice(message: &str) -> Option<String> {
    const ADVICE: &[(&str, &str)] = &[
        ("logging can't write files", "Remove `filename`. The lines then go to the node's log."),
        (
            "async futures",
            "Wait beforehand, or use a `for` loop. A function that Python itself calls can't wait.",
        ),
        (
            "async generators",
            "For `async for`, return a list, or write a class with `__aiter__` and `__anext__`. For `async with`, write a class with `__aenter__` and `__aexit__`.",
        ),
        ("class bodies", "Move this statement out of the class, to the top level."),
        ("metaclasses", "Use `__init_subclass__`, or a decorator on the class."),
        ("subclasses of", "Store the built-in value in a field instead."),
        ("except*", "Write `except ExceptionGroup as group:`, and look at `group.exceptions`."),
        ("import *", "Name what you import: `from math import floor, sqrt`."),
    ];
    look_up(ADVICE, message).or_else(|| {
        Some("This feature is missing from this playground's Python. Write it in a simpler way.".to_owned())
    })
}
