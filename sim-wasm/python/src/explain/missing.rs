//! Advice for the parts of CPython that this playground lacks, which must not be taken for mistakes.
//!
//! A list of all of CPython's names would be large. So a name in an incomplete module counts as missing unless it
//! resembles one that exists. A test compares this rule with the real names.

use super::RaisedError;
use crate::load::polyfill::{class_members, module_names};
use crate::syntax::scan::has_word;
use crate::syntax::scan::similar;
use trace::{Diagnostic, DiagnosticTopic, Severity};

/// The modules of CPython 3.14 that may be missing, besides those in [`REPLACEMENTS`].
const STANDARD_MODULES: &str = "__future__ __main__ _thread abc annotationlib antigravity ast atexit bdb builtins \
    calendar cmath cmd code codecs codeop colorsys compileall configparser contextvars copyreg ctypes curses difflib \
    dis email encodings ensurepip errno faulthandler fcntl filecmp fileinput fnmatch gc genericpath getpass gettext \
    graphlib grp html idlelib importlib inspect ipaddress keyword linecache locale mailbox mimetypes modulefinder \
    msvcrt netrc nt ntpath nturl2path opcode pdb pickletools pkgutil platform plistlib posix pstats pty pwd py_compile \
    pyclbr pydoc pydoc_data pyexpat quopri readline reprlib resource rlcompleter runpy shlex signal site sre_compile \
    sre_constants sre_parse stat stringprep symtable sysconfig syslog tabnanny termios textwrap this tkinter token \
    tokenize trace tracemalloc tty turtle turtledemo venv wave weakref webbrowser winreg winsound xml zipapp zipimport";

/// CPython's built-in names that may be missing.
const BUILTINS: &str = "__import__ ascii breakpoint compile copyright credits delattr dir eval exec globals \
    help input issubclass license locals memoryview vars BaseExceptionGroup BytesWarning ChildProcessError \
    EncodingWarning ImportWarning IndentationError ProcessLookupError PythonFinalizationError \
    ReferenceError SyntaxWarning TabError UnicodeError UnicodeTranslateError UnicodeWarning";

/// The attributes of built-in types that are missing.
const METHODS: &[(&str, &str)] = &[
    ("str", "format_map"),
    ("bytes", "expandtabs maketrans translate"),
    ("int bool float", "as_integer_ratio conjugate imag real"),
    ("int bool", "denominator numerator"),
    ("float", "fromhex hex"),
    ("complex", "conjugate"),
    ("range", "count index start step stop"),
    ("slice", "indices"),
    ("coroutine", "close send throw"),
];

/// The interpreter's own modules and types that have all of CPython's names.
const COMPLETE: &str = "binascii bisect itertools math tomllib collections.deque";

/// Real names that resemble one that exists.
const LOOKALIKES: &str = "CodeType UNIQUE aclosing covariance environb getegid getenvb geteuid getgid getpgid getppid \
    getsid getuid iadd iconcat ifloordiv ilshift imod imul ior ipow irshift isub itruediv ixor setpgid subn";

/// Missing modules and names, and what to do instead.
const REPLACEMENTS: &[(&str, &str)] = &[
    (
        "asyncio.open_connection asyncio.start_server ftplib http imaplib poplib smtplib socket socketserver ssl urllib wsgiref xmlrpc",
        "Nodes talk with `send` and `rpc` from `sim`, or over the streams of `connect`.",
    ),
    (
        "selectors input",
        "Netsplit calls a handler under `@node.on(type)` for each message. You can also call `sys.stdin.readline()`.",
    ),
    (
        "concurrent multiprocessing subprocess os.fork os.system threading.Barrier",
        "Each node is one process. To do several things at once, use `asyncio`.",
    ),
    ("asyncio.StreamReader", "To read `sys.stdin`, await `loop.run_in_executor(None, sys.stdin.readline)`."),
    ("sched", "Use `after` and `every` from `sim`."),
    ("marshal pickle", "Use `json.dumps` and `json.loads`."),
    (
        "dbm glob mmap shelve shutil sqlite3 tarfile tempfile zipfile os.fsync os.open",
        "Keep data in the node's own files: `from sim import disk`.",
    ),
    (
        "bz2 compression gzip lzma zlib.compress zlib.decompress",
        "Use `compress` and `decompress` from `sim`.",
    ),
    ("doctest", "Write `assert` statements at the top level."),
    ("argparse getopt optparse", "A node has no command line, so put the settings into constants."),
    ("cProfile profile timeit", "Simulated time is paused while your code computes."),
    ("fractions", "Use `decimal`, or keep the numerator and the denominator as whole numbers."),
    ("zoneinfo", "Use `datetime.timezone` with a fixed offset."),
    (
        "logging.FileHandler logging.config logging.handlers",
        "Use `logging.basicConfig()`, which writes to the node's log.",
    ),
    (
        "contextlib.contextmanager contextlib.asynccontextmanager",
        "Write a class with `__enter__` and `__exit__`, or `try:` ... `finally:`.",
    ),
    ("json.JSONEncoder", "Pass a function to `json.dumps` as `default=`."),
    ("random.SystemRandom", "Use `secrets`."),
    ("sys.setrecursionlimit sys.getrecursionlimit", "Calls can nest about 200 deep."),
    ("memoryview", "Use slices of `bytes` or of a `bytearray`."),
    ("UnicodeError", "Catch `UnicodeDecodeError` or `UnicodeEncodeError`."),
];

fn replacement(name: &str) -> Option<&'static str> {
    REPLACEMENTS.iter().find(|(names, _)| has_word(names, name)).map(|(_, advice)| *advice)
}

fn missing(name: &str) -> String {
    let advice = replacement(name).or_else(|| replacement(name.split('.').next()?));
    format!("`{name}` is missing from this playground's Python. {}", advice.unwrap_or_default())
        .trim_end()
        .to_owned()
}

/// Returns whether an error comes from something that the simulator lacks, but the user's own CPython may have.
#[must_use]
pub fn is_missing_feature(error: &Diagnostic) -> bool {
    // These errors may also be the program's own, so they are no refusals.
    const PHRASES: [&str; 2] = ["playground's Python", "can't install packages here"];
    let mut texts = [&error.message].into_iter().chain(&error.advice);
    let may_be_missing = texts.any(|text| PHRASES.iter().any(|phrase| text.contains(phrase)));
    error.topic == Some(DiagnosticTopic::Refusal) || (may_be_missing && error.severity != Severity::Note)
}

pub fn builtin_advice(name: &str) -> Option<String> {
    has_word(BUILTINS, name).then(|| missing(name))
}

pub fn is_standard(module: &str) -> bool {
    let package = module.split('.').next().unwrap_or_default();
    has_word(STANDARD_MODULES, package) || replacement(package).is_some() || module_names().contains(&package)
}

pub fn module_advice(error: &RaisedError<'_>) -> Option<String> {
    let name = error.quoted(0)?;
    if is_standard(name) {
        // The error names only `logging` for `import logging.config`.
        let mut words = error.span().map_or("", |span| span.text()).split([' ', ',']);
        return Some(missing(words.find(|word| word.starts_with(&format!("{name}."))).unwrap_or(name)));
    }
    Some(match similar(name, &module_names()) {
        Some(suggestion) => format!("Did you mean `{suggestion}`?"),
        None => {
            format!("`{name}` isn't in Python's standard library, and you can't install packages here.")
        }
    })
}

/// Explains `from module import name`.
pub fn import_advice(error: &RaisedError<'_>) -> Option<String> {
    let (name, module) = (error.quoted(0)?, error.quoted(1)?);
    let known = super::attributes::known_attributes(error, module);
    attribute_advice(module, name, &known)
        .or_else(|| Some(format!("Did you mean `{}`?", similar(name, &known)?)))
        .or_else(|| Some("Check the spelling.".to_owned()))
}

/// Returns advice if the attribute is missing rather than mistaken. `known` are attributes that exist.
pub fn attribute_advice(owner: &str, name: &str, known: &[&str]) -> Option<String> {
    let is_listed = METHODS.iter().any(|(owners, names)| has_word(owners, owner) && has_word(names, name))
        || has_word("add_note with_traceback __cause__ __context__ __traceback__", name);
    let is_in_library = owner.contains('.')
        || has_word("PosixPath Random", owner)
        || module_names().contains(&owner)
        || !class_members(owner).is_empty();
    let is_misspelled = similar(name, known).is_some() && !has_word(LOOKALIKES, name);
    let is_special = name.starts_with("__") && name.ends_with("__") && owner != "NoneType";
    let is_missing = is_special || (is_in_library && !has_word(COMPLETE, owner) && !is_misspelled);
    ((is_listed || is_missing) && !known.contains(&name)).then(|| missing(&format!("{owner}.{name}")))
}
