//! A reference-counted report that is compared by pointer. A trace can have tens of thousands of events,
//! which is too many to compare on every render.

use protocol::Response;
use std::ops::Deref;
use std::rc::Rc;
use trace::{Event, ScenarioReport};

#[derive(Debug, Clone)]
pub struct SharedReport(Rc<ScenarioReport>);

impl From<ScenarioReport> for SharedReport {
    fn from(report: ScenarioReport) -> Self {
        Self(Rc::new(report))
    }
}

impl PartialEq for SharedReport {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Deref for SharedReport {
    type Target = ScenarioReport;

    fn deref(&self) -> &ScenarioReport {
        &self.0
    }
}

/// Collects the events that arrive ahead of their report in `early`, and moves them into that report.
pub fn join_report_parts(early: &mut Vec<Event>, response: &mut Response) {
    match response {
        Response::Events(events) => early.append(events),
        Response::Report(report) => {
            early.append(&mut report.trace.events);
            report.trace.events = std::mem::take(early);
        }
        _ => {}
    }
}
