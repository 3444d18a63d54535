//! Writes the file that Canvas or Moodle imports, with the columns that Canvas's `gradebook_importer.rb` and Moodle's
//! `importgradeslib.php` require.
//!
//! Architecture Invariant: an import has only grades that are sure, and none for an excused student.
//! The platform keeps the grades of everyone else.

use crate::columns::parse_points;
use crate::export::{line, without_formula};
use crate::matching::RosterMatch;
use crate::roster::{POINTS_POSSIBLE, Roster, RosterFormat, RosterStudent};
use crate::{ColumnChoice, Grade, GradeColumn, Gradebook, StudentRow, doubts};
use trace::pluralize;

const LEFT_OUT: &str = "Left out of the import.";

/// Both platforms compare headings exactly, and Canvas also needs this order.
const CANVAS_COLUMNS: &[&str] =
    &["Student", "LastName", "FirstName", "ID", "SIS User ID", "SIS Login ID", "Section"];
const MOODLE_COLUMNS: &[&str] = &[
    "Identifier",
    "Full name",
    "First name",
    "Last name",
    "Surname",
    "ID number",
    "Username",
    "Email address",
    "Maximum grade",
    "Last modified (grade)",
];

impl Gradebook {
    /// Returns `None` without an export, and while the row's programs still run.
    fn import_position(&self, row: &StudentRow) -> Option<RosterMatch> {
        match row.roster_match.clone()? {
            Err(reason) => Some(Err(reason)),
            Ok(_) if row.grades.contains(&Grade::Waiting) => None,
            Ok(position) => Some(doubts::of_row(row, &self.tasks).map_or(Ok(position), Err)),
        }
    }

    /// Says why the import leaves out a row, and what to do.
    #[must_use]
    pub fn left_out_note(&self, row: &StudentRow) -> Option<String> {
        let reason = self.import_position(row)?.err()?;
        Some(format!("{LEFT_OUT} {reason}"))
    }
}

/// A sure grade, and what the import does with it.
struct ImportEntry<'a> {
    student: &'a RosterStudent,
    grade: String,
    effect: ImportEffect<'a>,
}

enum ImportEffect<'a> {
    /// The export has no grade, or the same one.
    Enters,
    Changes {
        from: &'a str,
    },
    LeftOut {
        reason: &'static str,
    },
}

impl ImportEntry<'_> {
    const fn is_written(&self) -> bool {
        !matches!(self.effect, ImportEffect::LeftOut { .. })
    }

    fn note(&self) -> Option<String> {
        let student = self.student.empty_hand_in().label();
        match self.effect {
            ImportEffect::Enters => None,
            ImportEffect::Changes { from } => {
                Some(format!("{student}: The grade changes from {from} to {}.", self.grade))
            }
            ImportEffect::LeftOut { reason } => Some(format!("{student}: {LEFT_OUT} {reason}")),
        }
    }
}

impl Roster {
    fn entries(&self, book: &Gradebook, column: &GradeColumn) -> Vec<ImportEntry<'_>> {
        let entry = |row: &StudentRow| {
            let student = &self.students[book.import_position(row)?.ok()?];
            let hundredths = (100.0 * column.points * row.passed() as f64 / book.tasks.len() as f64).round();
            let grade = (hundredths / 100.0).to_string();
            Some(ImportEntry { student, effect: self.effect(student, column, &grade), grade })
        };
        book.rows.iter().filter_map(entry).collect()
    }

    fn effect<'a>(&self, student: &'a RosterStudent, column: &GradeColumn, grade: &str) -> ImportEffect<'a> {
        if self.cell(&student.row, "Grade can be changed").eq_ignore_ascii_case("No") {
            return ImportEffect::LeftOut { reason: "The export says that this grade can't be changed." };
        }
        let Some(present) = self.present_grade(student, column) else { return ImportEffect::Enters };
        match present.to_lowercase().as_str() {
            "ex" | "excused" => ImportEffect::LeftOut { reason: "The student is excused." },
            "n/a" => {
                ImportEffect::LeftOut { reason: "The export says that the assignment doesn't apply (N/A)." }
            }
            _ if parse_points(present) == parse_points(grade) => ImportEffect::Enters,
            _ => ImportEffect::Changes { from: present },
        }
    }

    /// Names each student whose grade in the export the import changes, or must not change.
    #[must_use]
    pub fn import_notes(&self, book: &Gradebook, column: &GradeColumn) -> Vec<String> {
        self.entries(book, column).iter().filter_map(ImportEntry::note).collect()
    }

    /// Says how many grades go into which column, out of how many points, and how many existing grades that changes.
    #[must_use]
    pub fn import_summary(&self, book: &Gradebook, column: &GradeColumn) -> String {
        let entries = self.entries(book, column);
        let grades = pluralize(entries.iter().filter(|entry| entry.is_written()).count(), "grade");
        let changed = entries.iter().filter(|entry| matches!(entry.effect, ImportEffect::Changes { .. }));
        let changes = pluralize(changed.count(), "existing grade");
        let place = match &column.choice {
            ColumnChoice::Existing(heading) => format!("the column \"{heading}\""),
            ColumnChoice::New(title) => format!("a new column \"{title}\""),
        };
        let points = column.points.to_string();
        let unit = if points == "1" { "point" } else { "points" };
        format!(
            "{} gets {grades} in {place}, out of {points} {unit}. The import changes {changes}.",
            self.platform()
        )
    }

    #[must_use]
    pub fn to_csv(&self, book: &Gradebook, column: &GradeColumn) -> String {
        let known = if self.format == RosterFormat::Canvas { CANVAS_COLUMNS } else { MOODLE_COLUMNS };
        let headings: Vec<&str> = known.iter().copied().filter(|heading| self.has_column(heading)).collect();
        let mut csv = line(headings.iter().copied().chain([column.choice.name()]), without_formula);
        if self.format == RosterFormat::Canvas {
            let gap = headings.iter().skip(1).map(|_| "");
            let points = column.points.to_string();
            csv += &line([POINTS_POSSIBLE].into_iter().chain(gap).chain([points.as_str()]), without_formula);
        }
        let written = self.entries(book, column).into_iter().filter(ImportEntry::is_written);
        for ImportEntry { student, grade, .. } in written {
            let cell = |heading: &&str| match *heading {
                "ID" => student.id.as_str(),
                _ => self.cell(&student.row, heading),
            };
            csv += &line(headings.iter().map(cell).chain([grade.as_str()]), without_formula);
        }
        csv
    }
}
