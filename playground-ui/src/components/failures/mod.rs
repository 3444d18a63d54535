//! The tools that find and explain failures: the story, its comparison, playing the network, the hunt and all orders.

mod comparison;
mod hunt;
mod invariant;
mod operations;
mod play;
mod search;
mod story;
mod story_keys;

pub use hunt::{hunt_news, hunt_progress};
pub use invariant::{InvariantButton, InvariantOffer, value_table};
pub use operations::{OperationBars, OperationBarsProps};
pub use search::{SearchList, SearchListProps};
pub use story::StorySteps;

use super::controls::dom;
use super::controls::icon::{IconKind, icon_button};
use super::controls::notice::{Notice, NoticeLevel};
use super::results::diagnostics::Diagnostics;
use super::results::notices::OutcomeNotice;
use crate::address::Route;
use crate::editor::EditorHandle;
use crate::state::{FailureAction, FailureFocus, RunConfig, SharedReport, StoryAction, ToolProblem};
use crate::strings::{common, failures as texts};
use play::PlayView;
use story::StoryView;
use trace::EventId;
use yew::prelude::*;

/// What all tools need from the page.
#[derive(Clone, PartialEq)]
pub struct ToolContext {
    /// The inputs that Run would use now. They are `None` while the seed is invalid.
    pub config: Option<RunConfig>,
    pub route: Route,
    /// The run in view, and its selected event.
    pub selected: Option<(SharedReport, EventId)>,
    pub editor: EditorHandle,
    pub on_action: Callback<FailureAction>,
    /// Opens the debugger at the selected step. It is `None` if the program has no lines.
    pub on_debug: Option<Callback<MouseEvent>>,
}

impl ToolContext {
    /// Returns the current inputs if they differ from `earlier` in more than the seed.
    fn edited_since(&self, earlier: &RunConfig) -> Option<&RunConfig> {
        self.config.as_ref().filter(|config| **config != RunConfig { seed: config.seed, ..earlier.clone() })
    }

    /// Without an action the button is off. It uses `aria-disabled`, so that it keeps the keyboard focus.
    fn button(&self, label: &str, class: &'static str, action: Option<FailureAction>) -> Html {
        let on_click =
            action.clone().map(|action| self.on_action.reform(move |_: MouseEvent| action.clone()));
        html! {
            <button type="button" class={classes!("button", "is-small", class)} aria-disabled={action.is_none().to_string()}
                onclick={on_click}>{ label }</button>
        }
    }

    fn on_step(&self, show: fn(EventId) -> StoryAction) -> Callback<EventId> {
        self.on_action.reform(move |event| FailureAction::Story(show(event)))
    }

    fn problem(&self, problem: Option<&ToolProblem>, seed: u64) -> Html {
        match problem {
            None => Html::default(),
            Some(ToolProblem::Worker(outcome)) => {
                html! { <OutcomeNotice outcome={outcome.clone()} {seed} /> }
            }
            Some(ToolProblem::Diagnostics(list)) => html! {
                <Notice level={NoticeLevel::Error} title={texts::PROBLEM} test_id="tool-problem">
                    <Diagnostics list={list.clone()} editor={self.editor.clone()} />
                </Notice>
            },
        }
    }
}

#[derive(Properties, PartialEq, Clone)]
pub struct FocusPaneProps {
    pub focus: FailureFocus,
    pub is_unasked: bool,
    pub context: ToolContext,
}

/// Shows the story or the reader's moves. It takes the keyboard focus when the learner opens it.
#[component]
pub fn FocusPane(FocusPaneProps { focus, is_unasked, context }: &FocusPaneProps) -> Html {
    let node = use_node_ref();
    let (title, body) = match focus.clone() {
        FailureFocus::Story(state) => {
            let title =
                if state.run.check.is_empty() { texts::story::PASSING_TITLE } else { texts::story::TITLE };
            (title, html! { <StoryView state={*state} context={context.clone()} /> })
        }
        FailureFocus::Play(state) => {
            (texts::search::PLAY, html! { <PlayView state={*state} context={context.clone()} /> })
        }
        FailureFocus::BadLink(error) => (
            texts::story::TITLE,
            html! { <Notice level={NoticeLevel::Error} title={error.to_string()} test_id="bad-link" /> },
        ),
    };
    let subject = match focus {
        FailureFocus::Story(state) => state.run.check.clone(),
        FailureFocus::Play(state) => state.search.name.clone(),
        FailureFocus::BadLink(_) => String::new(),
    };
    use_effect_with((node.clone(), title, subject, *is_unasked), |(node, .., is_unasked)| {
        if !is_unasked {
            dom::focus(node.cast());
        }
    });
    html! {
        <section ref={node} class="focus-pane" tabindex="-1" aria-label={title} data-test="focus-pane">
            { icon_button(IconKind::Close, common::CLOSE, context.on_action.reform(|_| FailureAction::CloseFocus)) }
            <div class="tool-body"><h2>{ title }</h2>{ body }</div>
        </section>
    }
}
