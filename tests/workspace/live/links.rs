//! Tests that links reproduce sessions, stay short, and fail cleanly.

use crate::live::viewer::*;
use links::{EncodedSession, LINK_BYTES_MAX, LinkError, SessionLink};
use trace::Digest;
use worker_api::live::{LiveAction, Place, StepStart};

fn link() -> SessionLink {
    let mut viewer = TestViewer::after([(0, spread(1)), (35, LiveAction::Crash(N2))]);
    let position = viewer.watch(90);
    SessionLink::new(&viewer.run, position)
}

fn incompressible() -> String {
    (0..LINK_BYTES_MAX / 16).map(|number| Digest::of_text(&number.to_string()).to_string()).collect()
}

fn setup_of(link: &mut SessionLink) -> &mut worker_api::live::LiveSetup {
    let worker_api::live::RunStart::Cluster(setup) = &mut link.record.start else {
        panic!("expected a cluster")
    };
    setup
}

#[test]
fn a_link_reproduces_a_session_and_detects_another_run() {
    let mut link = SessionLink::decode(&link().encode().unwrap().text).unwrap();
    let digest = |link: &SessionLink| {
        let mut viewer = TestViewer::open(link.record.clone());
        viewer.watch(90);
        Some(viewer.run.digest(link.position))
    };
    assert_eq!(digest(&link), link.digest);
    setup_of(&mut link).seed += 1;
    assert_ne!(digest(&link), link.digest);
}

#[test]
fn published_links_keep_their_meaning() {
    let text = "1eNplyzEOREAUgOE3M9lmdi-wzUZevVtYnQu4hUQygsKYzFCIKNyAg4hWJ6J2Hi1a2u_PTxiV9lMVJv5FmTGJAgAq_zdx\
                LgJEcH4WYJzBp8K8VCG6Fhqlw0Dg10JdpJk-yK7Hjh4DtNODkmatht7z3_NLbotI6x11aiRv";
    assert_eq!(SessionLink::decode(text).unwrap().record, link().record);
}

#[test]
fn a_program_is_included_if_it_fits() {
    let mut link = link();
    setup_of(&mut link).program = Some(STARTER.repeat(10));
    let EncodedSession { text, omits_program } = link.clone().encode().unwrap();
    assert!(!omits_program && text.len() <= LINK_BYTES_MAX);
    assert_eq!(SessionLink::decode(&text).as_ref(), Ok(&link));
    setup_of(&mut link).program = Some(incompressible());
    let EncodedSession { text, omits_program } = link.clone().encode().unwrap();
    let decoded = SessionLink::decode(&text).unwrap();
    assert_eq!((omits_program, decoded.record.start.program(), decoded.digest), (true, None, None));
    link.record.actions[0].action = request(&incompressible());
    assert_eq!(link.encode(), Err(LinkError::TooLong));
}

#[test]
fn a_damaged_link_never_gives_another_session() {
    let original = link();
    let EncodedSession { text, .. } = original.clone().encode().unwrap();
    for index in 0..text.len() {
        assert_eq!(SessionLink::decode(&text[..index]), Err(LinkError::Malformed));
        for typo in ["A", "_", "é", " ", ""] {
            let decoded = SessionLink::decode(&format!("{}{typo}{}", &text[..index], &text[index + 1..]));
            assert!(decoded.ok().is_none_or(|link| link == original));
        }
    }
    assert_eq!(SessionLink::decode(&format!("2{}", &text[1..])), Err(LinkError::OtherVersion));
}

#[test]
fn a_link_with_an_inconsistent_session_is_rejected() {
    let changes: [fn(&mut SessionLink); 4] = [
        |link| link.record.actions.reverse(),
        |link| setup_of(link).nodes.clear(),
        |link| link.record.steps.push(StepStart { place: Place::default(), actions: 0..3 }),
        |link| link.position.at.0 = u64::MAX,
    ];
    for change in changes {
        let mut link = link();
        change(&mut link);
        assert_eq!(SessionLink::decode(&link.encode().unwrap().text), Err(LinkError::Malformed));
    }
}
