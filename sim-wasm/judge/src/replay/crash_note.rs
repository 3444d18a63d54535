//! Makes a picture say which processes are down. Most pictures were written for scenarios in which nothing crashes.

use engine::{ProcessState, World};
use trace::{ProcessId, Value};

const NAMES_MAX: usize = 4;

pub fn add(picture: &mut Value, world: &World) {
    let processes = (0..).map(ProcessId).zip(&world.recorder().processes);
    let down = processes.filter(|(id, _)| world.state(*id) == Some(ProcessState::Dead));
    let names: Vec<&str> = down.map(|(_, info)| info.name.as_str()).collect();
    let sentence = match &names[..] {
        [] => return,
        [name] => format!("{name} is down."),
        [first @ .., last] if names.len() <= NAMES_MAX => {
            format!("{} and {last} are down.", first.join(", "))
        }
        _ => format!("{} processes are down.", names.len()),
    };
    let first = if let Value::List(pictures) = picture { pictures.first_mut() } else { Some(picture) };
    if let Some(Value::Map(fields)) = first {
        prepend(fields, "note", &sentence);
    }
}

/// A note is a text, or an item with a label.
fn prepend(fields: &mut Vec<(String, Value)>, field: &str, sentence: &str) {
    match fields.iter_mut().find(|(name, _)| name == field) {
        Some((_, Value::Map(item))) => prepend(item, "label", sentence),
        Some((_, Value::Text(note))) if note.contains(sentence) => {}
        Some((_, Value::Text(note))) => *note = format!("{sentence} {note}"),
        Some((_, other)) => *other = Value::text(sentence),
        None => fields.push((field.to_owned(), Value::text(sentence))),
    }
}
