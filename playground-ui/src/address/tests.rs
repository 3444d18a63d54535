//! Tests that an address is read as people pass it on, and that each kind of link keeps the right parameters.

use super::{Address, Parameter, Route};

#[test]
fn an_address_is_printed_as_it_was_read() {
    for fragment in [
        "#/",
        "#/demo/gossip?step=3&result=1&road=kafka",
        "#/projects/broadcast?stage=2",
        "#/sandbox?start=demo:cap",
        "#/make?from=start",
        "#/lecture?items=cap,raft-log:2-3&slide=2&view=present",
        "#/search?q=a%26b+c",
    ] {
        assert_eq!(Address::parse(fragment).to_string(), fragment);
    }
}

#[test]
fn unknown_and_broken_parameters_are_ignored() {
    let address = Address::parse("#/demo/gossip/?utm_source=x&&=&step&seed=7?speed=fast");
    assert_eq!(address.route, Route::demo("gossip"));
    assert_eq!([Parameter::Seed, Parameter::Speed].map(|name| address.number(name)), [Some(7), None]);
    assert_eq!(address.to_string(), "#/demo/gossip?seed=7&speed=fast");
}

#[test]
fn the_entrance_of_version_1_2_leads_onto_the_short_path() {
    assert_eq!(Address::parse("#/demo/gossip?from=start"), Address::on_road("demo/gossip", ""));
}

#[test]
fn an_assignment_has_the_parameter_that_the_command_line_reads() {
    assert_eq!(Parameter::Assignment.name(), links::Assignment::PARAMETER);
}

#[test]
fn the_link_of_an_embed_opens_what_the_embed_shows() {
    for (embed, site) in [
        ("#/demo/cap?view=embed&theme=dark&step=4&result=1", "#/demo/cap?step=4&result=1"),
        ("#/sandbox?view=embed&ending=short&system=1x", "#/sandbox?ending=short&system=1x"),
        ("#/demo?view=embed&file=1x&controls=play&steps=3-5", "#/demo?file=1x&step=3&result=1"),
        ("#/demo/cap?view=embed&controls=host&steps=3-5&step=9", "#/demo/cap?step=5&result=1"),
        ("#/demo/quorums?view=embed&controls=slider&step=2", "#/demo/quorums"),
    ] {
        assert_eq!(Address::parse(embed).on_site().to_string(), site);
    }
}

#[test]
fn the_start_of_some_content_has_neither_its_place_nor_its_page() {
    let address = Address::parse("#/lecture?name=consensus&slide=4&view=present&seed=7&moves=1x&result=1");
    assert_eq!(address.content_at(&Route::demo("cap")).to_string(), "#/demo/cap?seed=7");
}
