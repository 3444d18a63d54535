//! Tests that `verify` rejects broken demos, that demos survive packing, and that starters look like their modules.

use crate::live::viewer::{STARTER, TestViewer};
use links::SessionLink;
use netsplit::verify::{VerifyOptions, verify};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use trace::{Digest, Time};
use tracks::demo::{DEMO_INDEX_NAME, Demo, DemoCard, Guide, StepOutcome, demo_pack_name};
use worker_api::live::{LiveSetup, Place};

const HEADER: &str = "title = 'T'\nsummary = 'S'\nmodule = 'push-gossip'\nnodes = 3\nlatency_ms = [10, 10]\ntimeout_ms = 100\n";
pub const SPREAD: &str = "{ request = { to = 'n1', body = { type = 'spread', rumor = '{n}' } } }";

pub fn step(fields: &str) -> String {
    format!(
        "[[steps]]\ntext = 'T'\n{}{fields}\n",
        if fields.contains("result =") { "" } else { "result = 'R'\n" }
    )
}

/// Calls `test` with a temporary course whose only content is one demo.
pub fn with_course<T>(body: &str, starter: &str, test: impl FnOnce(&Path) -> T) -> T {
    let name = Digest::of_text(&format!("{:?}", (std::process::id(), std::thread::current().id())));
    let root = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name.to_string());
    std::fs::create_dir_all(root.join("demos")).unwrap();
    std::fs::write(root.join("demos/test.toml"), format!("{HEADER}{body}")).unwrap();
    std::fs::write(root.join("demos/test.py"), starter).unwrap();
    let result = test(&root);
    std::fs::remove_dir_all(root).unwrap();
    result
}

pub fn problems(body: &str, starter: &str) -> String {
    with_course(body, starter, |root| {
        let report =
            verify(&VerifyOptions { course: root.to_owned().into(), ..VerifyOptions::default() }).unwrap();
        assert_eq!(report.failed(), usize::from(!report.demos[0].problems.is_empty()));
        report.demos[0].problems.join("\n")
    })
}

#[test]
fn the_starter_must_reach_the_goals_too() {
    let body = step(&format!("do = [{SPREAD}]\nuntil = [{{ nodes = 'rumor = 1', count = 3 }}]"));
    assert_eq!(problems(&body, STARTER), "");
    let problems = problems(&body, &STARTER.replace("min(fanout,", "min(1 // 0,"));
    assert!(problems.starts_with("With the starter on all nodes: step 1 hasn't reached"), "{problems}");
    assert!(problems.contains("ZeroDivisionError"), "{problems}");
}

#[test]
fn a_reset_starts_a_fresh_cluster() {
    let spread = step(&format!("do = [{SPREAD}]\nuntil = [{{ nodes = 'rumor = 1', at_least = 2 }}]"));
    let reset = "do = [{ crash = 'n3' }, 'reset']\nuntil = [{ nodes = 'rumor = 1', count = 0 }, { nodes = 'running', count = 3 }]";
    assert_eq!(problems(&(spread + &step(&format!("{reset}\nfor_ms = 500"))), STARTER), "");
}

#[test]
fn mistakes_in_a_demo_are_reported() {
    for (fields, expected) in [
        ("", "a step needs"),
        ("until = [{ nodes = 'rumor == 1' }]", "test.toml:10: \"rumor == 1\" is not a filter"),
        ("until = [{ nodes = 'leeder', count = 0 }]", "step 1: the name leeder is not defined"),
        ("until = [{ nodes = 'rumor > {old.rumor}', count = 0 }]", "the name old is not defined"),
        ("until = [{ count = 0 }]", "a condition has either"),
        ("until = [{ nodes = 'crashed' }]", "step 1 hasn't reached its goal by 5000 ms"),
        ("for_ms = 1\nquestion = 'Q'\nchoices = ['a', 'b']\nanswer = 'c'", "one of them as `answer`"),
        ("for_ms = 1\nresult = '{n1.term}'", "a placeholder names nothing: {n1.term} in"),
        ("for_ms = 1\nresult = 'POST /{id}'", r#"{id} in "POST /{id}". To show it as text, write \{id}"#),
        ("for_ms = 1\nresult = 'Say what has happened.'", "step 1 still says \"Say what has happened.\""),
        ("for_ms = 1\ndo = [{ restart = 'n1' }]", "the actions of step 1 do nothing"),
        ("for_ms = 1\nscene = [{ restart = 'n1' }]", "the actions of step 1 do nothing"),
        ("for_ms = 1\nscene = [{ crash = 'n9' }]", "the name n9 is not defined"),
        ("for_ms = 1\nscene = [{ wait_ms = 2 }]", "the scene of step 1 doesn't end before"),
        ("for_ms = 1\nscene_until = [{ nodes = 'crashed' }]", "the scene of step 1 doesn't end before"),
        ("for_ms = 1\nscene_until = [{ nodes = 'all' }]\ndo = ['heal']", "can't have `do`"),
        ("for_ms = 1\n[roles]\nn9 = 'bank'", "the name n9 is not defined"),
        ("for_ms = 1\ndo = [{ crash = 'c1' }]", "is impossible"),
        ("for_ms = 1\n[[buttons]]\nlabel = 'B'\ndo = ['heal']", "the button \"B\" is never enabled"),
        ("for_ms = 1\n[[captions]]\ntitle = 'C'\nwhen = 'rumor = 7'", "the caption \"C\" never appears"),
        (
            "for_ms = 1\nresult = 'R'\n[[pictures]]\ntitle = 'P'\nframes = [{ text = 'T', result = 'R', until = [{ nodes = 'crashed' }] }]",
            "the picture \"P\": step 1 hasn't reached its goal",
        ),
    ] {
        let problems = problems(&step(fields), STARTER);
        assert!(problems.contains(expected), "{fields}: {problems}");
    }
}

#[test]
fn a_sliders_value_can_be_a_whole_text_and_a_wrong_one_is_told_its_range() {
    let problems = |action: &str, value: i32| {
        let slider = format!(
            "[slider]\nlabel = '{{value}}'\nshows = '{{value}}'\nvalues = [5, {value}]\n[slider.step]\n\
             text = '{{value}}'\nresult = '{{value}}'\nfor_ms = 1\ndo = [{{ {action} }}]"
        );
        problems(&(step("for_ms = 1") + &slider), STARTER)
    };
    assert_eq!(problems("loss_percent = '{value}'", 100), "");
    for (action, value, range) in [
        ("loss_percent = '{value}'", 101, "0 to 100"),
        ("loss_percent = '{value}'", 500, "0 to 100"),
        ("latency_ms = ['{value}', 9]", -5, "0 to 4294967295"),
        ("wait_ms = '{value}'", 0, "1 to 4294967295"),
    ] {
        let problems = problems(action, value);
        assert!(problems.contains(&format!("`{value}`, expected a whole number from {range}")), "{problems}");
    }
}

#[test]
fn verify_plays_every_value_of_a_slider() {
    let problems = |values: &str| {
        let slider = format!(
            "[slider]\nlabel = 'L'\nshows = '{{value}} ms'\nvalues = {values}\n[slider.step]\ntext = 'T'\nresult = 'R'\n\
             do = [{{ latency_ms = ['{{value}}', '{{value}}'] }}, {SPREAD}]\nuntil = [{{ responses = 'type = spread_ok' }}]"
        );
        problems(&(step("for_ms = 1") + &slider), STARTER)
    };
    // The client gives up after 100 ms, which is a round trip with a latency of 50 ms.
    assert_eq!(problems("[1, 49]"), "");
    assert!(problems("[1, 51, 49]").starts_with("With the module and the slider at 51 ms: step 1 hasn't"));
    assert!(problems("[1, 51]").contains("With the starter on all nodes and the slider at 51 ms"));
    for values in ["[1]", "[1, 'a']", "3"] {
        assert!(problems(values).contains("test.toml:11: the table [slider] needs `values`"), "{values}");
    }
}

#[test]
fn a_packed_demo_equals_its_files() {
    with_course(
        &step(&format!("remember = {{ b = 'n1', a = 'b' }}\ndo = [{SPREAD}]\nfor_ms = 1")),
        STARTER,
        |root| {
            let demo = tracks::scan_demos(root).demos.remove(0);
            tracks::write_packs(root, root).unwrap();
            let read = |name: &str| std::fs::read(root.join(name)).unwrap();
            assert_eq!(tracks::decode::<Vec<DemoCard>>(&read(DEMO_INDEX_NAME)), Ok(vec![demo.card.clone()]));
            assert_eq!(tracks::decode(&read(&demo_pack_name("test"))), Ok(vec![demo]));
        },
    );
}

/// Follows all steps. Returns the viewer, the last place, and the titles of the captions that appeared.
pub fn follow_steps(demo: &Rc<Demo>, setup: LiveSetup) -> (TestViewer, Place, BTreeSet<String>) {
    let mut viewer = TestViewer::new(setup);
    let mut guide = Guide::new(Rc::clone(demo));
    let mut place = viewer.watch(0);
    let mut titles = BTreeSet::new();
    for index in 0..demo.steps.len() {
        guide.start_step(&mut viewer.run, place).unwrap();
        place = loop {
            let until = viewer.run.known_until() + Time::from_ms(100);
            while let Some(request) = viewer.run.request(until) {
                for change in viewer.run.apply(viewer.simulator.slice(request)).views {
                    let shown =
                        demo.captions.iter().find(|it| it.describe(&viewer.run.trace, &change).is_some());
                    titles.extend(shown.map(|caption| caption.title.clone()));
                }
            }
            match guide.outcome(&viewer.run, index) {
                StepOutcome::Pending => assert_eq!(viewer.run.end, None),
                StepOutcome::Reached { place, .. } => break place,
                StepOutcome::Missed { .. } => panic!("{} misses step {}", demo.card.slug, index + 1),
            }
        };
    }
    (viewer, place, titles)
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_starter_shows_the_captions_of_its_module_and_fits_into_a_link() {
    let tracks::DemoScan { demos, errors } =
        tracks::scan_demos(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../tracks"));
    assert_eq!(errors, []);
    let mut missing = Vec::new();
    let mut too_long = Vec::new();
    for demo in demos.into_iter().filter(|demo| demo.card.has_code()).map(Rc::new) {
        let edited = demo
            .cluster()
            .unwrap()
            .with_program(&demo.starter, |name| demo.editable.iter().any(|node| node == name));
        let (viewer, place, shown) = follow_steps(&demo, edited);
        let (_, _, expected) = follow_steps(&demo, demo.cluster().unwrap().clone());
        missing.extend(expected.difference(&shown).map(|title| format!("{}: {title}", demo.card.slug)));
        let omits_program = SessionLink::new(&viewer.run, place).encode().unwrap().omits_program;
        too_long.extend(omits_program.then(|| demo.card.slug.clone()));
    }
    assert!(missing.is_empty(), "these captions don't appear: {missing:#?}");
    assert!(too_long.is_empty(), "these starters don't fit into a link: {too_long:?}");
}

#[test]
fn a_copy_of_each_demo_stands_alone_and_fits_into_a_link() {
    for demo in tracks::scan_demos(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../tracks")).demos {
        let copy = Demo::from_text(&demo.to_text()).unwrap();
        let slug = &demo.card.slug;
        if !demo.card.has_code() {
            assert_eq!((copy.start, copy.steps), (demo.start, demo.steps), "{slug}");
            continue;
        }
        let mut expected = demo
            .cluster()
            .unwrap()
            .with_program(&demo.starter, |name| demo.editable.iter().any(|node| node == name));
        for node in expected.nodes.iter_mut().filter(|node| node.is_edited) {
            (node.module, node.options) = Default::default();
        }
        assert!(links::encode_bytes(demo.to_text().as_bytes()).len() <= links::LINK_BYTES_MAX, "{slug}");
        assert_eq!((copy.cluster(), &copy.card.kind), (Some(&expected), &demo.card.kind), "{slug}");
        assert_eq!((copy.steps, copy.buttons), (demo.steps, demo.buttons), "{slug}");
    }
}

#[test]
fn recorded_steps_repeat_every_kind_of_action() {
    let play = |steps: &str| {
        let demo = Rc::new(Demo::from_text(&format!("{HEADER}{steps}")).unwrap());
        let (viewer, end, _) = follow_steps(&demo, demo.cluster().unwrap().clone());
        (viewer.run, end.at)
    };
    let requests = "do = [{ request = { to = 'all', body = { type = 'x', 'a b' = [1.5, true, { c = 'é\"' }] } } }]\nfor_ms = 5";
    let faults = "do = [{ drop = { messages = 'all', to = 'n2' } }, { delay = [{ messages = 'all', to = 'n3' }, 9] }, \
        { crash = 'n1' }, { pause = 'n2' }, { wait_ms = 7 }, { restart = 'n1' }, { resume = 'n2' }, { split = 'n1' }, \
        { heal_link = ['n1', 'n2'] }, 'heal', { loss_percent = 9 }, { latency_ms = [1, 2] }, { clock_skew_ms = ['n3', -4] }]\nfor_ms = 30";
    let (original, end) = play(&(step(requests) + &step(faults)));
    let actions = &original.record().actions;
    let (repeated, repeated_end) =
        play(&tracks::demo::record_steps(&original.trace, actions, Time::ZERO, end).unwrap());
    assert_eq!((actions.len(), &repeated.record().actions, repeated_end), (15, actions, end));
}
