//! Connects an [`Animator`] to components and to the browser's frames.

use super::use_latest;
use super::visibility::use_is_on_screen;
use crate::animator::Animator;
use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// A longer gap between frames means that the tab was hidden or busy. That time is not played.
const FRAME_MS_MAX: f64 = 100.0;

/// Returns a value of the animator, and renders the component again only when that value changes.
#[hook]
pub fn use_animator<T, F>(animator: &Animator, select: F) -> T
where
    T: PartialEq + Clone + 'static,
    F: Fn(&Animator) -> T + 'static,
{
    let value = select(animator);
    let rendered = value.clone();
    use_updates(animator, Box::new(move |animator| select(animator) != rendered));
    value
}

/// This part isn't generic, so that the app has its code only once.
#[hook]
fn use_updates(animator: &Animator, is_stale: Box<dyn Fn(&Animator) -> bool>) {
    let latest = use_mut_ref(|| None);
    let update = use_force_update();
    latest.replace(Some(is_stale));
    use_effect_with(animator.clone(), move |animator| {
        let compare = animator.callback(move |animator, ()| {
            let is_stale = latest.borrow().as_ref().is_some_and(|is_stale| is_stale(animator));
            if is_stale {
                update.force_update();
            }
        });
        // Another effect may have changed the animator since this component rendered.
        compare.emit(());
        let subscription = animator.subscribe(compare.reform(|_| ()));
        move || drop(subscription)
    });
}

/// Runs the animator's clock while `node` is on screen.
#[hook]
pub fn use_clock(animator: &Animator, node: &NodeRef) {
    let (is_playing, is_indexed) =
        use_animator(animator, |animator| (animator.is_playing(), animator.playback().is_indexed()));
    use_exclusive_playback(animator, is_playing);
    let is_on_screen = use_is_on_screen(node);
    let in_steps = prefers_reduced_motion();
    use_frames(
        !is_indexed || (is_playing && is_on_screen),
        animator.callback(move |animator, ms| animator.tick(ms, in_steps)),
    );
}

/// Pauses the other embeds of the host page when this animator starts, and this animator when one of them starts.
/// `www/browser/embedded.js` exchanges the messages with that page.
#[hook]
fn use_exclusive_playback(animator: &Animator, is_playing: bool) {
    use_effect_with(is_playing.then(|| animator.clone()), |playing| {
        let listener = playing.clone().zip(crate::browser::window()).map(|(animator, window)| {
            // If this fails, the others still stop when they leave the screen.
            let _ = Event::new("netsplit-playing").and_then(|event| window.dispatch_event(&event));
            EventListener::new(&window, "netsplit-pause", move |_| animator.pause())
        });
        move || drop(listener)
    });
}

/// While `is_active`, calls `on_frame` before each frame with the milliseconds since the previous one.
#[hook]
pub fn use_frames(is_active: bool, on_frame: Callback<f64>) {
    let on_frame = use_latest(on_frame);
    use_effect_with(is_active, move |is_active| {
        let request = Rc::default();
        if *is_active {
            request_frames(Rc::downgrade(&request), None, on_frame);
        }
        move || drop(request)
    });
}

/// The frames end when the owner of `request` drops it.
fn request_frames(
    request: Weak<RefCell<Option<AnimationFrame>>>,
    previous: Option<f64>,
    on_frame: Callback<f64>,
) {
    let Some(slot) = request.upgrade() else { return };
    slot.replace(Some(request_animation_frame(move |now| {
        on_frame.emit(previous.map_or(0.0, |previous| (now - previous).min(FRAME_MS_MAX)));
        request_frames(request, Some(now), on_frame);
    })));
}

pub fn prefers_reduced_motion() -> bool {
    crate::browser::media_query("(prefers-reduced-motion: reduce)").is_some_and(|query| query.matches())
}
