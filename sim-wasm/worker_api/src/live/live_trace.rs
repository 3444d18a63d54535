//! The trace of a live session. Copying a long one would block the page, so a session shares that of its judged run
//! until the viewer changes the run.

use std::ops::Deref;
use std::rc::Rc;
use trace::{ScenarioReport, Trace};

#[derive(Debug, Clone)]
pub enum LiveTrace {
    Judged(Rc<ScenarioReport>),
    Own(Trace),
}

impl LiveTrace {
    pub(super) fn make_mut(&mut self) -> &mut Trace {
        match self {
            Self::Own(trace) => trace,
            Self::Judged(report) => {
                *self = Self::Own(report.trace.clone());
                self.make_mut()
            }
        }
    }
}

impl Deref for LiveTrace {
    type Target = Trace;

    fn deref(&self) -> &Trace {
        match self {
            Self::Judged(report) => &report.trace,
            Self::Own(trace) => trace,
        }
    }
}

impl From<Trace> for LiveTrace {
    fn from(trace: Trace) -> Self {
        Self::Own(trace)
    }
}

impl PartialEq for LiveTrace {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}
