//! Draws a history with one row per client, and the value below. Each point is the thumb of a slider, so it works with a mouse, a finger and the keyboard.

use super::placement::PointPlacement;
use super::puzzles::END;
use crate::strings::linearizable as texts;
use web_sys::HtmlInputElement;
use worker_api::TimedAccess;
use yew::prelude::*;

/// `wrong` is the index of the call whose point doesn't fit.
pub fn chart(placement: &UseStateHandle<PointPlacement>, wrong: Option<usize>) -> Html {
    let clients = placement.calls().iter().map(|call| call.client).max().unwrap_or_default();
    let row = |client: u32| {
        let calls = placement.calls().iter().enumerate().filter(|(_, call)| call.client == client);
        html! {
            <div class="history-row" ~style={format!("--rows-below: {}", clients - client)}>
                <b>{ format!("c{client}") }</b>
                { for calls.map(|(index, call)| bar(placement, index, call, wrong == Some(index))) }
            </div>
        }
    };
    let changes = placement.order().into_iter().filter(|call| call.value_before != call.value_after);
    let values =
        [(0, 0)].into_iter().chain(changes.map(|call| (placement.points[call.index], call.value_after)));
    let span = |(at, value): (u32, u8)| html! { <span ~style={format!("left: {at}%")} data-value={value.to_string()}>{ value }</span> };
    html! {
        <div key={placement.puzzle} class="history-chart">
            { for (1..=clients).map(row) }
            <div class="history-values"><b>{ texts::VALUE }</b>{ for values.map(span) }</div>
            <small class="quiet">{ texts::TIME }</small>
        </div>
    }
}

fn bar(placement: &UseStateHandle<PointPlacement>, index: usize, call: &TimedAccess, is_wrong: bool) -> Html {
    let point = placement.points[index];
    let end = call.end.unwrap_or(END);
    let placement = placement.clone();
    let oninput = move |event: InputEvent| {
        let mut next = (*placement).clone();
        next.points[index] = event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u32;
        placement.set(next);
    };
    html! {
        <>
            <i ~style={format!("left: {point}%")} />
            <label class="history-bar" ~style={format!("left: {}%; right: {}%", call.start, END - end)}
                data-open={call.end.is_none().to_string()} data-wrong={is_wrong.to_string()}>
                <span>{ texts::operation(call) }</span>
                <input type="range" aria-label={texts::point(call)} min={call.start.to_string()} max={end.to_string()}
                    value={point.to_string()} {oninput} />
            </label>
        </>
    }
}
