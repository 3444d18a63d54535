//! Writes the file that Canvas or Moodle imports, with the columns that Canvas's `gradebook_importer.rb` and Moodle's
//! `importgradeslib.php` require.
//!
//! Architecture Invariant: an import has only grades that are sure. The platform keeps the grades of everyone else.

use crate::export::{line, without_formula};
use crate::matching::RosterMatch;
use crate::roster::{POINTS_POSSIBLE, Roster, RosterFormat};
use crate::{ColumnChoice, Grade, GradeColumn, Gradebook, StudentRow, doubts};
use trace::pluralize;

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
        Some(format!("Left out of the import. {reason}"))
    }

    /// Returns the rows of the import, each with its position in the export.
    fn imported(&self) -> impl Iterator<Item = (&StudentRow, usize)> {
        self.rows.iter().filter_map(|row| Some((row, self.import_position(row)?.ok()?)))
    }
}

impl Roster {
    /// Says how many grades go into which column, and out of how many points.
    #[must_use]
    pub fn import_summary(&self, book: &Gradebook, column: &GradeColumn) -> String {
        let grades = pluralize(book.imported().count(), "grade");
        let place = match &column.choice {
            ColumnChoice::Existing(heading) => format!("the column \"{heading}\""),
            ColumnChoice::New(title) => format!("a new column \"{title}\""),
        };
        let points = column.points.to_string();
        let unit = if points == "1" { "point" } else { "points" };
        format!("{} gets {grades} in {place}, out of {points} {unit}.", self.platform())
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
        for (row, position) in book.imported() {
            let student = &self.students[position];
            let hundredths = (100.0 * column.points * row.passed() as f64 / book.tasks.len() as f64).round();
            let grade = (hundredths / 100.0).to_string();
            let cell = |heading: &&str| match *heading {
                "ID" => student.id.as_str(),
                _ => self.cell(&student.row, heading),
            };
            csv += &line(headings.iter().map(cell).chain([grade.as_str()]), without_formula);
        }
        csv
    }
}
