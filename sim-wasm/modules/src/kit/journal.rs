//! The format of a write-ahead log: one line per record, with a checksum and the record's JSON.

use trace::Value;

/// This is the 32-bit FNV-1a hash.
fn checksum(json: &str) -> u32 {
    json.bytes().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}

pub fn encode(record: &Value) -> String {
    let json = record.to_json();
    format!("{:08x} {json}\n", checksum(&json))
}

fn intact_json(line: &[u8]) -> Option<&str> {
    let (stored, json) = std::str::from_utf8(line).ok()?.strip_suffix('\n')?.split_once(' ')?;
    (u32::from_str_radix(stored, 16) == Ok(checksum(json))).then_some(json)
}

#[derive(Debug, PartialEq)]
pub struct IntactRecords {
    pub records: Vec<Value>,
    /// In bytes.
    pub length: usize,
}

/// Returns the intact records. A crash can tear only the last record, so damage
/// before an intact one means that synced data is lost. The result is `None` then.
pub fn decode(bytes: &[u8]) -> Option<IntactRecords> {
    let mut lines = bytes.split_inclusive(|byte| *byte == b'\n');
    let mut records = Vec::new();
    let mut length = 0;
    for line in lines.by_ref() {
        let Some(json) = intact_json(line) else { break };
        records.push(Value::from_json(json).ok()?);
        length += line.len();
    }
    lines.all(|line| intact_json(line).is_none()).then_some(IntactRecords { records, length })
}

/// Returns the record at the start of the bytes, or `None` if it is damaged.
pub fn decode_first(bytes: &[u8]) -> Option<Value> {
    Value::from_json(intact_json(bytes.split_inclusive(|byte| *byte == b'\n').next()?)?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_damaged_last_record_is_dropped_and_earlier_damage_is_refused() {
        let first = encode(&Value::Int(1));
        let second = encode(&Value::Int(2));
        let changed = second.replace(" 2", " 3");
        for tail in (0..second.len()).map(|length| &second[..length]).chain([changed.as_str()]) {
            assert_eq!(
                decode(format!("{first}{tail}").as_bytes()),
                Some(IntactRecords { records: vec![Value::Int(1)], length: first.len() })
            );
        }
        assert_eq!(decode(format!("{changed}{first}").as_bytes()), None);
    }
}
