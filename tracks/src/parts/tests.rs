//! Tests of reading a guided lesson, and of what its parts leave unchanged.

use super::*;
use crate::{Mistake, Track, read_track};

const RUN: &str = "import sim\n\n\n@scenario(\"Calm\")\nasync def calm():\n    pass\n";
const OF_PARTS: &str = "\n\n@scenario(\"Small\",\n          seeds=1)\nasync def part_small():\n    pass\n";
const LESSON: &str = "# Title

Welcome.

## First
<!-- goal: part_small calm; ours: learn; trap: hasty at 137 until 168 -->

A situation.

```
## code
> code
```

**Is it safe?**
- [ ] Yes
- [x] No

Because.

Try it.

> One rule.
>
> Another.

Well done.

## Second

Only text.

> The last rule.

<details><summary>Stuck? Show the steps</summary>

1. A step.

</details>

<details><summary>More</summary>

## Not a part

</details>
";

fn task_with(lesson: &str) -> Task {
    let mistake = Mistake {
        slug: "hasty".to_owned(),
        failing_check: String::new(),
        explanation: String::new(),
        program: "def count(): pass\n".to_owned(),
        signatures: Vec::new(),
        stage: None,
        find: None,
    };
    Task {
        lesson: lesson.to_owned(),
        scenarios: format!("{RUN}{OF_PARTS}"),
        picture: Some("a.b".to_owned()),
        functions: vec!["count".to_owned(), "learn".to_owned()],
        mistakes: vec![mistake],
        ..Task::default()
    }
}

#[test]
fn each_heading_outside_of_code_and_fold_outs_begins_a_part() {
    let lesson = task_with(LESSON).guided_lesson().unwrap();
    let choice = |text: &str, is_right| PartChoice { text: text.to_owned(), is_right };
    let question = PartQuestion {
        text: "Is it safe?".to_owned(),
        choices: vec![choice("Yes", false), choice("No", true)],
        explanation: "Because.".to_owned(),
    };
    let program = ProgramName::Mistake("hasty".to_owned());
    let first = LessonPart {
        title: "First".to_owned(),
        situation: "A situation.\n\n```\n## code\n> code\n```".to_owned(),
        question: Some(question),
        challenge: "Try it.".to_owned(),
        rule: "One rule.\n\nAnother.".to_owned(),
        afterword: "Well done.".to_owned(),
        goal: vec!["part_small".to_owned(), "calm".to_owned()],
        is_last: false,
        ours: vec!["learn".to_owned()],
        trap: Some(PartTrap {
            program,
            scenario: "part_small".to_owned(),
            seed: 1,
            pause_ms: 137,
            until_ms: Some(168),
        }),
    };
    let second = LessonPart {
        title: "Second".to_owned(),
        situation: "Only text.".to_owned(),
        rule: "The last rule.".to_owned(),
        is_last: true,
        ..LessonPart::default()
    };
    assert_eq!(lesson.introduction, "Welcome.");
    assert_eq!(lesson.parts, [first, second]);
    assert_eq!(lesson.appendix, "<details><summary>More</summary>\n\n## Not a part\n\n</details>");
}

#[test]
fn the_one_page_has_answers_rules_and_figures_but_no_wrong_choice_and_no_recipe() {
    let task = task_with(LESSON);
    let page = task.lesson_without_recipe();
    let middle = "![Our first try, paused at 137 ms.](figure:part-1)\n\n**Is it safe?** No.\nBecause.\n\nTry it.\n\n\
                  > One rule.\n>\n> Another.\n\nWell done.\n\n## Second";
    assert!(page.contains(middle) && page.ends_with("## Not a part\n\n</details>\n"), "{page}");
    assert!(["Yes", "<!--", "A step"].iter().all(|text| !page.contains(text)), "{page}");
    assert_eq!(task.recipe().map(str::trim), Some("1. A step."));
}

#[test]
fn only_the_specs_of_parts_have_their_scenarios_and_stand_ins() {
    let task = task_with(LESSON);
    let part = &task.guided_lesson().unwrap().parts[0];
    assert_eq!(task.spec().scenarios, RUN);
    assert_eq!(task.written_run_names(), ["calm"]);
    for spec in [task.spec_for_part(part), task.trap_program(part).unwrap().spec] {
        assert_eq!((&spec.scenarios, &spec.replaced), (&task.scenarios, &part.ours));
    }
}

#[test]
fn an_ordinary_lesson_keeps_its_text_and_all_scenarios() {
    for lesson in [
        "# Title\n\n## Idea\n<!-- goal: explain the idea -->\n\n> A quote.\n\n- [x] Done\n",
        "# Title\n\n<!-- goal: calm -->\n\n## Idea\n<!-- part two -->\n",
    ] {
        let task = task_with(lesson);
        assert_eq!(task.guided_lesson(), None);
        assert_eq!(task.lesson_without_recipe(), lesson);
        assert_eq!(task.spec().scenarios, task.scenarios);
    }
}

#[test]
fn adding_parts_keeps_the_version_of_a_task() {
    let version = |task: Task| {
        let track = read_track(env!("CARGO_MANIFEST_DIR").as_ref(), "01-messages").unwrap();
        let mut track = Track { tasks: vec![task], ..track };
        track.note_versions();
        track.card.tasks.remove(0).versions
    };
    let before = Task { scenarios: RUN.to_owned(), ..task_with("# Title") };
    assert_eq!(version(task_with(LESSON)), version(before.clone()));
    assert_ne!(version(task_with("# Title")), version(before));
}

#[test]
fn a_round_of_find_the_bug_has_no_scenario_of_a_part() {
    let rounds = read_track(env!("CARGO_MANIFEST_DIR").as_ref(), crate::BUG_ROUNDS).unwrap().tasks;
    assert!(rounds.iter().all(|round| !round.spec().scenarios.contains("def part_")));
}

#[test]
fn a_mistake_is_recognised_by_the_scenarios_that_have_run() {
    let signature = |scenario: &str| FailureSignature::try_from(format!("{scenario} 1 safe a b")).unwrap();
    let mut task = task_with(LESSON);
    task.mistakes[0].failing_check = "safe".to_owned();
    task.mistakes[0].signatures = ["calm", "stormy", "part_small"].map(signature).into();
    let mut part = task.guided_lesson().unwrap().parts.remove(0);
    let in_goal = ["part_small", "calm"].map(signature);
    assert_eq!(crate::likely_mistakes(&task, &["calm", "stormy"].map(signature)).len(), 1);
    assert_eq!(crate::likely_mistakes_in_goal(&task, &part, &in_goal).len(), 1);
    assert_eq!(crate::likely_mistakes_in_goal(&task, &part, &in_goal[..1]).len(), 0);
    part.ours = vec!["count".to_owned()];
    assert_eq!(crate::likely_mistakes_in_goal(&task, &part, &in_goal).len(), 0);
}

#[test]
fn other_ways_to_write_the_same_markdown_give_the_same_parts() {
    let choices = "- [ ] Yes\n- [x] No\n";
    for (old, new) in [
        (choices, "* [ ] Yes\n* [X] No\n"),
        (choices, "\n1. [ ] Yes\n\n2) [x] No\n"),
        (choices, "  + [ ] Yes\n    + [x] No\n"),
        (choices, "    - [ ] Yes\n    - [x] No\n"),
        (choices, "\n    - [ ] Yes\n    - [x] No\n"),
        (choices, "- [ ] Yes <!-- wrong -->\n<!--\n- [x] Maybe\n-->\n-\t[x] No\n"),
        ("No\n\nBecause.", "No\nBecause."),
        ("Yes\n- [x] No\n\nBecause.", "Yes\n\n  Because.\n- [x] No"),
        ("**Is it safe?**", "__Is it\nsafe?__"),
        ("> One rule.", "  >One rule."),
        ("## First\n", "First\n-----\n\n<!-- A note -->\n"),
        ("## Second", "<!--\n## Old\n\n> An old rule.\n-->\n## Second ##"),
        ("<!-- goal: part_small calm; ", "<!--goal: part_small calm;\n"),
    ] {
        assert!(LESSON.contains(old), "{old}");
        let task = task_with(&LESSON.replace(old, new));
        assert_eq!(task.guided_lesson(), task_with(LESSON).guided_lesson(), "{new}");
        assert_eq!(parse(&task).problems, [], "{new}");
    }
}

#[test]
fn wrapped_lines_quotes_and_links_stay_with_their_text() {
    let lesson = LESSON
        .replace("Yes\n- [x] No", "Yes, for\n  Raft\n- [x] No, not\nat all.")
        .replace("A situation.", "A [log][raft].\n\n> sent 2")
        .replace("> Another.", "> Another\none.")
        .replace("Only text.", "It says:\n\n> sent 3\n\nOnly text.")
        + "\n[raft]: https://raft.github.io\n";
    let parts = task_with(&lesson).guided_lesson().unwrap().parts;
    let choices = &parts[0].question.as_ref().unwrap().choices;
    assert_eq!(
        Vec::from_iter(choices.iter().map(|choice| &choice.text)),
        ["Yes, for Raft", "No, not at all."]
    );
    let situation = &parts[0].situation;
    assert!(situation.contains("> sent 2") && situation.ends_with("raft.github.io"), "{situation}");
    assert_eq!(parts[0].rule, "One rule.\n\nAnother\none.");
    assert_eq!(parts[1].situation, "It says:\n\n> sent 3\n\nOnly text.");
    assert_eq!(parts[1].rule, "The last rule.");
}

#[test]
fn choices_that_the_page_would_show_as_text_are_a_problem() {
    for (old, new, problem) in [
        ("**Is it safe?**\n- [ ]", "Is it safe?\n1. [ ]", FormatProblem::ChoicesWithoutQuestion),
        ("- [ ] Yes\n- [x] No", "> - [ ] Yes\n> - [x] No", FormatProblem::ChoicesWithoutQuestion),
        ("Try it.", "**And now?**\n* [x] Yes\n* [ ] No", FormatProblem::FurtherChoices),
    ] {
        assert_eq!(parse(&task_with(&LESSON.replace(old, new))).problems, [(0, problem)], "{new}");
    }
}
