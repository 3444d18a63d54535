//! Which panes and tabs of the task page are in view.

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Workbench {
    pub panel: Panel,
    /// Unless this is set, a laptop and a wide screen show the lesson whatever the panel is.
    pub is_lesson_hidden: bool,
    pub reading: Reading,
    pub results_tab: ResultsTab,
    pub maximized: Option<Pane>,
}

/// A phone shows one panel at a time. On a laptop, the lesson covers the run while it is the panel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Panel {
    #[default]
    Lesson,
    Code,
    Results,
}

impl Panel {
    /// The tabs show the panels in this order.
    pub const ALL: [Self; 3] = [Self::Lesson, Self::Code, Self::Results];

    /// Returns the identifier for HTML attributes.
    pub const fn slug(self) -> &'static str {
        match self {
            Self::Lesson => "lesson",
            Self::Code => "code",
            Self::Results => "results",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Pane {
    Lesson,
    Code,
    Results,
    Run,
}

impl Pane {
    /// Returns the identifier for HTML attributes.
    pub const fn slug(self) -> &'static str {
        match self {
            Self::Lesson => "lesson",
            Self::Code => "code",
            Self::Results => "results",
            Self::Run => "run",
        }
    }
}

/// The tabs of the lesson's pane.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Reading {
    #[default]
    Lesson,
    Reference,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ResultsTab {
    #[default]
    Results,
    Output,
    Hints,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkbenchAction {
    ShowPanel(Panel),
    ShowReading(Reading),
    /// The flag says whether to hide it altogether. Otherwise a laptop docks it.
    CloseLesson(bool),
    ShowResults(ResultsTab),
    ToggleMaximized(Pane),
}

impl Workbench {
    pub fn apply(&mut self, action: WorkbenchAction) {
        match action {
            WorkbenchAction::ShowPanel(panel) => self.panel = panel,
            WorkbenchAction::ShowReading(reading) => {
                self.reading = reading;
                self.reveal(Pane::Lesson);
            }
            WorkbenchAction::CloseLesson(hides) => {
                (self.panel, self.maximized) = (Panel::Code, None);
                self.is_lesson_hidden |= hides;
            }
            WorkbenchAction::ShowResults(tab) => {
                self.results_tab = tab;
                self.reveal(Pane::Results);
            }
            WorkbenchAction::ToggleMaximized(pane) => {
                self.maximized = (self.maximized != Some(pane)).then_some(pane);
            }
        }
    }

    /// A docked lesson is small, and shares the room under the editor with the results.
    pub fn docks_lesson(self, is_wide: bool) -> bool {
        !self.is_lesson_hidden && self.maximized.is_none() && !self.shows_lesson(is_wide)
    }

    pub fn shows_run(self, is_wide: bool) -> bool {
        self.maximized.map_or(is_wide || self.panel != Panel::Lesson, |pane| pane == Pane::Run)
    }

    /// Returns whether the lesson is in view at its full height.
    pub fn shows_lesson(self, is_wide: bool) -> bool {
        match self.maximized {
            Some(pane) => pane == Pane::Lesson,
            None if is_wide => !self.is_lesson_hidden,
            None => self.panel == Panel::Lesson,
        }
    }

    /// Brings a pane into view, on a screen of any size.
    pub fn reveal(&mut self, pane: Pane) {
        self.maximized.take_if(|maximized| *maximized != pane);
        match (pane, self.panel) {
            (Pane::Lesson, _) => (self.panel, self.is_lesson_hidden) = (Panel::Lesson, false),
            // The lesson can only be open here on a screen that shows these panes beside it.
            (Pane::Code | Pane::Results, Panel::Lesson) => {}
            (Pane::Code, _) => self.panel = Panel::Code,
            (Pane::Results | Pane::Run, _) => self.panel = Panel::Results,
        }
    }

    /// Makes room for the outcome of a run. A learner who watches the output keeps that tab.
    pub fn start_run(&mut self) {
        self.panel = Panel::Results;
        self.maximized.take_if(|pane| *pane == Pane::Lesson);
        if self.results_tab == ResultsTab::Hints {
            self.results_tab = ResultsTab::Results;
        }
    }
}
