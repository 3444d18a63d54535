//! The debugger's panel: the handler, the line buttons, and either the current step or the search.

mod search;
mod step;

use super::controls::icon::{Icon, IconKind};
use crate::state::{DebuggerAction, DebuggerState, DebuggerTab};
use crate::strings::debugger as texts;
use search::SearchPanel;
pub use step::traced_lines;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct DebuggerProps {
    pub debugger: DebuggerState,
    pub has_given: bool,
    /// Whether the program in the editor differs from that of the run.
    pub is_edited: bool,
    pub on_action: Callback<DebuggerAction>,
}

/// This button stays while the debugger is open, so that the focus has a place to return to.
pub fn debug_button(is_open: bool, on_action: &Callback<DebuggerAction>) -> Html {
    let on_click =
        on_action.reform(move |_| if is_open { DebuggerAction::Close } else { DebuggerAction::Open });
    html! {
        <button type="button" class="button is-small" data-test="debug-button" title={texts::OPEN_TITLE}
            aria-pressed={is_open.to_string()} onclick={on_click}>{ texts::OPEN }</button>
    }
}

#[component]
pub fn Debugger(props: &DebuggerProps) -> Html {
    let DebuggerProps { debugger, on_action, .. } = props;
    let next_button = use_node_ref();
    // A click in the gutter leaves the focus in the editor.
    use_effect_with((), {
        let (button, takes_focus) = (next_button.clone(), debugger.search.is_none());
        move |()| _ = button.cast::<HtmlElement>().filter(|_| takes_focus).map(|button| button.focus())
    });
    let handler = debugger.target.as_ref().zip(debugger.run()).and_then(|(target, run)| {
        let describer = run.describer();
        Some((describer.event(target.handler)?.at, describer.summary(target.handler).description))
    });
    html! {
        <section class="debugger" aria-label={texts::TITLE} data-test="debugger" onkeydown={on_key(on_action)}
            aria-busy={(debugger.handler().is_none() && debugger.requested.is_some()).to_string()}>
            <h3 class="debugger-title" data-test="debugger-title">
                if let Some((at, description)) = handler {
                    <span class="numeric">{ at.to_string() }</span>{ " " }{ description }
                } else {
                    { texts::NO_HANDLERS }
                }
            </h3>
            <div class="debugger-bar">{ moves(props, &next_button) }{ given_switch(props) }{ tabs(props) }</div>
            { step::current_line(props) }
            <div class="debugger-body" tabindex="0" role="group" aria-label={texts::TABS}>
                if debugger.tab == DebuggerTab::Search {
                    <SearchPanel debugger={debugger.clone()} {on_action} />
                } else {
                    { step::values(debugger, on_action) }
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
        let is_plain = !(is_typing || event.alt_key() || event.ctrl_key() || event.meta_key());
        let key =
            Some(event.key()).filter(|key| is_plain && matches!(key.as_str(), "ArrowLeft" | "ArrowRight"))?;
        event.prevent_default();
        event.stop_propagation();
        Some(DebuggerAction::Step(key == "ArrowRight"))
    })
}

/// The buttons use `aria-disabled`, because a disabled button would lose the focus.
fn moves(props: &DebuggerProps, next_button: &NodeRef) -> Html {
    let DebuggerProps { debugger, on_action, .. } = props;
    let (cause, is_stuck) = (debugger.cause(), |forward| debugger.next(forward).is_none().to_string());
    let (has_cause, on_cause) =
        (cause.is_some(), maybe(on_action, move |_| cause.clone().map(DebuggerAction::GoTo)));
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

fn tabs(props: &DebuggerProps) -> Html {
    let tab = |tab: DebuggerTab, name: &'static str| {
        html! {
            <button type="button" aria-pressed={(props.debugger.tab == tab).to_string()}
                onclick={props.on_action.reform(move |_| DebuggerAction::Tab(tab))}>{ name }</button>
        }
    };
    html! {
        <div class="switch has-text" role="group" aria-label={texts::TABS}>
            { tab(DebuggerTab::Variables, texts::VARIABLES) }{ tab(DebuggerTab::Search, texts::SEARCH) }
        </div>
    }
}
