//! Tests what the arena draws: colours, labels, queues, and the emphasis of a sentence.

use super::arena::cluster_of;
use super::cluster::{at_ms, indexed, view};
use super::*;
use picture::{
    ArenaSize, ClusterCast, ClusterIndex, Drawing, DrawnScene, DrawnShape, MarkedWord, Sentence, ShapeGroup,
    draw_scene,
};
use trace::Looks;

const N3: ProcessId = ProcessId(2);

pub fn send_json(id: u32, from: ProcessId, to: ProcessId, json: &str) -> EventKind {
    let payload = Arc::new(Payload::Body(Value::from_json(json).unwrap()));
    EventKind::Send { message: MessageId(id), from, to, payload }
}

/// The nodes have these views from the first event on.
fn scene(trace: &Trace, looks: Looks, views: &[&str], ms: u64, sentence: &Sentence) -> DrawnScene {
    let mut index = ClusterIndex::default();
    index.is_live = true;
    index.set_cast(trace, ClusterCast { looks, ..ClusterCast::default() });
    index.extend(trace, usize::MAX);
    (0..).zip(views).for_each(|(node, json)| index.add_view(view(trace, 0, ProcessId(node), json)));
    let scene =
        draw_scene(trace, &index, at_ms(trace, ms), sentence, ArenaSize::from_pixels(460.0, 340.0), None);
    assert_eq!(scene.cluster.problems(), [""; 0]);
    scene
}

fn by_value() -> Looks {
    let rules = r#"[{"color": "{value}", "label": "{value}"}]"#;
    serde_json::from_str(&format!(r#"{{"nodes": {rules}, "messages": {rules}}}"#)).unwrap()
}

pub fn texts(group: &ShapeGroup) -> Vec<&str> {
    let texts = group.shapes.iter().filter_map(|shape| match shape {
        DrawnShape::Text { text, .. } => Some(text.as_str()),
        DrawnShape::Path { .. } => None,
    });
    texts.collect()
}

pub fn group<'a>(drawing: &'a Drawing, first_text: &str) -> &'a ShapeGroup {
    let found = drawing.groups.iter().find(|group| texts(group).first() == Some(&first_text));
    found.unwrap_or_else(|| panic!("{first_text} isn't drawn"))
}

fn color(group: &ShapeGroup) -> &str {
    group.class.split(' ').find(|class| class.starts_with("d-color")).unwrap()
}

/// Returns the colour and the number of shapes of each path with this class.
pub fn counts<'a>(drawing: &'a Drawing, name: &str) -> Vec<(&'a str, usize)> {
    let paths = drawing.groups.iter().flat_map(|group| group.shapes.iter().map(move |shape| (group, shape)));
    let counted = paths.filter_map(|(group, shape)| match shape {
        DrawnShape::Path { class, outline } if *class == name => {
            Some((color(group), outline.matches('M').count()))
        }
        _ => None,
    });
    counted.collect()
}

fn one_message(json: &str) -> Trace {
    cluster_of([3, 0, 0], vec![(0, send_json(0, N1, N3, json)), (10, deliver(0, 0))])
}

#[test]
fn a_node_a_message_and_a_cell_with_one_value_share_a_colour() {
    let views = [
        r#"{"value": "tea", "picture": {"kind": "cells", "rows": {"log": [{"label": "milk", "color": "milk"}, {"label": "tea", "color": "tea"}]}}}"#,
        r#"{"value": "milk"}"#,
        r#"{"value": "red"}"#,
    ];
    let DrawnScene { cluster, picture, .. } = scene(
        &one_message(r#"{"type": "write", "value": "tea"}"#),
        by_value(),
        &views,
        5,
        &Sentence::default(),
    );
    let picture = picture.unwrap();
    let [tea, milk, red] = ["n1", "n2", "n3"].map(|name| color(group(&cluster, name)));
    assert_eq!(
        [group(&cluster, "tea"), group(&picture, "tea"), group(&picture, "milk")].map(color),
        [tea, tea, milk]
    );
    assert!(tea != milk && red == "d-color-7");
    assert_eq!(counts(&cluster, "dot-tail"), [(tea, 1)]);
}

#[test]
fn a_value_can_be_given_its_colour() {
    let looks = Looks { colors: [("tea".to_owned(), trace::ColorName::Orange)].into(), ..by_value() };
    let views = [r#"{"value": "tea"}"#, r#"{"value": "orange"}"#, r#"{"value": "milk"}"#];
    let cluster = scene(&one_message("{}"), looks, &views, 5, &Sentence::default()).cluster;
    assert_eq!(
        ["n1", "n2", "n3"].map(|name| color(group(&cluster, name))),
        ["d-color-4", "d-color-4", "d-color-1"]
    );
}

#[test]
fn a_raft_that_says_nothing_gets_the_colours_of_its_terms_and_a_picture_of_its_logs() {
    let views = [
        r#"{"role": "leader", "term": 2, "log": [1, 2], "commit": 1}"#,
        r#"{"role": "follower", "term": 2, "log": [1], "commit": 1}"#,
        r#"{"role": "candidate", "term": 3, "log": [], "votes": ["n3"]}"#,
    ];
    let trace = one_message(r#"{"type": "append_entries", "term": 2, "entries": []}"#);
    let DrawnScene { cluster, picture, .. } =
        scene(&trace, Looks::default(), &views, 5, &Sentence::default());
    let [leader, follower, candidate] = ["n1", "n2", "n3"].map(|name| group(&cluster, name));
    assert_eq!([texts(leader), texts(follower)], [vec!["n1", "term 2", "leader"], vec!["n2", "term 2"]]);
    assert_eq!(texts(candidate), ["n3", "term 3", "candidate: 1 of 3"]);
    assert!(
        follower.class.contains("glyph-pale")
            && color(follower) == color(leader)
            && color(leader) != color(candidate)
    );
    assert_eq!(counts(&cluster, "dot-request"), [(color(leader), 1)]);
    let picture = picture.unwrap();
    assert!(picture.groups.iter().any(|cell| texts(cell) == ["2"] && cell.class.contains(color(leader))));
}

#[test]
fn rules_give_any_words_the_look_that_english_roles_get_by_guess() {
    let views = |[leader, follower, candidate]: [&str; 3], role: &str, term: &str| {
        [leader, follower, candidate]
            .map(|name| format!(r#"{{"{role}": "{name}", "{term}": 2, "votes": 1}}"#))
    };
    let drawn = |looks: Looks, views: [String; 3]| {
        let views = views.each_ref().map(String::as_str);
        scene(&one_message("{}"), looks, &views, 5, &Sentence::default()).cluster
    };
    let rules = r#"{"nodes": [
        {"when": "amt = chef", "rank": "leader", "word": "leader"},
        {"when": "amt = bewerber", "rank": "candidate", "word": "candidate"},
        {"rank": "follower"},
        {"color": "{runde}", "label": "term {runde}"}]}"#;
    let stated =
        drawn(serde_json::from_str(rules).unwrap(), views(["chef", "volk", "bewerber"], "amt", "runde"));
    assert_eq!(texts(group(&stated, "n3")), ["n3", "term 2", "candidate: 1 of 3"]);
    assert_eq!(stated, drawn(Looks::default(), views(["leader", "follower", "candidate"], "role", "term")));
}

#[test]
fn badges_and_roles_are_short_forms_of_looks() {
    let size = ArenaSize::from_pixels(460.0, 340.0);
    let looks = serde_json::from_str(r#"{"nodes": [{"show": ["round", "vote", "(value)"]}]}"#).unwrap();
    assert_eq!(with_badges(&["is_done"], looks, size), ["n1", "round 1", "vote 0"]);
    let trace = one_message("{}");
    let state = |cast| {
        let mut index = indexed(&trace);
        index.set_cast(&trace, cast);
        index.state(&trace, 1)
    };
    let looks = serde_json::from_str(r#"{"words": {"n2": "bank"}}"#).unwrap();
    let roles = vec![("n2".to_owned(), "bank".to_owned())];
    let by_looks = state(ClusterCast { looks, ..ClusterCast::default() });
    assert_eq!(by_looks.processes[1].role.as_deref(), Some("bank"));
    assert_eq!(by_looks, state(ClusterCast { roles, ..ClusterCast::default() }));
}

#[test]
fn a_sentence_can_name_a_message_by_the_word_of_its_rule() {
    let looks =
        serde_json::from_str(r#"{"messages": [{"when": "type = p", "word": "keep alive"}]}"#).unwrap();
    let sentence = Sentence::new("n1 sends a keep-alive.");
    let cluster = scene(&one_message(r#"{"type": "p"}"#), looks, &[], 50, &sentence).cluster;
    assert_eq!(texts(group(&cluster, "keep alive")), ["keep alive", "40 ms ago"]);
}

#[test]
fn a_variable_named_votes_makes_no_candidate() {
    let drawn =
        scene(&one_message("{}"), Looks::default(), &[r#"{"votes": {"t1": "no"}}"#], 5, &Sentence::default());
    assert_eq!(texts(group(&drawn.cluster, "n1")), ["n1"]);
}

#[test]
fn a_queue_holds_the_requests_that_have_no_response_yet() {
    let request =
        |id: u32, value: &str| send_json(id, N1, N2, &format!(r#"{{"msg_id": {id}, "value": "{value}"}}"#));
    let sent = [request(0, "blue"), request(1, "orange"), request(2, "orange")].map(|event| (0, event));
    let response = (20, send_json(3, N2, N1, r#"{"in_reply_to": 1}"#));
    let events = sent.into_iter().chain((0..3).map(|id| (10, deliver(id, 0)))).chain([response]);
    let trace = cluster_of([1, 0, 1], events.chain([(30, EventKind::Kill { process: N2 })]).collect());
    let looks = Looks { queues: vec!["s1".to_owned()], ..by_value() };
    let drawn = [5, 15, 25, 35].map(|ms| scene(&trace, looks.clone(), &[], ms, &Sentence::default()).cluster);
    let expected =
        [vec![], vec![("d-color-1", 1), ("d-color-4", 2)], vec![("d-color-1", 1), ("d-color-4", 1)], vec![]];
    assert_eq!(drawn.each_ref().map(|cluster| counts(cluster, "queue-items")), expected);
    assert_eq!(texts(group(&drawn[1], "3 in the queue")).len(), 1);
}

#[test]
fn a_sentence_dims_the_nodes_that_it_is_not_about() {
    let views = [r#"{"value": "orange"}"#, r#"{"value": "green"}"#, r#"{"value": "green"}"#];
    let dimmed = |text: &str, marks: Option<&str>| {
        let sentence = Sentence { text: text.to_owned(), marks: marks.map(|mark| vec![mark.to_owned()]) };
        let cluster = scene(&one_message("{}"), by_value(), &views, 20, &sentence).cluster;
        Vec::from_iter(
            ["n1", "n2", "n3"].into_iter().filter(|name| group(&cluster, name).class.contains("d-dim")),
        )
        .join(" ")
    };
    assert_eq!(dimmed("The write is stuck.", None), "");
    assert_eq!(dimmed("Only n1 has orange.", None), "n2 n3");
    assert_eq!(dimmed("A majority has green.", None), "n1");
    assert_eq!(dimmed("n1 has orange, but n2 doesn't.", Some("n2")), "n1 n3");
}

#[test]
fn a_still_shows_the_message_that_its_sentence_names_as_a_past_one() {
    let trace = one_message(r#"{"type": "append_entries", "entries": []}"#);
    let drawn = |ms, text: &str| scene(&trace, Looks::default(), &[], ms, &Sentence::new(text)).cluster;
    let shapes =
        |drawing: &Drawing| ["past-line", "dot-tail", "dot-request"].map(|name| counts(drawing, name).len());
    let past = drawn(50, "The leader sends heartbeats.");
    assert_eq!(shapes(&past), [1, 0, 0]);
    assert_eq!(texts(group(&past, "heartbeat")), ["heartbeat", "40 ms ago"]);
    assert_eq!(shapes(&drawn(5, "The leader sends heartbeats.")), [0, 1, 1]);
    assert_eq!(shapes(&drawn(50, "The leader rests.")), [0, 0, 0]);
}

#[test]
fn a_later_request_on_its_link_makes_a_past_message_outdated() {
    let abort = [(0, send_json(0, N1, N3, r#"{"type": "abort"}"#)), (10, deliver(0, 0))];
    let prepare = [(20, send_json(1, N1, N3, r#"{"type": "prepare"}"#)), (30, deliver(1, 0))];
    let trace = cluster_of([3, 0, 0], [abort, prepare].concat());
    let drawn =
        [15, 35].map(|ms| scene(&trace, Looks::default(), &[], ms, &Sentence::new("n3 may abort.")).cluster);
    assert_eq!(drawn.map(|cluster| counts(&cluster, "past-line").len()), [1, 0]);
}

#[test]
fn a_leader_does_not_seem_to_send_what_it_sent_as_a_candidate() {
    let asks = (0, send_json(0, N1, N3, r#"{"type": "request_vote"}"#));
    let trace =
        cluster_of([3, 0, 0], vec![asks, (10, deliver(0, 0)), (20, EventKind::Timer { process: N1 })]);
    let mut index = indexed(&trace);
    index.add_view(view(&trace, 0, N1, r#"{"role": "candidate"}"#));
    index.add_view(view(&trace, 2, N1, r#"{"role": "leader"}"#));
    let arrows = [15, 25].map(|ms| {
        let size = ArenaSize::from_pixels(460.0, 340.0);
        let drawn =
            draw_scene(&trace, &index, at_ms(&trace, ms), &Sentence::new("It needs votes."), size, None);
        counts(&drawn.cluster, "past-line").len()
    });
    assert_eq!(arrows, [1, 0]);
}

#[test]
fn grey_is_a_colour_and_a_css_colour_gets_the_nearest_one_that_is_free() {
    let colors = |values: [&str; 3]| {
        let views = values.map(|value| format!(r#"{{"value": "{value}"}}"#));
        let views = views.each_ref().map(String::as_str);
        let cluster = scene(&one_message("{}"), by_value(), &views, 5, &Sentence::default()).cluster;
        ["n1", "n2", "n3"].map(|name| color(group(&cluster, name)).to_owned())
    };
    assert_eq!(colors(["tea", "gray", "grey"]), ["d-color-1", "d-color-8", "d-color-8"]);
    assert_eq!(colors(["tea", "#888888", "#0072b2"]), ["d-color-2", "d-color-8", "d-color-1"]);
    assert_eq!(colors(["#e69f00", "#d55e00", "tea"]), ["d-color-4", "d-color-6", "d-color-1"]);
}

#[test]
fn a_still_writes_the_type_of_a_request_that_has_no_label() {
    let labels = |json: &str| {
        let drawing = scene(&one_message(json), Looks::default(), &[], 5, &Sentence::default()).cluster;
        let labels = drawing.groups.iter().filter(|group| group.class.starts_with("dot-label"));
        Vec::from_iter(labels.map(ShapeGroup::texts))
    };
    assert_eq!(labels(r#"{"type": "pre_vote"}"#), ["pre vote"]);
    assert_eq!(labels(r#"{"type": "pre_vote_ok"}"#), [""; 0]);
}

fn with_badges(badges: &[&str], looks: Looks, size: ArenaSize) -> Vec<String> {
    let trace = one_message("{}");
    let mut index = ClusterIndex::default();
    index.set_cast(&trace, ClusterCast { looks, ..ClusterCast::default() });
    index.set_badges(badges.iter().map(ToString::to_string).collect());
    index.extend(&trace, usize::MAX);
    for node in [N1, N2] {
        index.add_view(view(&trace, 0, node, r#"{"round": 1, "vote": 0, "value": "tea", "is_done": false}"#));
    }
    let cluster = draw_scene(&trace, &index, at_ms(&trace, 5), &Sentence::default(), size, None).cluster;
    assert_eq!(cluster.problems(), [""; 0]);
    texts(group(&cluster, "n1")).into_iter().map(str::to_owned).collect()
}

#[test]
fn a_node_shows_all_its_badges_except_those_in_parentheses() {
    for size in [ArenaSize::from_pixels(460.0, 340.0), ArenaSize::from_pixels(300.0, 220.0)] {
        let shown = |badges: &[&str]| with_badges(badges, Looks::default(), size);
        assert_eq!(shown(&["round", "vote", "is_done"]), ["n1", "round 1", "vote 0", "is done false"]);
        assert_eq!(shown(&["round", "(vote)"]), ["n1", "round 1"]);
        assert_eq!(shown(&["decision", "(vote)"]), ["n1", "vote 0"]);
        assert_eq!(with_badges(&["round", "vote"], by_value(), size), ["n1", "tea", "round 1", "vote 0"]);
    }
}

#[test]
fn a_name_has_no_colour_that_contradicts_the_colour_of_a_term() {
    let view = |term: u8| {
        let picture = r#"{"kind": "cells", "rows": {"votes": [{"label": "for n2", "color": "n2"}]}}"#;
        format!(r#"{{"role": "follower", "term": {term}, "picture": {picture}}}"#)
    };
    let drawn = |term| {
        scene(
            &one_message("{}"),
            Looks::default(),
            &[&view(term), &view(term)],
            5,
            &Sentence::new("n2 waits."),
        )
    };
    assert_eq!(color(group(&drawn(0).cluster, "n2")), "d-color-none");
    assert_eq!(drawn(1).emphasis.words_in("n2 waits."), [MarkedWord { place: 0..2, hue: None }]);
}
