//! Tests programs of several files. The expected output is that of CPython for the same files in a folder.

use crate::common::{first_error, format_diagnostics, printed, spec};
use trace::{Diagnostic, ScenarioReport, Severity};
use worker_api::debug::RepeatedRun;
use worker_api::failure::{RunPlan, TaskProgram};
use worker_api::{GivenFile, TaskSpec};

const SCENARIOS: &str = r#"
from sim import activity, check, client, cluster, scenario

@scenario("A node starts")
async def starts():
    cluster(nodes=1, without=["rpc"])
    await client().call("n1", {"type": "read"}, timeout=100)
    activity(True)

@scenario("A client reads 7", checks=["read"])
async def reads():
    cluster(nodes=1)
    op = await client().call("n1", {"type": "read"}, timeout=100)
    activity(True)
    check("read", op.ok and op.body["value"] == 7, f"got {op.body}", witness=op)
"#;

/// `## ` starts a program, and its `#> ` lines hold what it prints.
const PROGRAMS: &str = include_str!("own_files.py");

fn run(program: &str) -> ScenarioReport {
    judge::run(&spec(SCENARIOS), program, "starts", 1).unwrap()
}

fn with_given(text: &str) -> TaskSpec {
    TaskSpec { given: vec![GivenFile { name: "given.py".into(), text: text.into() }], ..spec(SCENARIOS) }
}

fn error_in(spec: &TaskSpec, program: &str) -> Diagnostic {
    let diagnostics =
        judge::run(spec, program, "starts", 1).map_or_else(|errors| errors, |report| report.diagnostics);
    first_error(&diagnostics).expect(program).clone()
}

#[track_caller]
fn assert_error(program: &str, lines: &[u32], part: &str) {
    let error = error_in(&spec(SCENARIOS), program);
    let text = format_diagnostics(std::slice::from_ref(&error));
    assert!(text.contains(part) && !text.contains("_sim") && !text.contains("namespace"), "{text}");
    assert_eq!(error.frames.iter().map(|frame| frame.line).collect::<Vec<_>>(), lines, "{text}");
    let code = |line: u32| program.lines().nth(line as usize - 1).unwrap().trim();
    assert!(error.frames.iter().all(|frame| frame.code == code(frame.line)), "{error:?}");
}

#[test]
fn programs_print_what_they_print_in_cpython() {
    for program in PROGRAMS.split("\n## ").skip(1) {
        let expected: Vec<&str> = program.lines().filter_map(|line| line.strip_prefix("#> ")).collect();
        for line_break in ["\n", "\r\n"] {
            let report = run(&format!("# {program}").replace('\n', line_break));
            assert_eq!(printed(&report), expected, "{program}\n{}", format_diagnostics(&report.diagnostics));
        }
    }
}

#[test]
fn a_marker_is_a_comment_unless_the_main_file_imports_one_of_the_files() {
    assert_eq!(printed(&run("x = 1\n# file: ring.py\nprint(x)\n")), ["1"]);
    assert_eq!(printed(&run("# file: uuid.py\nimport uuid\nprint(len(str(uuid.uuid4())))\n")), ["36"]);
    assert_eq!(
        printed(&run("import json\nprint(json.dumps('''\n# file: json.py\n'''))\n")),
        [r#""\n# file: json.py\n""#]
    );
}

#[test]
fn pasted_files_run_main_wherever_it_stands() {
    let program =
        "# file: a.py\nx = 1\n# file: unused.py\nnot Python\n# file: main.py\nimport a\nprint(a.x)\n";
    assert_eq!(printed(&run(program)), ["1"]);
}

#[test]
fn a_module_registers_handlers_with_every_form_of_import() {
    let handler = "@P.node.on('read')\nasync def read(msg):\n    await P.sleep(1)\n    P.reply(msg, {'type': 'read_ok', 'value': 7})\n";
    let forms = [
        ("from sim import node, reply, sleep", ""),
        ("from sim import *", ""),
        ("import json, sim as s", "s."),
    ];
    for (import, prefix) in forms {
        let module = format!("{import}\n{}", handler.replace("P.", prefix));
        for program in [format!("import a\n# file: a.py\n{module}"), module] {
            assert!(judge::run(&spec(SCENARIOS), &program, "reads", 1).unwrap().passed(), "{program}");
        }
    }
}

#[test]
fn given_code_shares_only_the_names_of_the_main_file() {
    let given = "from sim import node, reply\nbase = 3\n@node.on('read')\ndef read(msg):\n    reply(msg, {'type': 'read_ok', 'value': value()})\n";
    let mut spec = with_given(given);
    let passes = |spec: &TaskSpec, program: &str| judge::run(spec, program, "reads", 1).unwrap().passed();
    assert!(passes(
        &spec,
        "from a import value\n# file: a.py\nbase = 7\ndef read(): return base\nvalue = read\n"
    ));
    let error = error_in(&spec, "from a import value\n# file: a.py\ndef value(): return base\n");
    assert!(error.advice.unwrap().starts_with("Only the main file and the given code can use `base`"));
    let error = error_in(&spec, "import a\n# file: a.py\ndef value(): return 7\n");
    assert!(error.advice.unwrap().ends_with("import it into your main file."));
    spec.given[0].text += "def value(): return 7\n";
    spec.replaced = vec!["value".into()];
    assert!(passes(&spec, "from a import value\n# file: a.py\ndef value(): return 0\n"));
}

#[test]
fn errors_have_the_lines_of_the_whole_text() {
    assert_error("import a\n# file: a.py\nimport b\n# file: b.py\nd = {}\nd['k']\n", &[1, 3, 6], "KeyError");
    assert_error(
        "import a\na.f()\n# file: a.py\ndef f():\n    try:\n        g()\n    finally:\n        pass\ndef g():\n    1 / 0\n",
        &[2, 6, 10],
        "ZeroDivisionError",
    );
    assert_error("import a\n# file: a.py\nx = (\n", &[3], "SyntaxError");
    assert_error("import a\na.f(1)\n# file: a.py\ndef f(): pass\n", &[2], "TypeError: f() takes 0");
    assert_error("import a\n# file: a.py\nclass Ring: pass\nRing().size\n", &[1, 4], "'Ring' object has no");
    assert_error("import a\n# file: a.py\nfrom sim import sned\n", &[3], "Did you mean `send`?");
    assert_error("import a\n# file: a.py\nimport sim\nsim.rpc\n", &[3], "`rpc` isn't available in this task");
    assert_error("import a\n# file: a.py\n# file: a.py\n", &[3], "two files called a.py");
}

#[test]
fn a_missing_name_or_file_gets_advice() {
    assert_error("from a import totl\n# file: a.py\ntotal = 1\n", &[1], "Did you mean `total`?");
    assert_error("import a\na.size\n# file: a.py\n", &[2], "Define `size` at the top level of a.py");
    assert_error("import a\ntotal\n# file: a.py\ntotal = 1\n", &[2], "Import `total` from the file");
    assert_error(
        "import a\n# file: a.py\nimport b\nx = 1\n# file: b.py\nfrom a import x\n",
        &[1, 3, 6],
        "import each other",
    );
    assert_error("from . import a\n", &[1], "without leading dots");
    assert_error("import ring\n", &[1], "# file: ring.py");
    assert_error("import p.a, p.b\n# file: p/a.py\n", &[1], "# file: p/b.py");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn an_endless_loop_in_a_module_is_located() {
    let program = "import a\n# file: a.py\nfrom sim import node\n@node.on('read')\ndef read(msg):\n    while True:\n        pass\n";
    assert_eq!(error_in(&spec(SCENARIOS), program).line(), Some(6));
}

#[test]
fn a_module_gets_notes() {
    let report = run("import a\n# file: a.py\ntotal = 0\ndef reset():\n    total = 0\n");
    let note =
        report.diagnostics.iter().find(|note| note.severity == Severity::Note && note.line() == Some(5));
    assert!(note.unwrap().advice.as_ref().unwrap().contains("global total"));
}

#[test]
fn the_inspector_shows_the_variables_of_modules_that_have_run() {
    let source = "import p.ring\nfrom p.ring import f\nx = 1\nif False:\n    import b\n\
                  # file: p/ring.py\nnodes = [2]\ndef f(): pass\n# file: b.py\ny = 1\n";
    let program = TaskProgram { spec: spec(SCENARIOS), source: source.to_owned() };
    let nodes = judge::inspect(&RepeatedRun::planned(program, RunPlan::whole("starts", 1)), 2).unwrap();
    let shown = nodes[0].1.iter().map(|variable| format!("{}={}", variable.name, variable.value.to_json()));
    assert_eq!(shown.collect::<Vec<_>>(), ["p.ring.nodes=[2]", "x=1"]);
}

#[test]
fn a_chain_of_fifty_files_runs_and_a_longer_one_is_refused() {
    let chain = |count: u32| {
        let links: String =
            (1..count).map(|number| format!("from m{number} import x\n# file: m{number}.py\n")).collect();
        links + "x = 1\nprint(x)\n"
    };
    assert_eq!(printed(&run(&chain(50))), ["1"]);
    assert_error(&chain(51), &[101], "more than 50 files");
}

#[test]
fn a_copy_of_maelstroms_library_gives_way_but_another_file_of_that_name_does_not() {
    let copy = "import asyncio\nprint('copy reads stdin')\nclass Request: pass\nclass Error: pass\nclass Node: pass\n";
    for module in ["maelstrom", "lib.maelstrom"] {
        let path = module.replace('.', "/");
        let main = format!("from {module} import Node\nprint(hasattr(Node, 'handler'))\n# file: {path}.py\n");
        assert_eq!(printed(&run(&format!("{main}{copy}"))), ["True"]);
        assert_eq!(printed(&run(&format!("{main}class Node: pass\n"))), ["False"]);
        let only_in_comment = copy.replace("print(", "# ");
        assert_eq!(printed(&run(&format!("{main}{only_in_comment}"))), ["False"]);
    }
}
