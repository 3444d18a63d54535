//! The starter must fail with a message. That of an incident must also pass the first scenario, which is its everyday test.

use super::probe::ProbeRunner;
use super::problem::Problem;
use tracks::ACTIVITY;

impl ProbeRunner<'_> {
    pub fn check_starter(&mut self) {
        let (mut fails, mut explains) = (false, false);
        let is_incident = self.context.task.case.is_some() && !super::cases::is_derived(self.context.task);
        for (index, scenario) in self.context.scenarios.iter().enumerate() {
            match self.run("starter.py", &self.context.task.starter, &scenario.name, 1) {
                Err(errors) => return self.report_load_failure("starter.py", &errors),
                Ok(report) if self.abort_if_stopped("starter.py", &report) => return,
                Ok(report) if is_incident && index == 0 && !report.passed() => {
                    return self.add_problem(Problem::EverydayTestFails);
                }
                Ok(report) => {
                    fails |= !report.passed();
                    explains |= report.checks.iter().any(|check| {
                        check.name != ACTIVITY
                            && check.outcome.failure_reason().is_some_and(|reason| !reason.trim().is_empty())
                    });
                }
            }
        }
        if !fails {
            self.add_problem(Problem::StarterPasses);
        } else if !explains {
            self.add_problem(Problem::StarterUnexplained);
        }
    }
}
