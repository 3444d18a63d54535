//! The starter must fail with a message, and in the scenario that its lesson describes. That of an incident must
//! pass the first scenario, which is its everyday test.

use super::probe::ProbeRunner;
use super::problem::Problem;
use crate::report::program_errors;
use tracks::ACTIVITY;
use tracks::prose::Advice;

struct FailedScenario<'a> {
    name: &'a str,
    /// The first exception of the run.
    exception: Option<String>,
}

impl ProbeRunner<'_> {
    pub fn check_starter(&mut self) {
        let mut failed = Vec::new();
        let mut explains = false;
        let is_incident = self.context.task.case.is_some() && !super::cases::is_derived(self.context.task);
        for (index, scenario) in self.context.scenarios.iter().enumerate() {
            match self.run("starter.py", &self.context.task.starter, &scenario.name, 1) {
                Err(errors) => return self.report_load_failure("starter.py", &errors),
                Ok(report) if self.abort_if_stopped("starter.py", &report) => return,
                Ok(report) if is_incident && index == 0 && !report.passed() => {
                    return self.add_problem(Problem::EverydayTestFails);
                }
                Ok(report) => {
                    let exception = program_errors(&report).next().map(|error| error.message.clone());
                    failed.extend(
                        (!report.passed()).then_some(FailedScenario { name: &scenario.name, exception }),
                    );
                    explains |= report.checks.iter().any(|check| {
                        check.name != ACTIVITY
                            && check.outcome.failure_reason().is_some_and(|reason| !reason.trim().is_empty())
                    });
                }
            }
        }
        if failed.is_empty() {
            self.add_problem(Problem::StarterPasses);
        } else if !explains {
            self.add_problem(Problem::StarterUnexplained);
        } else {
            self.check_opening(&failed);
        }
    }

    /// Task folders of earlier releases must stay valid, so only a wrong `opens` is a problem.
    fn check_opening(&mut self, failed: &[FailedScenario<'_>]) {
        let task = self.context.task;
        let wanted = task.opens.as_ref().unwrap_or(&self.context.scenarios[0].name);
        let announces = |paragraph: &str| paragraph.contains("**Run**") && paragraph.contains("exception");
        self.result.advice = match failed.iter().find(|scenario| scenario.name == wanted) {
            None if task.opens.is_some() => return self.add_problem(Problem::NotOpened(wanted.clone())),
            _ if task.case.is_some() || task.project.is_some() => None,
            None => Some(Advice::OpensLater(failed[0].name.to_owned())),
            Some(_) if task.lesson.split("\n\n").any(announces) => None,
            Some(scenario) => scenario.exception.clone().map(Advice::OpensAtException),
        };
    }
}
