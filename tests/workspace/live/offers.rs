//! Plays everything that the sandbox offers. Without a fault, each offer must pass all its checks.

use super::verdicts::{objections, objections_to};
use super::viewer::TestViewer;
use std::path::Path;
use std::rc::Rc;
use trace::{EventKind, OpOutcome, Time};
use tracks::demo::{Demo, DemoButton, Guide};
use tracks::sandbox::{
    MODULE_GROUPS, ModuleGroup, READY_CLUSTERS, ReadyCluster, fitting_loads, rate_min, with_fitting_load,
    with_load,
};
use worker_api::live::{
    LiveAction, LiveSetup, LoadSetup, Place, PlacedAction, ProcessSetup, RATE_MAX, SessionRecord,
};

/// Raft has elected its leader by then, which some buttons need.
const PRESS_MS: u64 = 1_000;

fn ready_demos() -> Vec<Rc<Demo>> {
    let demos = tracks::scan_demos(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../tracks")).demos;
    let build = |ready: &ReadyCluster| {
        let demo = demos.iter().find(|demo| demo.card.slug == ready.demo).expect(ready.demo);
        let built = ready.build(demo).unwrap();
        assert_eq!(built.buttons.len() + ready.omitted_buttons.len(), demo.buttons.len(), "{}", ready.demo);
        Rc::new(built)
    };
    READY_CLUSTERS.iter().map(build).collect()
}

/// Ends the load where the page assumes its end, and returns a line if any check objects.
fn problem(name: &str, mut record: SessionRecord) -> Option<String> {
    let at = record.actions.last().map_or(Time::ZERO, |last| last.place.at + Time::from_ms(1_000));
    record.actions.push(PlacedAction { place: Place { at, offset: 0 }, action: LiveAction::EndLoad });
    let found = objections_to(&record);
    (!found.is_empty()).then(|| format!("{name}: {found}"))
}

fn assert_none(problems: &[String]) {
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_ready_cluster_has_a_picture_and_passes_on_every_seed() {
    let mut problems = Vec::new();
    for demo in ready_demos() {
        assert!(demo.thumbnail_step.is_some(), "{} has no picture", demo.card.slug);
        for seed in 1..=testing::cases(100_u64) {
            let setup = LiveSetup { seed, ..demo.cluster().unwrap().clone() };
            problems.extend(problem(&format!("{}, seed {seed}", demo.card.slug), SessionRecord::new(setup)));
        }
    }
    assert_none(&problems);
}

#[test]
fn every_ready_cluster_serves_a_request_within_its_first_second() {
    for demo in ready_demos() {
        let mut viewer = TestViewer::new(demo.cluster().unwrap().clone());
        viewer.watch(1_000);
        let mut events = viewer.run.trace.events.iter().filter(|event| event.at <= Time::from_ms(1_000));
        let is_served =
            events.any(|event| matches!(event.kind, EventKind::Return { outcome: OpOutcome::Ok(_), .. }));
        assert!(is_served, "{}", demo.card.slug);
    }
}

fn after_press(demo: &Rc<Demo>, button: &DemoButton) -> SessionRecord {
    let mut viewer = TestViewer::new(demo.cluster().unwrap().clone());
    let place = viewer.watch(PRESS_MS);
    Guide::new(Rc::clone(demo)).press(&mut viewer.run, place, button).unwrap();
    viewer.run.record().clone()
}

#[test]
fn every_ready_cluster_passes_after_each_of_its_buttons() {
    let mut problems = Vec::new();
    for demo in ready_demos() {
        assert!(!demo.buttons.is_empty(), "{} has no buttons", demo.card.slug);
        for button in &demo.buttons {
            let name = format!("{}, {}", demo.card.slug, button.label);
            problems.extend(problem(&name, after_press(&demo, button)));
        }
    }
    assert_none(&problems);
}

/// Returns a module's cluster with each choice of the form, one at a time, and the name of that choice.
fn form_choices(group: &ModuleGroup, module: &str) -> Vec<(String, LiveSetup)> {
    let catalog = live::catalog();
    let usual = LiveSetup::new(module, 5);
    let sizes =
        [1, 2, 3, 5, 9, group.nodes_max].map(|size| (format!("{size} nodes"), LiveSetup::new(module, size)));
    let seeds = (2..=4).map(|seed| (format!("seed {seed}"), LiveSetup { seed, ..usual.clone() }));
    let topologies = catalog
        .topologies
        .into_iter()
        .map(|name| (name.clone(), LiveSetup { topology: Some(name), ..usual.clone() }));
    let services = catalog.services.into_iter().map(|service| {
        let services = vec![ProcessSetup::new(&service.name, &service.name)];
        (service.name, LiveSetup { services, ..usual.clone() })
    });
    let mixes = group.modules.iter().filter(|second| **second != module).map(|second| {
        let mut setup = usual.clone();
        setup.nodes[3..].iter_mut().for_each(|node| (*second).clone_into(&mut node.module));
        (format!("beside {second}"), setup)
    });
    sizes.into_iter().chain(seeds).chain(topologies).chain(services).chain(mixes).collect()
}

#[test]
fn every_module_of_the_form_passes_each_of_its_workloads() {
    let mut problems = Vec::new();
    for group in MODULE_GROUPS {
        for module in group.modules {
            for (choice, setup) in form_choices(group, module) {
                assert_eq!(fitting_loads(&setup).unwrap(), group.loads);
                for load in group.loads {
                    let record = SessionRecord::new(with_load(&setup, load.workload, load.options));
                    problems.extend(problem(&format!("{module}, {}, {choice}", load.workload), record));
                }
            }
        }
    }
    assert_none(&problems);
}

#[test]
fn every_offer_passes_at_its_lowest_and_highest_rate() {
    let mut setups = Vec::from_iter(ready_demos().iter().map(|demo| demo.cluster().unwrap().clone()));
    for group in MODULE_GROUPS {
        let cluster = LiveSetup::new(group.modules[0], 5);
        setups.extend(group.loads.iter().map(|load| with_load(&cluster, load.workload, load.options)));
    }
    let mut problems = Vec::new();
    for setup in setups {
        let usual = setup.load.clone().unwrap();
        for rate in [rate_min(&usual.workload), RATE_MAX as u16] {
            let name = format!("{}, {} at {rate} per second", setup.nodes[0].module, usual.workload);
            let load = Some(LoadSetup { rate, ..usual.clone() });
            problems.extend(problem(&name, SessionRecord::new(LiveSetup { load, ..setup.clone() })));
        }
    }
    assert_none(&problems);
}

#[test]
fn another_module_gets_a_load_that_fits_it() {
    let workload_after = |module, workload| {
        let setup = with_fitting_load(with_load(&LiveSetup::new(module, 3), workload, ""));
        setup.load.map(|load| load.workload)
    };
    assert_eq!(workload_after("raft-kv", "election").as_deref(), Some("election"));
    assert_eq!(workload_after("flood", "election").as_deref(), Some("broadcast"));
    assert_eq!(workload_after("load-balancer", "proxy"), None);
}

#[test]
fn only_the_viewers_program_gets_every_workload() {
    let setup = LiveSetup::new("flood", 3);
    assert_eq!(fitting_loads(&setup.with_program("", |_| true)), None);
    assert_eq!(fitting_loads(&setup.with_program("", |name| name == "n1")), fitting_loads(&setup));
}

#[test]
fn a_link_can_still_name_a_module_that_the_form_does_not_offer() {
    assert_eq!(ModuleGroup::of("lsm-store"), None);
    let setup = with_load(&LiveSetup::new("lsm-store", 1), "cache", "");
    assert_eq!(objections(setup, &[(0, LiveAction::EndLoad)]), "");
}
