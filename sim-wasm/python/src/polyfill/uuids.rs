//! A `UUID` has an order, which would send the `sorted`, `min` and `max` of a program through the library. Most programs turn each
//! new UUID into text at once, so they never compare one.

const MAKERS: [&str; 5] = ["UUID", "uuid1", "uuid3", "uuid4", "uuid5"];

/// Returns `false` if each UUID appears as `str(uuid4())`, `f"{uuid4()}"`, `uuid4().hex` or the like.
pub(super) fn may_keep_uuid(text: &str) -> bool {
    let is_import = |line: &&str| line.trim_start().starts_with("from uuid import") && !line.contains(" as ");
    let is_kept = |line: &str, maker: &str| {
        line.match_indices(maker).any(|(start, _)| {
            let before = line[..start].trim_end_matches("uuid.");
            let Some(after) = line[start + maker.len()..].strip_prefix("()") else { return true };
            let is_formatted =
                before.ends_with('{') && after.starts_with('}') && before.contains(['"', '\'']);
            !(after.starts_with('.') || is_formatted || (before.ends_with("str(") && after.starts_with(')')))
        })
    };
    text.contains("uuid")
        && text
            .lines()
            .filter(|line| !is_import(line))
            .any(|line| MAKERS.iter().any(|maker| is_kept(line, maker)))
}
