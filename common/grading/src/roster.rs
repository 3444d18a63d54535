//! A learning platform's own export of a class. It names every student, and the grades go back in its format.
//!
//! The columns are those that Canvas's `gradebook_importer.rb` and Moodle's `importgradeslib.php` require.

use crate::export::{line, without_formula};
use crate::names::{is_number, name_words};
use crate::{Grade, Gradebook, HandIn, StudentRow};
use csv_core::{ReadFieldResult, ReaderBuilder};

const POINTS_POSSIBLE: &str = "Points Possible";
const NAME_COLUMNS: [&str; 7] =
    ["Student", "Full name", "FirstName", "LastName", "First name", "Last name", "Surname"];
const LOGIN_COLUMNS: [&str; 5] = ["SIS User ID", "SIS Login ID", "ID number", "Username", "Email address"];
/// Canvas imports its columns only in this order and spelling.
const CANVAS_COLUMNS: [&str; 7] =
    ["Student", "LastName", "FirstName", "ID", "SIS User ID", "SIS Login ID", "Section"];
const WORKSHEET_COLUMNS: [&str; 3] = ["Identifier", "Maximum grade", "Last modified (grade)"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum RosterFormat {
    Canvas,
    /// The grading worksheet of one assignment.
    MoodleWorksheet,
    MoodleGradebook,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Roster {
    format: RosterFormat,
    header: Vec<String>,
    /// Canvas's row with the maximum of each assignment.
    points: Vec<String>,
    students: Vec<Vec<String>>,
}

impl Roster {
    /// The error is a sentence about the file, without its name.
    pub fn parse(bytes: &[u8]) -> Result<Self, String> {
        let text =
            tracks::read_text_file(bytes).map_err(|error| format!("{}; {}.", error.message, error.fix))?;
        for delimiter in *b",;\t" {
            let mut rows = read_rows(&text, delimiter).into_iter();
            let Some((format, header)) = rows.find_map(|row| Some((format_of(&row)?, row))) else { continue };
            let mut roster = Self { format, header, points: Vec::new(), students: Vec::new() };
            rows.for_each(|row| roster.add_row(row));
            return roster.check_numbers().map(|()| roster);
        }
        Err("this isn't an export of a class. Use the gradebook of Canvas or Moodle, or Moodle's grading worksheet, with English headings.".to_owned())
    }

    fn add_row(&mut self, row: Vec<String>) {
        if row.iter().any(|cell| cell.eq_ignore_ascii_case(POINTS_POSSIBLE)) {
            self.points = row;
        } else if !self.id(&row).is_empty() && row != self.header {
            self.students.push(row);
        }
    }

    /// A number that a spreadsheet has mangled would lose a student, or scale every grade wrongly.
    fn check_numbers(&self) -> Result<(), String> {
        let refuse =
            |problem: String| Err(format!("{problem}. Export the class again, and use that file unchanged."));
        let mut maxima = Vec::new();
        for row in &self.students {
            if self.format != RosterFormat::MoodleGradebook && !is_number(self.id(row)) {
                return refuse(format!("the ID {:?} isn't a whole number", self.id(row)));
            }
            maxima.push(self.cell(row, "Maximum grade"));
        }
        for heading in self.header.iter().filter(|heading| assignment_title(heading).is_some()) {
            if self.format == RosterFormat::Canvas && self.points.is_empty() {
                return refuse(format!("the row {POINTS_POSSIBLE:?} is missing"));
            }
            maxima.push(self.cell(&self.points, heading));
        }
        match maxima.iter().find(|text| !text.is_empty() && parse_points(text).is_none()) {
            Some(text) => refuse(format!("the maximum {text:?} isn't a number of points")),
            None => Ok(()),
        }
    }

    #[must_use]
    pub const fn platform(&self) -> &'static str {
        match self.format {
            RosterFormat::Canvas => "Canvas",
            RosterFormat::MoodleWorksheet | RosterFormat::MoodleGradebook => "Moodle",
        }
    }

    /// A column that the export lacks counts as empty.
    fn cell<'a>(&self, row: &'a [String], heading: &str) -> &'a str {
        let column = self.header.iter().position(|known| known.eq_ignore_ascii_case(heading));
        column.and_then(|column| row.get(column)).map_or("", String::as_str)
    }

    fn name(&self, row: &[String]) -> String {
        let parts =
            NAME_COLUMNS.iter().map(|heading| self.cell(row, heading)).filter(|part| !part.is_empty());
        let name = parts.collect::<Vec<_>>().join(" ");
        if name.is_empty() { row[0].clone() } else { name }
    }

    fn id<'a>(&self, row: &'a [String]) -> &'a str {
        match self.format {
            RosterFormat::Canvas => self.cell(row, "ID").trim_end_matches(".0"),
            RosterFormat::MoodleWorksheet => self.cell(row, "Identifier").trim_start_matches("Participant "),
            RosterFormat::MoodleGradebook => self.cell(row, "Email address"),
        }
    }

    /// Returns the only student who fits. Moodle's gradebook lacks the numbers that are in the names of its files.
    fn find(&self, hand_in: &HandIn) -> Option<usize> {
        let words = name_words(&hand_in.student);
        let fits = |row: &[String]| {
            if is_number(&hand_in.id) && self.format != RosterFormat::MoodleGradebook {
                return self.id(row) == hand_in.id;
            }
            let mut logins = LOGIN_COLUMNS.iter().map(|heading| self.cell(row, heading));
            logins.any(|login| login.eq_ignore_ascii_case(&hand_in.student))
                || name_words(&self.name(row)) == words
        };
        let found: Vec<usize> =
            (0..self.students.len()).filter(|&index| fits(&self.students[index])).collect();
        (found.len() == 1).then(|| found[0])
    }

    /// Gives each hand-in the name and ID of its student, and adds the students without one. Returns each with its
    /// position in the export.
    pub(crate) fn join(&self, hand_ins: Vec<HandIn>) -> Vec<(HandIn, Option<usize>)> {
        let positions: Vec<Option<usize>> = hand_ins.iter().map(|hand_in| self.find(hand_in)).collect();
        let empty = |position: usize| {
            HandIn::of(&self.name(&self.students[position]), self.id(&self.students[position]))
        };
        let mut joined = Vec::new();
        for (mut hand_in, position) in hand_ins.into_iter().zip(&positions) {
            let position =
                position.filter(|_| positions.iter().filter(|other| *other == position).count() == 1);
            match position.map(empty) {
                Some(known) => (hand_in.student, hand_in.id) = (known.student, known.id),
                None => hand_in.notes.push(format!(
                    "This hand-in can't be matched with exactly one student in {}. Enter its grade by hand.",
                    self.platform()
                )),
            }
            joined.push((hand_in, position));
        }
        for position in (0..self.students.len()).filter(|position| !positions.contains(&Some(*position))) {
            let notes = vec!["No hand-in was found for this student.".to_owned()];
            joined.push((HandIn { notes, ..empty(position) }, None));
        }
        joined
    }

    /// Writes the file to import. It leaves out the students without a finished grade, so theirs stay as they are.
    #[must_use]
    pub fn to_csv(&self, book: &Gradebook, title: &str) -> String {
        let headings = self.kept_headings();
        let write = |row: &[String], grade: &str| {
            let cell = |heading: &&str| if *heading == "ID" { self.id(row) } else { self.cell(row, heading) };
            line(headings.iter().map(cell).chain([grade]), without_formula)
        };
        let column = self.grade_column(if title.is_empty() { "Netsplit" } else { title });
        let tasks = book.tasks.len() as f64;
        let maximum = |row: &[String]| {
            let texts = [self.cell(row, "Maximum grade"), self.cell(&self.points, column)];
            texts.into_iter().find_map(parse_points).unwrap_or(tasks)
        };
        let mut csv = line(headings.iter().copied().chain([column]), without_formula);
        if self.format == RosterFormat::Canvas {
            let gap = headings.iter().skip(1).map(|_| "");
            let points = maximum(&[]).to_string();
            csv += &line([POINTS_POSSIBLE].into_iter().chain(gap).chain([points.as_str()]), without_formula);
        }
        let is_finished = |row: &&StudentRow| !row.grades.contains(&Grade::Waiting);
        for row in book.rows.iter().filter(is_finished) {
            let Some(student) = row.roster_position.map(|position| &self.students[position]) else {
                continue;
            };
            let hundredths = (100.0 * maximum(student) * row.passed() as f64 / tasks).round();
            csv += &write(student, &(hundredths / 100.0).to_string());
        }
        csv
    }

    /// Returns the columns by which the platform recognises its students.
    fn kept_headings(&self) -> Vec<&str> {
        if self.format == RosterFormat::Canvas {
            return CANVAS_COLUMNS
                .into_iter()
                .filter(|heading| !self.cell(&self.header, heading).is_empty())
                .collect();
        }
        let kept = [&NAME_COLUMNS[..], &LOGIN_COLUMNS, &WORKSHEET_COLUMNS].concat();
        let is_kept = |heading: &&str| kept.iter().any(|known| known.eq_ignore_ascii_case(heading));
        self.header.iter().map(String::as_str).filter(is_kept).collect()
    }

    fn grade_column<'a>(&'a self, title: &'a str) -> &'a str {
        let is_assignment = |heading: &&String| {
            assignment_title(heading).is_some_and(|name| name.eq_ignore_ascii_case(title))
        };
        match self.format {
            RosterFormat::Canvas => self.header.iter().find(is_assignment).map_or(title, String::as_str),
            RosterFormat::MoodleWorksheet => "Grade",
            RosterFormat::MoodleGradebook => title,
        }
    }
}

/// Canvas heads the column of an existing assignment with `TITLE (ID)`.
fn assignment_title(heading: &str) -> Option<&str> {
    let (title, id) = heading.strip_suffix(')')?.rsplit_once(" (")?;
    is_number(id).then_some(title)
}

/// Reads `1,000.00` and `1.000,00`. Both platforms write at most two decimals.
fn parse_points(text: &str) -> Option<f64> {
    let decimal = text.rsplit_once(['.', ',']).filter(|(_, fraction)| fraction.len() != 3);
    let (whole, fraction) = decimal.unwrap_or((text, ""));
    format!("{}.{fraction}", whole.replace(['.', ',', ' '], "")).parse().ok()
}

fn read_rows(text: &str, delimiter: u8) -> Vec<Vec<String>> {
    let mut reader = ReaderBuilder::new().delimiter(delimiter).build();
    let (mut rows, mut row) = (Vec::new(), Vec::new());
    let (mut input, mut field, mut length) = (text.as_bytes(), vec![0; text.len() + 1], 0);
    loop {
        let (result, read, written) = reader.read_field(input, &mut field[length..]);
        input = &input[read..];
        length += written;
        match result {
            ReadFieldResult::Field { record_end } => {
                let cell = String::from_utf8_lossy(&field[..length]);
                row.push(cell.trim().replace(char::is_whitespace, " "));
                length = 0;
                rows.extend(record_end.then(|| std::mem::take(&mut row)));
            }
            ReadFieldResult::InputEmpty => {}
            ReadFieldResult::OutputFull => unreachable!("no field is longer than the text"),
            ReadFieldResult::End => return rows,
        }
    }
}

fn format_of(header: &[String]) -> Option<RosterFormat> {
    let formats = [
        (RosterFormat::Canvas, &["ID", "Section"][..]),
        (RosterFormat::MoodleWorksheet, &WORKSHEET_COLUMNS),
        (RosterFormat::MoodleGradebook, &["First name", "Email address"]),
    ];
    let has = |heading: &&str| header.iter().any(|known| known.eq_ignore_ascii_case(heading));
    formats.into_iter().find(|(_, headings)| headings.iter().all(has)).map(|(format, _)| format)
}
