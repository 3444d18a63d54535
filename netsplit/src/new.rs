//! `netsplit new`: creates a task with all required files and adds it to its track. Placeholders mark the texts
//! that the author must write, and `verify` fails until they are replaced.

use crate::{course, files, terminal};
use std::path::PathBuf;
use toml::de::DeTable;
use tracks::demo::NEW_DEMO;
use tracks::{ATTEMPTS_FOLDER, PLACEHOLDER, is_slug, is_track_slug};

pub const EXAMPLES: &str = "\
Examples:
  netsplit new 01-mine/double    writes tracks/01-mine/double, and the track if it is new
  netsplit new demos/push-sum    writes tracks/demos/push-sum.toml, a whole demo in one file";

#[derive(Debug, clap::Args)]
pub struct NewOptions {
    /// The name of the new task, or demos/NAME
    #[arg(value_name = "TRACK/TASK")]
    pub task: String,
    /// Begin the lesson as guided parts, in which the learner predicts a run and then meets a goal
    #[arg(long)]
    pub parts: bool,
    /// The folder of your course
    #[arg(long, value_name = "DIR", default_value = course::DEFAULT_ROOT)]
    pub root: PathBuf,
}

const TRACK: &str = r#"title = "WRITE ME: the topic of the track"
blurb = "WRITE ME: what learners can build after it"
category = "foundations"
tasks = []
"#;

const TASK: &str = r#"title = "WRITE ME: what the learner builds"
level = 1
minutes = 15
concepts = ["WRITE ME: the field's term"]
functions = ["double"]
{help}
[checks]
doubled = "WRITE ME: what must be true, in one sentence."

[[cites]]
title = "WRITE ME: author, title, year"
"#;

const HINTS: &str = r#"hints = [
    "WRITE ME: where to look first",
    "WRITE ME: the idea",
    "WRITE ME: nearly the solution",
]
"#;

/// The question of a part is about a paused picture. This one fits any task.
const PICTURE: &str = "picture = \"drawing.messages\"\n";

const LESSON: &str = "# WRITE ME: what the learner builds

You build **WRITE ME: the field's term**, WRITE ME: its definition. Press **Run** and WRITE ME: what to look for.

## WRITE ME: the problem

WRITE ME: one concrete failure, in 3 to 5 sentences.

## The idea

WRITE ME: how it works, with one example.

## Your functions

`double(msg)` WRITE ME: when it runs, what must be true and why, and an example of a message.
";

const GUIDED_LESSON: &str = "# WRITE ME: what the learner builds

You build **WRITE ME: the field's term**, WRITE ME: its definition.

## WRITE ME: the first situation
<!-- goal: part_one -->

WRITE ME: what happens in the run, and what the learner can try.

> WRITE ME: the rule that meets this goal.

## WRITE ME: what breaks the obvious program
<!-- goal: isolated; trap: adds-one at 1 -->

WRITE ME: what has happened when the run pauses.

**WRITE ME: Suppose that the node does the obvious thing. What happens next?**
- [ ] WRITE ME: a wrong prediction
- [x] WRITE ME: the right one

WRITE ME: why that happens.

WRITE ME: a question that leads to the cure.

> WRITE ME: the rule. All rules together are the contract.
";

const RECIPE: &str = "
<details><summary>Stuck? Show the steps</summary>

1. WRITE ME: the first step of the solution.

</details>
";

const PART_SCENARIO: &str = r#"

@scenario("WRITE ME: a small run for the first part", checks=["doubled"], seeds=1)
async def part_one():
    cluster(nodes=1)
    await double(client(), "n1", 1)
    happened(operations=1)
"#;

const GIVEN: &str = r#""""WRITE ME: what this code does for the learner's functions"""
from sim import node, reply
"#;

const STARTER: &str = r#"@node.on("double")
def double(msg: dict) -> None:
    """WRITE ME: what the learner has to do here"""
"#;

const SOLUTION: &str = r#"@node.on("double")
def double(msg: dict) -> None:
    reply(msg, {"type": "double_ok", "value": 2 * msg["body"]["value"]})
"#;

const SCENARIOS: &str = r#""""WRITE ME: what happens in the scenarios"""
from lib.evidence import happened
from lib.requests import describe, text
from sim import check, client, cluster, exponential, heal, net, scenario


async def double(caller, node, value):
    op = await caller.call(node, {"type": "double", "value": value})
    right = op.ok and op.body["value"] == 2 * value
    check("doubled", right, f"{describe(op)} got {text(op.body)} (expected: {2 * value}).", witness=op)


@scenario("WRITE ME: what happens, in one sentence", checks=["doubled"])
async def isolated():
    nodes, caller = cluster(nodes=3, latency=exponential(20)), client()
    net.isolate("n3")
    for value in range(1, 11):
        await double(caller, nodes[value % 2], value)
    await heal(1000)
    await double(caller, "n3", 11)
    happened(operations=11)
"#;

const MISTAKES: [(&str, &str); 4] = [
    ("adds-one", r#"reply(msg, {"type": "double_ok", "value": msg["body"]["value"] + 1})"#),
    ("wrong-value", r#"reply(msg, {"type": "double_ok", "value": msg["body"]["value"]})"#),
    ("wrong-type", r#"reply(msg, {"type": "error", "code": 12})"#),
    ("no-response", "msg = None"),
];

/// Creates the files, adds the task to its track, and prints the next steps. Fails if the ID is invalid or
/// taken.
pub fn command(options: &NewOptions) -> Result<bool, String> {
    let NewOptions { task: id, root, .. } = options;
    let option = if root.as_path() == course::DEFAULT_ROOT {
        String::new()
    } else {
        format!(" --root {}", root.display())
    };
    if id.strip_prefix("demos/").is_some_and(is_slug) {
        let file = unused(root.join(format!("{id}.toml")))?;
        terminal::note_unused("for a demo", &[("--parts", options.parts)]);
        files::write(&file, NEW_DEMO)?;
        terminal::print(&format!(
            "Created {}.\nEdit it, then run: netsplit verify {id}{option}",
            file.display()
        ));
        return Ok(true);
    }
    let Some((track, task)) =
        id.split_once('/').filter(|(track, task)| is_track_slug(track) && is_slug(task))
    else {
        return Err(format!(
            "{id:?} can't be the name of a task. Write <track>/<task>, like 01-messages/echo."
        ));
    };
    let folder = unused(root.join(track).join(task))?;
    let track_file = root.join(track).join("track.toml");
    let track_text = if track_file.exists() { files::read(&track_file)? } else { TRACK.to_owned() };
    let updated =
        append_task(&track_text, task).map_err(|problem| format!("{}: {problem}", track_file.display()))?;
    for (name, text) in files_of_task(task, options.parts) {
        files::write(&folder.join(name), text)?;
    }
    files::write(&track_file, updated)?;
    let folder = folder.display();
    let track_file = track_file.display();
    terminal::print(&format!(
        "Created {folder}, and listed it in {track_file}.\n\
         Replace every {PLACEHOLDER:?}, then run: netsplit verify {id} --bless{option}\n\
         To see the task in the page: netsplit serve --open{option}"
    ));
    Ok(true)
}

fn unused(path: PathBuf) -> Result<PathBuf, String> {
    if path.exists() {
        Err(format!("{} exists already. Choose another name.", path.display()))
    } else {
        Ok(path)
    }
}

fn files_of_task(task: &str, has_parts: bool) -> Vec<(String, String)> {
    let given = format!("given/{}.py", task.replace('-', "_"));
    let settings = TASK.replace("{help}", if has_parts { PICTURE } else { HINTS });
    let lesson = [if has_parts { GUIDED_LESSON } else { LESSON }, RECIPE].concat();
    let scenarios = [SCENARIOS, if has_parts { PART_SCENARIO } else { "" }].concat();
    let fixed = [
        (given.as_str(), GIVEN),
        ("task.toml", &settings),
        ("lesson.md", &lesson),
        ("starter.py", STARTER),
        ("solution.py", SOLUTION),
        ("scenarios.py", &scenarios),
    ];
    let fixed = fixed.map(|(name, text)| (name.to_owned(), text.to_owned()));
    let mistakes = MISTAKES.map(|(slug, line)| (format!("mistakes/{slug}.py"), mistake(line)));
    let [(_, adds_one), ..] = MISTAKES;
    let attempt = has_parts.then(|| (format!("{ATTEMPTS_FOLDER}/1.py"), handler(adds_one)));
    fixed.into_iter().chain(mistakes).chain(attempt).collect()
}

fn handler(line: &str) -> String {
    format!("@node.on(\"double\")\ndef double(msg: dict) -> None:\n    {line}\n")
}

fn mistake(line: &str) -> String {
    format!("# fails: doubled\n# why: WRITE ME: Your node does X, so Y happens. Do Z.\n{}", handler(line))
}

/// Returns the text of `track.toml` with the task in `tasks`. All comments stay where they are.
fn append_task(text: &str, task: &str) -> Result<String, String> {
    let table = DeTable::parse(text).map_err(|error| format!("{error}Correct the file, and try again."))?;
    let list = table.get_ref().get("tasks").and_then(|list| Some((list.span(), list.get_ref().as_array()?)));
    let (span, items) = list.ok_or("there is no list `tasks = [...]`. Add one, and try again.")?;
    if items.iter().any(|item| item.get_ref().as_str() == Some(task)) {
        return Ok(text.to_owned());
    }
    let items_end = items.last().map_or(span.start + "[".len(), |item| item.span().end);
    let (head, rest) = text.split_at(items_end);
    // Only a comma, comments and spaces can follow the last item.
    let gap = &text[items_end..span.end];
    let has_comma = gap.lines().any(|line| line.trim_start().starts_with(','));
    Ok(match gap.rfind('\n') {
        Some(last_break) => {
            let comma = if has_comma || items.is_empty() { "" } else { "," };
            let (comments, tail) = rest.split_at(last_break + "\n".len());
            let line_end = if comments.ends_with("\r\n") { "\r\n" } else { "\n" };
            format!("{head}{comma}{comments}    \"{task}\",{line_end}{tail}")
        }
        None if items.is_empty() => format!("{head}\"{task}\"{rest}"),
        None => format!("{head}, \"{task}\"{rest}"),
    })
}

#[cfg(test)]
mod tests {
    use super::append_task;

    #[test]
    fn a_task_is_appended_to_a_list_of_any_layout() {
        let cases = [
            ("tasks = []\n", "tasks = [\"x\"]\n"),
            ("a = 1\ntasks = [\"a\"]\nb = []\n", "a = 1\ntasks = [\"a\", \"x\"]\nb = []\n"),
            ("tasks = [\n    \"a\",\n]\n", "tasks = [\n    \"a\",\n    \"x\",\n]\n"),
            (
                "tasks = [\n  'a'  # in March, or later\n]",
                "tasks = [\n  'a',  # in March, or later\n    \"x\",\n]",
            ),
            (
                "tasks = [ # see [1]\n  'a',\n  # 'b',\n]",
                "tasks = [ # see [1]\n  'a',\n  # 'b',\n    \"x\",\n]",
            ),
            ("tasks = [ # none]\r\n]\r\n", "tasks = [ # none]\r\n    \"x\",\r\n]\r\n"),
            (
                "b = \"\"\"\ntasks = []\"\"\"\n 'tasks'=['a',] # ]",
                "b = \"\"\"\ntasks = []\"\"\"\n 'tasks'=['a', \"x\",] # ]",
            ),
            ("tasks = ['x', 'a']", "tasks = ['x', 'a']"),
        ];
        for (before, after) in cases {
            assert_eq!(append_task(before, "x").as_deref(), Ok(after));
        }
        assert!(append_task("title = \"x\"\n", "x").unwrap_err().contains("no list"));
        assert!(append_task("tasks = []\ntitle = \n", "x").unwrap_err().contains("line 2"));
    }
}
