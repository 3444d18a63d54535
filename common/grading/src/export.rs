//! Writes grades for spreadsheets and for Gradescope.

use crate::{Grade, GradeFailure, Gradebook, GradedTask};
use serde_json::json;

impl Gradebook {
    /// Each row is one line. The byte order mark makes Excel read the file as UTF-8.
    #[must_use]
    pub fn to_csv(&self) -> String {
        let tasks = self.tasks.iter().map(|graded| graded.id.as_str());
        let mut csv = "\u{feff}".to_owned()
            + &line(["student"].into_iter().chain(tasks).chain(["passed", "files", "notes"]));
        for row in &self.rows {
            let first_failure = |(graded, grade): (&GradedTask, &Grade)| {
                Some(format!("{}: {}", graded.label(), sentence(grade.failures().first()?)))
            };
            let failures = self.tasks.iter().zip(&row.grades).filter_map(first_failure);
            let notes: Vec<String> = row.hand_in.notes.iter().cloned().chain(failures).collect();
            let end = [row.passed().to_string(), row.hand_in.files.join(" | "), notes.join(" | ")];
            let grades = row.grades.iter().map(|grade| grade.word());
            csv += &line(
                [row.hand_in.student.as_str()]
                    .into_iter()
                    .chain(grades)
                    .chain(end.iter().map(String::as_str)),
            );
        }
        csv
    }

    /// Gradescope grades one student at a time. So all rows count as that student's, and the best grade of each task wins.
    #[must_use]
    pub fn to_gradescope(&self) -> String {
        let test = |(column, graded): (usize, &GradedTask)| {
            let grades =
                self.rows.iter().map(|row| &row.grades[column]).filter(|grade| **grade != Grade::Missing);
            let (score, status, output) = match grades
                .map(Grade::failures)
                .min_by_key(|failures| failures.len())
            {
                None => (0, "failed", "You handed in no program for this task.".to_owned()),
                Some([]) => (1, "passed", "All checks passed.".to_owned()),
                Some(failures) => (0, "failed", failures.iter().map(sentence).collect::<Vec<_>>().join("\n")),
            };
            json!({ "name": graded.title, "score": score, "max_score": 1, "status": status, "output": output })
        };
        let notes: Vec<&str> =
            self.rows.iter().flat_map(|row| &row.hand_in.notes).map(String::as_str).collect();
        let results = json!({
            "output": notes.join("\n"),
            "output_format": "text",
            "test_output_format": "text",
            "tests": self.tasks.iter().enumerate().map(test).collect::<Vec<_>>(),
        });
        format!("{results:#}\n")
    }
}

fn sentence(failure: &GradeFailure) -> String {
    format!("{}. {}", failure.heading(), failure.reason)
}

fn line<'a>(fields: impl Iterator<Item = &'a str>) -> String {
    let field = |text: &str| {
        // In many countries, spreadsheets also start a new cell at a semicolon.
        let text = text.replace(char::is_control, " ").split(';').map(as_text).collect::<Vec<_>>().join(";");
        if text.contains([',', ';', '"']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text }
    };
    fields.map(field).collect::<Vec<_>>().join(",") + "\r\n"
}

/// Puts an apostrophe before a text that a spreadsheet would run as a formula, or change like `007` and `1-2`.
fn as_text(text: &str) -> String {
    let is_formula =
        text.trim_start().trim_start_matches('"').starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    let is_numeric = text.starts_with(|first: char| first.is_ascii_digit())
        && text.bytes().all(|byte| byte.is_ascii_digit() || b"eE.,/:-%".contains(&byte));
    let is_changed = is_numeric && !text.parse::<u32>().is_ok_and(|number| number.to_string() == text);
    if is_formula || is_changed { format!("'{text}") } else { text.to_owned() }
}
