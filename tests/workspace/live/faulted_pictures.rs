//! Pauses, crashes, restarts and cuts off each process of each demo and ready cluster, and compares the picture with the cluster.

use netsplit::playthrough::{at_once, play_sides};
use netsplit::{course, judging};
use picture::{ClusterState, DowntimeReason, ProcessPicture, RunCursor, row_roles};
use proof::{DrawableRun, Playthrough};
use std::collections::BTreeSet;
use std::rc::Rc;
use trace::{CurrentViews, ProcessId, ProcessKind, Time, Value};
use tracks::CourseSource;
use tracks::demo::Demo;
use tracks::sandbox::ReadyCluster;
use worker_api::live::{LiveAction, Place, PlacedAction};

/// In these demos, one process draws the rows of others, or a role moves to another process.
const QUICK_DEMOS: [&str; 5] =
    ["load-balancer", "job-leases", "message-queue", "chunk-repair", "chain-replication"];
/// Each fault lasts this long, which is enough for three failed probes or a new election.
const FAULT: Time = Time::from_ms(700);
const DOWN_WORDS: [&str; 2] = ["down", "crashed"];

struct FaultedDemo {
    demo: Demo,
    runs_starter: bool,
}

/// The picture and the cluster at one moment.
struct ComparedMoment<'a> {
    data: Value,
    cluster: ClusterState,
    /// The pictures in the views of the processes that are up. A task's function has none.
    given: Option<Vec<&'a Value>>,
}

fn pictures_in(data: &Value) -> &[Value] {
    if let Value::List(pictures) = data { pictures } else { std::slice::from_ref(data) }
}

fn is_down(process: &ProcessPicture) -> bool {
    process.status.is_some_and(|reason| reason != DowntimeReason::Paused)
}

impl ComparedMoment<'_> {
    fn false_row(&self, picture: &Value, process: &ProcessPicture) -> Option<String> {
        picture.get("rows")?.get(&process.name)?;
        let note = picture.get("notes").and_then(|notes| notes.get(&process.name)?.as_text()).unwrap_or("");
        let is_true = match process.status {
            None => !DOWN_WORDS.contains(&note) && note != "paused" && (note != "cut off" || self.has_cut()),
            Some(DowntimeReason::Paused) => !DOWN_WORDS.contains(&note) && !note.is_empty(),
            Some(reason) => DOWN_WORDS.contains(&note) || note == reason.word(),
        };
        (!is_true).then(|| format!("{} is {:?}, but its row says {note:?}", process.name, process.status))
    }

    fn has_cut(&self) -> bool {
        !self.cluster.cuts.is_empty()
    }

    /// A note must come from a process that is up, or say who is down.
    fn outdated_note(&self, picture: &Value) -> Option<String> {
        let note = picture.get("note").filter(|note| **note != Value::Null)?;
        let is_given = self.given.as_ref()?.iter().any(|given| given.get("note") == Some(note));
        let text = note.as_text().unwrap_or("");
        let mut down = self.cluster.processes.iter().filter(|process| is_down(process));
        let explains = text.ends_with("last knew.")
            && (down.any(|process| text.contains(&process.name)) || text.contains("processes"));
        (!is_given && !explains).then(|| format!("no running process says {note}"))
    }

    fn grey_without_crash(&self) -> Option<String> {
        let is_grey = self.data.to_json().contains(r#""down": true"#);
        (is_grey && !self.cluster.processes.iter().any(is_down))
            .then(|| "items are grey, but no process is down".to_owned())
    }

    fn contested_role(&self, name: &str, role: &str) -> Option<String> {
        self.cluster.processes.iter().find(|process| process.name == name)?;
        let has_role = |process: &&ProcessPicture| {
            [&process.role, &process.look.role].iter().any(|own| own.as_deref() == Some(role))
        };
        let holders = Vec::from_iter(self.cluster.shown().filter(has_role).map(|process| &process.name));
        (!holders.is_empty() && holders.iter().all(|holder| *holder != name))
            .then(|| format!("the {role} is {name} in the picture, and {holders:?} in the cluster"))
    }

    fn untruths(&self) -> Vec<String> {
        let mut found = Vec::from_iter(self.grey_without_crash());
        for picture in pictures_in(&self.data) {
            found
                .extend(self.cluster.processes.iter().filter_map(|process| self.false_row(picture, process)));
            found.extend(self.outdated_note(picture));
        }
        found.extend(row_roles(&self.data).iter().filter_map(|(name, role)| self.contested_role(name, role)));
        found
    }
}

fn untruths_at(played: &Playthrough, run: &DrawableRun, at: Time) -> Vec<String> {
    let events = RunCursor::at_time(&run.trace, at).events;
    let Some(data) = run.index.picture(&run.trace, events) else { return Vec::new() };
    let cluster = run.index.state(&run.trace, events);
    let mut views = CurrentViews::default();
    played.run().views.iter().filter(|view| view.event.index() < events).for_each(|view| views.apply(view));
    let up = cluster.processes.iter().filter(|process| !is_down(process));
    let parts = up.filter_map(|process| views.get(process.id)?.get("picture"));
    let given = run.index.is_live.then(|| parts.flat_map(pictures_in).collect());
    ComparedMoment { data, cluster, given }.untruths()
}

/// Returns one fault after the other. The crash comes first, so that it hits the state that the step is about.
fn faults(victim: ProcessId, servers: &[ProcessId], start: Place) -> Vec<PlacedAction> {
    let others = servers.iter().copied().filter(|server| *server != victim).collect();
    let actions = [
        LiveAction::Crash(victim),
        LiveAction::Restart(victim),
        LiveAction::Pause(victim),
        LiveAction::Resume(victim),
        LiveAction::Split(vec![vec![victim], others]),
    ];
    let next = |place: &Place| Some(Place { at: place.at + FAULT, offset: 0 });
    let places = std::iter::successors(Some(start), next);
    places.zip(actions).map(|(place, action)| PlacedAction { place, action }).collect()
}

fn untruths_of_detours(played: &mut Playthrough, start: Place) -> Vec<String> {
    let processes = (0..).map(ProcessId).zip(&played.run().trace.processes);
    let servers =
        Vec::from_iter(processes.filter(|(_, info)| info.kind != ProcessKind::Client).map(|(id, _)| id));
    let mut found = Vec::new();
    for &victim in &servers {
        let actions = faults(victim, &servers, start);
        let until = actions.last().unwrap().place.at + FAULT;
        let run = at_once(played.detour(start, &actions, until)).unwrap();
        let mut seen = BTreeSet::new();
        for PlacedAction { place, action } in &actions {
            for at in [place.at, Time(place.at.0 + FAULT.0 - 1)] {
                let new = untruths_at(played, &run, at).into_iter().filter(|line| seen.insert(line.clone()));
                found.extend(new.map(|line| format!("at {at}, after {action:?}: {line}")));
            }
        }
    }
    found
}

/// This must run on a judge's thread.
fn untruths(source: &CourseSource, FaultedDemo { demo, runs_starter }: &FaultedDemo) -> Vec<String> {
    let mut found = Vec::new();
    for mut side in play_sides(source, &Rc::new(demo.clone()), *runs_starter).unwrap() {
        let ends = side.played.step_ends();
        let telling = demo.thumbnail_step.and_then(|number| ends.get(number - 1));
        // A ready cluster has no steps, and its load has filled the picture after a second.
        let last = ends.last().copied().unwrap_or(Place { at: Time::from_ms(1_000), offset: 0 });
        for start in BTreeSet::from_iter(telling.copied().into_iter().chain([last])).into_iter().rev() {
            found.extend(untruths_of_detours(&mut side.played, start));
        }
    }
    let program = if *runs_starter { " with its starter" } else { "" };
    found.iter().map(|line| format!("{} ({}){program}, {line}", demo.card.slug, demo.card.title)).collect()
}

#[test]
fn the_picture_of_a_demo_agrees_with_its_cluster_after_each_fault() {
    let source = course::built_in_course();
    let mut cases = Vec::new();
    for demo in source.scan_demos().demos.into_iter().filter(|demo| !demo.card.is_game()) {
        let ready = ReadyCluster::of(&demo.card.slug).and_then(|ready| ready.build(&demo));
        cases.extend(ready.map(|demo| FaultedDemo { demo, runs_starter: false }));
        if demo.card.has_code() && demo.cluster().is_some_and(|setup| setup.nodes_with_module().count() > 0) {
            cases.push(FaultedDemo { demo: demo.clone(), runs_starter: true });
        }
        cases.push(FaultedDemo { demo, runs_starter: false });
    }
    let (mut chosen, others): (Vec<_>, Vec<_>) =
        cases.into_iter().partition(|case| QUICK_DEMOS.contains(&case.demo.card.slug.as_str()));
    assert!(QUICK_DEMOS.iter().all(|slug| chosen.iter().any(|case| case.demo.card.slug == *slug)));
    chosen.extend(testing::share_of(others));
    let found = judging::in_parallel(&chosen, |case| untruths(&source, case)).concat();
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}
