//! Tests the reference solution in the learner's place, on all nodes and on every second one.

use crate::built_in_task;
use trace::{ScenarioReport, Severity};
use tracks::Task;
use worker_api::{NodePrograms, SOLUTION_FILE};

fn mixed() -> NodePrograms {
    NodePrograms::Mixed(SOLUTION_FILE.to_owned())
}

fn run(task: &Task, programs: &NodePrograms, reference: &[String], program: &str) -> ScenarioReport {
    let spec = task.with_node_programs(task.spec_with_reference(reference), programs);
    judge::run(&spec, program, &judge::list(&spec).unwrap()[0].name, 1).unwrap()
}

#[test]
fn the_solution_gives_the_same_run_in_whichever_place_it_stands() {
    for task in ["03-gossip/flood", "06-elections/request-vote"].map(built_in_task) {
        let own = run(&task, &NodePrograms::Learner, &[], &task.solution).digest;
        let on_all = NodePrograms::Module(SOLUTION_FILE.to_owned());
        assert_eq!(run(&task, &on_all, &[], "def broken(").digest, own, "{}", task.id);
        assert_eq!(run(&task, &mixed(), &[], &task.solution).digest, own, "{}", task.id);
        assert_eq!(run(&task, &mixed(), &task.functions, &task.starter).digest, own, "{}", task.id);
    }
}

#[test]
fn only_errors_of_the_learners_nodes_have_a_line_in_the_editor() {
    let task = Task { solution: "\n1 / 0\n".to_owned(), ..built_in_task("03-gossip/flood") };
    let error_lines = |task: &Task, program: &str| {
        let report = run(task, &mixed(), &[], program);
        let errors = report.diagnostics.iter().filter(|error| error.severity != Severity::Note);
        let errors = errors.filter(|error| error.message.contains("ZeroDivisionError"));
        errors.map(|error| (error.frames[0].file.clone(), error.line())).next().unwrap()
    };
    assert_eq!(error_lines(&task, &task.starter), (Some(SOLUTION_FILE.to_owned()), None));
    assert_eq!(error_lines(&built_in_task("03-gossip/flood"), &task.solution), (None, Some(2)));
}

#[test]
fn a_mix_needs_the_learners_program_on_an_odd_and_an_even_node() {
    let can_mix = |cluster: &str| {
        let scenarios = format!(
            "from sim import cluster, scenario, sleep\n@scenario('A', checks=[])\nasync def a():\n    {cluster}\n    await sleep(9)\n"
        );
        judge::can_mix(&Task { scenarios, ..Task::default() }.spec()).unwrap()
    };
    assert!(can_mix("cluster(nodes=2)"));
    assert!(!can_mix("cluster(nodes=1)"));
    assert!(!can_mix("cluster(nodes=3, programs={'n2': 'echo'})"));
}

#[test]
fn a_fault_schedule_has_no_other_program() {
    assert!(built_in_task("01-messages/storm").other_programs().is_empty());
    assert_eq!(built_in_task("03-gossip/flood").other_programs(), ["flood", SOLUTION_FILE]);
}
