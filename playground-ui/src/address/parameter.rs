//! Every parameter that the app reads, and what it is about. That role decides which links keep a parameter.
//! `www/browser/host-style.js` reads the colours and the font of an embed, which no link keeps.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ParameterRole {
    /// It says what plays.
    Content,
    /// It says how far that has come.
    Place,
    /// It belongs to the page around the content, such as a road or a lecture.
    Page,
    /// It holds only in this frame or tab.
    Host,
}

macro_rules! parameters {
    ($($role:ident { $($variant:ident = $name:literal),+ $(,)? })+) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Parameter {
            $($($variant,)+)+
        }

        const PARAMETERS: &[(Parameter, &str, ParameterRole)] =
            &[$($((Parameter::$variant, $name, ParameterRole::$role),)+)+];
    };
}

parameters! {
    Content {
        File = "file",
        Start = "start",
        Project = "project",
        Incident = "incident",
        Cluster = "cluster",
        Ending = "ending",
        System = "system",
        Program = "program",
        Beside = "beside",
        Scenario = "scenario",
        Stage = "stage",
        Seed = "seed",
        Failure = "failure",
    }
    Place {
        Step = "step",
        Result = "result",
        Moves = "moves",
        Design = "design",
        Session = "session",
        Speed = "speed",
    }
    Page {
        Road = "road",
        From = "from",
        Items = "items",
        Name = "name",
        Slides = "slides",
        Slide = "slide",
        Assignment = "assignment",
        At = "at",
        Term = "term",
        Query = "q",
        Minutes = "minutes",
        Level = "level",
        Rows = "rows",
    }
    Host {
        View = "view",
        Controls = "controls",
        Steps = "steps",
        Show = "show",
        Theme = "theme",
        Accent = "accent",
        Storage = "storage",
        Draft = "draft",
    }
}

impl Parameter {
    pub fn named(name: &str) -> Option<Self> {
        PARAMETERS.iter().find(|(_, known, _)| *known == name).map(|(parameter, ..)| *parameter)
    }

    pub const fn name(self) -> &'static str {
        PARAMETERS[self as usize].1
    }

    pub const fn role(self) -> ParameterRole {
        PARAMETERS[self as usize].2
    }
}
