//! Tells an author which numbers a field takes. Serde would only name its type in Rust, such as `u8`.

use serde::de::{Error as _, Unexpected};
use serde::{Deserialize as _, Deserializer};

const RANGES: [(&str, &str); 7] = [
    ("u8", "from 0 to 255"),
    ("u16", "from 0 to 65535"),
    ("u32", "from 0 to 4294967295"),
    ("a nonzero u32", "from 1 to 4294967295"),
    ("i32", "from -2147483648 to 2147483647"),
    ("u64", "of at least 0"),
    ("usize", "of at least 0"),
];

/// Returns the error's message on one line, with a range in place of a type.
pub fn plain_message(error: &toml::de::Error) -> String {
    let mut message = error.message().replace('\n', " ");
    for (name, range) in RANGES {
        message = message.replace(&format!("expected {name}"), &format!("expected a whole number {range}"));
    }
    message
}

pub fn percent<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u8, D::Error> {
    if !deserializer.is_human_readable() {
        return u8::deserialize(deserializer);
    }
    let expected = "a whole number from 0 to 100";
    let number =
        i64::deserialize(deserializer).map_err(|_| D::Error::custom(format!("expected {expected}")))?;
    let percent = u8::try_from(number).ok().filter(|percent| *percent <= 100);
    percent.ok_or_else(|| D::Error::invalid_value(Unexpected::Signed(number), &expected))
}
