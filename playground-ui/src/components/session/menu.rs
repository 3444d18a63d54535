//! The menu on the arena. It opens beside the pointer, or else in the corner above its button.

use super::controls::{SessionControls, ViewerIntent};
use super::items::{MenuItem, MenuKind};
use crate::components::cluster::process_facts;
use crate::components::controls::dom::{find, focus, targets};
use crate::describe::cluster::shorten;
use gloo::events::EventListener;
use picture::{ClusterTarget, DrawnPoint};
use std::rc::Rc;
use trace::{EventKind, Payload, Trace};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// This distance from the pointer keeps the chosen node visible.
const POINTER_GAP: f64 = 48.0;
const EDGE_GAP: f64 = 8.0;
const FACTS_CHARS_MAX: usize = 240;

#[derive(Properties, PartialEq)]
pub struct ActionMenuProps {
    pub controls: Rc<SessionControls>,
    pub kind: MenuKind,
}

#[component]
pub fn ActionMenu(ActionMenuProps { controls, kind }: &ActionMenuProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), Rc::clone(controls), *kind), |(node, controls, _)| {
        place(node, controls.anchor.get());
        focus(find(node, "button"));
        let listener = close_on_outside_press(Rc::clone(controls));
        move || drop(listener)
    });
    let state = controls.session.state();
    let title = kind.title(&state.run.trace);
    let row = |MenuItem { key, label, intent }| {
        let disabled = intent.is_none().then_some("true");
        let key = Some(key).filter(|key| !key.is_empty());
        html! {
            <button type="button" role="menuitem" aria-disabled={disabled} aria-keyshortcuts={key}
                onclick={controls.on_click(intent)}>{ label }<kbd aria-hidden="true">{ key }</kbd></button>
        }
    };
    html! {
        <div ref={node} class={classes!("menu", (*kind == MenuKind::All).then_some("has-all"))} data-test="menu">
            <p class="menu-title">{ title.clone() }</p>
            if let Some(body) = message_body(&state.run.trace, *kind) { <code>{ body }</code> }
            { facts(controls, *kind) }
            <div role="menu" aria-label={title} onkeydown={move_focus}>
                { for kind.items(controls).into_iter().map(row) }
            </div>
        </div>
    }
}

/// Returns the button for the menu of all actions.
pub fn button(controls: &Rc<SessionControls>, label: Html, title: Option<&'static str>) -> Html {
    let is_open = controls.menu.get() == Some(MenuKind::All);
    let toggle = if is_open { ViewerIntent::Close } else { ViewerIntent::Menu(MenuKind::All) };
    let controls = Rc::clone(controls);
    let onclick = move |event: MouseEvent| {
        // The menu gives the focus back, and Space must then still lead through the presentation.
        if controls.is_presenting() && event.detail() > 0 {
            focus(find(&controls.root, ".arena"));
        }
        controls.anchor.set(None);
        controls.follow(toggle.clone());
    };
    html! {
        <button type="button" class="button is-quiet" aria-haspopup="menu" aria-expanded={is_open.to_string()} {title} {onclick}>{ label }</button>
    }
}

/// The arena shows only one value of a process, so its menu has the others.
fn facts(controls: &SessionControls, kind: MenuKind) -> Option<Html> {
    let MenuKind::Target(ClusterTarget::Process(id)) = kind else { return None };
    let animator = &controls.session.animator;
    let state = controls.session.animator.state();
    let facts = animator.read(|trace, _| Some(process_facts(trace, state.processes.get(id.index())?)))?;
    (!facts.is_empty()).then(|| html! { <p class="menu-facts" data-test="facts">{ shorten(&facts.join(", "), FACTS_CHARS_MAX) }</p> })
}

fn message_body(trace: &Trace, kind: MenuKind) -> Option<String> {
    let ClusterTarget::Message(flight) = kind.target()? else { return None };
    let EventKind::Send { payload, .. } = &trace.events.get(flight.content.index())?.kind else {
        return None;
    };
    let Payload::Body(body) = &**payload else { return None };
    Some(shorten(&body.to_string(), 160))
}

fn place(node: &NodeRef, anchor: Option<DrawnPoint>) -> Option<()> {
    let menu = node.cast::<HtmlElement>()?;
    let own = menu.get_bounding_client_rect();
    let arena = menu.parent_element()?.get_bounding_client_rect();
    let left_max = arena.width() - own.width() - EDGE_GAP;
    let top_max = arena.height() - own.height() - EDGE_GAP;
    let (left, top) = anchor.map_or((left_max, top_max), |DrawnPoint { x, y }| {
        let has_room = x + POINTER_GAP <= left_max || x < arena.width() / 2.0;
        (if has_room { x + POINTER_GAP } else { x - POINTER_GAP - own.width() }, y - POINTER_GAP)
    });
    // The style keeps the menu on the arena, even if the window shrinks later.
    let offset = |wanted: f64, size: f64| {
        format!("clamp({EDGE_GAP}px, {}px, 100% - {}px)", wanted as i32, (size + EDGE_GAP).ceil() as i32)
    };
    menu.style().set_property("left", &offset(left, own.width())).ok()?;
    menu.style().set_property("top", &offset(top, own.height())).ok()
}

fn close_on_outside_press(controls: Rc<SessionControls>) -> Option<EventListener> {
    let window = crate::browser::window()?;
    Some(EventListener::new(&window, "pointerdown", move |event| {
        if !targets(event, ".menu, [aria-haspopup=menu]") {
            // The controls of the clock must do what they showed when the viewer aimed at them.
            if targets(event, ".transport") {
                controls.menu.take();
            }
            controls.follow(ViewerIntent::Close);
        }
    }))
}

fn move_focus(event: KeyboardEvent) {
    let current: Element = event.target_unchecked_into();
    let Some(menu) = current.parent_element() else { return };
    let first = menu.first_element_child();
    let last = menu.last_element_child();
    focus(match event.key().as_str() {
        "ArrowDown" => current.next_element_sibling().or(first),
        "ArrowUp" => current.previous_element_sibling().or(last),
        "Home" => first,
        "End" => last,
        _ => return,
    });
    event.prevent_default();
}
