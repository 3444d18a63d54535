//! Writes the rows that the page draws beside a failure as lines of text.

use crate::drawn_run::JudgedRun;
use crate::judging::guarded;
use crate::report::format_diagnostics;
use trace::{Time, Trace};
use worker_api::Submission;
use worker_api::debug::{DebugAnswer, DebugQuery, DebugRequest, EvidenceRow, EvidenceRowKind, RepeatedRun};
use worker_api::failure::{RunPlan, TaskProgram};

/// Each line begins with a line break. The text is empty unless a check has failed in a run of the learner's nodes.
pub fn lines(JudgedRun { task, source, report }: &JudgedRun<'_>) -> Result<String, String> {
    let has_evidence = task.submission == Submission::Node && report.fatal_error().is_none();
    let Some((check, moment)) = report.first_failure().zip(report.failure_moment()).filter(|_| has_evidence)
    else {
        return Ok(String::new());
    };
    let program = TaskProgram { spec: task.spec(), source: (*source).to_owned() };
    let request = DebugRequest {
        run: RepeatedRun::planned(program, RunPlan::whole(&report.scenario, report.seed)),
        events: u64::from(moment.0) + 1,
        query: DebugQuery::Evidence {
            check: check.name,
            failure: check.outcome,
            solution: task.solution.clone(),
        },
    };
    let answer = guarded(|| judge::debug(&request)).map_err(|errors| format_diagnostics(&errors))?;
    let DebugAnswer::Evidence(evidence) = answer else { unreachable!("the answer fits its query") };
    Ok(evidence.rows.iter().map(|row| line(&report.trace, row)).collect())
}

fn line(trace: &Trace, row: &EvidenceRow) -> String {
    let EvidenceRow { label, old, value, .. } = row;
    let text = match row.kind {
        EvidenceRowKind::Received => format!("from {label}: {value}"),
        EvidenceRowKind::Sent => format!("to {label}: {value}"),
        EvidenceRowKind::Lost => format!("to {label}, lost: {value}"),
        EvidenceRowKind::Read => format!("{label} is {value}"),
        EvidenceRowKind::Change if value.is_empty() => format!("{label} loses {old}"),
        EvidenceRowKind::Change if old.is_empty() => format!("{label} becomes {value}"),
        EvidenceRowKind::Change => format!("{label} changes from {old} to {value}"),
        EvidenceRowKind::Call | EvidenceRowKind::Statement | EvidenceRowKind::Event => {
            format!("{label}  {value}")
        }
    };
    let at = trace.time_of(row.event).unwrap_or(Time::ZERO).as_ms();
    let mark = if row.is_wrong {
        '✗'
    } else if row.stands_out {
        '›'
    } else {
        ' '
    };
    format!("\n{mark} {at:>6} ms  {}  {}", trace.process_name(row.process), text.trim())
}
