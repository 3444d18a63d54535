//! Tests the program with what shells and editors give it: pipes, colours, and files in other encodings.

use crate::{UserFolder, echo_solution};

#[test]
fn a_closed_pipe_ends_the_program_quietly() {
    let (_, writer) = std::io::pipe().unwrap();
    let output = UserFolder::empty("pipe").command("completions bash").stdout(writer).output().unwrap();
    assert_eq!((output.status.code(), output.stderr), (Some(141), Vec::new()));
}

#[test]
fn a_program_is_decoded_or_its_encoding_is_named() {
    let folder = UserFolder::empty("encodings");
    let text = format!("\u{feff}# é\n{}", echo_solution()).replace('\n', "\r\n");
    folder.write("clean.py", echo_solution());
    folder.write("utf8.py", &text);
    folder.write("utf16.py", text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>());
    let run = |file: &str| folder.run(&format!("run echo {file} --seed 1"), 0);
    assert_eq!([run("utf8.py"), run("utf16.py")], [run("clean.py"), run("clean.py")]);
    folder.write("latin.py", b"\n#\xe9");
    folder.expect("run echo latin.py", 2, "line 2 uses another encoding");
    folder.write("word.py", b"PK\x03\x04\0");
    folder.expect("run echo word.py", 2, "not a text file");
}

#[test]
fn a_pipe_gets_colours_only_on_request() {
    let folder = UserFolder::empty("colours");
    folder.write("mine.py", echo_solution());
    let line = "run echo mine.py --seed 1";
    assert!(!folder.run(line, 0).contains('\x1b'));
    assert!(folder.command(line).env("CLICOLOR_FORCE", "1").output().unwrap().stdout.contains(&0x1b));
}

#[test]
fn help_and_completions_name_the_commands() {
    let folder = UserFolder::empty("help");
    folder.expect("--help", 0, "Exit codes:");
    folder.expect("verfy", 2, "'verify'");
    for shell in ["bash", "zsh", "fish", "powershell"] {
        folder.expect(&format!("completions {shell}"), 0, "no-reductions");
    }
    assert_eq!(folder.json("list 01-messages/echo --json", 0)[0]["task"], "01-messages/echo");
}
