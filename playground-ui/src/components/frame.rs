//! Puts a [`PlayFrame`] into a component, and has the parts that every kind of content shows.

use super::controls::dom::{has_modifier, targets};
use super::controls::keys::shortcut;
use super::presenter::use_present_again;
use super::{CopyButton, EmbedMenu, InMenu, MenuGroup};
use crate::address::{Address, Destination, Link, Route, use_visit};
use crate::hooks::use_latest;
use crate::host::{HostChrome, PageHost};
use crate::play::{FrameAction, LectureSeat, PlayFrame, Playable};
use crate::strings::session::{guide, menu};
use crate::strings::{challenge, presenter, puzzle, roads};
use std::cell::Cell;
use std::rc::Rc;
use tracks::demo::{Demo, DemoKind};
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The component must render again whenever the content changes.
#[hook]
pub fn use_frame(content: Rc<dyn Playable>, route: &Route) -> Rc<PlayFrame> {
    let update = use_force_update();
    let lecture = use_context::<LectureSeat>();
    let visit = use_visit().number;
    let is_presenting = use_memo(visit, |_| Cell::new(PageHost::current().chrome == HostChrome::Presenter));
    let frame = use_memo((Rc::as_ptr(&content).addr(), visit), |_| {
        let on_change = Callback::from(move |()| update.force_update());
        PlayFrame::new(content, route.clone(), lecture, is_presenting, on_change)
    });
    frame.follow();
    let rendered = Rc::clone(&frame);
    use_effect(move || rendered.save());
    let on_present = use_latest(callback(&frame, |frame, ()| frame.present(true)));
    use_present_again(frame.is_presenting(), false, on_present);
    frame
}

fn callback<T: 'static>(frame: &Rc<PlayFrame>, handle: fn(&PlayFrame, T)) -> Callback<T> {
    let frame = Rc::clone(frame);
    Callback::from(move |input| handle(&frame, input))
}

/// Handles a key that was pressed within the content of a page.
pub fn follow_key(frame: &PlayFrame, event: &KeyboardEvent) {
    if has_modifier(event)
        || event.default_prevented()
        || targets(event, ".dialog, form, select, textarea, [role=menu]")
    {
        return;
    }
    let is_on_run =
        targets(event, ".cluster") && !targets(event, "input:not(.scrubber-input, [type=checkbox])");
    let Some(action) = FrameAction::of_key(&shortcut(event), event.shift_key(), false) else { return };
    let action = match action {
        FrameAction::TogglePlay if targets(event, "button, summary, [type=checkbox]") => return,
        FrameAction::Advance { .. } if frame.offers(action) => action,
        FrameAction::TogglePlay if targets(event, ".guide, .challenge") => FrameAction::TogglePlay,
        // Elsewhere, these keys scroll.
        _ if !is_on_run => return,
        FrameAction::Advance { forward } => FrameAction::Jump { forward },
        action => action,
    };
    if frame.perform(action) {
        event.prevent_default();
    }
}

/// Returns the tools of a game. A session has more, because it can link to any moment.
pub fn game_tools(frame: &Rc<PlayFrame>) -> Option<Html> {
    let link = frame.link().filter(|_| frame.host.controls().is_none() && !frame.is_presenting())?.url();
    let onclick = callback(frame, |frame, _| frame.present(true));
    Some(html! {
        <div class="session-tools">
            <InMenu group={MenuGroup::Task}>
                <code class="visually-hidden" aria-hidden="true">{ &link }</code><CopyButton text={link} label={menu::COPY_LINK} caption={menu::COPY_LINK} />
            </InMenu>
            <EmbedMenu route={frame.route.clone()} title={frame.content.card().title} />
            <InMenu group={MenuGroup::Task}>
                <button type="button" class="button is-quiet is-small" {onclick}>{ presenter::PRESENT }</button>
            </InMenu>
        </div>
    })
}

/// Its children lead to other pages, so a copy of the site for one demo leaves them out.
#[component]
pub fn OnSite(props: &ChildrenProps) -> Html {
    html! { if PageHost::current().has_site { { props.children.clone() } } }
}

/// Its children complete a page, so an embed leaves them out.
#[component]
pub fn OnPage(props: &ChildrenProps) -> Html {
    html! { if !PageHost::current().is_embed() { { props.children.clone() } } }
}

/// The context of one of the site's demos, which says what comes after it.
#[derive(Clone, PartialEq, Default)]
pub struct DemoOnward {
    /// The next step of the road, or else the next game of the same kind. Its title is the whole label.
    pub next: Option<Destination>,
    /// The road's words about this step.
    pub note: Html,
    /// If the address names no road, these lead on along each road that has the demo.
    pub roads: Vec<Destination>,
}

#[derive(Properties, PartialEq)]
pub struct WaysOnProps {
    pub demo: Rc<Demo>,
}

/// The links at the end of a demo, a puzzle or a challenge.
#[component]
pub fn WaysOn(WaysOnProps { demo }: &WaysOnProps) -> Html {
    let DemoOnward { next, roads, .. } = use_context().unwrap_or_default();
    let (build, list, all) = match demo.card.kind {
        DemoKind::Puzzle(_) => (puzzle::BUILD, Route::Puzzles, puzzle::ALL),
        DemoKind::Challenge(_) | DemoKind::FreePlay => (challenge::BUILD, Route::Challenges, challenge::ALL),
        DemoKind::Cluster | DemoKind::Run => (guide::BUILD, Route::Demos, guide::MORE),
    };
    html! {
        <OnSite>
            if let Some(task) = &demo.task { <Link to={Address::parse(task)}>{ build }</Link> }
            // The card of a challenge has no room for both.
            if next.is_none() || !demo.card.is_challenge() { <Link to={list}>{ all }</Link> }
            if let Some(Destination { to, title }) = next { <Link {to} classes="button is-primary next-link">{ title }</Link> }
            { roads_through(roads::GO_ON_WITH, &roads) }
        </OnSite>
    }
}

pub fn roads_through(label: &str, roads: &[Destination]) -> Option<Html> {
    let link = |Destination { to, title }: &Destination| html! { <>{ " " }<Link to={to.clone()}>{ title }</Link></> };
    (!roads.is_empty()).then(|| {
        html! { <small class="roads-through" data-test="roads-through">{ label }{ for roads.iter().map(link) }</small> }
    })
}
