//! Host functions without I/O: signatures, integer packing, compression and the salt of `hash`.

use super::NodeHost;
use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::values::from_python;
use crate::run::arguments::Arguments;
use crate::run::crypto_call::crypto_error;
use engine::Limits;
use monty_types::{ExcType, MontyObject};
use trace::{Time, Value};

/// The simulated throughput of one core.
const COMPRESS_BYTES_PER_MICROSECOND: u64 = 50;
const DECOMPRESS_BYTES_PER_MICROSECOND: u64 = 200;

impl NodeHost<'_> {
    pub(super) fn sign(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let body = canonical_body(arguments, self.limits)?;
        self.charge_bytes(body.len());
        Ok(HostResponse::Value(MontyObject::string(format_signature(self.signer.sign(self.me, &body)))))
    }

    /// An unknown signer or a malformed signature returns `False` instead of raising, because a Byzantine
    /// node may have sent it.
    pub(super) fn verify(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let node = arguments.labelled_text("node", "node, the signer's name,")?;
        let body = canonical_body(arguments, self.limits)?;
        self.charge_bytes(body.len());
        let signature = arguments.get("signature").and_then(|value| value.as_str());
        let signer = self.directory.address(node);
        let is_valid = signer.is_some_and(|signer| {
            signature == Some(format_signature(self.signer.sign(signer, &body)).as_str())
        });
        Ok(HostResponse::Value(MontyObject::bool(is_valid)))
    }

    pub(super) fn pack(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let width = arguments.integer_in("width", "width, a number of bytes,", 1..=8, None)?;
        // The interpreter passes integers as `i64`, so the upper half of the `u64` range is parsed from its
        // text.
        let wide = arguments.get("number").filter(|number| number.type_name() == "int");
        let wide =
            wide.filter(|number| number.as_float().is_some_and(|number| (1e18..2e19).contains(&number)));
        let number = match wide.and_then(|number| number.py_repr().parse::<u64>().ok()) {
            Some(number) => number,
            None => arguments.integer_in("number", "number", 0..=i64::MAX, None)?.unsigned_abs(),
        };
        crypto::pack(number, width as usize).map(bytes).map_err(|_| {
            let message = format!("pack: {number} does not fit into {width} bytes");
            PyError { kind: ExcType::ValueError, message }
        })
    }

    /// Returns the high and low 32 bits, because a `u64` may not fit the interpreter's `i64`.
    pub(super) fn unpack(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let data = arguments.bytes("data", "what is unpacked")?;
        let number = crypto::unpack(data).map_err(|_| {
            let message = format!("unpack: a packed number has 1 to 8 bytes, not {}", data.len());
            PyError { kind: ExcType::ValueError, message }
        })?;
        let half = |half: u64| MontyObject::int(i64::from(half as u32));
        Ok(HostResponse::Value(MontyObject::tuple([half(number >> 32), half(number)])))
    }

    pub(super) fn compress(&mut self, id: u32, arguments: &Arguments<'_>) -> HostResult {
        let data = arguments.data("data", "data", None)?;
        let compressed = crypto::compress(data).map_err(|error| crypto_error(arguments, &error))?;
        self.charge_bytes(data.len().saturating_mul(8));
        let cost = Time((data.len() as u64).div_ceil(COMPRESS_BYTES_PER_MICROSECOND));
        self.occupy_core(id, cost, Some(MontyObject::bytes(compressed)))
    }

    pub(super) fn decompress(&mut self, id: u32, arguments: &Arguments<'_>) -> HostResult {
        let data = arguments.bytes("data", "data")?;
        let max = crypto::UNCOMPRESSED_BYTES_MAX as i64;
        let limit = arguments.integer_in("limit", "limit, a number of bytes,", 0..=max, Some(max))?;
        let plain =
            crypto::decompress(data, limit as usize).map_err(|error| crypto_error(arguments, &error))?;
        self.charge_bytes(plain.len());
        let cost = Time((plain.len() as u64).div_ceil(DECOMPRESS_BYTES_PER_MICROSECOND));
        self.occupy_core(id, cost, Some(MontyObject::bytes(plain)))
    }

    /// Returns the salt with which `hash` treats text and bytes in this incarnation.
    pub(super) fn hash_salt(&self) -> HostResponse {
        bytes([b"netsplit hash ".as_slice(), &self.state.random.0.to_le_bytes()].concat())
    }
}

fn bytes(bytes: Vec<u8>) -> HostResponse {
    HostResponse::Value(MontyObject::bytes(bytes))
}

fn format_signature(signature: u64) -> String {
    format!("{signature:016x}")
}

/// Serializes the body with sorted keys, so that insertion order doesn't affect a signature.
fn canonical_body(arguments: &Arguments<'_>, limits: &Limits) -> Result<String, PyError> {
    let name = arguments.function_name();
    let Some(body) = arguments.get("body") else { return Ok(Value::Null.to_json()) };
    let body = from_python(body, limits).map_err(|reason| {
        reason.raise(|reason| PyError {
            kind: ExcType::TypeError,
            message: format!("{name}: a message cannot hold {reason}"),
        })
    })?;
    Ok(sort_keys(body).to_json())
}

fn sort_keys(value: Value) -> Value {
    match value {
        Value::List(items) => Value::List(items.into_iter().map(sort_keys).collect()),
        Value::Map(mut pairs) => {
            pairs.sort_by(|(a, _), (b, _)| a.cmp(b));
            Value::Map(pairs.into_iter().map(|(key, value)| (key, sort_keys(value))).collect())
        }
        leaf => leaf,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_order_of_keys_makes_no_difference_at_any_depth() {
        let body = |json| sort_keys(Value::from_json(json).unwrap()).to_json();
        assert_eq!(
            body(r#"{"b": [{"d": 1, "c": 2}], "a": 0}"#),
            body(r#"{"a": 0, "b": [{"c": 2, "d": 1}]}"#)
        );
        assert_ne!(body(r#"{"a": [1, 2]}"#), body(r#"{"a": [2, 1]}"#));
    }
}
