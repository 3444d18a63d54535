//! Tests the tool with what shells and editors give it: closed pipes, and files in other encodings.

use std::path::Path;
use std::process::Command;

#[test]
fn a_closed_pipe_ends_the_tool_quietly() {
    let (_, writer) = std::io::pipe().unwrap();
    let output =
        Command::new(env!("CARGO_BIN_EXE_netsplit-xtask")).arg("--help").stdout(writer).output().unwrap();
    assert_eq!((output.status.code(), output.stderr), (Some(141), Vec::new()));
}

#[test]
fn a_program_is_decoded_or_its_encoding_is_named() {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("encoded.py");
    let read = |bytes: &[u8]| {
        std::fs::write(&path, bytes).unwrap();
        netsplit::files::read(&path)
    };
    assert_eq!(read(b"\xff\xfe#\0\xe9\0").unwrap(), "#é");
    assert!(read(b"\n#\xe9").unwrap_err().contains("line 2 uses another encoding"));
    assert!(read(b"PK\x03\x04\0").unwrap_err().contains("not a text file"));
}
