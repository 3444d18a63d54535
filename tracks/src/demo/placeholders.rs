//! The placeholders of a demo's texts. A backslash before one keeps it as text, as in `POST /hooks/\{id}`.

use std::cell::RefCell;
use trace::template::{self, is_path};

#[derive(Debug)]
pub struct FilledText {
    pub text: String,
    /// The paths of the placeholders that name nothing.
    pub unfilled: Vec<String>,
}

pub fn fill(text: &str, lookup: &dyn Fn(&str) -> Option<String>) -> FilledText {
    let unfilled = RefCell::new(Vec::new());
    let noting_lookup = |path: &str| {
        let value = lookup(path);
        unfilled.borrow_mut().extend(value.is_none().then(|| path.to_owned()));
        value
    };
    let text = rewrite(text, &|Placeholder { path, is_escaped }| {
        let written = format!("{{{path}}}");
        if is_escaped { written } else { template::fill(&written, &noting_lookup) }
    });
    FilledText { text, unfilled: unfilled.into_inner() }
}

/// Fills in only the placeholder with this path, and leaves the others for later.
pub fn fill_one(text: &str, path: &str, value: &str) -> String {
    rewrite(text, &|found| {
        if found.path == path && !found.is_escaped { value.to_owned() } else { found.written() }
    })
}

/// Returns the text for the file in which only the placeholders with a name that `is_name` accepts are filled in.
pub fn escape(typed: &str, is_name: &dyn Fn(&str) -> bool) -> String {
    rewrite(typed, &|found| {
        if is_name(found.name()) { found.written() } else { format!("\\{}", found.written()) }
    })
}

/// Reverses [`escape`].
pub fn unescape(text: &str, is_name: &dyn Fn(&str) -> bool) -> String {
    rewrite(text, &|found| {
        Placeholder { is_escaped: found.is_escaped && is_name(found.name()), ..found }.written()
    })
}

#[derive(Clone, Copy)]
struct Placeholder<'a> {
    path: &'a str,
    is_escaped: bool,
}

impl Placeholder<'_> {
    fn name(&self) -> &str {
        self.path.split_once('.').map_or(self.path, |(name, _)| name)
    }

    fn written(self) -> String {
        format!("{}{{{}}}", if self.is_escaped { "\\" } else { "" }, self.path)
    }
}

/// Replaces each placeholder, together with its backslash.
fn rewrite(text: &str, replacement: &dyn Fn(Placeholder<'_>) -> String) -> String {
    let mut parts = text.split('{');
    let mut result = String::new();
    let mut before = parts.next().unwrap_or_default();
    for part in parts {
        if let Some((path, rest)) = part.split_once('}').filter(|(path, _)| is_path(path)) {
            let without_backslash = before.strip_suffix('\\');
            result += without_backslash.unwrap_or(before);
            result += &replacement(Placeholder { path, is_escaped: without_backslash.is_some() });
            before = rest;
        } else {
            result.extend([before, "{"]);
            before = part;
        }
    }
    result + before
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typed_braces_stay_unless_they_name_something() {
        let is_name = |name: &str| name == "shop";
        let lookup = |path: &str| (path == "shop.count").then(|| "2".to_owned());
        for (typed, shown) in [
            ("POST /hooks/{id} came {shop.count} times", "POST /hooks/{id} came 2 times"),
            ("{a}{user.id}{{b}} {{shop.count}}", "{a}{user.id}{{b}} {2}"),
            (r#"{"a": {"b": 1}} {} { \{"#, r#"{"a": {"b": 1}} {} { \{"#),
            (r"C:\{id} \{shop.count}", r"C:\{id} {shop.count}"),
        ] {
            let written = escape(typed, &is_name);
            let FilledText { text, unfilled } = fill(&written, &lookup);
            assert_eq!((text.as_str(), unfilled.len()), (shown, 0));
            assert_eq!(unescape(&written, &is_name), typed);
        }
        assert_eq!(fill(r"{id} \{key} {shop.count}", &lookup).unfilled, ["id"]);
        assert_eq!(fill_one(r"{value} \{value} {n}", "value", "7"), r"7 \{value} {n}");
    }
}
