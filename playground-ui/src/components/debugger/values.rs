//! Shows values whose names and entries ask "Why?". They look like plain text, and the arrow keys reach them from the one
//! Tab stop around them.

use crate::components::controls::dom::{find_in_page, focus};
use crate::state::DebuggerAction;
use crate::strings::why as texts;
use trace::ShownValue;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use worker_api::why::{WhyQuestion, WhyTopic};
use yew::prelude::*;

/// A longer value is folded.
const FOLD_CHARS: usize = 110;

/// The first thing to press in each row, unless a closed fold hides it.
const ROW_HEADS: &str = "[data-row]:not(details:not([open]) table *)";

/// Keeps the focus in the debugger when the pressed element is about to disappear.
pub fn focus_body() {
    focus(find_in_page(".debugger:focus-within .debugger-body"));
}

pub fn go(on_action: &Callback<DebuggerAction>, action: DebuggerAction) {
    focus_body();
    on_action.emit(action);
}

/// `question` is about the whole value. One listener serves all entries, because a row can have hundreds.
pub fn value_row(
    name: &str,
    value: &ShownValue,
    question: Option<WhyQuestion>,
    on_action: &Callback<DebuggerAction>,
) -> Html {
    let shown = value.clone();
    let on_action = on_action.clone();
    let onclick = move |event: MouseEvent| {
        if let Some(question) = question.clone().and_then(|whole| question_of_click(&event, &shown, whole)) {
            go(&on_action, DebuggerAction::Ask(question));
        }
    };
    html! {
        <tr {onclick}>
            <th scope="row">
                <code class="why-part" role="button" tabindex="-1" data-row="" data-entry="" title={texts::VALUE_TITLE}>{ name }</code>
            </th>
            <td>
                if value.text.len() > FOLD_CHARS {
                    <details class="debugger-fold"><summary tabindex="-1" aria-label={texts::UNFOLD} /></details>
                }
                <code>{ for pieces(value) }</code>
            </td>
            <td class="why-cue" data-entry="" data-label={texts::WHY} aria-hidden="true" />
        </tr>
    }
}

fn question_of_click(
    event: &MouseEvent,
    value: &ShownValue,
    mut question: WhyQuestion,
) -> Option<WhyQuestion> {
    let entry = event.target_dyn_into::<Element>()?.get_attribute("data-entry")?;
    if let (Ok(index), WhyTopic::Value { path, .. }) = (entry.parse(), &mut question.topic) {
        *path = value.path(index);
    }
    Some(question)
}

fn pieces(value: &ShownValue) -> Vec<Html> {
    let mut shown = value.entries.first().map_or(value.text.len(), |first| first.start);
    let mut pieces = vec![html! { <span class="why-part" data-entry="">{ &value.text[..shown] }</span> }];
    for (index, entry) in value.entries.iter().enumerate() {
        pieces.push(Html::from(&value.text[shown..entry.start]));
        pieces.push(html! {
            <span class="why-part" role="button" tabindex="-1" data-entry={index.to_string()}>{ &value.text[entry.start..entry.end] }</span>
        });
        shown = entry.end;
    }
    pieces.push(Html::from(&value.text[shown..]));
    pieces
}

/// Returns `None` for a key that belongs to someone else. ↑ and ↓ move between rows, and ← and → within a value.
pub fn handle_key(event: &KeyboardEvent) -> Option<()> {
    let target = event.target_dyn_into::<HtmlElement>()?;
    let body = target.closest(".debugger-body").ok()??;
    let row = target.closest("tr").ok()?;
    let key = event.key();
    match key.as_str() {
        "ArrowUp" | "ArrowDown" => {
            let head = row.and_then(|row| row.query_selector("[data-row]").ok()?).unwrap_or(target.into());
            move_focus(&body, ROW_HEADS, &head, key == "ArrowDown")?;
        }
        "ArrowLeft" | "ArrowRight" => move_focus(&row?, "[role=button]", &target, key == "ArrowRight")?,
        "Enter" | " " if target.has_attribute("data-entry") => target.click(),
        "Escape" if *target != body => focus(Some(body)),
        _ => return None,
    }
    Some(())
}

fn move_focus(parent: &Element, selector: &str, from: &Element, is_forward: bool) -> Option<()> {
    let all = parent.query_selector_all(selector).ok()?;
    let last = all.length().checked_sub(1)?;
    let next = match (0..=last).find(|index| from.is_same_node(all.item(*index).as_ref())) {
        Some(index) if is_forward => last.min(index + 1),
        Some(index) => index.saturating_sub(1),
        None => 0,
    };
    focus(all.item(next)?.dyn_into().ok());
    Some(())
}
