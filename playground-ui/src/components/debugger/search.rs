//! The field for a condition, and the results of the debugger's latest search.

use crate::components::controls::form::FormValues;
use crate::components::controls::markdown::render_code_spans;
use crate::state::{DebugOutcome, DebugSearch, DebuggerAction, DebuggerState, LineVisits, StepTarget};
use crate::strings::debugger as texts;
use protocol::debug::{ConditionResult, DebugQuery};
use yew::prelude::*;

const PAGE_ROWS: usize = 100;

#[derive(Properties, PartialEq)]
pub struct SearchPanelProps {
    pub debugger: DebuggerState,
    pub on_action: Callback<DebuggerAction>,
}

#[component]
pub fn SearchPanel(props: &SearchPanelProps) -> Html {
    let SearchPanelProps { debugger, on_action } = props;
    let form = use_node_ref();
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
            <p role="status" data-test="debugger-result">{ summary(debugger) }</p>
            if let Some(DebugSearch { outcome: DebugOutcome::Visits(_), .. }) = &debugger.search {
                <VisitList key={debugger.search_job} debugger={debugger.clone()} {on_action} />
            } else {
                <p class="quiet">{ render_code_spans(texts::SEARCH_HINT) }</p>
                <p class="quiet">{ texts::LINE_HINT }</p>
            }
        </>
    }
}

fn summary(debugger: &DebuggerState) -> Option<Html> {
    let text = match &debugger.search.as_ref()?.outcome {
        DebugOutcome::Pending => texts::SEARCHING.to_owned(),
        DebugOutcome::Failed => texts::SEARCH_FAILED.to_owned(),
        DebugOutcome::NoStatement => texts::NO_STATEMENT.to_owned(),
        DebugOutcome::Visits(found) => texts::visits(&found.statement, found.visits.len(), found.is_cut),
        DebugOutcome::Condition(ConditionResult::NeverHolds) => texts::NEVER_HOLDS.to_owned(),
        DebugOutcome::Condition(ConditionResult::Invalid(reason)) => {
            return Some(render_code_spans(&texts::invalid(reason)));
        }
        DebugOutcome::Condition(ConditionResult::HoldsAfter(event)) => {
            let describer = debugger.run()?.describer();
            texts::holds(&describer.event(*event)?.at.to_string(), &describer.summary(*event).description)
        }
    };
    Some(html! { { text } })
}

#[component]
fn VisitList(props: &SearchPanelProps) -> Html {
    let SearchPanelProps { debugger, on_action } = props;
    let rows = use_state(|| PAGE_ROWS);
    let (Some(DebugSearch { outcome: DebugOutcome::Visits(found), .. }), Some(run)) =
        (&debugger.search, debugger.run())
    else {
        return Html::default();
    };
    let (LineVisits { visits, .. }, describer) = (&**found, run.describer());
    let current = debugger.target.as_ref().map(|target| target.handler);
    let row = |(target, note): &(StepTarget, String)| {
        let (event, target) = (target.handler, target.clone());
        let process =
            run.trace_index.process_of(describer.trace, event).map(|process| describer.name(process));
        html! {
            <li><button type="button" aria-current={(current == Some(event)).then_some("true")}
                onclick={on_action.reform(move |_| DebuggerAction::GoTo(target.clone()))}>
                <span class="numeric">{ describer.event(event).map(|event| event.at.to_string()) }</span>{ " " }
                <span class="event-process">{ process }</span>{ " " }<code>{ note }</code>
            </button></li>
        }
    };
    let (shown, show_more) = (*rows, rows.setter());
    html! {
        <>
            <ol class="debugger-visits" data-test="debugger-visits">{ for visits.iter().take(shown).map(row) }</ol>
            if shown < visits.len() {
                <button type="button" class="button is-small" onclick={move |_| show_more.set(shown * 3)}>{ texts::MORE }</button>
            }
        </>
    }
}
