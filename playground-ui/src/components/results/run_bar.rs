//! The buttons Run and Stop, and the field for the seed.

use crate::components::controls::icon::{Icon, IconKind};
use crate::components::controls::keys::for_this_keyboard;
use crate::strings::task::run as texts;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct RunBarProps {
    pub busy: bool,
    pub can_run: bool,
    pub on_run: Callback<()>,
    pub on_stop: Callback<()>,
    /// The controls between the two buttons.
    pub children: Html,
}

/// The buttons use `aria-disabled` instead of `disabled`, so that they keep the keyboard focus.
#[component]
pub fn RunBar(props: &RunBarProps) -> Html {
    let RunBarProps { busy, can_run, on_run, on_stop, children } = props;
    html! {
        <div class="run-bar" data-test="run-bar" data-busy={busy.to_string()}>
            <button type="button" class="button is-stop is-small" data-test="stop-button" title={texts::STOP_TITLE}
                aria-disabled={(!busy).to_string()} onclick={on_stop.reform(|_: MouseEvent| ())}>
                <Icon icon={IconKind::Stop} /><span>{ texts::STOP }</span>
            </button>
            { children.clone() }
            <button type="button" class="button is-primary" data-test="run-button" title={for_this_keyboard(texts::RUN_TITLE)}
                aria-disabled={(*busy || !can_run).to_string()} onclick={on_run.reform(|_: MouseEvent| ())}>
                <Icon icon={IconKind::Play} /><span>{ texts::RUN }</span>
            </button>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct SeedFieldProps {
    pub text: AttrValue,
    /// This is `None` if `text` is not a valid seed.
    pub seed: Option<u64>,
    pub last_seed: Option<u64>,
    pub on_change: Callback<String>,
    /// Called when the learner presses Enter in the field.
    pub on_submit: Callback<()>,
}

#[component]
pub fn SeedField(props: &SeedFieldProps) -> Html {
    let SeedFieldProps { on_change, on_submit, .. } = props;
    let is_invalid = props.seed.is_none();
    let on_input =
        on_change.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let on_submit = on_submit.clone();
    let on_key_down = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            event.prevent_default();
            on_submit.emit(());
        }
    });
    let on_randomize = on_change.reform(|_: MouseEvent| random_seed().to_string());
    let restorable = props.last_seed.filter(|seed| Some(*seed) != props.seed);
    let on_restore = restorable.map(|seed| on_change.reform(move |_: MouseEvent| seed.to_string()));
    html! {
        <div class="seed">
            <label for="seed">{ texts::SEED }</label>
            <input id="seed" type="text" inputmode="numeric" autocomplete="off" class="field" data-test="seed-input"
                aria-invalid={is_invalid.to_string()} aria-describedby={is_invalid.then_some("seed-error")}
                value={props.text.clone()} oninput={on_input} onkeydown={on_key_down} />
            <button type="button" class="button is-quiet is-square" data-test="new-seed" aria-label={texts::NEW_SEED}
                title={texts::NEW_SEED} onclick={on_randomize}><Icon icon={IconKind::Random} /></button>
            <button type="button" class="button is-quiet is-square" data-test="same-seed" aria-label={texts::LAST_SEED}
                title={texts::LAST_SEED} disabled={restorable.is_none()} onclick={on_restore}>
                <Icon icon={IconKind::Repeat} />
            </button>
            if is_invalid {
                <span id="seed-error" class="seed-error" role="alert">{ texts::SEED_INVALID }</span>
            } else {
                <small>{ texts::SEED_TITLE }</small>
            }
        </div>
    }
}

/// Returns at most six digits, so that seeds are easy to share but rarely repeat.
fn random_seed() -> u64 {
    let mut bytes = [0_u8; 4];
    let crypto = crate::browser::window().and_then(|window| window.crypto().ok());
    let is_filled = crypto.is_some_and(|crypto| crypto.get_random_values_with_u8_array(&mut bytes).is_ok());
    if is_filled {
        u64::from(u32::from_le_bytes(bytes) % 1_000_000)
    } else {
        js_sys::Date::now() as u64 % 1_000_000
    }
}
