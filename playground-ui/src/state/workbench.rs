//! Which columns and tabs of the task page are in view. The state is the same on all screens, so a prerendered page
//! fits each of them.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Workbench {
    /// The column that came into view last. A phone shows only this one.
    pub current: Column,
    /// The column that a laptop shows beside it.
    pub(super) partner: Column,
    /// Whether the learner has hidden the lesson on a wide screen.
    pub is_lesson_hidden: bool,
    /// Whether every screen shows only the current column.
    pub is_maximized: bool,
    pub reading: Reading,
    /// Whether the verdict has unfolded into all scenarios and checks.
    pub shows_all_results: bool,
    /// Counts the requests to move the focus into the current column.
    pub entries: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Column {
    Lesson,
    Code,
    Run,
}

impl Column {
    /// From left to right.
    pub const ALL: [Self; 3] = [Self::Lesson, Self::Code, Self::Run];

    /// Returns the identifier for HTML attributes.
    pub const fn slug(self) -> &'static str {
        match self {
            Self::Lesson => "lesson",
            Self::Code => "code",
            Self::Run => "run",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Screen {
    Phone,
    Laptop,
    Wide,
}

/// The tabs of the lesson's column.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reading {
    Lesson,
    Hints,
    Reference,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkbenchAction {
    Show(Column),
    /// Shows a column, and moves the focus into it.
    Enter(Column),
    ShowReading(Reading),
    HideLesson,
    Maximize(Column),
    ShowAllResults(bool),
}

impl Default for Workbench {
    fn default() -> Self {
        Self {
            current: Column::Lesson,
            partner: Column::Code,
            is_lesson_hidden: false,
            is_maximized: false,
            reading: Reading::Lesson,
            shows_all_results: false,
            entries: 0,
        }
    }
}

impl Workbench {
    pub fn apply(&mut self, action: WorkbenchAction) {
        match action {
            WorkbenchAction::Show(column) => self.show(column),
            WorkbenchAction::Enter(column) => {
                self.show(column);
                self.entries += 1;
            }
            WorkbenchAction::ShowReading(reading) => {
                self.reading = reading;
                self.show(Column::Lesson);
            }
            WorkbenchAction::HideLesson => {
                self.show_pair(Column::Code, Column::Run);
                self.is_lesson_hidden = true;
            }
            WorkbenchAction::Maximize(column) => {
                self.show(column);
                self.is_maximized = true;
            }
            WorkbenchAction::ShowAllResults(shows_all) => self.shows_all_results = shows_all,
        }
    }

    pub fn shows(self, column: Column, screen: Screen) -> bool {
        match screen {
            Screen::Laptop if !self.is_maximized => column == self.current || column == self.partner,
            Screen::Wide if !self.is_maximized => column != Column::Lesson || !self.is_lesson_hidden,
            _ => column == self.current,
        }
    }

    /// Brings a column into view. On a laptop, the code stays, or else it joins the lesson.
    pub fn show(&mut self, column: Column) {
        let partner = match column {
            _ if column == self.current => self.partner,
            _ if column == self.partner => self.current,
            Column::Code => Column::Lesson,
            Column::Lesson | Column::Run => Column::Code,
        };
        self.show_pair(column, partner);
    }

    pub fn show_pair(&mut self, current: Column, partner: Column) {
        assert_ne!(current, partner, "a laptop shows two columns");
        self.is_maximized &= current == self.current;
        self.is_lesson_hidden &= current != Column::Lesson;
        (self.current, self.partner) = (current, partner);
    }
}
