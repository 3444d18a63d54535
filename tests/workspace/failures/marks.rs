//! Tests that a story in a task marks the faulty function of a program that also differs from ours in harmless ways.

use crate::built_in_task;
use crate::failures::program;
use worker_api::GivenFile;
use worker_api::failure::{FailingRun, ProgramPair, RunPlan, Story};

const SCENARIOS: &str = r#"
from sim import check, client, cluster, scenario

@scenario("Prices with a discount", checks=["price"], seeds=1)
async def prices():
    cluster(nodes=1)
    caller = client()
    for count in [1, 2, 10, 3]:
        op = await caller.call("n1", {"type": "buy", "count": count})
        check("price", op.ok and op.body["price"] == count * (4 if count >= 10 else 5), "Wrong.", op)
"#;

const GIVEN: &str = r#"
import random
from sim import disk, node, reply

orders = []

async def save(count):
    disk.append("orders", f"{count}\n")

@node.on("buy")
async def buy(msg):
    await save(msg["body"]["count"])
    note(msg["body"]["count"])
    reply(msg, {"type": "buy_ok", "price": price(msg["body"]["count"])})
"#;

const SOLUTION: &str = "
def note(count):
    orders.append(count)

def price(count):
    return count * (4 if count >= 10 else 5)
";

/// Both functions act unlike ours in every step, but only the limit in `price` is wrong.
const OWN: &str = "
def note(count):
    orders.insert(0, [count])

def price(count):
    disk.append('prices', 'asked')
    unit = 4 if count > 10 else 5
    return count * unit
";

fn story_of(source: &str, earlier: Option<&str>) -> Story {
    story_against(SOLUTION, source, earlier)
}

/// Tells the whole run, in which two right responses come before the wrong one.
fn story_against(solution: &str, source: &str, earlier: Option<&str>) -> Story {
    let file = |name: &str, text: &str| GivenFile { name: name.to_owned(), text: text.to_owned() };
    let mut programs =
        ProgramPair { own: program(SCENARIOS, source), reference: program(SCENARIOS, solution) };
    programs.reference.spec.given.push(file("shop.py", GIVEN));
    programs.own.spec.given.push(file("shop.py", GIVEN));
    programs.own.spec.given.extend(earlier.map(|text| file(tracks::EARLIER_FILE, text)));
    let failing = FailingRun { plan: RunPlan::whole("prices", 1), check: "price".to_owned() };
    judge::explain(&programs, &failing).unwrap().story
}

fn assert_marks_the_limit(story: &Story, source: &str) {
    assert!(story.marked_step().unwrap().text.contains("buy_ok(price=50)"), "{story:#?}");
    let lines = Vec::from_iter(story.first_lines(source).into_iter().map(|line| line.text));
    assert!(lines.iter().any(|line| line.contains("count > 10")), "{lines:?}");
    assert!(lines.iter().all(|line| !line.contains("orders.insert")), "{lines:?}");
}

#[test]
fn differences_that_a_passing_run_has_too_are_not_marked() {
    let story = story_of(OWN, None);
    assert_marks_the_limit(&story, OWN);
    assert_eq!(
        story.cause,
        "This run passes with our `price` in place of yours. \
         With ours, n1 sends `buy_ok` here, and its `price` is 40. With yours, it is 50."
    );
}

#[test]
fn right_code_from_an_earlier_task_is_not_blamed() {
    let syncs = "async def save(count):\n    disk.append('orders', 'x')\n    await disk.sync('orders')\n";
    assert_marks_the_limit(&story_of(OWN, Some(syncs)), OWN);
}

#[test]
fn an_earlier_task_is_blamed_if_our_solution_fails_with_its_code() {
    let story = story_of(SOLUTION, Some("async def save(count):\n    assert count < 10\n"));
    assert_eq!(story.suspect, None);
    assert!(story.cause.contains("your code from earlier tasks"), "{}", story.cause);
}

#[test]
fn a_random_choice_is_never_told_as_the_cause() {
    let source = OWN.replace("'asked'", "random.choice(['a', 'b'])");
    let story = story_of(&source, None);
    assert_marks_the_limit(&story, &source);
    assert_eq!(story.cause, "This run passes with our `price` in place of yours.");
}

#[test]
fn another_form_of_the_same_data_is_not_marked() {
    let solution = "def price(count):\n    orders.append(count)\n    return count * (4 if max(orders[-1], orders[0]) >= 10 else 5)\n\
        def note(count):\n    pass\n";
    let own = solution
        .replace("append(count)", "append([count])")
        .replace("max(orders[-1], orders[0]) >=", "count >");
    assert_marks_the_limit(&story_against(solution, &own, None), &own);
}

#[test]
fn no_function_is_named_if_none_of_ours_repairs_the_run() {
    let story = story_of(&format!("orders = None\n{SOLUTION}"), None);
    assert!(!story.cause.contains("in place of yours"), "{}", story.cause);
}

/// Returns the story of the first scenario in which a program fails.
fn story_in_task(id: &str, source: &str) -> Story {
    let task = built_in_task(id);
    let programs = task.program_pair(task.spec(), source);
    let mut failures = judge::list(&programs.own.spec).unwrap().into_iter().filter_map(|scenario| {
        let plan = RunPlan::whole(&scenario.name, 1);
        let check = judge::run_plan(&programs.own, &plan).unwrap().first_failure()?.name;
        Some(FailingRun { plan, check })
    });
    judge::explain(&programs, &failures.next().unwrap()).unwrap().story
}

#[test]
fn a_call_of_a_function_that_never_runs_is_among_the_first_lines() {
    let right = include_str!("../../../benches/unseen/second/08-store/read-index/main.py");
    let source = right.replace("await confirm_leadership()", "confirm_leadership()");
    let story = story_in_task("08-store/read-index", &source);
    let lines = story.first_lines(&source);
    assert!(lines.iter().any(|line| line.text.contains("confirm_leadership()")), "{lines:?}");
}

#[test]
fn a_call_that_differs_in_passing_scenarios_too_is_named_but_not_marked() {
    let right = include_str!("../../../benches/unseen/plain/17-transactions/percolator/main.py");
    // This program chooses another primary key than ours, several steps before its mistake.
    let story = story_in_task("17-transactions/percolator", &right.replace("if not ok:", "if ok is None:"));
    assert_eq!(story.suspect, None);
    assert_eq!(
        story.cause,
        "This run passes with our `commit` in place of yours. So look for the mistake there."
    );
}

/// These tasks have long lists of objects, nested messages, long texts and bytes.
const TASKS_WITH_LONG_VALUES: [&str; 6] = [
    "04-wire/head-of-line-blocking",
    "18-orchestration/bin-packing",
    "18-orchestration/resource-quotas",
    "11-proxies/api-composition",
    "28-security/envelope-encryption",
    "07-consensus/append-entries",
];

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn no_sentence_has_a_part_of_a_value() {
    let mut told = 0;
    for task in TASKS_WITH_LONG_VALUES.map(built_in_task) {
        for mistake in task.mistakes.iter().take(3) {
            let source = tracks::source::with_definitions(&task.solution, &mistake.program);
            let programs = task.program_pair(task.spec(), &source);
            let story_in = |scenario: &str| {
                let failing =
                    FailingRun { plan: RunPlan::whole(scenario, 1), check: mistake.failing_check.clone() };
                Some(judge::explain(&programs, &failing).unwrap().story)
                    .filter(|story| story.reason.is_some())
            };
            let mut scenarios = judge::list(&programs.own.spec).unwrap();
            scenarios.retain(|scenario| scenario.checks.contains(&mistake.failing_check));
            let Some(story) = scenarios.iter().find_map(|scenario| story_in(&scenario.name)) else {
                continue;
            };
            let steps = story.steps.iter().flat_map(|step| step.gap_before.steps.iter().chain([step]));
            for sentence in steps.flat_map(|step| [&step.text, &step.summary]).chain([&story.cause]) {
                assert!(!sentence.contains('…'), "{}/{}: {sentence}", task.id, mistake.slug);
            }
            told += 1;
        }
    }
    assert!(told >= 2 * TASKS_WITH_LONG_VALUES.len(), "only {told} stories were told");
}
