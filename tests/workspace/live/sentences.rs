//! Tests the steps that an author adds by typing a sentence, and the problems that Publish then reports.

use super::demos::follow_steps;
use super::viewer::TestViewer;
use netsplit::playthrough::{at_once, simulator};
use std::rc::Rc;
use trace::{EventKind, MessageRef, ProcessId, Time};
use tracks::demo::{Demo, DemoText, Guide, NewStep, SettingsEditor, record_steps};
use worker_api::live::{LiveAction, Place};

const SHOP: ProcessId = ProcessId(1);
/// The request arrives at 20 ms, the webhook at 40 ms, and its response at 60 ms.
const SETTINGS: &str = "title = 'T'\nnodes = ['bank', 'shop']\nlatency_ms = [20, 20]\n\n[[steps]]\n\
    do = [{ request = { to = 'bank', body = { type = 'pay' } } }]\nstop_at = '40 ms'\nresult = 'It ships.'\n";
const PROGRAM: &str = "from sim import node, reply, rpc

@node.on('pay')
async def pay(msg):
    while True:
        try:
            return await rpc('shop', {'type': 'webhook'}, 100)
        except TimeoutError:
            pass

@node.on('webhook')
def webhook(msg):
    reply(msg, {'type': 'webhook_ok'})
";

fn file(settings: &str) -> String {
    DemoText { settings: settings.to_owned(), program: PROGRAM.to_owned() }.join()
}

fn play(settings: &str) -> (Rc<Demo>, TestViewer) {
    let demo = Rc::new(Demo::from_text(&file(settings)).unwrap());
    let (viewer, ..) = follow_steps(&demo, demo.cluster().unwrap().clone());
    (demo, viewer)
}

fn problems(demo: Demo) -> String {
    at_once(proof::problems(&simulator(), &Rc::new(demo), &[])).join("\n")
}

fn new_step(demo: &Rc<Demo>, viewer: &mut TestViewer, ms: u64) -> Result<NewStep, &'static str> {
    let cursor = viewer.watch(ms);
    let opening = viewer.run.record().steps[0].place;
    Guide::new(Rc::clone(demo)).new_step(&viewer.run, opening, cursor, "It goes on.")
}

fn last_message(viewer: &TestViewer, place: Place) -> MessageRef {
    let events = &viewer.run.trace.events[..place.event_count(&viewer.run.trace)];
    let sent = events.iter().rev().find_map(|event| match event.kind {
        EventKind::Send { message, from, to, .. } => Some(MessageRef { message, from, to }),
        _ => None,
    });
    sent.unwrap()
}

#[test]
fn a_sentence_after_any_faults_is_one_step_that_repeats_the_run() {
    let faults: [fn(MessageRef) -> LiveAction; 5] = [
        LiveAction::Drop,
        |message| LiveAction::Delay { message, ms: 200 },
        |_| LiveAction::Crash(SHOP),
        |_| LiveAction::Pause(SHOP),
        |_| LiveAction::Request {
            client: ProcessId(2),
            node: SHOP,
            body: r#"{"type":"webhook","to":"/{id}/{n}"}"#.to_owned(),
        },
    ];
    let with_plain_stop = format!("{SETTINGS}\n[[steps]]\nstop_at = '40 ms'\nresult = 'Look.'\n");
    for settings in [SETTINGS, &with_plain_stop] {
        // The first drop leads to a retry at 120 ms, which doesn't exist yet when the step starts.
        for times_us in [&[40_000][..], &[42_000], &[59_500], &[40_000, 120_000], &[41_250, 145_300]] {
            for fault in faults {
                let (demo, mut author) = play(settings);
                for (index, &us) in times_us.iter().enumerate() {
                    author.watch(us / 1_000 + 1);
                    let place = Place::after(&author.run.trace, Time(us));
                    let message = last_message(&author, place);
                    let action =
                        if index + 1 == times_us.len() { fault(message) } else { LiveAction::Drop(message) };
                    author.run.act(place, action).unwrap();
                }
                let NewStep { index, text } = new_step(&demo, &mut author, 173).unwrap();
                let (longer, mut reader) =
                    play(&SettingsEditor::new(settings).unwrap().with_steps(index, &text).unwrap());
                assert_eq!((index, longer.steps.len()), (demo.steps.len(), demo.steps.len() + 1), "{text}");
                assert_eq!(reader.run.record().actions.len(), 1 + times_us.len(), "{text}");
                let [seen, shown] = [&mut author, &mut reader].map(|viewer| {
                    let end = viewer.watch(400);
                    viewer.run.digest(end)
                });
                assert_eq!(seen, shown, "{text}");
                assert_eq!(longer.unwritten_texts(), [""; 0]);
            }
        }
    }
}

#[test]
fn a_sentence_is_refused_if_its_action_would_change_a_step() {
    let (demo, mut author) = play(&format!("{SETTINGS}\n[[steps]]\nstop_at = '90 ms'\nresult = 'Look.'\n"));
    assert_eq!(new_step(&demo, &mut author, 50).unwrap().index, 1);
    assert!(new_step(&demo, &mut author, 30).unwrap_err().starts_with("This moment lies within"));
    author.act(50, LiveAction::Crash(SHOP));
    assert!(new_step(&demo, &mut author, 173).unwrap_err().starts_with("Your action would change"));
}

#[test]
fn a_recorded_step_is_a_problem_until_its_author_has_written_every_text() {
    let (_, mut author) = play(SETTINGS);
    author.act(42, LiveAction::Crash(SHOP));
    let actions = &author.run.record().actions[1..];
    let recorded = record_steps(&author.run.trace, actions, Time::from_ms(40), Time::from_ms(50)).unwrap();
    let half_written =
        format!("{SETTINGS}{recorded}").replace("Say what has happened.", "It is down (unknown).");
    let found = |settings: &str| problems(Demo::from_text(&file(settings)).unwrap());
    assert_eq!(
        found(&half_written),
        "step 2 still says \"Say what to look for.\" in place of your own words"
    );
    let written = SettingsEditor::new(&half_written).unwrap().with_text(1, r"POST /\{id}").unwrap();
    assert_eq!(found(&written), "");
}

#[test]
fn a_problem_has_the_line_that_its_author_sees() {
    for (old, new, line) in [("def webhook(msg):", "def webhook(msg)", 12), ("'webhook_ok'", "msg['x']", 13)]
    {
        let text = file(SETTINGS).replace(old, new);
        let in_file = text.lines().position(|written| written.contains(new)).unwrap() + 1;
        let found = problems(Demo::from_text(&text).unwrap());
        assert!(found.contains(&format!("line {in_file}: ")), "{found}");
        let found = problems(Demo::from_split_text(&text).unwrap());
        assert!(found.contains(&format!("line {line}: ")), "{found}");
    }
    let program_first = "title = 'T'\nnodes = 1\n[program]\ncode = '''\npass\n'''\n[[steps]]\nrezult = 'R'\n";
    let line = Demo::from_split_text(program_first).unwrap_err().line.unwrap();
    assert_eq!(DemoText::split(program_first).settings.lines().nth(line as usize - 1), Some("rezult = 'R'"));
    let demo = Demo::from_split_text(&file(SETTINGS)).unwrap();
    assert_eq!(demo.line_name(5), "line 5 of the settings");
}
