//! Decodes the parts of a JSON Web Token (RFC 7519). The modules that use them verify the signature.

use trace::Value;

/// Tokens use base64 with the URL-safe alphabet and without padding.
pub fn decode(part: &str) -> Option<Vec<u8>> {
    let padding = &"==="[..part.len().next_multiple_of(4) - part.len()];
    crypto::unbase64(&(part.replace('-', "+").replace('_', "/") + padding)).ok()
}

pub fn decode_json(part: &str) -> Option<Value> {
    Value::from_json(std::str::from_utf8(&decode(part)?).ok()?).ok()
}
