//! Tells a line that presents an item from a sentence that begins with the same word, such as "Show: two majorities share a node."

use super::LectureItem;

const ITEM_WORD: &str = "show:";

pub enum ItemLine {
    Text,
    /// The line is text, but its author may have meant an item.
    Doubtful,
    Item(Result<LectureItem, String>),
}

/// Editors capitalise the word or put a bullet before it. Such a line is an item only if the rest leaves no doubt.
pub fn read_item_line(line: &str, begins_block: bool, is_demo: &dyn Fn(&str) -> bool) -> ItemLine {
    let words = line.trim().trim_start_matches(['-', '*']).trim_start();
    let is_in_list = words.len() < line.trim().len();
    let Some((word, rest)) = words.split_at_checked(ITEM_WORD.len()) else { return ItemLine::Text };
    if !word.eq_ignore_ascii_case(ITEM_WORD) || rest.starts_with('*') {
        return ItemLine::Text;
    }
    let (name, steps) = rest.split_once(':').unwrap_or((rest, ""));
    let name = name.trim();
    let is_sentence = name.contains(char::is_whitespace);
    let item = LectureItem::parse(rest);
    let is_exact = word == ITEM_WORD;
    if is_exact && (!is_sentence || (begins_block && !is_in_list)) {
        return ItemLine::Item(item);
    }
    let has_steps = steps.trim().starts_with(|first: char| first.is_ascii_digit());
    let is_exercise = is_in_list && rest.trim().chars().all(char::is_alphabetic);
    match &item {
        Ok(LectureItem::Run(_)) => ItemLine::Item(item),
        Ok(LectureItem::Demo { slug, .. }) if is_demo(slug) && is_exercise => ItemLine::Doubtful,
        Ok(LectureItem::Demo { slug, .. }) if is_demo(slug) => ItemLine::Item(item),
        Err(_) if has_steps && is_demo(name) => ItemLine::Item(item),
        Ok(_) if !is_sentence && (has_steps || name.contains('-')) => ItemLine::Doubtful,
        _ if is_exact => ItemLine::Doubtful,
        _ => ItemLine::Text,
    }
}
