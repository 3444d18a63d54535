//! Lets the learner choose the next event by hand. Each message or node is a row with its possible moves.

use super::ToolContext;
use crate::components::render_message;
use crate::state::{FailureAction, PlayAction, PlayState};
use crate::strings::failures::{self, play as texts};
use worker_api::failure::{BreakingMove, Move, MoveOption};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct PlayViewProps {
    pub state: PlayState,
    pub context: ToolContext,
}

#[component]
pub fn PlayView(props: &PlayViewProps) -> Html {
    let PlayViewProps { state, context } = props;
    let options = state.next.as_ref().map(|next| next.options.as_slice()).unwrap_or_default();
    let action = |action, is_on: bool| is_on.then_some(FailureAction::Play(action));
    let explain = state.failing_run().map(|run| FailureAction::Explain(state.config.clone(), run));
    let may_suggest = !options.is_empty() && !state.is_moving && !state.is_suggesting;
    html! {
        <>
            <p class="quiet">{ format!("{}. {}", state.search.title, texts::INTRO) }</p>
            <p class="tool-row">
                { context.button(texts::UNDO, "", action(PlayAction::Undo, !state.moves.is_empty())) }
                { context.button(texts::RESTART, "", action(PlayAction::Restart, !state.moves.is_empty())) }
                { context.button(texts::SUGGEST, "", action(PlayAction::Suggest, may_suggest)) }
                <span class="quiet" data-test="moves-made">{ texts::made(state.moves.len()) }</span>
            </p>
            <p class="tool-row">
                <span role="status" data-test="play-status">{ render_message(&status(state)) }</span>
                if explain.is_some() { { context.button(failures::EXPLAIN, "is-primary", explain) } }
            </p>
            { context.problem(state.problem.as_ref(), state.config.seed) }
            <ul class="moves" tabindex="-1" aria-label={texts::MOVES} aria-busy={state.is_moving.to_string()} data-test="moves">
                { rows(options, props) }
            </ul>
        </>
    }
}

fn status(state: &PlayState) -> String {
    match (state.failing_run(), &state.suggestion, &state.next) {
        (Some(run), ..) => texts::broken(&run.check, state.moves.len()),
        _ if state.is_suggesting => texts::SUGGESTING.to_owned(),
        (_, Some(BreakingMove::Found { choice, property, steps }), Some(next)) => {
            let option = next.options.iter().find(|option| option.choice == *choice);
            texts::found(label(choice), option.map_or("", |option| &option.subject), property, *steps)
        }
        (_, Some(BreakingMove::Impossible), _) => texts::IMPOSSIBLE.to_owned(),
        (_, Some(BreakingMove::NotFound { states }), _) => texts::not_found(*states),
        (.., Some(next)) if next.options.is_empty() && !state.is_moving => texts::NO_MOVES.to_owned(),
        (.., None) if state.is_moving => failures::search::STARTING.to_owned(),
        _ => String::new(),
    }
}

fn rows(options: &[MoveOption], PlayViewProps { state, context }: &PlayViewProps) -> Html {
    let button = |option: &MoveOption| {
        let is_suggested =
            matches!(&state.suggestion, Some(BreakingMove::Found { choice, .. }) if *choice == option.choice);
        let action = (!state.is_moving).then(|| FailureAction::Play(PlayAction::Make(option.choice.clone())));
        context.button(label(&option.choice), if is_suggested { "is-primary" } else { "" }, action)
    };
    let mut groups: Vec<Vec<&MoveOption>> = Vec::new();
    for option in options {
        match groups.iter_mut().find(|group| has_same_subject(group[0], option)) {
            Some(group) => group.push(option),
            None => groups.push(vec![option]),
        }
    }
    let row = |group: Vec<&MoveOption>| {
        let subject = group[0].subject.clone();
        html! {
            <li key={format!("{:?}", group[0].choice)}>
                <code>{ subject.clone() }</code>
                <span class="tool-row" role="group" aria-label={subject}>{ for group.into_iter().map(button) }</span>
            </li>
        }
    };
    groups.into_iter().map(row).collect()
}

/// Two messages can have the same text if they differ only in their IDs.
fn has_same_subject(first: &MoveOption, second: &MoveOption) -> bool {
    match (&first.choice, &second.choice) {
        (Move::Deliver(message), Move::Deliver(other) | Move::Drop(other) | Move::Duplicate(other)) => {
            message == other
        }
        _ => first.subject == second.subject,
    }
}

const fn label(choice: &Move) -> &'static str {
    match choice {
        Move::Request(_) => texts::REQUEST,
        Move::Deliver(_) => texts::DELIVER,
        Move::Drop(_) => texts::DROP,
        Move::Duplicate(_) => texts::DUPLICATE,
        Move::Timer(_) => texts::TIMER,
        Move::Sync(_) => texts::SYNC,
        Move::Crash(_) => texts::CRASH,
    }
}
