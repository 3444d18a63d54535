//! Replaces the `unicode_names2` crate, whose tables would add 360 KB to every visitor's download. The
//! interpreter needs them only for `\N{...}`, `unicodedata.name` and `unicodedata.lookup`. Native builds use
//! this crate too, so that a program behaves the same everywhere.

pub const fn name(_character: char) -> Option<&'static str> {
    None
}

pub const fn character(_name: &str) -> Option<char> {
    None
}
