//! Publishes real courses as an author's own: all of ours, and the tracks of version 1.0. `site` must refuse none of them.

use crate::{UserFolder, checkout_file};
use netsplit::course;
use std::path::Path;
use std::process::Command;
use tracks::demo::{DemoPack, HOME_DEMO, demo_pack_name};
use tracks::manual::{MANUAL_NAME, Manual};
use tracks::{FileTree, pack_path};

const RELEASE_1_0: &str = "620b974a9a35a3f5e10fc7039eec2d21114895e4";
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

/// Returns `false` if the test is skipped, because the sources lack that commit.
fn unpack_release_1_0(folder: &UserFolder, paths: &[&str]) -> bool {
    if testing::lacks(testing::NeededTool::Git) {
        return false;
    }
    let git = || {
        let mut git = Command::new("git");
        git.current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(".."));
        git
    };
    if !git().args(["cat-file", "-e", &format!("{RELEASE_1_0}:tracks")]).output().unwrap().status.success() {
        testing::report_skip("a clone with the history of version 1.0");
        return false;
    }
    let archive = folder.0.join("tracks.tar");
    assert!(
        git()
            .args(["archive", "--output"])
            .arg(&archive)
            .arg(RELEASE_1_0)
            .args(paths)
            .status()
            .unwrap()
            .success()
    );
    let mut tar = Command::new("tar");
    tar.args(NOT_COURSE.map(|name| format!("--exclude=tracks/{name}"))).arg("-xf").arg(&archive);
    assert!(tar.current_dir(&folder.0).status().unwrap().success());
    true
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
    if unpack_release_1_0(&folder, &["tracks/06-elections"]) {
        assert_publishes(&folder, 10);
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn the_whole_course_of_release_1_0_is_published() {
    let folder = with_site("course-1-0");
    if unpack_release_1_0(&folder, &["tracks"]) {
        assert_publishes(&folder, 300);
    }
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
