//! Tests that `single` and `verify` refuse the lectures that the page refuses, and publish no comment.

use crate::UserFolder;
use std::sync::LazyLock;
use tracks::{CourseContent, CourseSource, FileTree, PACKS_FOLDER};

const LECTURE: &str = "# Week 3\n<!--\nThe answer is B.\nshow: nothing\n-->\n![](ring.png)\n\n";
const VERIFY: &str = "verify --root course";

/// The folder has a site with one track and all demos, and a course for lectures.
fn with_site(test: &str) -> UserFolder {
    static PACKS: LazyLock<Vec<(String, Vec<u8>)>> = LazyLock::new(|| {
        let source = netsplit::course::built_in_course();
        CourseContent { scan: source.scan_track("01-messages"), demos: source.scan_demos().demos }
            .into_packs()
    });
    let folder = UserFolder::empty(test);
    for (name, pack) in PACKS.iter() {
        folder.write(&format!("built/{PACKS_FOLDER}/{name}"), pack);
    }
    folder.write("built/files.json", r#"{"build": "1", "files": {}}"#);
    folder.write("built/single.template", "<script data-route=\"{route}\"></script>");
    folder.run("new 01-mine/double --root course", 0);
    folder
}

#[test]
fn single_and_verify_refuse_the_same_items_at_the_line_of_the_file() {
    let folder = with_site("lecture-items");
    for (item, cause) in [
        ("replication-lag:1-40", "there is no step 40 in replication-lag"),
        ("replication-lagg", "there is no demo, puzzle or challenge called replication-lagg"),
        ("01-messages/ecko?program=solution", "there is no task 01-messages/ecko"),
        ("01-messages/echo?program=best", "01-messages/echo has no program \"best\""),
    ] {
        folder.write("course/lectures/week.md", format!("{LECTURE}show: {item}\n"));
        folder.expect("single course/lectures/week.md --from built", 2, &format!("week.md: line 8: {cause}"));
        let escaped = item.replace('?', "%3F");
        folder.expect(&format!("single lecture?items=cap,{escaped} --from built"), 2, cause);
        folder.expect(VERIFY, 1, &format!("week.md:8: {cause}"));
    }
    folder.expect("single lecture?name=week --from built", 2, "no lecture called week");
}

#[test]
fn a_published_lecture_has_no_comment_and_its_author_gets_warnings() {
    let folder = with_site("lecture-notes");
    let text = format!("{LECTURE}show: cap\n");
    let public = "# Week 3\n<!--\n\n\n-->\n![](ring.png)\n\nshow: cap\n";
    let warning = ":6: the page shows only the description of the picture ring.png";
    folder.write("course/lectures/week.md", &text);
    folder.expect(VERIFY, 1, warning);
    let old_link = format!("lecture?slides={}", links::encode_bytes(text.as_bytes()));
    for name in ["course/lectures/week.md", &old_link] {
        folder.expect(&format!("single {name} --from built --out week.html"), 0, warning);
        let route = format!("slides={}\"", links::encode_bytes(public.as_bytes()));
        assert!(folder.read("week.html").contains(&route));
    }
    let base = Some(netsplit::course::built_in_course().files);
    let course = CourseSource { files: FileTree::Folder(folder.0.join("course")), base };
    assert_eq!(course.scan().lectures[0].text, public);
}
