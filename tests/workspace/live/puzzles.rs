//! Tests that a broken puzzle of each kind is refused with a message that names its cause.

use netsplit::verify::{VerifyOptions, verify};
use std::path::Path;

const CHARGED_TWICE: &str = include_str!("../../../tracks/demos/puzzles/charged-twice.toml");
const SOLUTION: &str = r#""lose bank > shop charged 1""#;

fn problems(old: &str, new: &str) -> String {
    assert!(CHARGED_TWICE.contains(old), "{old}");
    let text = CHARGED_TWICE.replace("task = ", "# ").replace(old, new);
    super::demos::with_course("", "", |root| {
        std::fs::write(root.join("demos/test.toml"), text).unwrap();
        std::fs::remove_file(root.join("demos/test.py")).unwrap();
        let report = verify(&VerifyOptions { course: root.to_owned().into(), ..VerifyOptions::default() });
        report.unwrap().demos[0].problems.join("\n")
    })
}

#[test]
fn verify_names_what_is_wrong_with_a_puzzle() {
    assert_eq!(problems(SOLUTION, SOLUTION), "");
    let longer = r#""lose shop > bank charge 1", "lose bank > shop charged 1""#;
    let six_moves = [SOLUTION; 6].join(", ");
    for (old, new, expected) in [
        ("charges > 1", "charges > 0", "the promise breaks without any move"),
        (SOLUTION, r#""lose shop > bank charge 1""#, "the solution doesn't break the promise"),
        (SOLUTION, longer, r#"a smaller set than the solution wins with ["lose bank > shop charged 1"]"#),
        ("if order not in charged", "if order", "the mended program breaks its promise with"),
        ("if order not in charged", "if 1 / 0", "the mended program fails without any move"),
        (r#"    order = msg["body"]["order"]"#, "    return", "must end within 60 messages"),
        (r#", "charges"]"#, "]", "add a field that `broken` tests to the `show` of"),
        (SOLUTION, &six_moves, "`solution` must have 1 to 5 moves"),
        (SOLUTION, r#""lose the response""#, "is not a move like"),
        ("lose bank >", "lose cash >", "names cash, which is no node"),
        ("lose bank >", "delay bank >", "isn't in `moves`"),
        (r#""bank, charges"#, r#""cash, charges"#, "cash"),
        (r#""shop > bank""#, r#""shop > till""#, "in `sketch` must name two nodes"),
        ("[5, 5]", "[5, 9]", "a puzzle needs a fixed latency"),
        ("old = '''\n", "old = '''\nx", "occurs 0 times"),
    ] {
        let problems = problems(old, new);
        assert!(problems.contains(expected), "{new}: {problems}");
    }
}

#[test]
fn an_error_in_the_program_or_the_mend_comes_with_its_line_in_the_file() {
    for (program, old) in [
        ("program", r#"    order = msg["body"]["order"]"#),
        ("mended program", "    if order not in charged:"),
    ] {
        let line = CHARGED_TWICE.lines().position(|line| line == old).unwrap() + 1;
        for (code, cause) in
            [("x = = 1", "SyntaxError"), ("msg['nothing']", "KeyError"), ("while True: pass", "didn't end")]
        {
            let problems = problems(old, &format!("    {code}\n{old}"));
            let start = format!("the {program} fails without any move, at line {line} (`{code}`): ");
            assert!(problems.starts_with(&start) && problems.contains(cause), "{problems}");
        }
    }
    // This fix adds a line, and breaks one of the program after it.
    let line = CHARGED_TWICE.lines().position(|line| line.contains("len(charged)")).unwrap() + 1;
    let problems = problems("        charged.append(order)\n", "        len = None\n");
    assert!(
        problems.starts_with(&format!("the mended program fails without any move, at line {line} ")),
        "{problems}"
    );
}

#[test]
fn a_rule_of_a_puzzle_that_never_applies_gets_a_warning() {
    let text = CHARGED_TWICE.replace("task = ", "# ");
    assert_eq!(super::looks::warnings_of(&text), [""; 0]);
    let warnings = super::looks::warnings_of(&text.replace("type = charge\"", "type = carge\""));
    assert!(warnings.len() == 1 && warnings[0].contains("no message passed `type = carge`"), "{warnings:?}");
    let warnings =
        super::looks::warnings_of(&text.replace(r#""charges"] }"#, r#""charges"] }, { color = "red" }"#));
    assert!(
        warnings.len() == 1 && warnings[0].starts_with("7: the diagram of a puzzle uses only the `show`"),
        "{warnings:?}"
    );
}

#[test]
fn the_programs_of_the_puzzles_fit_beside_their_diagrams() {
    let demos = tracks::scan_demos(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../tracks")).demos;
    let programs =
        Vec::from_iter(demos.iter().filter_map(|demo| Some([&demo.starter, &demo.puzzle()?.mended_program])));
    assert_eq!(programs.len(), 13);
    assert_eq!(
        programs.iter().flatten().flat_map(|program| program.lines()).find(|line| line.len() > 70),
        None
    );
}
