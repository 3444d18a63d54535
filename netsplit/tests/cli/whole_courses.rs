//! Publishes real courses as an author's own: all of ours, and the tracks of version 1.0. `site` must refuse none of them.

use crate::{UserFolder, checkout_file};
use netsplit::course;
use std::fs::File;
use std::path::Path;
use std::process::Command;
use tracks::demo::{DemoPack, HOME_DEMO, demo_pack_name};
use tracks::manual::{MANUAL_NAME, Manual};
use tracks::{FileTree, pack_path};

/// The folder `tracks` of that release, without the crate.
const RELEASE_1_0: &str = "../tests/data/release_1_0/tracks.tar.br";
/// These entries of `tracks/` belong to the crate and not to the course.
const NOT_COURSE: [&str; 2] = ["Cargo.toml", "src"];

/// Writes the files of a built site that `site` reads. It renders real pages from them.
fn with_site(test: &str) -> UserFolder {
    let folder = UserFolder::empty(test);
    let mut home: DemoPack = course::built_in_course().scan_demos().demos;
    home.retain(|demo| demo.card.slug == HOME_DEMO);
    let manual = Manual { chapters: Vec::new() };
    folder.write(&format!("built/{}", pack_path(&demo_pack_name(HOME_DEMO))), tracks::encode(&home));
    folder.write(&format!("built/{}", pack_path(MANUAL_NAME)), tracks::encode(&manual));
    for name in
        ["netsplit-worker.js", "netsplit-live-worker.js", "netsplit-home-worker.js", "single.template"]
    {
        folder.write(&format!("built/{name}"), "");
    }
    folder.write("built/page.template", checkout_file("www/index.html"));
    folder.write("built/files.json", r#"{"build": "{build}", "files": {}}"#);
    folder
}

fn unpack_release_1_0(folder: &UserFolder, path: &str) {
    let archive = folder.0.join("tracks.tar");
    let mut packed = File::open(Path::new(env!("CARGO_MANIFEST_DIR")).join(RELEASE_1_0)).unwrap();
    brotli_decompressor::BrotliDecompress(&mut packed, &mut File::create(&archive).unwrap()).unwrap();
    assert!(
        Command::new("tar")
            .args(["-xf", "tracks.tar", path])
            .current_dir(&folder.0)
            .status()
            .unwrap()
            .success()
    );
}

/// Publishes `./tracks`, and looks for the page of each folder that is a task.
fn assert_publishes(folder: &UserFolder, task_count_min: usize) {
    folder.expect("site public --from built --alone", 0, "The site has your course from tracks.");
    let files = FileTree::Folder(folder.0.join("tracks")).paths().unwrap();
    let tasks = Vec::from_iter(files.iter().filter_map(|path| path.strip_suffix("/scenarios.py")));
    assert!(tasks.len() >= task_count_min, "{tasks:?}");
    for id in tasks {
        assert!(folder.read(&format!("public/{id}/index.html")).contains("<h1"), "{id}");
    }
}

#[test]
fn a_track_of_release_1_0_with_invariants_is_published_with_the_library_of_today() {
    let folder = with_site("track-1-0");
    unpack_release_1_0(&folder, "tracks/06-elections");
    assert_publishes(&folder, 10);
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn the_whole_course_of_release_1_0_is_published() {
    let folder = with_site("course-1-0");
    unpack_release_1_0(&folder, "tracks");
    assert_publishes(&folder, 300);
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn the_whole_built_in_course_is_published_as_an_authors_own() {
    let folder = with_site("whole-course");
    let ours = course::built_in_course().files;
    for path in ours.paths().unwrap() {
        if !NOT_COURSE.iter().any(|name| Path::new(&path).starts_with(name)) {
            folder.write(&format!("tracks/{path}"), ours.read(&path).unwrap());
        }
    }
    assert_publishes(&folder, 300);
}
