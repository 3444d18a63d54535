//! Makes a task's picture say which processes are down or paused. Most were written for scenarios in which nothing crashes.

use engine::{ProcessState, World};
use trace::{ProcessId, Value, join_with_and};

const NAMES_MAX: usize = 4;

pub fn add(picture: &mut Value, world: &World) {
    let down = names_in(ProcessState::Dead, world);
    let paused = names_in(ProcessState::Paused, world);
    let pictures = if let Value::List(pictures) = picture { pictures } else { std::slice::from_mut(picture) };
    for picture in pictures.iter_mut() {
        down.iter().for_each(|name| note_row(picture, name, "down"));
        paused.iter().for_each(|name| note_row(picture, name, "paused"));
    }
    let sentence = match &down[..] {
        [] => return,
        [name] => format!("{name} is down."),
        _ if down.len() <= NAMES_MAX => format!("{} are down.", join_with_and(&down)),
        _ => format!("{} processes are down.", down.len()),
    };
    if let Some(Value::Map(fields)) = pictures.first_mut() {
        prepend(fields, "note", &sentence);
    }
}

fn names_in(state: ProcessState, world: &World) -> Vec<&str> {
    let processes = (0..).map(ProcessId).zip(&world.recorder().processes);
    let found = processes.filter(|(id, _)| world.state(*id) == Some(state));
    found.map(|(_, info)| info.name.as_str()).collect()
}

/// A function knows of every crash, so its own note stays. It may be what another process believes, such as "healthy".
fn note_row(picture: &mut Value, name: &str, word: &str) {
    if ["rows", "stamps"].iter().all(|rows| picture.get(rows).and_then(|rows| rows.get(name)).is_none()) {
        return;
    }
    let Some(note) = entry(picture, "notes").and_then(|notes| entry(notes, name)) else { return };
    if *note == Value::Null || note.as_text() == Some("") {
        *note = Value::text(word);
    }
}

/// Returns the value of a key, which is null if the key was missing. Null counts as an empty dict.
fn entry<'a>(dict: &'a mut Value, key: &str) -> Option<&'a mut Value> {
    if *dict == Value::Null {
        *dict = Value::Map(Vec::new());
    }
    let Value::Map(pairs) = dict else { return None };
    if pairs.iter().all(|(name, _)| name != key) {
        pairs.push((key.to_owned(), Value::Null));
    }
    pairs.iter_mut().find(|(name, _)| name == key).map(|(_, value)| value)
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
