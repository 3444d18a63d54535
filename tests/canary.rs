//! Proves that `verify` can refuse a task. A small sound course is copied and damaged in one way at a time: each damage
//! must be named for what it is, and the sound course must pass.

#[path = "canary/course.rs"]
mod course;

use course::{Course, TASK};
use trace::protocol::NodePrograms;
use tracks::LintRule;
use xtask::verify::problem::{CheckProblem, MistakeProblem, NoExplanationCause, Problem};

#[test]
fn the_sound_canary_passes_without_problems_or_advice() {
    let verdict = Course::sound("sound").verdict(3);
    assert_eq!(
        (verdict.tasks[0].problems.as_slice(), verdict.tasks[0].advice.as_slice()),
        (&[][..], &[][..])
    );
    assert_eq!((verdict.passed(), verdict.failed()), (2, 0));
    assert_eq!((verdict.tasks[0].caught, verdict.tasks[0].mistakes), (3, 3));
}

// ---- scenarios ---------------------------------------------------------------------------------

#[test]
fn a_task_that_the_empty_program_passes_is_refused() {
    let course = Course::sound("empty");
    course.write_scenario("cluster(nodes=2)", "check(\"doubled\", True)\n    check(\"recovers\", True)");
    let problems = course.problems(1);
    assert!(problems.contains(&Problem::EmptyPasses), "{problems:?}");
    assert!(problems.contains(&Problem::StarterPasses), "{problems:?}");
    assert!(problems.contains(&Problem::TooEasy), "{problems:?}");
}

#[test]
fn difficult_conditions_need_neither_messages_between_nodes_nor_a_fault_that_begins() {
    let cases = [
        ("clients", "cluster(nodes=2, clients=exponential(5))", ""),
        ("service", "cluster(nodes=1); service(\"lin-kv\")", "net.link(\"c1\", \"n1\", loss=(1, 2))"),
        ("skew", "cluster(nodes=2)", "clock.skew(\"n2\", -300)"),
    ];
    for (name, cluster, fault) in cases {
        let course = Course::sound(name);
        course.write_scenario(cluster, &format!("{fault}\n    await ask_all()"));
        let problems = course.problems(1);
        assert!(!problems.contains(&Problem::TooEasy), "{name}: {problems:?}");
    }
}

#[test]
fn only_faults_that_nodes_recover_from_must_be_healed() {
    let cases = [("drift", "clock.drift(\"n2\", 200)", false), ("cut", "net.isolate(\"n2\")", true)];
    for (name, fault, must_heal) in cases {
        let course = Course::sound(name);
        course.write_scenario("cluster(nodes=2)", &format!("{fault}\n    await ask_all()"));
        let problems = course.problems(1);
        assert_eq!(problems.contains(&Problem::NeverRecovers), must_heal, "{name}: {problems:?}");
    }
}

/// The scenarios that stopped: their lines, and the program that each ran.
fn stops(problems: &[Problem]) -> Vec<(Option<u32>, &str)> {
    let stop = |problem| match problem {
        &Problem::ScenarioStops { line, ref program, .. } => Some((line, program.as_str())),
        _ => None,
    };
    problems.iter().filter_map(stop).collect()
}

#[test]
fn a_scenario_that_crashes_when_nobody_responds_is_the_only_problem() {
    let course = Course::sound("crash");
    // The check fails before the crash, which must not hide it.
    let crash = |text: &str| {
        text.replace(
            "    await heal(100)",
            "    check(\"doubled\", answered > 0)\n    min([1] * answered)\n    await heal(100)",
        )
    };
    course.damage("scenarios.py", crash);
    let problems = course.problems(1);
    assert_eq!(stops(&problems), [(Some(20), "an empty program")]);
    assert_eq!(problems.len(), 1, "{problems:?}");
    assert!(
        problems[0].message(TASK).contains("scenarios.py, line 20: ValueError: "),
        "{}",
        problems[0].message(TASK)
    );
}

#[test]
fn a_scenario_that_crashes_with_one_mistake_is_refused() {
    let course = Course::sound("crash-later");
    let crash =
        |text: &str| text.replace("    await heal(100)", "    assert answered != 6\n    await heal(100)");
    course.damage("scenarios.py", crash);
    assert_eq!(stops(&course.problems(1)), [(Some(19), "mistakes/four-answers.py")]);
}

#[test]
fn a_scenario_that_waits_forever_stops_the_proof() {
    let course = Course::sound("forever");
    let endless_requests = "while not (await client(\"c9\").call(\"n1\", {\"type\": \"double\", \"value\": 1})).ok:\n        pass";
    course.write_scenario("cluster(nodes=2)", endless_requests);
    let verdict = course.verdict(1);
    let problems = &verdict.tasks[0].problems;
    assert_eq!(stops(problems).len(), problems.len(), "{problems:?}");
    assert!(
        !problems.is_empty() && verdict.tasks[0].runs <= 4,
        "{} runs: {problems:?}",
        verdict.tasks[0].runs
    );
}

// ---- solutions and modules ---------------------------------------------------------------------

#[test]
fn a_solution_that_fails_on_one_seed_is_refused() {
    let course = Course::sound("seed");
    // Wrong for one number in a hundred: right on most seeds.
    course.damage("solution.py", |text| {
        text.replace(
            "2 * msg[\"body\"][\"value\"]",
            "86 if msg[\"body\"][\"value\"] == 42 else 2 * msg[\"body\"][\"value\"]",
        )
    });
    let problems = course.problems(20);
    let [Problem::SolutionFails { scenario, seeds, reason }] = problems.as_slice() else {
        panic!("{problems:?}");
    };
    assert_eq!((scenario.as_str(), reason.as_str()), ("killed", "doubled: asked for twice 42, got 86"));
    assert!((1..=5).contains(&seeds.len()), "some seeds, not all: {seeds:?}");
}

#[test]
fn errors_of_a_solution_are_grouped_by_line() {
    let course = Course::sound("errors");
    // Each value gives another message.
    course.damage("solution.py", |text| {
        format!("{text}    if msg[\"body\"][\"value\"] % 2:\n        int(f\"odd {{msg['body']['value']}}\")\n    int(f\"any {{msg['body']['value']}}\")\n")
    });
    let problems = course.problems(3);
    let lines: Vec<_> = problems
        .iter()
        .map(|problem| match problem {
            Problem::SolutionRaises { line, seeds, .. } => (*line, seeds.as_slice()),
            other => panic!("{other:?}"),
        })
        .collect();
    assert_eq!(lines, [(Some(8), &[1, 2, 3][..]), (Some(9), &[1, 2, 3][..])]);
}

#[test]
fn a_module_that_does_not_pass_what_the_task_demands_is_refused() {
    let course = Course::sound("module");
    course.damage("task.toml", |text| text.replacen("steps =", "modules = [\"echo\"]\nsteps =", 1));
    let problems = course.problems(1);
    let fails = |wanted: &NodePrograms| {
        problems
            .iter()
            .any(|problem| matches!(problem, Problem::ModuleFails { node_programs, .. } if node_programs == wanted))
    };
    assert!(
        fails(&NodePrograms::Module("echo".to_owned())) && fails(&NodePrograms::Mixed("echo".to_owned())),
        "{problems:?}"
    );
}

// ---- mistakes ----------------------------------------------------------------------------------

#[test]
fn a_check_that_no_mistake_fails_is_refused() {
    let course = Course::sound("check");
    // Still three mistakes, all of another check.
    course.write_mistake("four-answers", "doubled", "2 * msg[\"body\"][\"value\"] + 1");
    course.bless();
    let never = Problem::Check("recovers".to_owned(), CheckProblem::NeverFails);
    assert_eq!(course.problems(1), [never]);
}

#[test]
fn a_mistake_that_fails_otherwise_than_recorded_is_refused_until_it_is_blessed() {
    let course = Course::sound("seen");
    course.damage("mistakes/seen.toml", |text| text.replace("squared = [", "squared = []\nsquare = ["));
    let problems = course.problems(1);
    let stray = |problem: &Problem| matches!(problem, Problem::Files(error) if error.rule == LintRule::UnexpectedFile);
    assert!(problems.iter().any(stray), "{problems:?}");
    let (check, scenario) = ("doubled".to_owned(), "killed".to_owned());
    let not_recorded = MistakeProblem::NotRecorded { check, scenario, seed: 1 };
    assert!(problems.contains(&Problem::Mistake("squared".to_owned(), not_recorded)), "{problems:?}");
    course.bless();
    assert_eq!(course.verdict(1).failed(), 0);
}

#[test]
fn a_mistake_that_survives_is_refused_with_what_it_fails_instead() {
    let course = Course::sound("survives");
    course.damage("mistakes/squared.py", |text| text.replace("fails: doubled", "fails: recovers"));
    let wanted = MistakeProblem::Survives {
        check: "recovers".to_owned(),
        seeds: 10,
        failed_instead: vec!["doubled".to_owned()],
        fatal_error: None,
    };
    assert_eq!(course.problems(1), [Problem::Mistake("squared".to_owned(), wanted)]);
}

#[test]
fn a_mistake_that_fails_another_check_on_an_earlier_seed_is_refused_with_that_check() {
    let course = Course::sound("other-first");
    // Which check a wrong answer fails depends on the seed. So it is the other one for one of these mistakes.
    course.write_scenario(
        "cluster(nodes=2)",
        "await ask_all(check_name=random.choice([\"doubled\", \"recovers\"]))",
    );
    course.write_mistake("four-answers", "recovers", "5");
    course.bless();
    let problems = course.problems(1);
    let others_first = |problem: &Problem| {
        matches!(
            problem,
            Problem::Mistake(
                _,
                MistakeProblem::NotExplained(NoExplanationCause::FailsOthersFirst { seed: 1, .. })
            )
        )
    };
    assert!(problems.iter().any(others_first), "{problems:?}");
    let not_recorded =
        |problem: &Problem| matches!(problem, Problem::Mistake(_, MistakeProblem::NotRecorded { .. }));
    assert!(!problems.iter().any(not_recorded), "blessing must be enough: {problems:?}");
}

#[test]
fn a_mistake_that_looks_like_three_others_is_refused_with_their_names() {
    let course = Course::sound("alike");
    for (slug, wrong_value) in
        [("alike-1", "0"), ("alike-2", "0 * 1"), ("alike-3", "0 * 2"), ("alike-4", "0 * 3")]
    {
        course.write_mistake(slug, "doubled", wrong_value);
    }
    course.bless();
    let problems = course.problems(1);
    let [Problem::Mistake(slug, MistakeProblem::NotExplained(NoExplanationCause::LooksLike(others)))] =
        problems.as_slice()
    else {
        panic!("{problems:?}");
    };
    assert_eq!(
        (slug.as_str(), others.as_slice()),
        ("alike-4", &["alike-1", "alike-2", "alike-3"].map(str::to_owned)[..])
    );
}

#[test]
fn a_new_task_is_sound_when_its_marks_are_replaced() {
    let course = Course::sound("new");
    course.copy_library();
    assert_eq!(course.create("01-canary/fresh"), Ok(true));
    let problems = &course.verdict(1).tasks[1].problems;
    assert!(
        problems
            .iter()
            .any(|problem| matches!(problem, Problem::Files(error) if error.rule == LintRule::Placeholder))
    );
    course.replace_placeholders("01-canary/fresh");
    course.bless();
    let verdict = course.verdict(3);
    assert_eq!(verdict.tasks[1].id, "01-canary/fresh");
    assert_eq!(verdict.tasks[1].problems, []);
}

// ---- files -------------------------------------------------------------------------------------

#[test]
fn a_stray_file_is_refused() {
    let course = Course::sound("stray");
    course.damage("notes.txt", |_| "to be sorted".to_owned());
    let problems = course.problems(1);
    let [Problem::Files(error)] = problems.as_slice() else { panic!("{problems:?}") };
    assert_eq!(error.rule, LintRule::UnexpectedFile);
    assert!(error.path.ends_with("01-canary/double/notes.txt"), "{error}");
}

#[test]
fn sources_that_cannot_be_loaded_are_named_with_their_line() {
    for file in ["scenarios.py", "solution.py", "starter.py", "mistakes/squared.py"] {
        let course = Course::sound("syntax");
        course.damage(file, |text| format!("{text}\ndef broken(:\n    pass\n"));
        let problems = course.problems(1);
        let place = format!("{TASK}/{file}:");
        let named = |problem: &Problem| matches!(problem, Problem::LoadFailure { location: at, .. } if at.starts_with(&place));
        assert!(problems.iter().any(named), "{file}: {problems:?}");
    }
}
