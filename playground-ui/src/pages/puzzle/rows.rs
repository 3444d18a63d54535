//! Draws the run of a puzzle as a sequence diagram, with a column for each node and a button for each message.

use super::game::PuzzleGame;
use crate::components::sequence::{self, Lifeline, SequenceArrow, chip, shape};
use crate::strings::puzzle as texts;
use picture::Palette;
use trace::{ProcessId, ProcessInfo, ProcessKind};
use tracks::demo::{BadgeChange, PuzzleMessage, PuzzleRow, PuzzleRun, verb_of};
use yew::prelude::*;

struct DiagramPainter<'a> {
    game: &'a PuzzleGame,
    run: &'a PuzzleRun,
    palette: Palette,
}

pub fn diagram(game: &PuzzleGame, run: &PuzzleRun) -> Html {
    let mut palette = Palette::default();
    game.demo.cast.looks.colors.iter().for_each(|(value, color)| palette.pin(value, *color));
    palette.extend(&Vec::from_iter(
        run.messages().map(|message| message.look.color.clone()).filter(|color| !color.is_empty()),
    ));
    let painter = DiagramPainter { game, run, palette };
    let nodes = game.demo.cluster().map_or(&[][..], |setup| &setup.nodes);
    let lifelines = Vec::from_iter(nodes.iter().map(|node| lifeline(game, &node.name)));
    let indexed = Vec::from_iter(run.rows.iter().enumerate());
    let lines = indexed.chunk_by(|(_, one), (_, other)| {
        matches!((one, other), (PuzzleRow::Change(_), PuzzleRow::Change(_)))
    });
    sequence::diagram(&lifelines, lines.map(|rows| painter.line(rows)).collect())
}

fn lifeline<'a>(game: &'a PuzzleGame, name: &'a str) -> Lifeline<'a> {
    let cast = &game.demo.cast;
    let role = cast.roles.iter().find(|(node, _)| node == name).map(|(_, role)| role);
    let node = ProcessInfo { name: name.to_owned(), kind: ProcessKind::Node };
    let role = role.or_else(|| cast.looks.word_of(&node));
    Lifeline { name, role: role.map(String::as_str) }
}

impl DiagramPainter<'_> {
    fn name(&self, node: ProcessId) -> &str {
        self.game
            .demo
            .cluster()
            .and_then(|setup| setup.nodes.get(node.index()))
            .map_or("?", |node| &node.name)
    }

    /// Several changes in a row share one line. A message keeps its key, and so the focus, when the rows above it change.
    fn line(&self, rows: &[(usize, &PuzzleRow)]) -> Html {
        let is_new = self
            .game
            .earlier
            .as_ref()
            .is_some_and(|earlier| rows.iter().any(|(_, row)| !earlier.rows.contains(row)));
        let (index, first) = rows[0];
        let mut key = index.to_string();
        let content = match first {
            PuzzleRow::Message(message) => {
                let name = &message.name;
                key = format!("{} {} {} {}", name.from.0, name.to.0, name.kind, name.number);
                self.button(message)
            }
            PuzzleRow::Arrival(message) => self.arrival(message),
            PuzzleRow::Timeout(request) => self.at_node(request.from, chip("is-timeout", texts::TIMEOUT)),
            PuzzleRow::Crash(node) => self.at_node(*node, chip("is-crash", texts::CRASHES)),
            PuzzleRow::Change(_) => rows
                .iter()
                .filter_map(|(index, row)| match row {
                    PuzzleRow::Change(change) => Some(self.change(*index, change)),
                    _ => None,
                })
                .collect(),
        };
        let class = classes!("puzzle-row", is_new.then_some("is-new"), self.side_of_timeout(index));
        html! { <li {key} {class}>{ content }</li> }
    }

    /// A projector saves the line of a timeout that directly follows its request, and puts it behind that arrow's tail.
    fn side_of_timeout(&self, index: usize) -> Option<&'static str> {
        let [.., PuzzleRow::Message(message), PuzzleRow::Timeout(request)] = &self.run.rows[..=index] else {
            return None;
        };
        let side = if request.to < request.from { "is-after-tail" } else { "is-before-tail" };
        (message.name == *request).then_some(side)
    }

    fn button(&self, message: &PuzzleMessage) -> Html {
        let name = message.name.clone();
        let number = self.run.messages().take_while(|other| other.name != name).count() + 1;
        // A tap shows at once, even if its run needs the simulator.
        let spoiled_by = self.game.attempt.moves.get(&name).copied();
        let mut label = texts::message(number, self.name(name.from), self.name(name.to), &message.look.label);
        label.extend(spoiled_by.map(|kind| format!(", {}", texts::spoiled(kind))));
        let class =
            classes!("puzzle-message", (self.game.hinted.as_ref() == Some(&name)).then_some("is-hinted"));
        html! {
            <button type="button" {class} aria-label={label} aria-pressed={spoiled_by.is_some().to_string()} data-number={number.to_string()}
                onclick={self.game.callback(move |game, _| game.tap(name.clone()))}>
                { self.arrow(message, spoiled_by.map_or("", verb_of), spoiled_by.map(texts::spoiled)) }
            </button>
        }
    }

    fn arrival(&self, message: &PuzzleMessage) -> Html {
        html! {
            <>
                <span class="visually-hidden">{ self.name(message.name.to) }{ ": " }</span>
                { self.arrow(message, "arrival", Some(texts::ARRIVES)) }
            </>
        }
    }

    fn arrow(&self, message: &PuzzleMessage, fate: &'static str, note: Option<&str>) -> Html {
        let arrow = SequenceArrow {
            from: message.name.from.index(),
            to: message.name.to.index(),
            label: &message.look.label,
            hue: self.palette.owned_by(&message.look.color),
            is_response: message.is_response,
            fate,
            note,
        };
        arrow.draw()
    }

    fn change(&self, index: usize, BadgeChange { node, field, value }: &BadgeChange) -> Html {
        let hue = value.as_ref().and_then(|value| self.palette.owned_by(value));
        let is_evidence = self.run.evidence.contains(&index);
        let chip = html! {
            <span class={classes!("puzzle-chip", is_evidence.then_some("is-evidence"))}>
                { field.replace('_', " ") }{ " " }<b>{ hue.map(shape) }{ value.as_deref().unwrap_or(texts::NOTHING) }</b>
                if is_evidence { <span class="visually-hidden">{ ". " }{ texts::EVIDENCE }</span> }
            </span>
        };
        self.at_node(*node, chip)
    }

    fn at_node(&self, node: ProcessId, content: Html) -> Html {
        sequence::cell(node.index(), self.name(node), content)
    }
}
