//! Writes grades for spreadsheets and for Gradescope.

use crate::{Grade, GradeFailure, Gradebook, GradedTask, HandIn};
use serde_json::json;

impl Gradebook {
    /// Each row is one line. The byte order mark makes Excel read the file as UTF-8.
    #[must_use]
    pub fn to_csv(&self) -> String {
        let tasks = self.tasks.iter().map(|graded| graded.id.as_str());
        let headings =
            ["student"].into_iter().chain(tasks).chain(["passed", "files", "notes", "id", "skipped"]);
        let mut csv = "\u{feff}".to_owned() + &line(headings, as_text);
        for row in &self.rows {
            let first_failure = |(graded, grade): (&GradedTask, &Grade)| {
                Some(format!("{}: {}", graded.label(), sentence(grade.failures().first()?)))
            };
            let failures = self.tasks.iter().zip(&row.grades).filter_map(first_failure);
            let notes: Vec<String> = self.notes(row).into_iter().chain(failures).collect();
            let HandIn { student, id, files, skipped, .. } = &row.hand_in;
            let end = [
                row.passed().to_string(),
                files.join(" | "),
                notes.join(" | "),
                id.clone(),
                skipped.join(" | "),
            ];
            let grades = row.grades.iter().map(|grade| grade.word());
            csv += &line(
                [student.as_str()].into_iter().chain(grades).chain(end.iter().map(String::as_str)),
                as_text,
            );
        }
        csv
    }

    /// Gradescope grades one student at a time, so there is at most one row.
    #[must_use]
    pub fn to_gradescope(&self) -> String {
        let row = self.rows.first();
        let test = |(column, graded): (usize, &GradedTask)| {
            let grade = row.map_or(&Grade::Missing, |row| &row.grades[column]);
            let (score, status) = if grade.has_passed() { (1, "passed") } else { (0, "failed") };
            let output = match grade {
                Grade::Missing => "You handed in no program for this task.".to_owned(),
                Grade::Waiting => "The time for grading ran out before this task was finished.".to_owned(),
                Grade::Judged(failures) if failures.is_empty() => "All checks passed.".to_owned(),
                Grade::Judged(failures) => failures.iter().map(sentence).collect::<Vec<_>>().join("\n"),
            };
            json!({ "name": graded.title, "score": score, "max_score": 1, "status": status, "output": output })
        };
        let notes: Vec<String> =
            row.iter().flat_map(|row| [row.hand_in.file_lines(), row.own_notes()]).flatten().collect();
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

pub fn line<'a>(fields: impl Iterator<Item = &'a str>, escape: fn(&str) -> String) -> String {
    let field = |text: &str| {
        // In many countries, spreadsheets also start a new cell at a semicolon.
        let text = text.replace(char::is_control, " ").split(';').map(escape).collect::<Vec<_>>().join(";");
        if text.contains([',', ';', '"']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text }
    };
    fields.map(field).collect::<Vec<_>>().join(",") + "\r\n"
}

/// Puts an apostrophe before a text that a spreadsheet would run as a formula. Moodle writes `-` for no date.
pub fn without_formula(text: &str) -> String {
    let is_formula =
        text.trim_start().trim_start_matches('"').starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    if is_formula && text != "-" { format!("'{text}") } else { text.to_owned() }
}

/// Also protects a text that a spreadsheet would change, such as `007` and `1-2`.
fn as_text(text: &str) -> String {
    let is_numeric = text.starts_with(|first: char| first.is_ascii_digit())
        && text.bytes().all(|byte| byte.is_ascii_digit() || b"eE.,/:-%".contains(&byte));
    let is_changed = is_numeric && !text.parse::<u32>().is_ok_and(|number| number.to_string() == text);
    if is_changed { format!("'{text}") } else { without_formula(text) }
}
