//! Checks the JSON that a viewer has typed. Tablets and slides supply characters that only look like those of JSON.

use crate::components::form::CURLY_QUOTES;
use crate::strings::session::forms as texts;
use trace::Value;

/// The error is a sentence about the mistake.
pub fn check_body(text: &str) -> Result<(), &'static str> {
    if matches!(Value::from_json(text), Ok(Value::Map(_))) {
        return Ok(());
    }
    let unescaped = text.replace(r"\\", "").replace(r#"\""#, "");
    let mut outside_strings = unescaped.split('"').step_by(2).flat_map(str::chars);
    let straightened = text.replace(CURLY_QUOTES, "\"");
    match outside_strings.find_map(look_alike) {
        Some(mistake) => Err(mistake),
        // A curly quote that should have closed a string is inside of it.
        None if matches!(Value::from_json(&straightened), Ok(Value::Map(_))) => Err(texts::CURLY_QUOTE),
        None => Err(texts::BAD_BODY),
    }
}

fn look_alike(character: char) -> Option<&'static str> {
    match character {
        _ if CURLY_QUOTES.contains(&character) => Some(texts::CURLY_QUOTE),
        '\'' | '‘' | '’' | '‚' => Some(texts::SINGLE_QUOTE),
        '\u{2010}'..='\u{2015}' | '−' => Some(texts::DASH),
        '\u{FF01}'..='\u{FF5E}' => Some(texts::FULL_WIDTH),
        '\u{200B}'..='\u{200F}' | '\u{2060}' | '\u{FEFF}' => Some(texts::SPECIAL_SPACE),
        _ => (character.is_whitespace() && !character.is_ascii()).then_some(texts::SPECIAL_SPACE),
    }
}
