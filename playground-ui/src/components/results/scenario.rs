//! Shows one scenario with its status and its checks.

use super::check::CheckRow;
use super::diagnostics::Diagnostics;
use super::tradeoff::TradeoffChartProps;
use crate::components::controls::icon::{Icon, IconKind};
use crate::components::lazy::{AppPart, quietly};
use crate::editor::EditorHandle;
use crate::state::{RunFigures, RunViewAction, ScenarioResult, ScenarioStatus, SharedReport, TaskAction};
use crate::store::BestResult;
use crate::strings::task::results as texts;
use std::rc::Rc;
use trace::{CheckReport, Diagnostic, Outcome, TracebackFrame};
use tracks::Task;
use worker_api::ScenarioInfo;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ScenarioRowProps {
    pub task: Rc<Task>,
    pub result: ScenarioResult,
    /// Whether the run view shows this scenario.
    pub selected: bool,
    /// The figures of this scenario's runs, oldest first.
    pub figures: Vec<RunFigures>,
    pub best: Vec<BestResult>,
    /// The exception that already stands above all scenarios.
    pub leading: Option<Diagnostic>,
    pub editor: EditorHandle,
    pub on_frame: Callback<TracebackFrame>,
    /// Receives the actions that open this scenario in the run view.
    pub on_show: Callback<TaskAction>,
    #[prop_or_default]
    pub tools: Html,
    /// A story needs a run that the page can repeat.
    #[prop_or(true)]
    pub is_repeatable: bool,
}

#[component]
pub fn ScenarioRow(props: &ScenarioRowProps) -> Html {
    let result = &props.result;
    let style = status_style(result.status);
    let is_finished = !matches!(result.status, ScenarioStatus::Waiting | ScenarioStatus::Running);
    let report = result.report.as_ref().filter(|_| is_finished);
    let has_bug = report.is_some_and(|report| report.broken_invariant.is_some());
    let show = report
        .cloned()
        .map(|report| props.on_show.reform(move |_: MouseEvent| TaskAction::ShowRun(report.clone())));
    html! {
        <li class={classes!("scenario", style.class, props.selected.then_some("is-selected"), has_bug.then_some("has-bug"))}
            data-scenario={result.info.name.clone()} data-outcome={style.outcome}
            data-seed={report.map(|report| report.seed.to_string())}
            data-digest={report.map(|report| report.digest.to_string())}>
            <button key="head" type="button" class="scenario-head" aria-disabled={report.is_none().to_string()}
                aria-pressed={props.selected.to_string()} title={report.map(|_| texts::SHOW_RUN)} onclick={show}>
                <span class="verdict"><Icon icon={style.icon} /><span>{ style.label }</span></span>
                <span class="scenario-title">{ result.info.title.clone() }</span>
                <span class="scenario-seeds">{ seeds_label(result) }</span>
            </button>
            if let Some(report) = report {
                // Diagnostics come first, because they usually explain the failed checks.
                <Diagnostics key="diagnostics" list={other_diagnostics(props, report)} editor={props.editor.clone()}
                    on_frame={&props.on_frame} />
                { check_list(props, report) }
                <p key="tools" class="scenario-tools">{ props.tools.clone() }</p>
                <key="trade">{ tradeoff_chart(&props.figures, &props.best) }</>
            }
        </li>
    }
}

fn tradeoff_chart(runs: &[RunFigures], best: &[BestResult]) -> Option<Html> {
    let has_figures = !runs.is_empty() || !best.is_empty();
    has_figures.then(|| {
        quietly(AppPart::TradeoffChart, TradeoffChartProps { runs: runs.to_vec(), best: best.to_vec() })
    })
}

fn other_diagnostics(props: &ScenarioRowProps, report: &SharedReport) -> Vec<Diagnostic> {
    let is_other = |found: &&Diagnostic| {
        props
            .leading
            .as_ref()
            .is_none_or(|leading| (&leading.message, leading.line()) != (&found.message, found.line()))
    };
    report.diagnostics.iter().filter(is_other).cloned().collect()
}

fn check_list(props: &ScenarioRowProps, report: &SharedReport) -> Html {
    let row = |check: &CheckReport| {
        let shown = report.clone();
        let explained = report.clone();
        let selected = report.clone();
        let on_select = props
            .on_show
            .reform(move |event| TaskAction::ShowInRun(selected.clone(), RunViewAction::Select(event)));
        let on_show_witness = props.on_show.reform(move |name| TaskAction::ShowWitness(shown.clone(), name));
        let on_explain = props.on_show.reform(move |name| TaskAction::Explain(explained.clone(), name));
        html! {
            <CheckRow key={check.name.clone()} task={&props.task} check={check.clone()} {on_show_witness}
                on_explain={props.is_repeatable.then_some(on_explain)} report={report.clone()} {on_select} />
        }
    };
    html! {
        <ul key="checks" class="checks" aria-label={texts::checks_of(&props.result.info.title)}>
            { for checks_by_severity(report).iter().map(row) }
        </ul>
    }
}

/// Returns failed checks first, then unknown ones, then passed ones.
fn checks_by_severity(report: &SharedReport) -> Vec<CheckReport> {
    let mut checks = report.checks_with_invariant();
    checks.sort_by_key(|check| match check.outcome {
        Outcome::Fail { .. } => 0,
        Outcome::Unknown { .. } => 1,
        Outcome::Pass => 2,
    });
    checks
}

fn seeds_label(result: &ScenarioResult) -> String {
    match (result.status, &result.report) {
        (ScenarioStatus::Failed | ScenarioStatus::Unknown, Some(report)) => {
            texts::failed_with_seed(report.seed)
        }
        (ScenarioStatus::Passed, _) => texts::seeds_passed(result.seeds_passed),
        _ => String::new(),
    }
}

struct StatusStyle {
    icon: IconKind,
    label: &'static str,
    class: &'static str,
    outcome: &'static str,
}

const fn status_style(status: ScenarioStatus) -> StatusStyle {
    let (icon, label, class, outcome) = match status {
        ScenarioStatus::NotRun => (IconKind::Waiting, texts::NOT_RUN, "is-waiting", "not-run"),
        ScenarioStatus::Waiting => (IconKind::Waiting, texts::WAITING, "is-waiting", "waiting"),
        ScenarioStatus::Running => (IconKind::Waiting, texts::RUNNING, "is-running", "running"),
        ScenarioStatus::Passed => (IconKind::Pass, texts::PASS, "is-pass", "pass"),
        ScenarioStatus::Failed => (IconKind::Fail, texts::FAIL, "is-fail", "fail"),
        ScenarioStatus::Unknown => (IconKind::Unknown, texts::UNKNOWN, "is-unknown", "unknown"),
    };
    StatusStyle { icon, label, class, outcome }
}

#[derive(Properties, PartialEq)]
pub struct ScenarioPreviewProps {
    pub info: ScenarioInfo,
    pub best: Vec<BestResult>,
}

/// Shows a scenario before the first run.
#[component]
pub fn ScenarioPreview(props: &ScenarioPreviewProps) -> Html {
    let check = |name: &String| html! { <li key={name.clone()}><code>{ name.clone() }</code></li> };
    html! {
        <li class="scenario is-preview" data-scenario={props.info.name.clone()} data-outcome="not-run">
            <span class="scenario-title">{ props.info.title.clone() }</span>
            <ul class="names">{ for props.info.checks.iter().map(check) }</ul>
            { tradeoff_chart(&[], &props.best) }
        </li>
    }
}
