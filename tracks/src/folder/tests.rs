//! Each test writes a temporary course with one defect, and expects an error with the right rule and
//! location.

use super::*;
use std::fs;
use std::path::PathBuf;

const TRACK: &str = "title = \"Messages\"\nblurb = \"B\"\ncategory = \"foundations\"\ntasks = [\"echo\"]\n";
const TASK: &str = "title = \"Echo\"\nlevel = 1\nminutes = 5\nconcepts = [\"c\"]\nfunctions = [\"receive\"]\n\
    hints = [\"a\", \"b\", \"c\"]\n[checks]\nechoed = \"Comes back.\"\n[[cites]]\ntitle = \"Nobody, On Echoes\"\n";

struct TempCourse(PathBuf);

impl TempCourse {
    fn valid(test: &str) -> Self {
        let root = std::env::temp_dir()
            .join(format!("netsplit-tracks-{}-{test}", std::process::id()))
            .join("tracks");
        let course = Self(root);
        let echo = "01-messages/echo";
        course.write("01-messages/track.toml", TRACK);
        course.write(&format!("{echo}/task.toml"), TASK);
        course.write(&format!("{echo}/lesson.md"), "# Echo\n");
        course.write(&format!("{echo}/starter.py"), "def receive(text):\n    pass\n");
        course.write(&format!("{echo}/solution.py"), "def receive(text):\n    emit(text)\n");
        course.write(&format!("{echo}/scenarios.py"), "from lib.load import steady\n");
        course.write("lib/load.py", "from lib.base import x\n");
        course.write("lib/base.py", "x = 1\n");
        for slug in ["a", "b", "c"] {
            course.write(
                &format!("{echo}/mistakes/{slug}.py"),
                &format!("# fails: echoed\n# why: It is {slug}.\n{slug} = 1\n"),
            );
        }
        course
    }

    fn write(&self, path: &str, text: &str) {
        let path = self.0.join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    fn tracks(&self) -> Vec<Track> {
        let scan = scan_course(&self.0);
        assert_eq!(scan.errors, []);
        scan.tracks
    }

    /// Returns the errors as (rule, path, line).
    fn errors(&self) -> Vec<(LintRule, String, Option<u32>)> {
        scan_course(&self.0).errors.into_iter().map(|error| (error.rule, error.path, error.line)).collect()
    }
}

impl Drop for TempCourse {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(self.0.parent().unwrap());
    }
}

fn single_error(rule: LintRule, path: &str, line: Option<u32>) -> Vec<(LintRule, String, Option<u32>)> {
    vec![(rule, path.to_owned(), line)]
}

#[test]
fn a_valid_course_is_read_completely() {
    let course = TempCourse::valid("valid");
    let tracks = course.tracks();
    let task = &tracks[0].tasks[0];
    assert_eq!((task.id.as_str(), tracks[0].card.tasks[0].title.as_str()), ("01-messages/echo", "Echo"));
    assert_eq!((task.mistakes.len(), task.mistakes[1].explanation.as_str()), (3, "It is b."));
    let library: Vec<&str> = task.library.iter().map(|(name, _)| name.as_str()).collect();
    assert_eq!(library, ["base", "load"], "dependencies come first");
    assert_eq!(read_track(&course.0, "01-messages").unwrap(), tracks[0]);
}

#[test]
fn unexpected_files_are_reported() {
    let course = TempCourse::valid("stray");
    for path in [
        "notes.txt",
        "01-messages/notes.txt",
        "01-messages/echo/notes.txt",
        "01-messages/echo/mistakes/x.txt",
        "lib/y.py",
        "01-messages/lib/y.py",
        "01-messages/lib/notes.txt",
    ] {
        course.write(path, "x");
        assert_eq!(course.errors(), single_error(LintRule::UnexpectedFile, &format!("tracks/{path}"), None));
        fs::remove_file(course.0.join(path)).unwrap();
    }
}

#[test]
fn the_files_of_editors_and_of_a_repository_are_skipped_in_every_folder() {
    let course = TempCourse::valid("skipped");
    let expected = course.tracks();
    for folder in [".", "lib", "glossary", "01-messages", "01-messages/echo", "01-messages/echo/given"] {
        for name in [
            "#lesson.md#",
            "lesson.md.bak",
            "a.py.orig",
            "~$lesson.md",
            "README.md",
            "LICENSE",
            "Licence.txt",
        ] {
            course.write(&format!("{folder}/{name}"), "x");
        }
    }
    assert_eq!(course.tracks(), expected);
    course.write("lib/license.py", "x");
    assert_eq!(course.errors(), single_error(LintRule::UnexpectedFile, "tracks/lib/license.py", None));
}

#[test]
fn a_recipe_ends_after_its_own_fold_outs() {
    let steps = "a <details>b</details> c";
    let lesson = format!("1 <details><summary>Stuck? Show the steps</summary>{steps}</details> 2");
    let task = Task { lesson, ..Task::default() };
    assert_eq!((task.recipe(), task.lesson_without_recipe().as_str()), (Some(steps), "1  2"));
}

#[test]
fn missing_and_empty_files_are_reported_together() {
    let course = TempCourse::valid("missing");
    fs::remove_file(course.0.join("01-messages/echo/lesson.md")).unwrap();
    course.write("01-messages/echo/solution.py", " \n");
    let expected = [
        (LintRule::MissingFile, "tracks/01-messages/echo/lesson.md".to_owned(), None),
        (LintRule::FileSize, "tracks/01-messages/echo/solution.py".to_owned(), None),
    ];
    assert_eq!(course.errors(), expected);
}

#[test]
fn folders_and_the_list_of_tasks_must_agree() {
    let course = TempCourse::valid("listed");
    course.write("01-messages/track.toml", &TRACK.replace("\"echo\"", "\"echo\", \"init\", \"echo\""));
    course.write("01-messages/extra/task.toml", TASK);
    let toml = "tracks/01-messages/track.toml".to_owned();
    let expected = [
        (LintRule::TaskList, "tracks/01-messages/extra".to_owned(), None),
        (LintRule::TaskList, toml.clone(), Some(4)),
        (LintRule::TaskList, toml, Some(4)),
    ];
    assert_eq!(course.errors(), expected);
}

#[test]
fn each_defect_of_a_task_violates_exactly_one_rule() {
    let toml = "tracks/01-messages/echo/task.toml";
    let cases = [
        ("task.toml", TASK.replace("\"c\"]\n[", "\"c\", \"d\", \"e\", \"f\"]\n["), LintRule::Hints, toml),
        ("task.toml", TASK.replace("level = 1", "level = 4"), LintRule::Fields, toml),
        ("task.toml", TASK.replace("\"Echo\"", "\"WRITE ME\""), LintRule::Placeholder, toml),
        (
            "starter.py",
            "def other(): pass\n".to_owned(),
            LintRule::Functions,
            "tracks/01-messages/echo/starter.py",
        ),
        (
            "starter.py",
            "# TO BE WRITTEN\ndef receive(text):\n    emit(text)\n".to_owned(),
            LintRule::DuplicateProgram,
            "tracks/01-messages/echo/starter.py",
        ),
    ];
    for ((file, text, rule, path), line) in cases.into_iter().zip([Some(6), Some(2), Some(1), None, None]) {
        let course = TempCourse::valid("rules");
        course.write(&format!("01-messages/echo/{file}"), &text);
        assert_eq!(course.errors(), single_error(rule, path, line), "{text}");
    }
}

#[test]
fn mistakes_must_say_which_check_they_fail_and_be_different() {
    let course = TempCourse::valid("mistakes");
    let a = "tracks/01-messages/echo/mistakes/a.py";
    course.write("01-messages/echo/mistakes/a.py", "# fails: other\n# why: A.\na = 1\n");
    assert_eq!(course.errors(), single_error(LintRule::MistakeHeader, a, Some(1)));
    course.write("01-messages/echo/mistakes/a.py", "# fails: echoed\na = 1\n");
    let too_few = (LintRule::Mistakes, "tracks/01-messages/echo/mistakes".to_owned(), None);
    assert_eq!(course.errors(), [too_few, (LintRule::MistakeHeader, a.to_owned(), Some(2))]);
    course.write("01-messages/echo/mistakes/a.py", "# fails: echoed\n# why: B.\nb = 1\n");
    assert_eq!(
        course.errors(),
        single_error(LintRule::DuplicateProgram, "tracks/01-messages/echo/mistakes/b.py", None)
    );
}

#[test]
fn an_unresolved_import_is_reported_with_its_line() {
    let course = TempCourse::valid("imports");
    course.write(
        "01-messages/echo/scenarios.py",
        "from lib.load import a\nfrom lib.lod import b\nimport lib.load\n",
    );
    let path = "tracks/01-messages/echo/scenarios.py".to_owned();
    assert_eq!(
        course.errors(),
        [(LintRule::Imports, path.clone(), Some(2)), (LintRule::Imports, path, Some(3))]
    );
}

#[test]
fn a_module_has_the_same_name_in_the_lib_of_any_track() {
    let course = TempCourse::valid("track-lib");
    course.write("02-other/track.toml", TRACK);
    let library = |course: &TempCourse| read_track(&course.0, "01-messages").unwrap().tasks.remove(0).library;
    let expected = library(&course);
    for (from, to) in [("lib", "01-messages/lib"), ("01-messages/lib", "02-other/lib")] {
        fs::create_dir(course.0.join(to)).unwrap();
        fs::rename(course.0.join(from).join("base.py"), course.0.join(to).join("base.py")).unwrap();
        assert_eq!(library(&course), expected, "{to}");
        assert!(course.errors().iter().all(|(_, path, _)| !path.contains("/lib")), "{:?}", course.errors());
    }
}

#[test]
fn two_modules_of_one_name_are_an_error() {
    let course = TempCourse::valid("twice");
    course.write("01-messages/lib/base.py", "x = 2\n");
    assert_eq!(course.errors(), single_error(LintRule::Imports, "tracks/lib/load.py", Some(1)));
    let message = scan_course(&course.0).errors.remove(0).message;
    assert_eq!(message, "lib.base is ambiguous: tracks/lib/base.py and tracks/01-messages/lib/base.py");
}

#[test]
fn a_task_may_be_called_lib() {
    let course = TempCourse::valid("task-lib");
    fs::rename(course.0.join("01-messages/echo"), course.0.join("01-messages/lib")).unwrap();
    course.write("01-messages/track.toml", &TRACK.replace("echo", "lib"));
    assert_eq!(course.tracks()[0].tasks[0].id, "01-messages/lib");
}

#[test]
fn functions_to_write_are_cut_out_of_the_given_code_and_become_the_solution() {
    let course = TempCourse::valid("given");
    let echo = "01-messages/echo";
    course.write(
        "01-messages/given/wire.py",
        "import json\n\n\ndef receive(text):\n    emit(text)\n\n\ndef line(body):\n    return json.dumps(body)\n",
    );
    course.write(&format!("{echo}/given/clients.py"), "clients = []\n");
    course.write(&format!("{echo}/task.toml"), &TASK.replace("hints", "given = [\"wire.py\"]\nhints"));
    fs::remove_file(course.0.join(echo).join("solution.py")).unwrap();
    let tracks = course.tracks();
    let task = &tracks[0].tasks[0];
    let given: Vec<_> = task.given.iter().map(|file| (file.name.as_str(), file.text.as_str())).collect();
    let wire = "import json\n\n\ndef line(body):\n    return json.dumps(body)\n";
    assert_eq!(given, [("wire.py", wire), ("clients.py", "clients = []\n")]);
    assert_eq!(task.solution, "def receive(text):\n    emit(text)\n");
}

#[test]
fn a_missing_solution_is_reported() {
    let course = TempCourse::valid("unsolved");
    fs::remove_file(course.0.join("01-messages/echo/solution.py")).unwrap();
    let missing = (LintRule::MissingFile, "tracks/01-messages/echo/solution.py".to_owned(), None);
    assert!(course.errors().contains(&missing), "{:?}", course.errors());
}

#[test]
fn the_path_names_existing_tasks_once() {
    let course = TempCourse::valid("path");
    let write = |more: &str| {
        course.write("path.toml", &format!("title='T'\nsummary='S'\ntasks=['01-messages/echo'{more}]"))
    };
    write("");
    assert_eq!((course.errors(), scan_course(&course.0).paths[0].tasks.len()), (vec![], 1));
    for more in [", '01-messages/echo'", ", '01-messages/ohce'"] {
        write(more);
        assert_eq!(course.errors(), single_error(LintRule::TaskList, "tracks/path.toml", Some(3)));
    }
    write("]\nroad.labels.'01-messages/ohce' = 'Echo' # [");
    assert_eq!(Vec::from_iter(course.errors().into_iter().map(|error| error.0)), [LintRule::TaskList]);
}

#[test]
fn terms_and_electives_name_existing_tasks() {
    let course = TempCourse::valid("glossary");
    for (slug, error_count) in [("echo", 0), ("ohce", 2)] {
        course.write(
            "glossary/a.toml",
            &format!("terms = [{{ name='n', text='T', see='01-messages/{slug}' }}]"),
        );
        course.write("01-messages/track.toml", &format!("{TRACK}electives = ['{slug}']"));
        assert_eq!(course.errors().len(), error_count);
    }
}

#[test]
fn a_track_builds_only_on_earlier_tracks() {
    let course = TempCourse::valid("builds-on");
    for other in ["00-missing", "01-messages"] {
        course.write("01-messages/track.toml", &format!("{TRACK}builds_on = ['{other}']"));
        assert_eq!(course.errors(), single_error(LintRule::Fields, "tracks/01-messages/track.toml", Some(5)));
    }
}

#[test]
fn an_embedded_course_equals_its_folder() {
    let course = TempCourse::valid("embedded");
    for ignored in [".git/config", "01-messages/.DS_Store", "lib/__pycache__/base.pyc"] {
        course.write(ignored, "x");
    }
    let folder = FileTree::Folder(course.0.clone());
    let embed = |path: String| (&*path.clone().leak(), &*folder.read(&path).unwrap().into_owned().leak());
    let files = FileTree::Embedded(folder.paths().unwrap().into_iter().map(embed).collect::<Vec<_>>().leak());
    assert_eq!((files.paths(), files.is_folder("li"), files.is_file("lib")), (folder.paths(), false, false));
    let source = CourseSource { files, base: None };
    let expected = CourseScan { tracks: course.tracks(), ..CourseScan::default() };
    assert_eq!((source.scan(), source.scan_track("01-messages")), (expected.clone(), expected));
    assert_eq!(["02-none", "lib"].map(|slug| source.scan_track(slug)), <[CourseScan; 2]>::default());
}

#[test]
fn the_base_supplies_only_what_a_course_lacks() {
    const BASE: FileTree = FileTree::Embedded(&[
        ("05-base/given/wire.py", b"w = 1\n"),
        ("05-base/lib/base.py", b"x = 2\n"),
        ("05-base/lib/load.py", b"from lib.base import x  # built in\n"),
        ("05-base/track.toml", b"unread"),
        ("lib/unused.py", b"u = 1\n"),
    ]);
    let course = TempCourse::valid("base");
    fs::remove_file(course.0.join("lib/load.py")).unwrap();
    course.write("01-messages/track.toml", &format!("{TRACK}builds_on = ['05-base']"));
    course.write("01-messages/echo/task.toml", &TASK.replace("hints", "given = ['05-base/wire.py']\nhints"));
    let scan = CourseSource { files: FileTree::Folder(course.0.clone()), base: Some(BASE) }.scan();
    assert_eq!((scan.errors, scan.tracks.len()), (vec![], 1));
    let task = &scan.tracks[0].tasks[0];
    let library: Vec<&str> = task.library.iter().map(|(_, text)| text.as_str()).collect();
    assert_eq!(library, ["x = 1\n", "from lib.base import x  # built in\n"]);
    assert_eq!(task.given[0].text, "w = 1\n");
}

fn demo(fields: &str) -> String {
    format!(
        "title='T'\nsummary='S'\nmodule='echo'\nnodes=1\n{fields}\nsteps=[{{text='T',result='R',for_ms=1}}]"
    )
}

#[test]
fn a_topic_changes_neither_the_slug_nor_the_order_of_a_demo() {
    let course = TempCourse::valid("topics");
    for (path, order) in [("z/a", 0), ("b", 0), ("y/c", 0), ("z/d", -1)] {
        course.write(&format!("demos/{path}.toml"), &demo(&format!("order={order}")));
        course.write(&format!("demos/{path}.py"), "x = 1\n");
    }
    course.write("demos/y/b.toml", &demo(""));
    let DemoScan { demos, errors } = scan_demos(&course.0);
    assert_eq!(demos.iter().map(|demo| demo.card.slug.as_str()).collect::<Vec<_>>(), ["d", "a", "b", "c"]);
    let errors: Vec<_> = errors.into_iter().map(|error| (error.rule, error.path, error.line)).collect();
    assert_eq!(errors, single_error(LintRule::Naming, "tracks/demos/y/b.toml", None));
}

#[test]
fn a_starter_joins_a_solved_task_and_the_demos_own_file() {
    let course = TempCourse::valid("starter");
    course.write("01-messages/given/wire.py", "PEERS = []  # by name\n\n\ndef view():\n    pass\n");
    course.write("01-messages/echo/task.toml", &TASK.replace("hints", "given = ['wire.py']\nhints"));
    course.write("demos/a/own.py", "\"\"\"Try it.\"\"\"\n\n\ndef view():\n    return 1\n");
    let fields =
        "given=['01-messages/echo','01-messages/wire.py']\nstarter='own.py'\nconstants={PEERS=['a',1]}";
    course.write("demos/a/b.toml", &demo(fields));
    let expected = "\"\"\"Try it.\"\"\"\n\nPEERS = [\"a\", 1]  # by name\n\n\n\
        def receive(text):\n    emit(text)\n\n\ndef view():\n    return 1\n";
    assert_eq!(scan_demos(&course.0).demos[0].starter, expected);
    for (right, wrong, problem) in [
        ("PEERS", "PEER", "`constants` names PEER"),
        ("['a',1]", "true", "PEERS must be"),
        ("/echo", "/ohce", "`given` names 01-messages/ohce"),
        ("own.py", "none.py", "the starter needs tracks/demos/a/none.py"),
    ] {
        course.write("demos/a/b.toml", &demo(&fields.replace(right, wrong)));
        let error = scan_demos(&course.0).errors.pop().unwrap();
        assert!(error.path == "tracks/demos/a/b.toml" && error.message.contains(problem), "{error}");
    }
}
