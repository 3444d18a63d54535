//! Tests that every workload behaves as its table entry describes, and that invalid options are explained.

use crate::support::cluster::LoadedCluster;
use crate::support::stub::StubBehaviour;
use engine::StopReason;
use settings::SettingType;
use trace::{Time, Value};
use workloads::{ClientOperation, FieldType, LoadPlan, Rate, WORKLOADS, WorkloadInfo, build_workload};

#[test]
fn every_workload_runs_ten_seconds_against_stubs() {
    for info in WORKLOADS {
        let time_limit = Time::from_ms(10_000);
        let finish_mode = LoadPlan::maelstrom(Rate::per_second(1), time_limit).finish_mode;
        let think_time = engine::Latency::Constant(Time::from_ms(50));
        let closed = LoadPlan {
            pace: workloads::Pace::Closed { think_time },
            finish_mode,
            ..LoadPlan::closed(time_limit)
        };
        for plan in [LoadPlan::maelstrom(Rate::per_second(50), time_limit), closed] {
            let mut cluster = LoadedCluster::with_stubs(3, StubBehaviour::Responds, info.name, plan);
            cluster.clients = 6;
            let run = cluster.run(2);
            assert_eq!(run.stop_reason, StopReason::Done, "{}", info.name);
            let operations = run.load().operations();
            assert!(operations.len() > 100, "{}: {}", info.name, operations.len());
            operations.iter().for_each(|operation| assert_matches_schema(info, operation));
            assert!(operations.iter().all(|operation| operation.malformed.is_none() && operation.is_ok()));
        }
    }
}

/// Asserts that a request has exactly the fields of its schema.
fn assert_matches_schema(info: &WorkloadInfo, operation: &ClientOperation) {
    let rpc = info
        .rpcs
        .iter()
        .find(|rpc| rpc.name == operation.request_type())
        .expect("every request has a schema");
    let Value::Map(pairs) = &operation.request else { panic!("a request is a map") };
    let mut names: Vec<&str> = pairs.iter().map(|(name, _)| name.as_str()).collect();
    assert_eq!(names.remove(0), "type");
    assert_eq!(names, rpc.request.iter().map(|field| field.name).collect::<Vec<_>>(), "{}", info.name);
    for field in rpc.request {
        let value = operation.request.get(field.name).unwrap();
        assert!(field.field_type.accepts(value), "{} {}: {value}", info.name, field.name);
        assert!(field.field_type == FieldType::Any || *value != Value::Null);
    }
}

#[test]
fn every_workload_finishes_when_nodes_are_silent_or_always_fail() {
    for info in WORKLOADS {
        for behaviour in [StubBehaviour::IsSilent, StubBehaviour::Fails(11), StubBehaviour::Fails(13)] {
            let plan = LoadPlan::maelstrom(Rate::per_second(50), Time::from_ms(3_000));
            let run = LoadedCluster::with_stubs(2, behaviour, info.name, plan).run(2);
            assert_eq!(run.stop_reason, StopReason::Done, "{}", info.name);
            assert!(run.load().operations().iter().all(|operation| !operation.is_ok()));
        }
    }
}

#[test]
fn maelstroms_ten_workloads_have_its_request_types() {
    let expected: [(&str, &[&str]); 10] = [
        ("echo", &["echo"]),
        ("unique-ids", &["generate"]),
        ("broadcast", &["topology", "broadcast", "read"]),
        ("g-set", &["add", "read"]),
        ("g-counter", &["add", "read"]),
        ("pn-counter", &["add", "read"]),
        ("lin-kv", &["read", "write", "cas"]),
        ("txn-list-append", &["txn"]),
        ("txn-rw-register", &["txn"]),
        ("kafka", &["send", "poll", "commit_offsets", "list_committed_offsets"]),
    ];
    for (info, (name, requests)) in WORKLOADS.iter().zip(expected) {
        assert_eq!(info.name, name);
        assert_eq!(info.rpcs.iter().map(|rpc| rpc.name).collect::<Vec<_>>(), requests);
    }
}

#[test]
fn names_are_unique_and_everything_has_a_description() {
    let mut names = std::collections::BTreeSet::new();
    for info in WORKLOADS {
        assert!(names.insert(info.name) && info.description.ends_with('.'), "{}", info.name);
        assert!(info.settings.iter().all(|setting| !setting.description.is_empty()));
        for rpc in info.rpcs {
            let fields = rpc.request.iter().chain(rpc.response);
            assert!(
                rpc.description.ends_with('.')
                    && fields.into_iter().all(|field| !field.description.is_empty())
            );
        }
    }
}

#[test]
fn every_default_is_a_valid_value() {
    for info in WORKLOADS {
        for setting in info.settings {
            let options = [(setting.name.to_owned(), setting.value_type.default())];
            assert!(build_workload(info.name, &options).is_ok(), "{} {}", info.name, setting.name);
        }
    }
}

#[test]
fn every_count_works_at_its_minimum_and_maximum() {
    for info in WORKLOADS {
        for setting in info.settings {
            let SettingType::Count { min, max, .. } = setting.value_type else { continue };
            for value in [min, max] {
                let value = Value::Int(value as i64);
                let plan = LoadPlan::maelstrom(Rate::per_second(50), Time::from_ms(500));
                let stub = crate::support::stub::StubNode::new(info.name, StubBehaviour::Responds);
                let program: crate::support::cluster::NodeFactory = Box::new(move || Box::new(stub.clone()));
                let run =
                    LoadedCluster::with_options(2, program, info.name, &[(setting.name, value)], plan).run(1);
                assert!(!run.load().operations().is_empty(), "{} {}", info.name, setting.name);
                assert!(
                    matches!(run.stop_reason, StopReason::Done | StopReason::Limit(_)),
                    "{:?}",
                    run.stop_reason
                );
            }
        }
    }
}

#[test]
fn an_invalid_name_or_option_gets_a_helpful_error() {
    let error = |name: &str, options: &[(&str, Value)]| {
        let options: Vec<(String, Value)> =
            options.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
        build_workload(name, &options).map(|_| ()).unwrap_err()
    };
    assert_eq!(error("broadcst", &[]), r#"there is no workload "broadcst". Did you mean "broadcast"?"#);
    assert_eq!(
        error("broadcast", &[("topolgy", Value::text("grid"))]),
        r#"workload "broadcast" has no option "topolgy"; did you mean "topology"? It takes topology"#
    );
    assert_eq!(
        error("broadcast", &[("topology", Value::text("gird"))]),
        r#"workload "broadcast": topology="gird": did you mean "grid"? It takes one of grid, line, total, tree, tree2, tree3, tree4"#
    );
    assert_eq!(
        error("lock", &[("locks", Value::Int(0))]),
        r#"workload "lock": locks=0: it takes a whole number from 1 to 100000"#
    );
    assert_eq!(
        error("lock", &[("locks", Value::text("two"))]),
        r#"workload "lock": locks="two": it takes a whole number from 1 to 100000"#
    );
    assert_eq!(
        error("echo", &[("rate", Value::Int(1))]),
        r#"workload "echo" has no option "rate"; it takes none"#
    );
}
