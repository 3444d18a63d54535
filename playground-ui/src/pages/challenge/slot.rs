//! The button of a slot, its menu of options, and the code of the chosen one.

use super::game::ChallengeGame;
use crate::components::dom::{find, focus};
use crate::components::{CodeBlock, Dialog, Icon, IconKind, use_popup};
use crate::strings::challenge as texts;
use tracks::challenge::{ChallengeModule, ChallengeSlot, ChallengeTier, Design, PROTOCOL, SlotOption};
use yew::prelude::*;

const ITEMS: &str = "[role=menu] button";

#[derive(Properties, PartialEq)]
pub struct SlotProps {
    pub game: ChallengeGame,
    pub slot: usize,
}

#[component]
pub fn SlotButton(SlotProps { game, slot: position }: &SlotProps) -> Html {
    let slot = &game.challenge.slots[*position];
    let chosen = &slot.options[game.setting.0[*position]];
    let root = use_node_ref();
    let is_open = use_popup(&root, Some(ITEMS));
    let shows_code = use_state_eq(|| false);
    let set_code = use_callback(shows_code.setter(), |shows, setter| setter.set(shows));
    use_effect_with((root.clone(), *is_open), |(root, is_open)| {
        if *is_open {
            focus(find(root, "[aria-checked=true]"));
        }
    });
    let opened = game.clone();
    let opener = is_open.clone();
    let onclick = move |_| {
        opened.change(|state| state.needs_python = true);
        opener.set(!*opener);
    };
    let has_costs = slot.options.iter().any(|option| option.cost > 0);
    let items = slot.options.iter().enumerate().map(|(number, option)| {
        let game = game.clone();
        let position = *position;
        html! {
            <button type="button" role="menuitemradio" tabindex="-1" aria-checked={(option.name == chosen.name).to_string()}
                onclick={move |_| game.choose(position, number)}>
                <span><b>{ &option.label }</b>{ " " }<small>{ &option.text }</small></span>
                if has_costs { { " " }<em>{ texts::coins(option.cost.into()) }</em> }
            </button>
        }
    });
    // The menu stays in the page while it is closed, because it closes before a click reaches its item.
    html! {
        <>
            <div ref={&root} class="challenge-slot" data-slot={slot.name.clone()}>
                <button type="button" aria-haspopup="menu" aria-expanded={is_open.to_string()} {onclick}>
                    <span><small>{ &slot.title }</small>{ " " }<b>{ &chosen.label }</b></span><Icon icon={IconKind::Down} />
                </button>
                <div class="slot-menu" role="menu" aria-label={slot.title.clone()} hidden={!*is_open} onkeydown={arrow_keys(&root)}>
                    { for items }
                    if chosen.day.is_none() {
                        <button type="button" role="menuitem" tabindex="-1" class="slot-code" onclick={set_code.reform(|_| true)}>{ texts::SHOW_CODE }</button>
                    }
                </div>
            </div>
            <Dialog title={texts::code_of(&slot.title, &chosen.label)} open={*shows_code} on_close={set_code.reform(|()| false)} test_id="module-code">
                if *shows_code { { code(&game.scene.design, slot, chosen) } }
            </Dialog>
        </>
    }
}

fn arrow_keys(root: &NodeRef) -> Callback<KeyboardEvent> {
    let root = root.clone();
    Callback::from(move |event: KeyboardEvent| {
        let item = event.target_unchecked_into::<web_sys::Element>();
        let first = || find(&root, ITEMS);
        let last = || find(&root, &format!("{ITEMS}:last-child"));
        let next = match event.key().as_str() {
            "ArrowDown" => item.next_element_sibling().or_else(first),
            "ArrowUp" => item.previous_element_sibling().or_else(last),
            "Home" => first(),
            "End" => last(),
            _ => return,
        };
        event.prevent_default();
        focus(next);
    })
}

/// Shows the modules that the option adds, or else those of its tier.
fn code(design: &Design, slot: &ChallengeSlot, option: &SlotOption) -> Html {
    let adds_modules = option.set.values().any(|change| !change.modules.is_empty());
    let mut listings = Vec::new();
    for tier in design.tiers.iter().skip(1).filter(|tier| tier.count > 0) {
        let is_shown = |module: &&ChallengeModule| match option.set.get(&tier.name) {
            _ if !adds_modules => tier.name == slot.tier,
            change => change.is_some_and(|change| change.modules.contains_key(module.name)),
        };
        listings.extend(tier.stack().into_iter().filter(is_shown).map(|module| listing(tier, module)));
    }
    html! {
        <div class="module-code">
            if listings.is_empty() { <p>{ texts::NO_CODE }</p> }
            { for listings }
            <details><summary>{ texts::PROTOCOL }</summary><CodeBlock text={PROTOCOL} python=true /></details>
        </div>
    }
}

fn listing(tier: &ChallengeTier, module: &ChallengeModule) -> Html {
    let options = tier.modules.get(module.name).into_iter().flatten();
    let options = Vec::from_iter(options.map(|(name, number)| format!("{name}={number}")));
    let call = format!("{}({})", module.name, options.join(", "));
    html! {
        <section>
            <h3>{ texts::module_in(&call, &tier.title) }</h3>
            if module.source.is_empty() { <p>{ texts::RAFT }</p> } else { <CodeBlock text={module.source} python=true /> }
        </section>
    }
}
