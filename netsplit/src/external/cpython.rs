//! Says how to run a program on the user's own CPython, if it needs a part of Python that the simulator lacks.

use crate::run::program::LocalProgram;
use crate::terminal;

const PYTHON: &str = if cfg!(windows) { "python" } else { "python3" };

/// `words` is the command up to the name of the interpreter.
pub fn advise(mut words: Vec<String>, program: &LocalProgram) {
    let imports = |module: &str| {
        let mut lines =
            program.text.lines().map(|line| line.split([' ', '\t', ',']).filter(|word| !word.is_empty()));
        lines.any(|mut words| matches!(words.next(), Some("from" | "import")) && words.next() == Some(module))
    };
    if imports("sim") {
        return terminal::note(
            "CPython has no module `sim`. It can run a program that reads and prints its messages as lines of JSON.",
        );
    }
    words.extend([PYTHON, "--", program.paths.main()].map(str::to_owned));
    let line = words.iter().map(|word| quote(word)).collect::<Vec<_>>().join(" ");
    let library = if imports("maelstrom") { " It then needs Maelstrom's own maelstrom.py." } else { "" };
    terminal::note(&format!(
        "Your own CPython can run this program, in real time.{library}\n\n  netsplit {line}"
    ));
}

fn quote(word: &str) -> String {
    if !word.is_empty() && word.chars().all(|letter| letter.is_alphanumeric() || "-_./,=:".contains(letter)) {
        word.to_owned()
    } else {
        // PowerShell doubles the quote.
        format!("'{}'", word.replace('\'', if cfg!(windows) { "''" } else { "'\\''" }))
    }
}
