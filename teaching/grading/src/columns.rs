//! Chooses the column of an export that gets the grades, and reads its points. An unclear column is an error.

use crate::names::is_number;
use crate::roster::{EXPORT_AGAIN, POINTS_POSSIBLE, Roster, RosterFormat, RosterStudent};

const UNTITLED: &str = "Netsplit";
const WORKSHEET_GRADE: &str = "Grade";

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ColumnChoice {
    /// The heading or the title of an assignment in the export.
    Existing(String),
    /// The title of a column with one point per task.
    New(String),
}

#[derive(Debug, Clone, PartialEq)]
pub struct GradeColumn {
    pub choice: ColumnChoice,
    /// A student who passes every task gets these points.
    pub points: f64,
}

impl ColumnChoice {
    #[must_use]
    pub fn name(&self) -> &str {
        let (Self::Existing(name) | Self::New(name)) = self;
        name
    }
}

/// Canvas heads the column of an assignment with `TITLE (ID)`.
struct CanvasAssignment<'a> {
    /// The heading as the export spells it.
    written: &'a str,
    title: &'a str,
    id: &'a str,
    points: &'a str,
}

impl CanvasAssignment<'_> {
    fn heading(&self) -> String {
        format!("{} ({})", self.title, self.id)
    }
}

impl Roster {
    /// Returns the column for the title of an assignment's link. The title is empty if there is no link.
    #[must_use]
    pub fn default_column(&self, title: &str) -> ColumnChoice {
        let title = title.trim();
        match self.format {
            RosterFormat::MoodleWorksheet => ColumnChoice::Existing(WORKSHEET_GRADE.to_owned()),
            RosterFormat::Canvas if !title.is_empty() && self.has_assignments() => {
                ColumnChoice::Existing(title.to_owned())
            }
            _ if title.is_empty() => ColumnChoice::New(UNTITLED.to_owned()),
            _ => ColumnChoice::New(title.to_owned()),
        }
    }

    /// Returns the columns to offer to a teacher.
    #[must_use]
    pub fn column_choices(&self, title: &str) -> Vec<ColumnChoice> {
        let existing = self.existing_columns().into_iter().map(ColumnChoice::Existing);
        let new = [title.trim(), UNTITLED].into_iter().find(|title| self.check_new_column(title).is_ok());
        existing.chain(new.map(|title| ColumnChoice::New(title.to_owned()))).collect()
    }

    /// Returns the headings of the assignments. Moodle's gradebook has none to choose, because it lacks their points.
    #[must_use]
    pub fn existing_columns(&self) -> Vec<String> {
        match self.format {
            RosterFormat::Canvas => self.assignments().map(|assignment| assignment.heading()).collect(),
            RosterFormat::MoodleWorksheet => vec![WORKSHEET_GRADE.to_owned()],
            RosterFormat::MoodleGradebook => Vec::new(),
        }
    }

    /// Fails with sentences for the teacher, unless exactly one column fits and has points.
    pub fn column(&self, choice: &ColumnChoice, task_count: usize) -> Result<GradeColumn, String> {
        match (choice, self.format) {
            (ColumnChoice::New(title), _) => {
                self.check_new_column(title)?;
                Ok(GradeColumn { choice: choice.clone(), points: task_count as f64 })
            }
            (ColumnChoice::Existing(name), RosterFormat::Canvas) => self.canvas_column(name),
            (ColumnChoice::Existing(name), RosterFormat::MoodleWorksheet) => self.worksheet_column(name),
            (ColumnChoice::Existing(_), RosterFormat::MoodleGradebook) => {
                Err("Moodle's gradebook lacks the points of its columns. Use the assignment's grading worksheet, or a new column.".to_owned())
            }
        }
    }

    /// Returns the student's cell in the column, unless it has no grade yet.
    pub(crate) fn present_grade<'a>(
        &self,
        student: &'a RosterStudent,
        column: &GradeColumn,
    ) -> Option<&'a str> {
        let ColumnChoice::Existing(heading) = &column.choice else { return None };
        let assignment = self.assignments().find(|assignment| assignment.heading() == *heading);
        let written = assignment.map_or(heading.as_str(), |assignment| assignment.written);
        let cell = self.cell(&student.row, written);
        (!matches!(cell, "" | "-")).then_some(cell)
    }

    /// The totals of a grading period, such as `Current Score (2026)`, only look like assignments.
    fn assignments(&self) -> impl Iterator<Item = CanvasAssignment<'_>> {
        self.header.iter().filter_map(|heading| {
            let CanvasHeading { title, id } = split_heading(heading)?;
            let points = self.cell(&self.points, heading);
            (!same_text(points, "(read only)")).then_some(CanvasAssignment {
                written: heading,
                title,
                id,
                points,
            })
        })
    }

    /// This also counts an assignment whose heading is damaged.
    fn has_assignments(&self) -> bool {
        self.assignments().next().is_some() || self.points.iter().any(|cell| parse_points(cell).is_some())
    }

    fn canvas_column(&self, name: &str) -> Result<GradeColumn, String> {
        let fits = |assignment: &CanvasAssignment<'_>| {
            same_text(assignment.title, name) || same_text(&assignment.heading(), name)
        };
        match &self.assignments().filter(fits).collect::<Vec<_>>()[..] {
            [] => Err(format!("The export has no assignment \"{name}\". Choose the column for the grades.")),
            [only] => existing_column(only.heading(), only.points),
            several => {
                Err(format!("The export has {} assignments \"{name}\". Choose one of them.", several.len()))
            }
        }
    }

    fn worksheet_column(&self, name: &str) -> Result<GradeColumn, String> {
        if !same_text(name, WORKSHEET_GRADE) {
            return Err(only_worksheet_column());
        }
        if !self.has_column("Maximum grade") {
            let cause = if self.has_column("Scale") {
                "uses a scale instead of points"
            } else {
                "has no maximum grade"
            };
            return Err(format!(
                "This assignment {cause}. Set its grade type to Point in Moodle, and export it again."
            ));
        }
        let students = self.students.iter().filter(|student| !student.id.is_empty());
        let mut maxima: Vec<&str> =
            students.map(|student| self.cell(&student.row, "Maximum grade")).collect();
        maxima.dedup_by_key(|text| parse_points(text));
        match maxima[..] {
            [maximum] => existing_column(WORKSHEET_GRADE.to_owned(), maximum),
            _ => Err(format!("The students don't all have the same maximum grade. {EXPORT_AGAIN}")),
        }
    }

    /// Canvas finds an assignment by its ID or its title, and would then replace its grades and its points.
    fn check_new_column(&self, title: &str) -> Result<(), String> {
        let is_taken = self.header.iter().any(|heading| same_text(heading, title))
            || self.assignments().any(|assignment| same_text(assignment.title, title));
        match self.format {
            RosterFormat::MoodleWorksheet => Err(only_worksheet_column()),
            _ if title.trim().is_empty() => Err("A new column needs a title.".to_owned()),
            _ if is_taken => {
                Err(format!("The export already has a column \"{title}\". Choose the column for the grades."))
            }
            RosterFormat::Canvas if split_heading(title).is_some() => {
                Err(format!("Canvas would take the number in \"{title}\" for an ID. Choose another column."))
            }
            RosterFormat::Canvas | RosterFormat::MoodleGradebook => Ok(()),
        }
    }

    pub(crate) fn check_points_row(&self) -> Result<(), String> {
        if self.format == RosterFormat::Canvas && self.points.is_empty() && self.has_assignments() {
            return Err(format!("the row {POINTS_POSSIBLE:?} is missing. {EXPORT_AGAIN}"));
        }
        Ok(())
    }
}

fn only_worksheet_column() -> String {
    format!("Moodle's grading worksheet takes grades only in its column \"{WORKSHEET_GRADE}\".")
}

fn existing_column(heading: String, maximum: &str) -> Result<GradeColumn, String> {
    let advice = "Give the assignment its points, and export the class again.";
    match parse_points(maximum) {
        Some(points) if points > 0.0 => Ok(GradeColumn { choice: ColumnChoice::Existing(heading), points }),
        Some(_) => Err(format!("The column \"{heading}\" has 0 points, so everyone would get 0. {advice}")),
        None if maximum.is_empty() => Err(format!("The column \"{heading}\" has no maximum. {advice}")),
        None => Err(format!(
            "In the column \"{heading}\", the maximum \"{maximum}\" isn't a clear number of points. {EXPORT_AGAIN}"
        )),
    }
}

struct CanvasHeading<'a> {
    title: &'a str,
    id: &'a str,
}

fn split_heading(heading: &str) -> Option<CanvasHeading<'_>> {
    let (title, id) = heading.strip_suffix([')', '）'])?.rsplit_once(['(', '（'])?;
    is_number(id).then_some(CanvasHeading { title: title.trim_end(), id })
}

fn same_text(a: &str, b: &str) -> bool {
    a.to_lowercase().split_whitespace().eq(b.to_lowercase().split_whitespace())
}

/// Reads `10`, `1,000.00` and `1.000,00`, but not `1.000`, which is 1 in some countries and 1000 in others.
pub fn parse_points(text: &str) -> Option<f64> {
    let (whole, fraction) = text.rsplit_once(['.', ',']).unwrap_or((text, "0"));
    let groups: Vec<&str> = whole.split(['.', ',', ' ']).collect();
    let digits = groups.concat();
    let has_thousands = groups[1..].iter().all(|group| group.len() == 3);
    if !has_thousands || !is_number(&digits) || !is_number(fraction) || fraction.len() == 3 {
        return None;
    }
    format!("{digits}.{fraction}").parse().ok().filter(|points: &f64| points.is_finite())
}
