//! How many clicks on "Why?" lead from a failure to an edited line of a project's mistake. It takes the same programs,
//! shrunk runs and environment variables as `stories`.
//!
//! A breadth-first search knows the goal, which a learner doesn't. So the results also say how many choices there were, and
//! how many other lines are as near. The search leaves out "Why didn't it run?", where the learner names a line.

use crate::hunt::is_selected;
use crate::rows::BenchRow;
use crate::stories::{edits_of, programs_of, shrunk_run};
use judge::WhySession;
use netsplit::course::{CourseOption, tasks};
use netsplit::judging::{guarded, in_parallel};
use netsplit::report::format_diagnostics;
use std::collections::BTreeSet;
use std::rc::Rc;
use trace::Diagnostic;
use tracks::{Mistake, Task};
use worker_api::debug::{CodeLine, RepeatedRun};
use worker_api::why::{WhyAnswer, WhyHop, WhyQuestion, WhyTopic};

/// This includes the click on the failure's own button.
const CLICKS_GOAL: usize = 5;
const CLICKS_MAX: usize = 7;
/// A search that ends here counts as a miss.
const QUESTIONS_MAX: usize = 5_000;

enum WhyClick {
    Ask(WhyQuestion),
    /// A row of a trail.
    Select(Rc<WhyAnswer>, usize),
}

#[derive(Clone)]
struct ClickRecord {
    description: String,
    /// The rows on offer afterwards: inputs, conditions, "Why did it run?", and the other lines of the trail.
    choices: usize,
}

struct ClickScore {
    /// This is `None` if the search has found no way.
    way: Option<Vec<ClickRecord>>,
    /// The number of lines that need no more clicks.
    near_lines: usize,
}

struct ClickSearch<'a> {
    run: &'a RepeatedRun,
    session: WhySession,
    question_count: usize,
    visited: BTreeSet<usize>,
    /// The clicks of the next round, each with those before it.
    offered: Vec<(WhyClick, Vec<ClickRecord>)>,
}

impl ClickSearch<'_> {
    fn find(mut self, guilty: &[u32]) -> Result<ClickScore, Vec<Diagnostic>> {
        let mut lines = BTreeSet::new();
        let mut found = None;
        for _ in 0..CLICKS_MAX {
            for (click, mut way) in std::mem::take(&mut self.offered) {
                let Some(place) = self.click(click, &mut way)? else { continue };
                if place.file.is_none() && guilty.contains(&place.line) {
                    found.get_or_insert(way);
                }
                lines.insert(place);
            }
            if found.is_some() {
                break;
            }
        }
        Ok(ClickScore { way: found, near_lines: lines.len() })
    }

    /// Returns the line that the debugger shows after a click.
    fn click(
        &mut self,
        click: WhyClick,
        way: &mut Vec<ClickRecord>,
    ) -> Result<Option<CodeLine>, Vec<Diagnostic>> {
        let (action, answer, index) = match click {
            WhyClick::Select(answer, index) => ("select".to_owned(), answer, index),
            WhyClick::Ask(_) if self.question_count == QUESTIONS_MAX => return Ok(None),
            WhyClick::Ask(question) => {
                self.question_count += 1;
                let answer = Rc::new(self.session.answer(self.run, &question)?);
                (format!("why {}", answer.subject), Rc::clone(&answer), answer.landing)
            }
        };
        let Some(hop) = answer.hops.get(index) else { return Ok(None) };
        way.push(ClickRecord {
            description: format!("{action} -> line {} at {}: {}", hop.place.line, hop.at, hop.code),
            choices: hop.inputs.len() + hop.conditions.len() + answer.messages.len() + answer.hops.len(),
        });
        let mut clicks = Vec::new();
        if index == answer.landing {
            let others = (0..answer.hops.len()).filter(|other| *other != index);
            clicks.extend(others.map(|other| WhyClick::Select(Rc::clone(&answer), other)));
        }
        if self.visited.insert(hop.reading) {
            clicks.extend(questions(&answer, hop).into_iter().map(WhyClick::Ask));
        }
        self.offered.extend(clicks.into_iter().map(|click| (click, way.clone())));
        Ok(Some(hop.place.clone()))
    }
}

/// The page also offers the variables that the line didn't use.
fn questions(answer: &WhyAnswer, hop: &WhyHop) -> Vec<WhyQuestion> {
    let mut questions = vec![hop.question(WhyTopic::Ran)];
    questions
        .extend(hop.conditions.iter().map(|condition| hop.question(WhyTopic::Condition(condition.index))));
    for input in hop.inputs.iter().chain(&answer.messages) {
        questions.push(input.question(Vec::new()));
        questions.extend((0..input.value.entries.len()).map(|index| input.question(input.value.path(index))));
    }
    questions
}

/// Returns `None` if no seeded run fails the check.
fn measure(task: &Task, mistake: &Mistake) -> Result<Option<ClickScore>, String> {
    let programs = programs_of(task, mistake);
    let Some(failing) = shrunk_run(task, mistake, &programs)? else { return Ok(None) };
    let source = &programs.own.source;
    let statements = python::code_statements(source).map_err(|error| format_diagnostics(&[error]))?;
    let mut guilty = edits_of(task, source);
    for statement in statements {
        if guilty.iter().any(|line| statement.lines.contains(line)) {
            guilty.push(*statement.lines.start());
        }
    }
    let report = guarded(|| judge::run_plan(&programs.own, &failing.plan))
        .map_err(|errors| format_diagnostics(&errors))?;
    let checks = report.checks_with_invariant();
    let check = checks.iter().find(|check| check.name == failing.check && check.outcome.is_fail());
    let check = check.ok_or(format!("the kept run of {} no longer fails: empty STORY_RUNS", mistake.slug))?;
    let question = WhyQuestion::of_failure(&check.outcome);
    let score = guarded(|| {
        let search = ClickSearch {
            run: &RepeatedRun::planned(programs.own.clone(), failing.plan.clone()),
            session: WhySession::default(),
            question_count: 0,
            visited: BTreeSet::new(),
            offered: Vec::from_iter(question.map(|question| (WhyClick::Ask(question), Vec::new()))),
        };
        search.find(&guilty)
    });
    score.map(Some).map_err(|errors| format_diagnostics(&errors))
}

fn describe(score: &ClickScore) -> String {
    let Some(way) = &score.way else { return format!("not reached, but {} other lines", score.near_lines) };
    let clicks: String =
        way.iter().map(|click| format!("\n  {} ({} choices)", click.description, click.choices)).collect();
    format!("{} clicks, which reach {} lines{clicks}", way.len(), score.near_lines)
}

fn median(mut numbers: Vec<usize>) -> usize {
    numbers.sort_unstable();
    numbers.get(numbers.len() / 2).copied().unwrap_or(0)
}

pub fn rows() -> Result<Vec<BenchRow>, String> {
    let scan = CourseOption { root: Some("tracks".into()) }.open()?.scan();
    if let Some(error) = scan.errors.first() {
        return Err(error.to_string());
    }
    let projects = tasks(&scan).filter(|task| task.project.is_some() && task.case.is_none());
    rows_of(&projects.collect::<Vec<_>>())
}

/// Prints each way at once, because all of them take long.
pub fn rows_of(projects: &[&Task]) -> Result<Vec<BenchRow>, String> {
    let mistakes = projects.iter().flat_map(|task| task.mistakes.iter().map(move |mistake| (*task, mistake)));
    let named = mistakes.map(|(task, mistake)| (format!("{}/{}", task.id, mistake.slug), task, mistake));
    let selected: Vec<_> = named.filter(|(name, ..)| is_selected(name)).collect();
    let results = in_parallel(&selected, |(name, task, mistake)| {
        let score = measure(task, mistake)?;
        eprintln!("{name}: {}", score.as_ref().map_or("no run fails".to_owned(), describe));
        Ok(score)
    });
    let scores = results.into_iter().filter_map(Result::transpose).collect::<Result<Vec<_>, String>>()?;
    Ok(summary(&scores))
}

fn summary(scores: &[ClickScore]) -> Vec<BenchRow> {
    let row = |name: &str, value: usize, unit: &str| BenchRow {
        name: format!("why, {name}"),
        value: value as f64,
        unit: unit.to_owned(),
        baseline: None,
        budget: None,
        within_budget: None,
    };
    let ways: Vec<_> = scores.iter().filter_map(|score| score.way.as_ref()).collect();
    let short_count = ways.iter().filter(|way| way.len() <= CLICKS_GOAL).count();
    let choices = ways.iter().flat_map(|way| &way[..way.len() - 1]).map(|click| click.choices);
    let near_lines = scores.iter().filter(|score| score.way.is_some()).map(|score| score.near_lines);
    vec![
        row(
            &format!("an edited line within {CLICKS_GOAL} clicks"),
            short_count,
            &format!("of {}", scores.len()),
        ),
        row("median of the ways found", median(ways.iter().map(|way| way.len()).collect()), "clicks"),
        row("median choices per click", median(choices.collect()), "rows"),
        row("median of lines that are as near", median(near_lines.collect()), "lines"),
    ]
}
