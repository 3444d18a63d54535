//! Reads fields that are free-form tables in a demo's file. Postcard can't describe such tables, so packs hold
//! a plainer form.

use serde::de::Error;
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value};

/// Reads a table as the text of a JSON object.
pub fn json<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    if !deserializer.is_human_readable() {
        return String::deserialize(deserializer);
    }
    Ok(Value::Object(Map::deserialize(deserializer)?).to_string())
}

/// Reads a table of selectors or texts, in the order in which they are written.
pub fn pairs<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    deserializer: D,
) -> Result<Vec<(String, T)>, D::Error> {
    if !deserializer.is_human_readable() {
        return Vec::deserialize(deserializer);
    }
    let parse = |(name, text): (String, Value)| Ok((name, T::deserialize(text).map_err(Error::custom)?));
    Map::deserialize(deserializer)?.into_iter().map(parse).collect()
}
