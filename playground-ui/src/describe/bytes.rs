//! Formats segment data as text if it is printable, and otherwise like `hexdump -C`.

const BYTES_MAX: usize = 4_096;
const BYTES_PER_LINE: usize = 16;

/// Formats at most [`BYTES_MAX`] bytes, followed by the number of omitted bytes.
pub fn format_bytes(data: &[u8]) -> String {
    let text = match picture::printable_text(data) {
        Some(text) => text[..text.floor_char_boundary(BYTES_MAX)].to_owned(),
        None => data[..data.len().min(BYTES_MAX)].chunks(BYTES_PER_LINE).enumerate().map(dump_line).collect(),
    };
    match data.len().saturating_sub(BYTES_MAX) {
        0 => text,
        omitted => format!("{}\n{}", text.trim_end(), crate::strings::events::more_bytes(omitted)),
    }
}

fn dump_line((index, bytes): (usize, &[u8])) -> String {
    let ascii: String = bytes.iter().map(|byte| printable_char(*byte)).collect();
    let width = BYTES_PER_LINE * 3 - 1;
    format!("{:04x}  {:width$}  {ascii}\n", index * BYTES_PER_LINE, picture::to_hex(bytes))
}

fn printable_char(byte: u8) -> char {
    if byte.is_ascii_graphic() || byte == b' ' { char::from(byte) } else { '.' }
}

#[cfg(test)]
mod tests {
    use super::format_bytes;

    #[test]
    fn text_is_shown_unchanged() {
        assert_eq!(format_bytes(b"GET / HTTP/1.1\r\n\r\n"), "GET / HTTP/1.1\r\n\r\n");
    }

    #[test]
    fn binary_data_is_shown_as_a_hex_dump() {
        let lines = format_bytes(b"\x16\x03 hello, world\x00!");
        let expected = "0000  16 03 20 68 65 6c 6c 6f 2c 20 77 6f 72 6c 64 00  .. hello, world.\n\
                      0010  21                                               !\n";
        assert_eq!(lines, expected);
    }

    #[test]
    fn long_data_is_truncated_with_a_note() {
        let text = format_bytes("ü".repeat(3_000).as_bytes());
        assert!(text.ends_with("ü\n… 1904 more bytes") && text.chars().count() < 2_100);
        let dump = format_bytes(&[0; 4_097]);
        assert_eq!((dump.lines().count(), dump.lines().last()), (257, Some("… 1 more byte")));
    }
}
