//! Shows a gradebook: the table, the checks that most students fail, and the runs of one cell.

use crate::components::{CodeBlock, Dialog, Icon, IconKind, protect_code, render_code_spans};
use crate::strings::classroom::grade as texts;
use grading::{CommonFailure, Grade, GradeCell, GradeFailure, Gradebook, GradedTask, StudentRow};
use links::FailureLink;
use worker_api::NodePrograms;
use yew::prelude::*;

/// Highlighting a longer program would block the page.
const SHOWN_CHARS_MAX: usize = 100_000;

pub fn table(book: &Gradebook, on_open: &Callback<Option<GradeCell>>) -> Html {
    let head = |(column, graded): (usize, &GradedTask)| {
        let passed = book.rows.iter().filter(|row| row.grades[column].has_passed()).count();
        html! { <th scope="col" title={graded.id.clone()}>{ &graded.title }<small>{ texts::share(passed, book.rows.len()) }</small></th> }
    };
    let row = |(index, row): (usize, &StudentRow)| {
        let cells = row.grades.iter().enumerate().map(|(column, grade)| {
            cell(grade, on_open.reform(move |_| Some(GradeCell { row: index, column })))
        });
        html! {
            <tr>
                <th scope="row">
                    <bdi>{ row.hand_in.label() }</bdi>
                    { for row.hand_in.file_lines().into_iter().map(|line| html! { <small>{ line }</small> }) }
                    { for book.notes(row).into_iter().map(|note| html! { <small><b>{ note }</b></small> }) }
                </th>
                { for cells }<td class="numeric">{ texts::share(row.passed(), book.tasks.len()) }</td>
            </tr>
        }
    };
    html! {
        <div class="grade-table" tabindex="0" role="group" aria-label={texts::TABLE}>
            <table>
                <thead><tr>
                    <th scope="col">{ texts::STUDENT }</th>{ for book.tasks.iter().enumerate().map(head) }<th scope="col">{ texts::PASSED }</th>
                </tr></thead>
                <tbody>{ for book.rows.iter().enumerate().map(row) }</tbody>
            </table>
        </div>
    }
}

fn cell(grade: &Grade, onclick: Callback<MouseEvent>) -> Html {
    let icon = if grade.has_passed() {
        IconKind::Pass
    } else if grade.lacks_verdict() {
        IconKind::Unknown
    } else {
        IconKind::Fail
    };
    html! {
        <td data-grade={grade.word()}>
            if matches!(grade, Grade::Judged(_)) {
                <button type="button" class="button is-quiet is-small" {onclick}><Icon {icon} />{ grade.word() }</button>
            } else {
                { grade.word() }
            }
        </td>
    }
}

pub fn common_failures(book: &Gradebook) -> Html {
    let failures = book.common_failures();
    let item = |CommonFailure { task, check, description, count }: &CommonFailure<'_>| {
        html! {
            <li>
                <b class="numeric">{ texts::share(*count, book.rows.len()) }</b>
                <span>{ &task.title }{ ", " }<code>{ *check }</code>{ ": " }{ render_code_spans(description) }</span>
            </li>
        }
    };
    html! {
        <div class="card common-failures" hidden={failures.is_empty()} data-test="common-failures">
            <h3>{ texts::COMMON }</h3><ol>{ for failures.iter().map(item) }</ol>
        </div>
    }
}

pub fn details(book: &Gradebook, open: Option<GradeCell>, on_open: &Callback<Option<GradeCell>>) -> Html {
    let shown = open.and_then(|GradeCell { row: index, column }| {
        let row = book.rows.get(index)?;
        let graded = book.tasks.get(column)?;
        let program = book.program(GradeCell { row: index, column });
        let content = html! {
            <>
                { for row.grades[column].failures().iter().map(|run| failure(run, &graded.task.id, program)) }
                <p class="quiet">{ texts::origin(&row.hand_in.files) }</p>
                <CodeBlock text={crate::describe::cluster::shorten(program, SHOWN_CHARS_MAX)} python=true />
            </>
        };
        Some((format!("{}: {}", row.hand_in.student, graded.title), content))
    });
    let open = shown.is_some();
    let (title, content) = shown.unwrap_or_default();
    html! { <Dialog {title} {open} on_close={on_open.reform(|()| None)} test_id="grade-details">{ content }</Dialog> }
}

/// The run opens in a new tab with a storage of its own, so the student's program never meets the teacher's.
fn failure(failure: &GradeFailure, task: &str, program: &str) -> Html {
    let open = failure.failing_run().map(|run| {
        let link = FailureLink { run, program: Some(program.to_owned()), node_programs: NodePrograms::Learner, reference: Vec::new() };
        match link.encode() {
            Some(link) => html! {
                <a class="button is-small" href={format!("#/{task}?storage=tab&failure={link}")} target="_blank" rel="noopener">{ texts::OPEN }</a>
            },
            None => html! { <p>{ texts::TOO_LONG }</p> },
        }
    });
    html! { <div class="notice is-error"><p class="notice-title">{ failure.heading() }</p><p>{ protect_code(&failure.reason) }</p>{ open }</div> }
}
