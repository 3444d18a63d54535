//! The help that a learner asks for in the verdict, one press at a time: a known mistake, its cure, or a hint.

use crate::components::{dom, markdown, render_code_spans};
use crate::state::NudgeStep;
use crate::strings::task::lesson;
use crate::strings::task::verdict::nudge as texts;
use tracks::MistakeNote;
use web_sys::Element;
use yew::prelude::*;

/// All the help that there is for one failure.
pub struct NudgeOffer<'a> {
    pub mistakes: Vec<MistakeNote<'a>>,
    pub hints: Vec<&'a str>,
    pub shown: Option<NudgeStep>,
}

impl NudgeOffer<'_> {
    /// The button stays after the last hint, so that it keeps the keyboard focus.
    pub fn button(&self, next: NudgeStep, on_press: Callback<MouseEvent>) -> Html {
        let is_spent =
            self.shown.is_some() && matches!(next, NudgeStep::Hint(index) if index >= self.hints.len());
        let label = match (self.shown, next) {
            (None, _) => texts::ASK,
            (_, NudgeStep::Cure) => texts::ASK_CURE,
            _ if is_spent => texts::SPENT,
            (Some(NudgeStep::Hint(_)), _) => texts::ASK_NEXT_HINT,
            _ => texts::ASK_HINT,
        };
        html! {
            <button type="button" class="button" data-test="nudge" aria-disabled={is_spent.to_string()}
                onclick={(!is_spent).then_some(on_press)}>{ label }</button>
        }
    }

    /// `proof` stands above a hint, which may be about code that is already right.
    pub fn text(&self, proof: Html) -> Html {
        let content = self.shown.map(|step| match step {
            NudgeStep::Mistake | NudgeStep::Cure => self.mistakes(step == NudgeStep::Cure),
            NudgeStep::Hint(index) => html! { <>{ proof }{ self.hint(index) }</> },
        });
        html! { <NudgeText shown={self.shown}>{ content.unwrap_or_default() }</NudgeText> }
    }

    /// The note says "Your node does…", but all that we know is that the two programs fail alike.
    fn mistakes(&self, has_cure: bool) -> Html {
        let item = |note: &MistakeNote<'_>| {
            html! {
                <li>
                    <p>{ render_code_spans(note.nudge) }</p>
                    if let Some(cure) = note.cure.filter(|_| has_cure) {
                        <p><strong>{ texts::CURE }</strong>{ " " }{ render_code_spans(cure) }</p>
                    }
                </li>
            }
        };
        html! {
            <>
                <p class="nudge-source">{ if self.mistakes.len() == 1 { texts::ONE_MISTAKE } else { texts::SEVERAL_MISTAKES } }</p>
                <ul class="nudge-mistakes">{ for self.mistakes.iter().map(item) }</ul>
            </>
        }
    }

    fn hint(&self, index: usize) -> Html {
        let Some(hint) = self.hints.get(index) else { return html! { <p>{ texts::NONE_LEFT }</p> } };
        // With a key, a screen reader gets the whole new hint, and not only the words that differ.
        html! {
            <div key={index}>
                <p class="nudge-source">{ lesson::hint(index + 1, self.hints.len()) }</p>
                <div class="prose">{ markdown::render(hint) }</div>
            </div>
        }
    }
}

#[derive(Properties, PartialEq)]
struct NudgeTextProps {
    shown: Option<NudgeStep>,
    children: Html,
}

/// The live region exists before the first press, so that a screen reader speaks what each press adds.
#[component]
fn NudgeText(props: &NudgeTextProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), props.shown), |(node, shown)| {
        // A screen reader would speak these parts once more by themselves.
        while let Some(part) = dom::find(node, ":is(code, strong):not([role])") {
            part.set_attribute("role", "none").expect("`role` is a valid name");
        }
        // In a card that is too high for the window, the nudge begins below the fold.
        if let Some(nudge) = node.cast::<Element>().filter(|_| shown.is_some()) {
            dom::scroll_within(&nudge, ".verdict-dock", 0.0);
        }
    });
    html! {
        <div ref={node} class="nudge" aria-live="polite" aria-atomic="false">
            if props.shown.is_some() { <div data-test="nudge-text">{ props.children.clone() }</div> }
        </div>
    }
}
