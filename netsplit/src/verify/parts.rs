//! Proves the parts of a guided task: right programs meet every goal, each trap fails its own, and each attempt gets exactly one
//! part further. The lint checks the texts, and the paused pictures are figures.

use super::VerifyOptions;
use super::probe::ProbeRunner;
use super::problem::{CheckProblem, Problem};
use super::signatures::SEEDS_PER_RUN;
use crate::{files, judging, report};
use trace::{EventKind, ScenarioReport, Time};
use tracks::prose::{Advice, WATCHED_MESSAGES_ADVISED};
use tracks::{ACTIVITY, ATTEMPTS_FOLDER, FileTree, LessonPart, PartAttempt, PartTrap, ProgramName, Task};
use worker_api::failure::TaskProgram;
use worker_api::{FIRST_SEED, SOLUTION_FILE};

/// A repository may keep programs that must pass here, relative to its course.
const RIGHT_PROGRAMS: &str = "../tests/data/right_programs";

#[derive(Debug)]
pub struct RightProgram {
    path: String,
    source: String,
}

pub(super) fn right_programs(task: &Task, options: &VerifyOptions) -> Result<Vec<RightProgram>, String> {
    let folder = options.course.own_folder()?.map(|root| root.join(RIGHT_PROGRAMS).join(&task.id));
    let Some(folder) = folder.filter(|folder| task.has_parts() && folder.is_dir()) else {
        return Ok(Vec::new());
    };
    let read = |name: String| {
        let source = files::read(&folder.join(&name))?;
        Ok(RightProgram { path: format!("right_programs/{}/{name}", task.id), source })
    };
    FileTree::Folder(folder.clone()).paths()?.into_iter().map(read).collect()
}

/// A problem that makes the remaining tests of the parts meaningless has been reported.
struct GaveUp;

#[derive(Clone, Copy)]
struct NumberedPart<'a> {
    number: usize,
    part: &'a LessonPart,
}

impl ProbeRunner<'_> {
    pub fn check_parts(&mut self) {
        let Some(lesson) = self.context.task.guided_lesson() else { return };
        let parts =
            Vec::from_iter((1..).zip(&lesson.parts).map(|(number, part)| NumberedPart { number, part }));
        self.report_missing_attempts(&parts);
        let (Ok(()) | Err(GaveUp)) = self.prove(&parts);
    }

    /// Only an attempt proves that the next part has something to teach. So the last part needs none.
    fn report_missing_attempts(&mut self, parts: &[NumberedPart<'_>]) {
        let attempts = &self.context.task.attempts;
        for &numbered in parts.iter().filter(|numbered| numbered.number < parts.len()) {
            if attempts.iter().all(|attempt| attempt.part != numbered.number) {
                let file = format!("{ATTEMPTS_FOLDER}/{}.py", numbered.number);
                let fix = "Write the whole program that a learner is likely to have when this part is done";
                self.add_part_problem(numbered, format!("{file} is missing. {fix}"));
            }
        }
    }

    fn prove(&mut self, parts: &[NumberedPart<'_>]) -> Result<(), GaveUp> {
        let task = self.context.task;
        let spec = task.with_part_scenarios(task.spec());
        let scenarios = judging::list(&spec).map_err(|errors| {
            self.report_load_failure("scenarios.py", &errors);
            GaveUp
        })?;
        for scenario in scenarios.iter().filter(|scenario| task.is_part_scenario(&scenario.name)) {
            for check in
                scenario.checks.iter().filter(|check| *check != ACTIVITY && !spec.checks.contains(check))
            {
                self.add_problem(Problem::Check(
                    check.clone(),
                    CheckProblem::Undescribed(scenario.name.clone()),
                ));
            }
        }
        let mut goals = parts.iter().flat_map(|numbered| &numbered.part.goal);
        if !goals.all(|name| scenarios.iter().any(|scenario| scenario.name == *name)) {
            // The lint names the scenario.
            return Err(GaveUp);
        }
        for (index, &part) in parts.iter().enumerate() {
            self.check_right_programs(part)?;
            if let Some(trap) = &part.part.trap {
                self.check_trap(part, trap, &parts[..index])?;
            }
        }
        if self.own_failure("starter.py", &task.starter, parts[0])?.is_none() {
            self.add_part_problem(
                parts[0],
                "the starter already meets the goal. Choose a scenario that it fails".into(),
            );
        }
        task.attempts.iter().try_for_each(|attempt| self.check_attempt(attempt, parts))
    }

    fn check_right_programs(&mut self, numbered: NumberedPart<'_>) -> Result<(), GaveUp> {
        let context = self.context;
        let task = context.task;
        let solution = TaskProgram { spec: task.spec_for_part(numbered.part), source: task.solution.clone() };
        // Other probes run the solution in the scenarios of Run.
        let is_new = |name: &&String| context.scenarios.iter().all(|scenario| scenario.name != **name);
        for scenario in numbered.part.goal.iter().filter(is_new) {
            for seed in 1..=context.seeds {
                let report = self.run_in_part(SOLUTION_FILE, &solution, scenario, seed)?;
                self.check_solution_report(SOLUTION_FILE, &report);
            }
        }
        for RightProgram { path, source } in &context.right_programs {
            if let Some(failure) = self.own_failure(path, source, numbered)? {
                self.add_part_problem(numbered, format!("the goal refuses {path} {failure}"));
            }
        }
        Ok(())
    }

    fn check_trap(
        &mut self,
        numbered: NumberedPart<'_>,
        trap: &PartTrap,
        earlier: &[NumberedPart<'_>],
    ) -> Result<(), GaveUp> {
        let task = self.context.task;
        // The lint reports a trap without a program or a scenario.
        let program = task.trap_program(numbered.part).filter(|_| !trap.scenario.is_empty()).ok_or(GaveUp)?;
        let file = task.mistake(&trap.program).map_or_else(|| "starter.py".to_owned(), tracks::Mistake::file);
        let report = self.run_in_part(&file, &program, &trap.scenario, trap.seed)?;
        let PartTrap { scenario, pause_ms, .. } = trap;
        if report.passed() {
            let fix = "Begin the goal with a scenario that it fails on seed 1";
            self.add_part_problem(numbered, format!("the trap {file} passes {scenario}. {fix}"));
        } else if report.trace.events.last().is_none_or(|event| event.at <= Time::from_ms(*pause_ms)) {
            let fix = "Pause before the answer shows";
            self.add_part_problem(numbered, format!("the trap's run is over by {pause_ms} ms. {fix}"));
        }
        self.advise_on_size(numbered, &report);
        for &before in earlier.iter().filter(|_| trap.program != ProgramName::Starter) {
            let program =
                task.program_in_part(&trap.program, before.part).expect("the trap's mistake exists");
            if let Some(failure) = self.goal_failure(&file, &program, before)? {
                let number = before.number;
                self.add_part_problem(
                    numbered,
                    format!("the trap {file} must pass all earlier parts, but fails part {number} {failure}"),
                );
            }
        }
        Ok(())
    }

    fn advise_on_size(&mut self, numbered: NumberedPart<'_>, report: &ScenarioReport) {
        let messages =
            report.trace.events.iter().filter(|event| matches!(event.kind, EventKind::Send { .. })).count();
        if messages > WATCHED_MESSAGES_ADVISED {
            self.result.advice.get_or_insert(Advice::BusyPart { number: numbered.number, messages });
        }
    }

    fn check_attempt(&mut self, attempt: &PartAttempt, parts: &[NumberedPart<'_>]) -> Result<(), GaveUp> {
        let file = format!("{ATTEMPTS_FOLDER}/{}.py", attempt.part);
        for &numbered in parts.iter().take(attempt.part + 1) {
            match (self.own_failure(&file, &attempt.program, numbered)?, numbered.number <= attempt.part) {
                (Some(failure), true) => {
                    self.add_part_problem(
                        numbered,
                        format!("{file} must meet the goal, but fails {failure}"),
                    );
                }
                (None, false) => {
                    let fix = "So the part teaches its author nothing: choose a goal that it fails";
                    self.add_part_problem(numbered, format!("{file} already meets the goal. {fix}"));
                }
                (None, true) | (Some(_), false) => {}
            }
        }
        Ok(())
    }

    /// Tests a whole program as the page tests the learner's.
    fn own_failure(
        &mut self,
        file: &str,
        source: &str,
        numbered: NumberedPart<'_>,
    ) -> Result<Option<String>, GaveUp> {
        let program =
            TaskProgram { spec: self.context.task.spec_for_part(numbered.part), source: source.to_owned() };
        self.goal_failure(file, &program, numbered)
    }

    /// Returns where and why the program first fails the goal, as the end of a sentence.
    fn goal_failure(
        &mut self,
        file: &str,
        program: &TaskProgram,
        numbered: NumberedPart<'_>,
    ) -> Result<Option<String>, GaveUp> {
        for scenario in
            numbered.part.goal_scenarios(self.context.scenarios.iter().map(|scenario| &scenario.name))
        {
            for seed in FIRST_SEED..=SEEDS_PER_RUN {
                let report = self.run_in_part(file, program, &scenario, seed)?;
                if !report.passed() {
                    return Ok(Some(format!(
                        "in {scenario} with seed {seed}: {}",
                        report::failure_reason(&report)
                    )));
                }
            }
        }
        Ok(None)
    }

    fn run_in_part(
        &mut self,
        file: &str,
        program: &TaskProgram,
        scenario: &str,
        seed: u64,
    ) -> Result<ScenarioReport, GaveUp> {
        let report =
            self.run_with_spec(&program.spec, file, &program.source, scenario, seed).map_err(|errors| {
                self.report_load_failure(file, &errors);
                GaveUp
            })?;
        if self.report_if_stopped(file, &report, false) { Err(GaveUp) } else { Ok(report) }
    }

    fn add_part_problem(&mut self, numbered: NumberedPart<'_>, problem: String) {
        self.add_problem(Problem::Part(numbered.number, problem));
    }
}
