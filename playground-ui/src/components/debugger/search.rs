//! The field for a condition, and the results of the debugger's latest search.

use super::why::action_link;
use crate::components::controls::dom::reveal;
use crate::components::controls::form::FormValues;
use crate::components::controls::markdown::render_code_spans;
use crate::state::{DebugOutcome, DebugSearch, DebuggerAction, DebuggerState, FileLines, StepTarget};
use crate::strings::debugger as texts;
use crate::strings::why::ask_not;
use std::ops::Range;
use worker_api::debug::{ConditionResult, DebugQuery, LineStep};
use worker_api::why::WhyTopic;
use yew::prelude::*;

const PAGE_ROWS: usize = 50;

#[derive(Properties, PartialEq)]
pub struct SearchPanelProps {
    pub debugger: DebuggerState,
    pub on_action: Callback<DebuggerAction>,
}

#[component]
pub fn SearchPanel(props: &SearchPanelProps) -> Html {
    let SearchPanelProps { debugger, on_action } = props;
    let form = use_node_ref();
    let lines = use_context::<FileLines>().unwrap_or_default();
    let on_submit = super::maybe(on_action, {
        let form = form.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            Some(DebuggerAction::Search(DebugQuery::Condition(FormValues::read(&form)?.text("condition")?)))
        }
    });
    let condition = match &debugger.search {
        Some(DebugSearch { query: DebugQuery::Condition(text), .. }) => text.clone(),
        _ => String::new(),
    };
    html! {
        <>
            <form ref={form} class="debugger-condition" onsubmit={on_submit}>
                <label>{ texts::CONDITION }
                    <input class="field" type="text" name="condition" placeholder={texts::CONDITION_EXAMPLE}
                        ~defaultValue={condition} autocomplete="off" autocapitalize="off" spellcheck="false" />
                </label>
                <button type="submit" class="button is-small">{ texts::FIND }</button>
            </form>
            <p role="status" data-test="debugger-result">{ summary(debugger, &lines) }</p>
            { why_not_link(props) }
            if let Some(DebugSearch { outcome: DebugOutcome::Visits(_), .. }) = &debugger.search {
                <VisitList key={debugger.search_job} debugger={debugger.clone()} {on_action} />
            } else {
                <p class="quiet">{ render_code_spans(texts::SEARCH_HINT) }</p>
                <p class="quiet">{ texts::LINE_HINT }</p>
            }
        </>
    }
}

fn why_not_link(SearchPanelProps { debugger, on_action }: &SearchPanelProps) -> Option<Html> {
    let DebugOutcome::Visits(found) = &debugger.search.as_ref()?.outcome else { return None };
    let question = debugger.question_after_handler(WhyTopic::NotRan(found.statement.clone()))?;
    let node = debugger.handlers.as_ref()?.process(question.event)?;
    Some(action_link(
        &ask_not(debugger.run()?.describer().name(node)),
        DebuggerAction::Ask(question),
        on_action,
    ))
}

fn summary(debugger: &DebuggerState, lines: &FileLines) -> Option<Html> {
    let text = match &debugger.search.as_ref()?.outcome {
        DebugOutcome::Pending => texts::SEARCHING.to_owned(),
        DebugOutcome::Failed => texts::SEARCH_FAILED.to_owned(),
        DebugOutcome::NoStatement => texts::NO_STATEMENT.to_owned(),
        DebugOutcome::Visits(found) => {
            let shown = lines.place(found.statement.file.as_deref(), found.statement.line);
            let place = texts::place(shown.file, shown.line);
            texts::visits(&place, found.count(), found.is_cut)
        }
        DebugOutcome::Condition(ConditionResult::NeverHolds) => texts::NEVER_HOLDS.to_owned(),
        DebugOutcome::Condition(ConditionResult::Invalid(reason)) => {
            return Some(render_code_spans(&texts::invalid(reason)));
        }
        DebugOutcome::Condition(ConditionResult::HoldsAfter(event)) => {
            let describer = debugger.run()?.describer();
            texts::holds(&describer.event(*event)?.at.label(), &describer.summary(*event).description)
        }
    };
    Some(html! { { text } })
}

/// The list opens at the last visit before the current moment.
#[component]
fn VisitList(props: &SearchPanelProps) -> Html {
    let debugger = &props.debugger;
    let list = use_node_ref();
    let visits = match &debugger.search {
        Some(DebugSearch { outcome: DebugOutcome::Visits(found), .. }) => found.visits.as_slice(),
        _ => &[],
    };
    let now = debugger.target.as_ref().map(|target| target.handler);
    let nearest =
        *use_memo((), |()| visits.partition_point(|(visit, _)| Some(visit.handler) <= now).saturating_sub(1));
    let rows = use_state(|| nearest.saturating_sub(PAGE_ROWS)..nearest + PAGE_ROWS);
    use_effect_with(list.clone(), |list| reveal(list, "[data-nearest]"));
    let more = |label: &'static str, wider: Range<usize>| {
        let rows = rows.setter();
        html! { <button type="button" class="button is-small" onclick={move |_| rows.set(wider.clone())}>{ label }</button> }
    };
    let Range { start, end } = (*rows).clone();
    let step = rows.len();
    let shown = visits.iter().enumerate().take(end).skip(start);
    html! {
        <>
            if start > 0 { { more(texts::EARLIER, start.saturating_sub(step)..end) } }
            <ol ref={list} class="debugger-visits" data-test="debugger-visits">
                { for shown.map(|(index, (target, visit))| html! {
                    <li key={index} data-nearest={(index == nearest).then_some("")}>{ visit_button(props, target, visit) }</li>
                }) }
            </ol>
            if end < visits.len() { { more(texts::LATER, start..end + step) } }
        </>
    }
}

fn visit_button(props: &SearchPanelProps, target: &StepTarget, step: &LineStep) -> Option<Html> {
    let run = props.debugger.run()?;
    let event = target.handler;
    let target = target.clone();
    let describer = run.describer();
    let process = describer.name(run.trace_index.process_of(describer.trace, event)?);
    let is_current = props.debugger.target.as_ref().is_some_and(|current| current.handler == event);
    let at = describer.event(event)?.at.label();
    Some(html! {
        <button type="button" aria-current={is_current.then_some("true")}
            onclick={props.on_action.reform(move |_| DebuggerAction::GoTo(target.clone()))}>
            <span class="numeric">{ at }</span>{ " " }
            <span class="event-process">{ process }</span>{ " " }<code>{ super::step::result(step) }</code>
        </button>
    })
}
