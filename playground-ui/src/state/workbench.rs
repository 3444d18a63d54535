//! Which parts and tabs of the task page are in view. The state is the same on all screens, so a prerendered page
//! fits each of them.
//!
//! Architecture Invariant: only the learner's own press changes this state. No result of a worker does.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Workbench {
    /// The part in which the learner has worked last. A phone shows only this one.
    pub current: Column,
    /// The run or the code, if it has the whole height. The other one then shows only its head.
    pub larger: Option<Column>,
    pub reading: Reading,
    /// The tab at which the reading opens, and to which it returns when a story closes.
    pub first_reading: Reading,
    /// Counts the requests to move the focus into the current part.
    pub entries: u32,
}

/// The three parts of the page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Column {
    Lesson,
    Code,
    Run,
}

impl Column {
    /// In the order of a phone's tabs.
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
    /// Any screen with room for all three parts.
    Laptop,
}

/// The tabs of the left column, which has everything that is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reading {
    Lesson,
    Hints,
    Reference,
    Results,
    Output,
    Story,
    Debugger,
}

impl Reading {
    pub const ALL: [Self; 7] = [
        Self::Lesson,
        Self::Hints,
        Self::Reference,
        Self::Results,
        Self::Output,
        Self::Story,
        Self::Debugger,
    ];
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkbenchAction {
    /// Chooses a phone's tab, which changes nothing on a larger screen.
    TurnTo(Column),
    Show(Column),
    /// Shows a part, and moves the focus into it.
    Enter(Column),
    ShowReading(Reading),
    /// Shows a tab of the left column, and moves the focus into it.
    EnterReading(Reading),
    SetLarger(Option<Column>),
}

impl Default for Workbench {
    fn default() -> Self {
        Self {
            current: Column::Lesson,
            larger: None,
            reading: Reading::Lesson,
            first_reading: Reading::Lesson,
            entries: 0,
        }
    }
}

impl Workbench {
    /// A bare embed leaves the teaching to the article around it.
    pub fn without_lesson() -> Self {
        Self {
            current: Column::Code,
            reading: Reading::Results,
            first_reading: Reading::Results,
            ..Self::default()
        }
    }

    pub fn apply(&mut self, action: WorkbenchAction) {
        match action {
            WorkbenchAction::TurnTo(column) => self.current = column,
            WorkbenchAction::Show(column) => self.show(column),
            WorkbenchAction::Enter(column) => {
                self.show(column);
                self.entries += 1;
            }
            WorkbenchAction::ShowReading(reading) => self.show_reading(reading),
            WorkbenchAction::EnterReading(reading) => {
                self.show_reading(reading);
                self.entries += 1;
            }
            WorkbenchAction::SetLarger(larger) => {
                assert_ne!(larger, Some(Column::Lesson), "the lesson always has the whole height");
                self.larger = larger;
                self.current = larger.unwrap_or(self.current);
            }
        }
    }

    pub fn shows(self, column: Column, screen: Screen) -> bool {
        match screen {
            Screen::Laptop => column == Column::Lesson || self.larger.is_none_or(|larger| larger == column),
            // A step of a story plays in the picture, so even a phone needs both.
            Screen::Phone if self.is_reading(Reading::Story) => column != Column::Code,
            Screen::Phone => column == self.current,
        }
    }

    pub fn is_reading(self, reading: Reading) -> bool {
        self.current == Column::Lesson && self.reading == reading
    }

    pub fn is_in_code(self) -> bool {
        self.current == Column::Code && self.shows(Column::Code, Screen::Laptop)
    }

    pub fn show_reading(&mut self, reading: Reading) {
        self.reading = reading;
        self.show(Column::Lesson);
    }

    pub fn show(&mut self, column: Column) {
        self.current = column;
        self.make_room_for(column);
    }

    /// Brings a part into view on a laptop, and leaves a phone's tab alone.
    pub fn make_room_for(&mut self, column: Column) {
        self.larger = self.larger.filter(|larger| column == Column::Lesson || *larger == column);
    }
}
