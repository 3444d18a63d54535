//! Underlines the words of a sentence whose subjects the scene marks, in the colour of those marks.

use crate::components::controls::markdown::render_caption;
use crate::hooks::use_player;
use crate::player::Player;
use crate::view::{fragment, parameter};
use picture::{DrawingOptions, draw_picture};
use std::ops::Range;
use std::rc::Rc;
use trace::{ProcessKind, Value};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct MarkedTextProps {
    pub player: Player,
    /// Backticks enclose code, and two asterisks enclose bold text.
    pub text: AttrValue,
    /// The picture that the text is about, unless it is the player's.
    #[prop_or_default]
    pub picture: Option<Rc<Value>>,
}

pub fn marked_text(player: &Player, text: &str) -> Html {
    html! { <MarkedText player={player.clone()} text={text.to_owned()} /> }
}

/// Renders only bold text, code and marks, because a placeholder can hold text from the program in a stranger's link.
#[component]
pub fn MarkedText(MarkedTextProps { player, text, picture }: &MarkedTextProps) -> Html {
    // While the clock runs, the marks of the picture come and go.
    let is_hidden = *use_memo((), |()| parameter(&fragment(), "show") == Some("cluster"));
    let shown =
        use_player(player, move |player| player.picture().filter(|_| !is_hidden && !player.is_playing()));
    let options = DrawingOptions { named: Some(text), ..DrawingOptions::default() };
    let names = picture.clone().or(shown).map(|data| draw_picture(&data, &options).names).unwrap_or_default();
    let mut marks: Vec<Range<usize>> = names.into_iter().flat_map(|name| name.places).collect();
    marks.extend(named_servers(player, text));
    render_caption(text, &|range| with_marks(&text[range.clone()], range.start, &marks))
}

fn named_servers(player: &Player, text: &str) -> Vec<Range<usize>> {
    let is_server = |word: &str| {
        player.read(|trace, _| {
            trace.processes.iter().any(|info| info.name == word && info.kind != ProcessKind::Client)
        })
    };
    let words =
        text.split(|letter: char| !letter.is_alphanumeric() && letter != '-').filter(|word| is_server(word));
    let place = |word: &str| {
        let start = word.as_ptr().addr() - text.as_ptr().addr();
        start..start + word.len()
    };
    words.map(place).collect()
}

/// `start` is the place of this text in the whole sentence.
fn with_marks(text: &str, start: usize, marks: &[Range<usize>]) -> Html {
    let is_marked = |at: usize| marks.iter().any(|mark| mark.contains(&(start + at)));
    let (mut parts, mut done) = (Vec::new(), 0);
    while done < text.len() {
        let end = (done..text.len()).find(|at| is_marked(*at) != is_marked(done)).unwrap_or(text.len());
        let part = &text[done..end];
        parts.push(if is_marked(done) {
            html! { <mark class="named">{ part }</mark> }
        } else {
            part.into()
        });
        done = end;
    }
    parts.into_iter().collect()
}
