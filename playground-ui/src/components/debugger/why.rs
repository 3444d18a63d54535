//! Shows the answer to "Why?": what the current line has to do with it, what that line read, and the whole trail.

use super::values::{go, value_row};
use crate::components::controls::icon::{Icon, IconKind};
use crate::components::controls::markdown::render_code_spans;
use crate::state::{DebuggerAction, DebuggerState, FileLines};
use crate::strings::{debugger, why as texts};
use trace::EventId;
use worker_api::debug::CodeLine;
use worker_api::why::{HopRole, LineInput, TrailEnd, WhyHop, WhyQuestion, WhyTopic};
use yew::prelude::*;

/// Opens the debugger at the line behind a failed check.
pub fn why_button(question: WhyQuestion, on_action: &Callback<DebuggerAction>) -> Html {
    html! {
        <button type="button" class="check-show" data-test="why-button" title={texts::FAILURE_TITLE}
            onclick={on_action.reform(move |_| DebuggerAction::Ask(question.clone()))}>{ texts::WHY }<Icon icon={IconKind::Right} /></button>
    }
}

/// The key keeps a link from turning into its neighbour when that appears just before a click.
pub fn action_link(label: &str, action: DebuggerAction, on_action: &Callback<DebuggerAction>) -> Html {
    let on_action = on_action.clone();
    html! { <button key={label} type="button" class="link why-link" onclick={move |_| go(&on_action, action.clone())}>{ label }</button> }
}

pub struct AnswerView<'a> {
    pub debugger: &'a DebuggerState,
    pub failure: Option<&'a WhyQuestion>,
    pub lines: &'a FileLines,
    pub on_action: &'a Callback<DebuggerAction>,
}

impl AnswerView<'_> {
    /// After the learner has stepped away, the variables matter more than the trail.
    pub fn around(&self, variables: Html) -> Html {
        let is_at_hop = self.debugger.hop().is_some();
        html! {
            <>
                <p class="why-head">{ self.links() }<span role="status" data-test="why-status">{ self.status() }</span></p>
                { self.messages() }{ self.inputs() }{ self.conditions() }
                if is_at_hop { { self.trail() } }
                { variables }
                if !is_at_hop { { self.trail() } }
            </>
        }
    }

    fn links(&self) -> Html {
        let link = |label, action| action_link(label, action, self.on_action);
        let first = if self.debugger.why.can_go_back() {
            Some(link(texts::BACK, DebuggerAction::GoBack))
        } else {
            self.failure.map(|question| link(texts::ASK_FAILURE, DebuggerAction::Ask(question.clone())))
        };
        let ran = self
            .debugger
            .question(WhyTopic::Ran)
            .map(|question| link(texts::ASK_RAN, DebuggerAction::Ask(question)));
        html! { <span class="why-links">{ first }{ ran }</span> }
    }

    fn place(&self, line: &CodeLine) -> String {
        let shown = self.lines.place(line.file.as_deref(), line.line);
        texts::line(shown.file, shown.line)
    }

    fn status(&self) -> Option<Html> {
        let why = &self.debugger.why;
        if why.pending.is_some() || why.has_failed {
            return Some(render_code_spans(if why.has_failed { debugger::FAILED } else { texts::PENDING }));
        }
        let (topic, answer) = &**why.shown.as_ref()?;
        let question = match topic {
            WhyTopic::Value { .. } if answer.subject.is_empty() => texts::WHY.into(),
            WhyTopic::Value { .. } => {
                html! { <>{ texts::WHY_IS }<code role="none">{ &answer.subject }</code>{ "?" }</> }
            }
            WhyTopic::Ran | WhyTopic::Condition(_) => texts::WHY_RAN.into(),
            WhyTopic::NotRan(line) => texts::why_not(&self.place(line)).into(),
            WhyTopic::Failure { .. } if self.debugger.hop().is_some_and(|hop| hop.role.is_related()) => {
                texts::MAY_MATTER.into()
            }
            WhyTopic::Failure { .. } => texts::WHY_FAILED.into(),
        };
        let reply = match self.debugger.hop() {
            // The table of messages says the same.
            Some(hop) if hop.role == HopRole::Sent && !answer.messages.is_empty() => Html::default(),
            Some(hop) => html! { <>{ texts::THIS_LINE }{ self.role(hop) }{ "." }</> },
            None if answer.hops.is_empty() => self.end(answer.end)?.into(),
            None => return None,
        };
        Some(html! { <><strong>{ question }</strong>{ " " }{ reply }</> })
    }

    fn role(&self, hop: &WhyHop) -> Html {
        html! {
            <>
                { texts::role(&hop.role, !hop.detail.is_empty()) }
                if !hop.detail.is_empty() { { " " }<code>{ &hop.detail }</code> }
                if let HopRole::Prevented(line) = &hop.role { { texts::prevented(&self.place(line)) } }
                if hop.is_before_restart { { texts::BEFORE_RESTART } }
            </>
        }
    }

    fn end(&self, end: TrailEnd) -> Option<String> {
        let TrailEnd::Outside(event) = end else { return texts::end(end).map(str::to_owned) };
        let describer = self.debugger.run()?.describer();
        Some(texts::outside(&describer.event(event)?.at.label(), &describer.summary(event).description))
    }

    fn sender(&self, handler: EventId) -> Option<String> {
        let describer = self.debugger.run()?.describer();
        let process = self.debugger.handlers.as_ref()?.process(handler)?;
        Some(texts::sender(describer.name(process), &describer.event(handler)?.at.label()))
    }

    fn messages(&self) -> Option<Html> {
        let (_, answer) = &**self.debugger.why.shown.as_ref().filter(|_| self.debugger.hop().is_some())?;
        let rows =
            answer.messages.iter().filter_map(|body| Some(self.input_row(&self.sender(body.handler)?, body)));
        input_table(texts::MESSAGES, "why-messages", rows.collect())
    }

    fn input_row(&self, label: &str, input: &LineInput) -> Html {
        value_row(label, &input.value, Some(input.question(Vec::new())), self.on_action)
    }

    fn inputs(&self) -> Option<Html> {
        let rows = self.debugger.hop()?.inputs.iter().map(|input| self.input_row(&input.label, input));
        input_table(texts::INPUTS, "why-inputs", rows.collect())
    }

    fn conditions(&self) -> Option<Html> {
        let hop = self.debugger.hop().filter(|hop| !hop.conditions.is_empty())?;
        let rows = hop.conditions.iter().map(|condition| {
            let action = DebuggerAction::Ask(hop.question(WhyTopic::Condition(condition.index)));
            let on_action = self.on_action.clone();
            html! {
                <li>
                    <button type="button" tabindex="-1" data-row="" onclick={move |_| go(&on_action, action.clone())}>
                        <code>{ &condition.code }</code>{ " " }
                        if condition.role == HopRole::Condition { <code class="debugger-note">{ &condition.detail }</code> }
                    </button>
                </li>
            }
        });
        Some(html! {
            <div class="why-conditions" data-test="why-conditions">
                <h4>{ texts::CONDITIONS }</h4><ul class="debugger-visits">{ for rows }</ul>
            </div>
        })
    }

    fn trail(&self) -> Option<Html> {
        let (topic, answer) = &**self.debugger.why.shown.as_ref().filter(|shown| !shown.1.hops.is_empty())?;
        let list = |title: &'static str, is_related: bool| {
            let hops = answer.hops.iter().enumerate().filter(|(_, hop)| hop.role.is_related() == is_related);
            let rows: Vec<Html> = hops.filter_map(|(index, hop)| self.hop_row(index, hop)).collect();
            html! { if !rows.is_empty() { <h4>{ title }</h4><ol class="debugger-visits">{ for rows }</ol> } }
        };
        Some(html! {
            <div class="why-trail" data-test="why-trail">
                { list(texts::trail_title(topic), false) }
                if let Some(end) = self.end(answer.end) { <p class="quiet">{ end }</p> }
                { list(texts::RELATED, true) }
            </div>
        })
    }

    fn hop_row(&self, index: usize, hop: &WhyHop) -> Option<Html> {
        let process = self.debugger.handlers.as_ref()?.process(hop.handler)?;
        let describer = self.debugger.run()?.describer();
        let is_current = self.debugger.why.hop == Some(index);
        let on_action = self.on_action.clone();
        Some(html! {
            <li>
                <button type="button" tabindex="-1" data-row="" aria-current={is_current.then_some("true")}
                    onclick={move |_| go(&on_action, DebuggerAction::GoToHop(index))}>
                    <span class="numeric">{ hop.at.label() }</span>{ " " }
                    <span class="event-process">{ describer.name(process) }</span>{ " " }
                    <code>{ &hop.code }</code>{ " " }
                    <span class="why-role">{ self.place(&hop.place) }{ " " }{ self.role(hop) }</span>
                </button>
            </li>
        })
    }
}

fn input_table(title: &'static str, name: &'static str, rows: Vec<Html>) -> Option<Html> {
    (!rows.is_empty()).then(|| html! { <table class="why-inputs" data-test={name}><caption>{ title }</caption><tbody>{ for rows }</tbody></table> })
}
