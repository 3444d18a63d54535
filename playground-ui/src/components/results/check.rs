//! Shows one check of a scenario with its verdict. A failed check also shows its description, and a reason
//! with one button, and the operations of its witness.

use crate::components::controls::icon::{Icon, IconKind};
use crate::components::controls::markdown::render_code_spans;
use crate::components::failures::OperationBarsProps;
use crate::components::lazy::{AppPart, quietly};
use crate::components::protect_code;
use crate::state::SharedReport;
use crate::strings::failures::{EXPLAIN, EXPLAIN_TITLE, invariant};
use crate::strings::task::results as texts;
use std::rc::Rc;
use trace::{BrokenInvariant, CheckReport, EventId, Outcome};
use tracks::Task;
use worker_api::failure::SAME_AS_SOLUTION;
use worker_api::{Submission, UNCAUGHT_ERROR};
use yew::prelude::*;

/// The check that every scenario has.
const ACTIVITY: &str = "activity";

#[derive(Properties, PartialEq)]
pub struct CheckRowProps {
    pub task: Rc<Task>,
    pub check: CheckReport,
    /// Receives the name of the check.
    pub on_show_witness: Callback<String>,
    /// Receives the name of the check.
    pub on_explain: Option<Callback<String>>,
    /// The run that the check belongs to.
    pub report: SharedReport,
    pub on_select: Callback<EventId>,
}

#[component]
pub fn CheckRow(props: &CheckRowProps) -> Html {
    let CheckReport { name, outcome, .. } = &props.check;
    let OutcomeLook { icon, label, class, slug } = outcome_look(outcome);
    let description = check_description(&props.task, name);
    html! {
        <li class={classes!("check", class)} data-check={name.clone()} data-outcome={slug}>
            <span class="verdict"><Icon {icon} /><span>{ label }</span></span>
            <div class="check-text">
                <p class="check-description" title={description.clone()}><code>{ name.clone() }</code>
                    if outcome.is_fail() {
                        { " " }<span>{ render_code_spans(&description) }</span>
                    }
                </p>
                { reason(props) }
                { operation_bars(props) }
            </div>
        </li>
    }
}

fn operation_bars(props: &CheckRowProps) -> Option<Html> {
    let Outcome::Fail { witness, .. } = &props.check.outcome else { return None };
    picture::OperationChart::exists(&props.report.trace, witness).then(|| {
        let bars = OperationBarsProps {
            report: props.report.clone(),
            check: props.check.name.clone(),
            on_select: props.on_select.clone(),
        };
        quietly(AppPart::OperationBars, bars)
    })
}

pub struct OutcomeLook {
    pub icon: IconKind,
    pub label: &'static str,
    pub class: &'static str,
    /// The name that tests look for.
    pub slug: &'static str,
}

pub const fn outcome_look(outcome: &Outcome) -> OutcomeLook {
    match outcome {
        Outcome::Pass => {
            OutcomeLook { icon: IconKind::Pass, label: texts::PASS, class: "is-pass", slug: "pass" }
        }
        Outcome::Fail { .. } => {
            OutcomeLook { icon: IconKind::Fail, label: texts::FAIL, class: "is-fail", slug: "fail" }
        }
        Outcome::Unknown { .. } => OutcomeLook {
            icon: IconKind::Unknown,
            label: texts::UNKNOWN,
            class: "is-unknown",
            slug: "unknown",
        },
    }
}

/// Returns the task's description of a check. Tasks don't list the checks that all of them have.
pub fn check_description(task: &Task, name: &str) -> String {
    let listed =
        task.checks.iter().find(|(check, _)| check == name).map(|(_, description)| description.clone());
    let built_in = match name {
        ACTIVITY => texts::ACTIVITY,
        UNCAUGHT_ERROR => texts::UNCAUGHT_ERROR,
        SAME_AS_SOLUTION => texts::SAME_AS_SOLUTION,
        // `tracks/lib/node_model.py` names this check.
        "follows-lesson" => texts::FOLLOWS_LESSON,
        _ if BrokenInvariant::is_check_name(name) => invariant::DESCRIPTION,
        _ => "",
    };
    listed.unwrap_or_else(|| built_in.to_owned())
}

/// `activity` and a fault schedule fail because too little happens, so there is nothing to shrink. An uncaught error already has
/// its line.
pub fn has_story(task: &Task, check: &str) -> bool {
    ![ACTIVITY, UNCAUGHT_ERROR].contains(&check) && task.submission == Submission::Node
}

fn reason(props: &CheckRowProps) -> Html {
    let name = props.check.name.clone();
    match &props.check.outcome {
        Outcome::Pass if props.check.blind_spots.is_empty() => Html::default(),
        Outcome::Pass => {
            let sentences = props.check.blind_spots.join(" ");
            html! { <p class="check-reason" data-test="blind-spots">{ render_code_spans(&sentences) }</p> }
        }
        Outcome::Unknown { reason } => {
            html! { <p class="check-reason" data-test="reason">{ protect_code(reason) }</p> }
        }
        Outcome::Fail { witness, reason, .. } => {
            let button = |label: &str, title: Option<&'static str>, callback: &Callback<String>| {
                let name = name.clone();
                html! {
                    <button type="button" class="check-show" {title} onclick={callback.reform(move |_| name.clone())}>
                        { label }<Icon icon={IconKind::Right} />
                    </button>
                }
            };
            let way_in = match props.on_explain.as_ref().filter(|_| has_story(&props.task, &name)) {
                Some(explain) => Some(button(EXPLAIN, Some(EXPLAIN_TITLE), explain)),
                None => (!witness.is_empty()).then(|| button(texts::SHOW, None, &props.on_show_witness)),
            };
            // The reason is outside the button, because browsers don't let you select a button's text.
            html! { <p class="check-reason"><span data-test="reason">{ protect_code(reason) }</span>{ " " }{ way_in }</p> }
        }
    }
}
