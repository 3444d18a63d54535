//! Finds the lines in which a mistake differs from its solution.

use diffy::{DiffOptions, Line};

struct BareCode {
    /// The number in the source of each line of `text`.
    numbers: Vec<u32>,
    text: String,
}

/// Returns the lines with code. Mistakes often leave out docstrings and annotations, so these don't count.
fn code_of(source: &str) -> BareCode {
    const QUOTES: &str = "\"\"\"";
    let mut numbers = Vec::new();
    let mut code = String::new();
    let mut is_in_docstring = false;
    for (number, line) in (1..).zip(source.lines().map(str::trim)) {
        if is_in_docstring || line.starts_with(QUOTES) {
            is_in_docstring ^= line.matches(QUOTES).count() == 1;
        } else if !line.is_empty() && !line.starts_with('#') {
            let end = if line.trim_start_matches("async ").starts_with("def ") { "(" } else { "  # " };
            numbers.push(number);
            code.extend([line.split(end).next().unwrap_or(line), "\n"]);
        }
    }
    BareCode { numbers, text: code }
}

/// Where lines are only deleted, the line before and the line after them count as edited.
pub fn edited_lines(solution: &str, mistake: &str) -> Vec<u32> {
    let old = code_of(solution).text;
    let BareCode { numbers, text: new } = code_of(mistake);
    let patch = DiffOptions::new().set_context_len(old.len()).create_patch(&old, &new);
    let mut edited = Vec::new();
    let mut next = 0_usize;
    let is_change = |line: &Line<'_, str>| !matches!(line, Line::Context(_));
    for lines in
        patch.hunks().iter().flat_map(|hunk| hunk.lines().chunk_by(|a, b| is_change(a) == is_change(b)))
    {
        let count = lines.iter().filter(|line| !matches!(line, Line::Delete(_))).count();
        if count == 0 {
            let starts_definition =
                |line: &str| ["def ", "async def ", "class ", "@"].iter().any(|word| line.starts_with(word));
            let has_next = new.lines().nth(next).is_some_and(|line| !starts_definition(line));
            edited.extend(&numbers[next.saturating_sub(1)..next + usize::from(has_next)]);
        } else if is_change(&lines[0]) {
            edited.extend(&numbers[next..next + count]);
        }
        next += count;
    }
    edited
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_changed_line_and_the_neighbours_of_a_deleted_one_are_edited() {
        let solution = "def f(x: int):\n    a\n    b\n    c\n\ndef g():\n    d\n";
        assert_eq!(edited_lines(solution, &solution.replace(": int", "").replace(" b", " e")), [3]);
        assert_eq!(edited_lines(solution, &solution.replace("    b\n", "")), [2, 3]);
        assert_eq!(edited_lines(solution, &solution.replace("    c\n", "")), [3]);
    }
}
