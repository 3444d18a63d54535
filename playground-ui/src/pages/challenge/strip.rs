//! The bar under the arena: the button that runs the day, and the day as one square for each request.

use super::clock::ClockPhase;
use super::game::ChallengeGame;
use crate::components::{Icon, IconKind};
use crate::strings::challenge as texts;
use crate::strings::cluster::PLAY;
use std::fmt::Write as _;
use trace::Time;
use tracks::challenge::{ChallengeDay, DayEvent, Design, RequestFate};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const COLUMNS_MAX: usize = 60;
/// A quiet day has squares of the same height as a busy one.
const ROWS_MIN: usize = 5;
/// A square takes this share of its cell.
const FILL: f64 = 0.82;
const STEP_MS: u32 = 25;

pub const FATES: [RequestFate; 4] =
    [RequestFate::Right, RequestFate::Slow, RequestFate::Wrong, RequestFate::Unserved];

pub const fn fate_class(fate: RequestFate) -> &'static str {
    match fate {
        RequestFate::Right => "fate-right",
        RequestFate::Slow => "fate-slow",
        RequestFate::Wrong => "fate-wrong",
        RequestFate::Unserved => "fate-unserved",
    }
}

pub fn day_bar(game: &ChallengeGame) -> Html {
    let day = &game.scene.design.day;
    let phase = game.phase.get();
    let is_won = game.is_won();
    let label = match phase {
        ClockPhase::Idle | ClockPhase::Waiting(_) => texts::RUN,
        ClockPhase::Playing(_) => texts::SKIP,
        ClockPhase::Paused(_) => PLAY,
        ClockPhase::Over | ClockPhase::Reviewing(_) => texts::RUN_AGAIN,
    };
    let is_playing = matches!(phase, ClockPhase::Playing(_));
    let day_ms =
        game.shown_time().map(|now| (now.since(Design::time_of(0)).as_ms() as u32).min(day.length_ms()));
    let has_cursor = day_ms
        .filter(|_| !phase.tells_story() || game.scene.run.as_ref().is_some_and(|run| run.story.is_none()));
    let on_review = game.callback(|game, event: InputEvent| {
        game.review(Design::time_of(
            event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u32
        ));
    });
    let onclick =
        game.callback(move |game, _| if is_playing { game.press() } else { game.set_playing(true) });
    // A screen reader would speak every value of a clock that runs.
    let spoken_ms = day_ms.filter(|_| !is_playing).unwrap_or(0);
    html! {
        <div class="challenge-day">
            <button type="button" class={classes!("button", "challenge-run", (!is_playing && !is_won).then_some("is-primary"))}
                aria-disabled={matches!(phase, ClockPhase::Waiting(_)).then_some("true")} {onclick}>
                if !is_playing { <Icon icon={IconKind::Play} /> }<span>{ label }</span>
            </button>
            <div class="day-strip" data-test="strip">
                <svg class="day-events">{ for day.events.iter().map(|event| event_mark(day, event)) }</svg>
                { squares(game, game.known_until(), phase.tells_story()) }
                if let Some(ms) = has_cursor {
                    <svg class="day-cursor" aria-hidden="true"><rect x={share(day, ms)} width="2" height="100%" /></svg>
                }
                if day_ms.is_some() {
                    <input type="range" aria-label={texts::TIME} min="0" max={day.length_ms().to_string()} step={STEP_MS.to_string()}
                        value={spoken_ms.to_string()} aria-valuetext={texts::seconds(spoken_ms.into())} oninput={on_review} />
                }
            </div>
        </div>
    }
}

fn share(day: &ChallengeDay, ms: u32) -> String {
    format!("{:.2}%", 100.0 * f64::from(ms) / f64::from(day.length_ms()))
}

fn event_mark(day: &ChallengeDay, event: &DayEvent) -> Html {
    let end = event.until.or_else(|| event.fault.as_ref().map(|_| day.length_ms())).unwrap_or(event.at);
    html! {
        <g>
            <rect x={share(day, event.at)} width={share(day, end - event.at)} height="100%" />
            <rect class="event-start" x={share(day, event.at)} width="1.5" height="100%" />
            <text class="event-text" x={share(day, event.at)} dx="5" y="1em">{ &event.text }</text>
            <text class="event-short" x={share(day, event.at)} dx="4" y="1em">{ &event.short }</text>
        </g>
    }
}

/// The place of a request's square, counted from the lower left corner.
#[derive(Clone, Copy)]
struct StripCell {
    column: usize,
    row: usize,
}

struct StripGrid {
    cells: Vec<StripCell>,
    columns: usize,
}

/// A request stands where it was planned, so no square moves when the day arrives.
fn grid(day: &ChallengeDay) -> StripGrid {
    let requests = day.requests();
    let columns = (requests.len() / 2).clamp(1, COLUMNS_MAX);
    let mut heights = vec![0; columns];
    let cells = requests.iter().map(|request| {
        let column =
            ((request.at + request.gap / 2.0) / f64::from(day.length_ms()) * columns as f64) as usize;
        let row = heights[column];
        heights[column] += 1;
        StripCell { column, row }
    });
    StripGrid { cells: cells.collect(), columns }
}

fn squares(game: &ChallengeGame, known_until: Option<Time>, marks_story: bool) -> Html {
    let StripGrid { cells, columns } = grid(&game.scene.design.day);
    let rows = cells.iter().map(|cell| cell.row + 1).fold(ROWS_MIN, usize::max);
    let run = game.scene.run.as_ref();
    let outline = |is_included: &dyn Fn(usize) -> bool| {
        let mut data = String::new();
        for (_, cell) in cells.iter().enumerate().filter(|(position, _)| is_included(*position)) {
            write!(data, "M{} {}h{FILL}v-{FILL}h-{FILL}z", cell.column, rows - cell.row)
                .expect("a string takes any text");
        }
        data
    };
    let fate_at =
        |position: usize| run.zip(known_until).and_then(|(run, now)| run.fate(&run.requests[position], now));
    let known = FATES.map(|fate| html! { <path class={fate_class(fate)} d={outline(&|position| fate_at(position) == Some(fate))} /> });
    let told = run.and_then(|run| run.story.as_ref()).filter(|_| marks_story).map(|story| story.number - 1);
    html! {
        <svg viewBox={format!("0 0 {columns} {rows}")} preserveAspectRatio="none" aria-hidden="true">
            <path class="fate-open" d={outline(&|position| fate_at(position).is_none())} />
            { for known }
            <path class="fate-told" d={outline(&|position| Some(position) == told)} />
        </svg>
    }
}
