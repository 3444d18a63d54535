//! Tests `draw`, and how `verify` keeps the figures of a lesson up to date.

use crate::UserFolder;
use crate::authoring::with_finished_task;

const TASK: &str = "tracks/01-mine/double";
const MODULE: &str = "tracks/01-mine/lib/mine.py";
const FUNCTION: &str = "def asked(run):\n    rows = {'c1': [op['request']['type'] for op in run.operations[:2]]}\n    \
                        return {'kind': 'cells', 'title': '<Asked>', 'rows': rows}\n";

fn with_figure(test: &str) -> UserFolder {
    let folder = with_finished_task(test);
    let append = |file: &str, before: &str, after: &str| {
        let path = format!("{TASK}/{file}");
        folder.write(&path, format!("{before}{}{after}", folder.read(&path)));
    };
    folder.write(MODULE, FUNCTION);
    append("task.toml", "picture = \"mine.asked\"\n", "\n[figures.first]\nshows = [\"double\"]\n");
    folder.expect("verify --pictures", 1, "the lesson shows the figures [], but task.toml has [\"first\"]");
    append("lesson.md", "", "\n![The first request.](figure:first)\n");
    folder
}

#[test]
fn a_figure_must_be_what_the_run_gives() {
    let folder = with_figure("figure");
    folder.expect("verify", 1, "The figure first differs from figures.json");
    folder.expect("verify --pictures --bless", 0, "1 passed");
    assert!(folder.read(&format!("{TASK}/figures.json")).contains("<Asked>"));
    folder.write(MODULE, FUNCTION.replace("<Asked>", "Requests"));
    folder.expect("verify", 1, "The figure first differs from figures.json");
    folder.write(MODULE, FUNCTION.replace("'type'", "'kind'"));
    folder.expect("verify --pictures", 1, "KeyError");
    folder.write(MODULE, FUNCTION.replace("asked", "other"));
    folder.expect("verify --pictures", 1, "\"mine.asked\" is no `module.function`");
}

#[test]
fn a_starter_that_cannot_be_drawn_is_named() {
    let folder = with_figure("broken-starter");
    let path = format!("{TASK}/starter.py");
    folder.write(&path, folder.read(&path) + "\nif\n");
    folder.expect("verify --pictures", 1, "can't be loaded");
}

#[test]
fn draw_prints_text_and_writes_svg() {
    let folder = with_figure("draw");
    folder.expect("draw double --out out", 0, "<Asked>");
    for name in ["double", "double-figure-first"] {
        assert!(folder.read(&format!("out/{name}.svg")).contains("&lt;Asked&gt;"));
    }
    folder.expect("draw double --picture drawing.messages", 0, "double_ok");
    folder.expect("draw double --scenario missing", 1, "There is no such scenario");
    UserFolder::empty("draw-demo").expect("draw demos/b-tree", 0, "demos/b-tree, after step 4:");
}

#[test]
fn a_right_gateway_has_no_status_that_is_marked_as_wrong() {
    let draw = "draw 11-proxies/service-discovery --scenario wrong_order --frames";
    let text = UserFolder::empty("draw-right-status").run(draw, 0);
    assert!(text.contains("(503") && !text.contains(", bad"), "{text}");
}

#[test]
fn draw_says_why_a_demo_stops_before_its_picture() {
    let folder = UserFolder::empty("draw-stops");
    let step = "{ text = 'A', result = 'B', within_ms = 1, until = [{ responses = 'type = never' }] }";
    folder.write("mine.toml", format!("title = 'A'\nnodes = 1\nmodule = 'echo'\nsteps = [{step}]"));
    folder.expect("draw mine.toml", 2, "stops in step 1:\n  step 1 hasn't reached its goal");
}
