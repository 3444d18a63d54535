//! The debugger's panel: the handler, the line buttons, and either the current step or the search.

mod search;
mod step;
mod values;
mod why;

use super::controls::icon::{Icon, IconKind};
use crate::components::controls::dom::{self, focus, has_modifier, targets};
use crate::components::protect_code;
use crate::state::{DebuggerAction, DebuggerState, FileLines};
use crate::strings::debugger as texts;
use search::SearchPanel;
pub use step::traced_lines;
use trace::{EventKind, Payload, Value};
use web_sys::{Element, HtmlInputElement};
use why::AnswerView;
pub use why::why_button;
use worker_api::why::WhyQuestion;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct DebuggerProps {
    pub debugger: DebuggerState,
    pub has_given: bool,
    /// Whether the program in the editor differs from that of the run.
    pub is_edited: bool,
    /// The question about the run's failed check.
    #[prop_or_default]
    pub failure: Option<WhyQuestion>,
    pub on_action: Callback<DebuggerAction>,
}

/// This button stays while the debugger is open, so that the focus has a place to return to.
pub fn debug_button(is_open: bool, on_action: &Callback<DebuggerAction>) -> Html {
    let on_click =
        on_action.reform(move |_| if is_open { DebuggerAction::Close } else { DebuggerAction::Open });
    html! {
        <button type="button" class="button is-small debug-button" data-test="debug-button" title={texts::OPEN_TITLE}
            aria-pressed={is_open.to_string()} onclick={on_click}>{ texts::OPEN }</button>
    }
}

#[component]
pub fn Debugger(props: &DebuggerProps) -> Html {
    let DebuggerProps { debugger, on_action, .. } = props;
    let next_button = use_node_ref();
    let lines = use_context::<FileLines>().unwrap_or_default();
    // A click in the gutter leaves the focus in the editor. So does a panel that loads while the learner types.
    let takes_focus = debugger.search.is_none() && !dom::is_typing();
    let body = use_node_ref();
    let first = if debugger.why.needs_worker { body.clone() } else { next_button.clone() };
    use_effect_with((), move |()| focus(first.cast().filter(|_| takes_focus)));
    use_effect_with((body.clone(), debugger.why_job, debugger.hop().map(|hop| hop.reading)), |(body, ..)| {
        body.cast::<Element>().inspect(|body| body.set_scroll_top(0));
    });
    let answer = AnswerView { debugger, failure: props.failure.as_ref(), lines: &lines, on_action };
    html! {
        <section class="debugger" aria-label={texts::TITLE} data-test="debugger" onkeydown={on_key(on_action)}
            aria-busy={(debugger.handler().is_none() && debugger.requested.is_some()).to_string()}>
            <h3 class="debugger-title" data-test="debugger-title">
                { title(debugger).unwrap_or_else(|| texts::NO_HANDLERS.into()) }
            </h3>
            <div class="debugger-bar">{ moves(props, &next_button) }{ given_switch(props) }{ search_button(props) }</div>
            { step::current_line(props, &lines) }
            <div ref={body} class="debugger-body" tabindex="0" role="group"
                aria-label={if debugger.shows_search { texts::SEARCH } else { texts::VARIABLES }}>
                if debugger.shows_search {
                    <SearchPanel debugger={debugger.clone()} {on_action} />
                } else {
                    { answer.around(step::values(debugger, on_action)) }
                }
            </div>
        </section>
    }
}

fn maybe<E: 'static>(
    on_action: &Callback<DebuggerAction>,
    action: impl Fn(E) -> Option<DebuggerAction> + 'static,
) -> Callback<E> {
    let filtered = on_action.filter_reform(action);
    Callback::from(move |event| _ = filtered.emit(event))
}

/// The arrow keys step through lines here, and through events in the rest of the run view.
fn on_key(on_action: &Callback<DebuggerAction>) -> Callback<KeyboardEvent> {
    maybe(on_action, |event: KeyboardEvent| {
        let is_typing =
            event.target_dyn_into::<HtmlInputElement>().is_some_and(|input| input.type_() == "text");
        let action = match event.key().as_str() {
            _ if is_typing || has_modifier(&event) => return None,
            _ if values::handle_key(&event).is_some() => None,
            "ArrowLeft" => Some(DebuggerAction::Step(false)),
            "ArrowRight" => Some(DebuggerAction::Step(true)),
            "Backspace" => Some(DebuggerAction::GoBack),
            _ => return None,
        };
        if action.is_some() && targets(&event, ".why-part, .why-link, [data-row]") {
            values::focus_body();
        }
        event.prevent_default();
        event.stop_propagation();
        action
    })
}

/// The buttons use `aria-disabled`, because a disabled button would lose the focus.
fn moves(props: &DebuggerProps, next_button: &NodeRef) -> Html {
    let DebuggerProps { debugger, on_action, .. } = props;
    let cause = debugger.cause();
    let is_stuck = |forward| debugger.next(forward).is_none().to_string();
    let has_cause = cause.is_some();
    let on_cause = maybe(on_action, move |_| cause.clone().map(DebuggerAction::GoTo));
    html! {
        <>
            <button type="button" class="button is-small" aria-label={texts::PREVIOUS} aria-keyshortcuts="ArrowLeft"
                aria-disabled={is_stuck(false)} onclick={on_action.reform(|_| DebuggerAction::Step(false))}>
                <Icon icon={IconKind::Left} />{ texts::LINE }
            </button>
            <button ref={next_button} type="button" class="button is-small" aria-label={texts::NEXT}
                aria-keyshortcuts="ArrowRight" aria-disabled={is_stuck(true)}
                onclick={on_action.reform(|_| DebuggerAction::Step(true))}>
                { texts::LINE }<Icon icon={IconKind::Right} />
            </button>
            <button type="button" class="button is-small" aria-disabled={(!has_cause).to_string()} onclick={on_cause}
                title={if has_cause { texts::CAUSE_TITLE } else { texts::NO_CAUSE_TITLE }}>{ texts::CAUSE }</button>
        </>
    }
}

fn given_switch(props: &DebuggerProps) -> Option<Html> {
    let checked = props.debugger.shows_given;
    props.has_given.then(|| {
        html! {
            <label class="form-check" title={texts::GIVEN_TITLE}>
                <input type="checkbox" {checked} onchange={props.on_action.reform(move |_| DebuggerAction::ShowGiven(!checked))} />
                { texts::GIVEN }
            </label>
        }
    })
}

fn search_button(props: &DebuggerProps) -> Html {
    let is_shown = props.debugger.shows_search;
    html! {
        <button type="button" class="button is-small debugger-search" aria-pressed={is_shown.to_string()}
            title={texts::SEARCH_TITLE} onclick={props.on_action.reform(move |_| DebuggerAction::ShowSearch(!is_shown))}>
            { texts::SEARCH }
        </button>
    }
}

/// Says which node handles what, and shows the content of a message.
fn title(debugger: &DebuggerState) -> Option<Html> {
    let id = debugger.target.as_ref()?.handler;
    let describer = debugger.run()?.describer();
    let event = describer.event(id)?;
    let summary = describer.summary(id);
    let delivery = match (&event.kind, describer.payload(id)) {
        (EventKind::Deliver { message, .. }, Some(Payload::Body(body))) => {
            describer.sent_message(*message).map(|sent| {
                let kind = body.get("type").and_then(Value::as_text);
                (texts::handles(&summary.process, kind, describer.name(sent.from)), body.to_json())
            })
        }
        _ => None,
    };
    let (text, content) = delivery.unwrap_or((summary.description, String::new()));
    Some(html! {
        <>
            <span class="numeric">{ event.at.label() }</span>{ " " }{ protect_code(&text) }{ " " }
            <code title={content.clone()}>{ content }</code>
        </>
    })
}
