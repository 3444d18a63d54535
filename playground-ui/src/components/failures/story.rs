//! Tells a failing run step by step, with the lines of the program that ran.

use super::comparison::comparison_view;
use super::story_keys::{move_between_steps, use_opening_step};
use super::{InvariantButton, OperationBars, ToolContext, value_table};
use crate::address::{Address, Parameter};
use crate::components::controls::copy::CopyButton;
use crate::components::controls::dom;
use crate::components::controls::icon::{Icon, IconKind};
use crate::components::{protect_code, render_message};
use crate::state::{FailureAction, FileLines, ShownLine, StoryAction, StoryLink, StoryPhase, StoryState};
use crate::strings::failures::{DEBUG_STEP, comparison as comparison_texts, story as texts};
use std::rc::Rc;
use trace::{BrokenInvariant, EventId};
use worker_api::failure::{ShrinkProgress, Story, StoryStep};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct StoryViewProps {
    pub state: StoryState,
    pub context: ToolContext,
}

#[component]
pub fn StoryView(props: &StoryViewProps) -> Html {
    let StoryViewProps { state, context } = props;
    let link = use_memo((state.story.is_some(), state.run.clone(), state.config.clone()), |(is_told, ..)| {
        is_told.then(|| state.link()).flatten()
    });
    use_effect_with(state.comparison.clone(), |_| {
        dom::find_in_page(".comparison")
            .inspect(|comparison| dom::scroll_within(comparison, ".focus-pane", 0.03));
    });
    let status = match state.phase {
        StoryPhase::Shrinking => texts::SHRINKING,
        StoryPhase::Explaining => texts::EXPLAINING,
        StoryPhase::Idle | StoryPhase::Comparing(_) => "",
    };
    html! {
        <>
            <p class="quiet" role="status" data-test="story-status">if !status.is_empty() { { status } }</p>
            if state.phase == StoryPhase::Shrinking {
                <progress aria-label={texts::SHRINKING} />
                <p class="tool-row">
                    { context.button(texts::USE_THIS, "", Some(FailureAction::Story(StoryAction::StopShrinking))) }
                    <span class="quiet">{ state.shrunk.as_ref().map(|shrunk| texts::progress(shrunk.runs, shrunk.size)) }</span>
                </p>
            }
            if let Some((story, planned)) = &state.story {
                { story_view(story, props) }
                <OperationBars report={planned.report.clone()} check={state.run.check.clone()}
                    on_select={context.on_step(StoryAction::ShowOriginal)} />
            }
            { context.problem(state.problem.as_ref(), state.config.seed) }
            { state.comparison.as_ref().map(|(comparison, _)| comparison_view(comparison, context)).unwrap_or_default() }
            if state.story.is_some() { { repeat_row(props) } }
            { state.shrunk.as_deref().filter(|_| status.is_empty()).map(size_view).unwrap_or_default() }
            { (*link).as_ref().map(|link| link_view(link, context)).unwrap_or_default() }
        </>
    }
}

fn story_view(story: &Rc<Story>, props: &StoryViewProps) -> Html {
    if story.reason.is_none() {
        let text = if props.state.run.check.is_empty() { texts::NO_FAILURE } else { texts::PASSES };
        return html! { <p data-test="story-passes">{ text }</p> };
    }
    let first_lines = story.first_lines(&props.state.config.program);
    let rows: Vec<_> = first_lines.into_iter().map(|line| (line.number, line.text.to_owned())).collect();
    let advice = html! {
        <>
            if story.suspect.is_none() {
                <InvariantButton tells_purpose=true />
            } else if !rows.is_empty() {
                <p class="story-note">{ texts::FIRST_LINES }</p>
                <StoryLines {rows} state={props.state.clone()} context={props.context.clone()} />
            }
        </>
    };
    let told = props.state.story.as_ref().map(|(_, planned)| &planned.report);
    let selected =
        props.context.selected.as_ref().filter(|(report, _)| Some(report) == told).map(|(_, event)| *event);
    let mut steps = story.steps.iter().flat_map(|step| step.gap_before.steps.iter().chain([step]));
    let selected = selected.filter(|event| steps.any(|step| step.event == *event));
    let broken = told.and_then(|report| report.broken_invariant.clone());
    html! { <StorySteps story={story.clone()} {advice} {broken} {selected} on_debug={props.context.on_debug.clone()}
    on_select={props.context.on_step(StoryAction::ShowOriginal)} /> }
}

#[derive(Properties, PartialEq, Clone)]
pub struct StoryStepsProps {
    pub story: Rc<Story>,
    /// This stands under the marked step, or else at the end.
    #[prop_or_default]
    pub advice: Html,
    /// Its values stand under its step.
    #[prop_or_default]
    pub broken: Option<BrokenInvariant>,
    /// The event of one of the steps. Tab then skips the others, which the arrow keys reach.
    #[prop_or_default]
    pub selected: Option<EventId>,
    pub on_select: Callback<EventId>,
    #[prop_or_default]
    pub on_debug: Option<Callback<MouseEvent>>,
}

impl StoryStepsProps {
    /// The other steps have one short sentence each.
    fn is_in_detail(&self, step: &StoryStep) -> bool {
        self.selected == Some(step.event)
            || self.story.marked_step().is_some_and(|marked| marked.event == step.event)
    }

    /// The selected step leads on to its lines.
    fn step(&self, step: &StoryStep) -> Html {
        let on_debug =
            self.on_debug.clone().filter(|_| self.selected == Some(step.event) && !step.lines.is_empty());
        html! {
            <>
                { step_button(step, self.is_in_detail(step), self.selected, &self.on_select) }
                if let Some(onclick) = on_debug {
                    <button type="button" class="check-show story-debug" {onclick}>{ DEBUG_STEP }<Icon icon={IconKind::Right} /></button>
                }
            </>
        }
    }
}

#[component]
pub fn StorySteps(props: &StoryStepsProps) -> Html {
    let StoryStepsProps { story, advice, broken, .. } = props;
    let list = use_node_ref();
    use_opening_step(story, &list);
    let cause = html! { <p class="story-note" data-test="story-cause">{ render_message(&story.cause) }</p> };
    let item = |(index, step): (usize, &StoryStep)| {
        let values = broken.as_ref().filter(|broken| broken.event == step.event).map(value_table);
        let breaks = values.is_some().then_some("");
        html! {
            <>
                if step.gap_before.count > 0 { <GapView steps={props.clone()} {index} /> }
                if story.suspect == Some(index) {
                    <li class="is-suspect" data-breaks={breaks}>
                        <p class="story-guess">{ texts::GUESS }</p>
                        { props.step(step) }{ values }{ cause.clone() }{ advice.clone() }
                    </li>
                } else {
                    <li data-breaks={breaks}>{ props.step(step) }{ values }</li>
                }
            </>
        }
    };
    html! {
        <>
            <ol ref={list} class="story" onkeydown={move_between_steps} aria-label={texts::STEPS} data-test="story">{ for story.steps.iter().enumerate().map(item) }</ol>
            if let Some(reason) = &story.reason { <p class="story-reason" data-test="story-reason">{ protect_code(reason) }</p> }
            if story.suspect.is_none() { { cause.clone() }{ advice.clone() } }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct GapViewProps {
    steps: StoryStepsProps,
    /// The step that follows the gap.
    index: usize,
}

/// A gap can have hundreds of steps, so they are drawn only while it is open.
#[component]
fn GapView(GapViewProps { steps, index }: &GapViewProps) -> Html {
    let gap = &steps.story.steps[*index].gap_before;
    let state = use_state(|| false);
    let is_open = *state;
    let is_skipped = steps.selected.is_some_and(|event| gap.steps.iter().all(|step| step.event != event));
    html! {
        <li data-test="story-gap">
            <button type="button" class="story-gap" aria-expanded={is_open.to_string()} tabindex={is_skipped.then_some("-1")}
                onclick={move |_| state.set(!is_open)}>
                { texts::untold(gap.count) }
            </button>
            if is_open {
                <ol class="quiet">{ for gap.steps.iter().map(|step| html! { <li>{ steps.step(step) }</li> }) }</ol>
                if gap.count > gap.steps.len() { <p class="story-note quiet">{ texts::unlisted(gap.count - gap.steps.len()) }</p> }
            }
        </li>
    }
}

/// A click plays the step in the run view.
pub fn step_button(
    step: &StoryStep,
    is_in_detail: bool,
    selected: Option<EventId>,
    on_select: &Callback<EventId>,
) -> Html {
    let event = step.event;
    html! {
        <button type="button" class="story-step" aria-current={(selected == Some(event)).then_some("step")}
            tabindex={selected.is_some_and(|other| other != event).then_some("-1")} onclick={on_select.reform(move |_| event)}>
            <span class="story-time">{ step.at.label() }</span>{ " " }
            <span>
                { render_message(if is_in_detail { &step.text } else { &step.summary }) }
                if let Some(note) = &step.note { { " " }<strong class="story-value">{ render_message(note) }</strong> }
            </span>
        </button>
    }
}

#[derive(Properties, PartialEq)]
struct StoryLinesProps {
    rows: Vec<(u32, String)>,
    state: StoryState,
    context: ToolContext,
}

/// A line leads into the editor only while the editor still has this program.
#[component]
fn StoryLines(StoryLinesProps { rows, state, context }: &StoryLinesProps) -> Html {
    let is_current = context.config.as_ref().is_some_and(|config| config.program == state.config.program);
    let lines = use_context::<FileLines>().unwrap_or_default();
    let mut last_file = None;
    let row = |(line, text): (u32, String)| {
        let editor = context.editor.clone();
        let ShownLine { file, line: number } = lines.place(None, line);
        let new_file = file.filter(|file| last_file.replace(*file) != Some(file));
        html! {
            <>
                if let Some(file) = new_file { <p class="story-file">{ file }</p> }
                <button type="button" class="story-line"
                    title={texts::go_to_line(number)} disabled={!is_current} onclick={move |_| editor.go_to(line)}>
                    <span class="story-line-number">{ number }</span><code>{ text }</code>
                </button>
            </>
        }
    };
    html! { <div class="story-lines" data-test="first-lines">{ for rows.iter().cloned().map(row) }</div> }
}

fn repeat_row(StoryViewProps { state, context }: &StoryViewProps) -> Html {
    let edited = context.edited_since(&state.config);
    let action = edited
        .filter(|_| state.phase == StoryPhase::Idle)
        .map(|config| FailureAction::Story(StoryAction::Compare(config.clone())));
    let note = match (&state.phase, edited) {
        (StoryPhase::Comparing(_), _) => texts::EXPLAINING,
        (_, None) => comparison_texts::EDIT_FIRST,
        (_, Some(_)) => "",
    };
    // A pinned row would cover the steps of a comparison.
    let is_pinned = edited.is_some() && state.comparison.is_none();
    let class = classes!("tool-row", is_pinned.then_some("is-pinned"));
    html! { <p {class}>{ context.button(comparison_texts::RUN, "", action) }<span class="quiet">{ note }</span></p> }
}

fn size_view(shrunk: &ShrinkProgress) -> Html {
    let claim = if shrunk.is_minimal { texts::MINIMAL } else { texts::NOT_MINIMAL };
    html! {
        <details class="story-fold">
            <summary>{ texts::SIZE }</summary>
            <p class="quiet" data-test="shrink-status">{ texts::shrunk(shrunk) }{ " " }{ claim }</p>
        </details>
    }
}

fn link_view(StoryLink { text, has_program }: &StoryLink, context: &ToolContext) -> Html {
    let url = Address::from(context.route.clone()).with(Parameter::Failure, text).url();
    html! {
        <details class="story-fold" data-test="story-link">
            <summary>{ texts::LINK }</summary>
            <p class="quiet">{ if *has_program { texts::LINK_HAS_PROGRAM } else { texts::LINK_LACKS_PROGRAM } }</p>
            <p class="tool-row"><code>{ url.clone() }</code><CopyButton text={url} label={texts::COPY_LINK} /></p>
        </details>
    }
}
