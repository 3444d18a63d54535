//! Gives the marked words of a sentence the colours and the shapes of the things that they name.

use crate::animator::Animator;
use crate::components::controls::markdown::render_caption;
use crate::hooks::use_animator;
use picture::{DrawnPoint, Hue, MarkedWord};
use std::ops::Range;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct MarkedTextProps {
    pub animator: Animator,
    /// Backticks enclose code, and two asterisks enclose bold text.
    pub text: AttrValue,
}

pub fn marked_text(animator: &Animator, text: &str) -> Html {
    html! { <MarkedText animator={animator.clone()} text={text.to_owned()} /> }
}

/// Renders only bold text, code and marks, because a placeholder can hold text from the program in a stranger's link.
#[component]
fn MarkedText(MarkedTextProps { animator, text }: &MarkedTextProps) -> Html {
    let words = use_animator(animator, Animator::emphasis).words_in(text);
    let plain = animator.colors().plain();
    let has_shapes = animator.colors().palette.needs_shapes();
    let render_words = |range: Range<usize>| {
        let mut parts = Vec::new();
        let mut done = range.start;
        for MarkedWord { place, hue } in
            words.iter().filter(|word| range.start <= word.place.start && word.place.end <= range.end)
        {
            // A line could break between an opening quote and the shape of the mark.
            let before = text[done..place.start].trim_end_matches(['“', '(']);
            let opening = &text[done + before.len()..place.start];
            let marked = mark(&text[place.clone()], hue.or(plain), has_shapes);
            parts.push(before.into());
            parts.push(if opening.is_empty() {
                marked
            } else {
                html! { <span class="named-quote">{ opening }{ marked }</span> }
            });
            done = place.end;
        }
        parts.into_iter().chain([text[done..range.end].into()]).collect()
    };
    render_caption(text, &render_words)
}

fn mark(word: &str, hue: Option<Hue>, has_shapes: bool) -> Html {
    html! {
        <mark role="none" class={classes!("named", hue.map(Hue::class))}>
            if let Some(hue) = hue.filter(|_| has_shapes) {
                <svg viewBox="-7 -7 14 14" aria-hidden="true"><path d={hue.outline(DrawnPoint::default(), 4.6)} /></svg>
            }
            { word }
        </mark>
    }
}
