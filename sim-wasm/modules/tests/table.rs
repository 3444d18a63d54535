//! Tests the table of all modules. As unit tests, these would compile every module a second time.

use expect_test::expect_file;
use modules::{FAMILIES, reference};
use std::collections::BTreeSet;

#[test]
fn every_module_has_a_unique_name_a_description_and_valid_defaults() {
    let all: Vec<_> = FAMILIES.iter().flat_map(|family| family.modules).collect();
    let names: BTreeSet<_> = all.iter().map(|module| module.name).collect();
    assert_eq!(names.len(), all.len());
    assert!(all.iter().all(|module| module.description.ends_with('.')));
    assert!(all.iter().all(|module| module.create_process(&[]).is_ok()));
}

#[test]
fn the_reference_page_is_up_to_date() {
    expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/modules.md")].assert_eq(&reference());
}
