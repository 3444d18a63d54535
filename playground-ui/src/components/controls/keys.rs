//! Reads shortcuts under any keyboard layout. A remote control also sends places on a keyboard, and not characters.

use yew::KeyboardEvent;

/// The signs that are shortcuts, and their places on a US keyboard.
const SIGNS: [(&str, &str); 4] = [(".", "Period"), (",", "Comma"), ("-", "Minus"), ("=", "Equal")];

/// Completion keeps the Control key, because Cmd+Space belongs to the system.
const APPLE_NAMES: [(&str, &str); 4] =
    [("Ctrl+Space", "Control+Space"), ("Ctrl+", "Cmd+"), ("Alt+", "Option+"), ("Backspace", "Delete")];

/// Returns the key's own meaning if it could be a shortcut, and otherwise that of its place on a US keyboard.
pub fn shortcut(event: &KeyboardEvent) -> String {
    resolve(&event.key(), &event.code(), event.shift_key())
}

/// Gives the shortcuts in a text the names that they have on the viewer's keyboard.
pub fn for_this_keyboard(text: &str) -> String {
    let platform = crate::browser::window().and_then(|window| window.navigator().platform().ok());
    let is_apple = platform.is_some_and(|name| name.starts_with("Mac") || name.starts_with("iP"));
    let names = if is_apple { &APPLE_NAMES[..] } else { &[] };
    names.iter().fold(text.to_owned(), |text, (usual, apple)| text.replace(usual, apple))
}

fn resolve(key: &str, code: &str, has_shift: bool) -> String {
    let is_composing = matches!(key, "Dead" | "Process");
    let is_latin_or_named = key.chars().all(|letter| letter.is_ascii_alphanumeric()) && !is_composing;
    let is_shortcut_sign = matches!(key, "+" | "?") || SIGNS.iter().any(|(sign, _)| *sign == key);
    let at_place = match code {
        _ if is_latin_or_named || is_shortcut_sign => None,
        "Slash" if has_shift => Some("?"),
        _ if has_shift => code.strip_prefix("Key"),
        _ => code.strip_prefix("Key").or(code.strip_prefix("Digit")).or_else(|| sign_at(code)),
    };
    at_place.unwrap_or(key).to_owned()
}

fn sign_at(code: &str) -> Option<&'static str> {
    SIGNS.iter().find(|(_, place)| *place == code).map(|(sign, _)| *sign)
}

#[cfg(test)]
mod tests {
    use super::resolve;

    #[test]
    fn a_key_without_a_meaning_counts_by_its_place() {
        let keys =
            [("и", "KeyB"), ("لا", "KeyB"), (";", "KeyQ"), ("ю", "Period"), (":", "Period"), ("é", "Digit2")];
        assert_eq!(keys.map(|(key, code)| resolve(key, code, false)), ["B", "B", "Q", ".", ".", "2"]);
        assert_eq!(resolve("؟", "Slash", true), "?");
    }

    #[test]
    fn a_key_with_a_meaning_keeps_it() {
        for (key, code) in
            [("a", "KeyQ"), ("x", "KeyB"), ("-", "Digit6"), ("PageDown", "Numpad3"), (" ", "Space")]
        {
            assert_eq!(resolve(key, code, false), key);
        }
        assert_eq!(resolve("!", "Digit1", true), "!");
    }
}
