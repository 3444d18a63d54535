//! Tests of lectures' lists and files, as people type and save them.

use super::*;
use crate::demo::DemoText;

const FILE: &str = "# Copies\n\nWhy copy data?\n\nshow: raft-log:1-5\n\n## The rule\n\n```python\n# no heading\nshow: no item\n```\n\nshow: figure-8\n";

fn read(file: &str) -> Result<Lecture, DemoError> {
    Lecture::from_file(file, &|slug| ["cap", "figure-8", "gossip", "raft-log"].contains(&slug))
}

/// Returns a text such as `Heading: words | [cap]`, with what the room sees.
fn shown(file: &str) -> String {
    let of_part = |part: LecturePart| match part.content {
        PartContent::Item(LectureItem::Demo { slug, .. }) => format!("[{slug}]"),
        PartContent::Item(LectureItem::Run(address)) => format!("[{address}]"),
        PartContent::Slide(slide) => {
            let words = Vec::from_iter(slide.body_markdown().nodes.iter().map(MarkdownNode::words)).join(" ");
            let text = slide.title().map(|title| title + ": ").unwrap_or_default() + &words;
            Vec::from_iter(text.split_whitespace()).join(" ")
        }
    };
    Vec::from_iter(read(file).unwrap().parts.into_iter().map(of_part)).join(" | ")
}

fn contents(lecture: &Lecture) -> Vec<PartContent> {
    lecture.parts.iter().map(|part| part.content.clone()).collect()
}

fn demo(slug: &str, steps: Option<StepRange>) -> PartContent {
    PartContent::Item(LectureItem::Demo { slug: slug.to_owned(), steps })
}

#[test]
fn a_file_has_slides_between_its_items_and_code_stays_code() {
    let slide = |heading: &str, is_title, body: &str| {
        PartContent::Slide(TextSlide {
            heading: heading.to_owned(),
            is_title,
            body: body.to_owned(),
            ..TextSlide::default()
        })
    };
    let lecture = read(FILE).unwrap();
    let expected = [
        slide("Copies", true, "Why copy data?"),
        demo("raft-log", Some(StepRange { first: 1, last: 5 })),
        slide("The rule", false, "```python\n# no heading\nshow: no item\n```"),
        demo("figure-8", None),
    ];
    assert_eq!(contents(&lecture), expected);
    assert_eq!(Vec::from_iter(lecture.parts.iter().flat_map(|part| part.line)), [1, 5, 7, 14]);
    assert_eq!(lecture.title().as_deref(), Some("Copies"));
}

#[test]
fn a_file_as_people_save_it_gives_the_same_lecture() {
    let utf16 = [0xff, 0xfe].into_iter().chain(FILE.encode_utf16().flat_map(u16::to_le_bytes)).collect();
    let texts = [
        FILE.replace('\n', "\r\n"),
        format!("\u{feff}{FILE}"),
        format!("---\ntitle: Copies\ntags:\n  - raft\n---\n{FILE}"),
        format!("---\n# of Marp\nmarp: true\n\ntheme: plain\n---\n{FILE}"),
        format!("<!-- A licence -->\n---\ntitle: Copies\n...\n{FILE}"),
        FILE.replace("# Copies\n", "Copies\n====\n").replace("## The rule", "The rule\n----"),
        FILE.replace("## The rule", "***\n\n##\u{3000}The rule ##"),
        FILE.trim_end().to_owned(),
        FILE.replace('\n', "  \n"),
        FILE.replace("show: raft-log:1-5", "  Show:\u{a0}`Raft-log: 1 – 5`"),
        FILE.replace("show: figure-8", "- show: https://example.org/netsplit/demo/figure-8/#?view=present"),
        FILE.replace("show: figure-8", "---\n\nshow: figure-8.toml\n\n---"),
        FILE.replace("## The", "##\u{a0}The"),
    ];
    for bytes in texts.map(String::into_bytes).into_iter().chain([utf16]) {
        let text = DemoText::decode(&bytes).unwrap();
        assert_eq!(contents(&read(&text).unwrap()), contents(&read(FILE).unwrap()), "{text:?}");
    }
}

#[test]
fn a_mistake_names_its_line() {
    let endless = "show: cap\n".repeat(PARTS_MAX);
    for (old, new, line, cause) in [
        ("1-5", "5-1", 5, "names no steps of raft-log"),
        ("1-5", "0", 5, "names no steps"),
        ("figure-8", "the hard puzzle", 14, "isn't the name of a demo"),
        ("show: figure-8", "show:", 14, "isn't the name of a demo"),
        ("show: figure-8", "<!--\n\n-->\nShow: figure-8:2-1", 17, "names no steps"),
        ("show: figure-8\n", &endless, 1011, "at most 1000 slides and items"),
    ] {
        let error = read(&FILE.replace(old, new)).unwrap_err();
        assert!(error.line == Some(line) && error.message.contains(cause), "{error}");
    }
    assert!(read(" \n").unwrap_err().message.contains("neither a slide nor an item"));
    assert!(read(&"\n".repeat(70_000)).unwrap_err().message.contains("the limit is 65536"));
}

#[test]
fn a_list_has_demos_and_the_runs_of_tasks() {
    let lecture = Lecture::from_list("cap,%20raft-log%3A3,07-consensus/pbft?program=solution,").unwrap();
    let run = crate::RunAddress::parse("07-consensus/pbft?program=solution").unwrap();
    let third = Some(StepRange { first: 3, last: 3 });
    assert_eq!(
        contents(&lecture),
        [demo("cap", None), demo("raft-log", third), PartContent::Item(LectureItem::Run(run))]
    );
}

#[test]
fn a_comment_reaches_neither_a_slide_nor_a_link() {
    for (file, expected) in [
        ("## A\nb\n<!--\n## secret\n\n---\nshow: secret\n-->\n## C", "A: b | C:"),
        ("## A <!-- secret -->\nb <!-- secret\n\n## secret\n\n```\n--> c\n## D", "A: b c | D:"),
        ("# <!-- secret --> A\n\n---\n\n<!-- secret -->\n\n# B", "A: | B:"),
        ("show: cap <!-- secret -->\n\n<!-- secret -->\n--- <!-- secret -->\nb", "[cap] | b"),
        ("- a\n  <!-- secret\n\n- secret -->\n- <!-- secret -->\n- b", "a b"),
        ("> a\n> <!-- secret\n\nsecret -->\n> b", "a b"),
        ("| a |\n| - |\n<!-- secret -->\n| b <!-- | secret --> |", "· a · b"),
        ("<div>\n<!-- secret\n\nsecret -->\na\n</div>", "a"),
        ("a <!-- `secret --> b <!-- secret` --> `c`", "a b c"),
        ("a\n\n[//]: # (secret)\n[//]: # (secret\nsecret)\nb\n[comment]: <> \"secret\"", "a b"),
        ("> a\n> [//]: # \"secret\"\n\n- [//]: # (secret)\n- b\n\t[//]: # (secret)", "a b"),
        ("---\n# secret\ntitle: secret\n---\na", "a"),
        ("a <!-- secret\n\n## secret", "a"),
        ("## A\n    <!-- secret -->\n<details>\n\t<!-- secret -->\nb\n</details>", "A: b"),
        ("<!-- secret", ""),
        ("```\na\n\n## B <!-- secret -->", "a | B:"),
        ("`<!-- a -->` \\<!-- b -->\n\n```\n<!-- c -->\n```", "<!-- a --> <!-- b --> <!-- c -->"),
    ] {
        assert_eq!(shown(file), expected, "{file}");
        let public = public_text(file);
        assert!(!public.contains("secret"), "{public}");
        assert_eq!(read(&public), read(file), "{public}");
    }
}

#[test]
fn any_mixture_of_marks_gives_the_same_lecture_from_its_link() {
    let marks = [
        "\n",
        "\n\n",
        " <!-- secret -->",
        "\n<!--\nsecret\n\n-->\n",
        "<!--",
        "-->",
        "\n## é",
        "\n---\n",
        "\n====\n",
        "\n```\n",
        "`",
        "\n> ",
        "\n- ",
        "\n    ",
        "\nshow: cap\n",
        "\n<div>",
        "\n[a]: b\n",
        "[a]",
        "\n|a|\n|-|\n",
        "\\",
    ];
    for mut number in 0..marks.len().pow(3) {
        let mut file = String::new();
        for word in ["a", "", "b: c"] {
            file.extend([marks[number % marks.len()], word]);
            number /= marks.len();
        }
        let public = public_text(&file);
        assert_eq!(read(&public), read(&file), "{file:?}");
        assert_eq!(public_text(&public), public, "{file:?}");
        assert!(
            !public.contains("secret") || file.contains(['`', '\\']) || file.contains("\n    "),
            "{file:?}"
        );
    }
}

#[test]
fn only_the_marks_of_markdown_cut_a_file() {
    for (file, expected) in [
        ("## Why *exactly* [once](#/glossary) &amp; 1\\. ##", "Why exactly once & 1.:"),
        ("## 1. Intro\n## \\*a\\*\n## C#", "1. Intro: | *a*: | C#:"),
        ("a\n---\nb\n\n-----\nc\n\n***\nd", "a | b | c | d"),
        ("---\n- a\n- b\n---", "a b"),
        ("---\n# A\n\nGoal: agree\n---\nb", "A: Goal: agree | b"),
        ("## A\n\n    # b\n    show: cap", "A: # b show: cap"),
        ("````\n```\n# a\n```\n````", "``` # a ```"),
        ("````\n# a\nshow: b\n```\n## C", "# a show: b ``` | C:"),
        ("- ```\n  # a\n  ```\n- b", "# a b"),
        ("<br>\n## A\n<pre>\n\n## B", "| A: <pre> | B:"),
        ("> a\nshow: cap\nshow: gossip\n-----\nb", "a | [cap] | [gossip] | b"),
        ("Show: cap\n- Show: raft-log\n- show: gossip", "[cap] | [raft-log] | [gossip]"),
        ("- Show: two leaders can't exist.\n- Show: gossip", "Show: two leaders can't exist. Show: gossip"),
        (
            "Show: termination\n\n**Show:** n/2\n\nAs we\nshow: it is safe",
            "Show: termination Show: n/2 As we show: it is safe",
        ),
        ("## [A][b]\n[c][B]\n## D\n---\n[b]: https://e.org", "A: c | D:"),
    ] {
        assert_eq!(shown(file).trim(), expected, "{file}");
    }
}

#[test]
fn each_thing_that_a_slide_cannot_show_has_one_warning_with_its_line() {
    let long = "word ".repeat(150);
    let many = "- a\n".repeat(17);
    for (text, line, warning) in [
        ("![a](ring.png)", 6, "the picture ring.png"),
        ("## B ![a](figure:ring)", 6, "the picture ring"),
        ("![[ring.png]]", 6, "the picture ring.png"),
        ("a  \n<!-- b -->\n$R + W > N$", 8, "the formula $R + W > N$"),
        ("```mermaid\na\n```", 6, "this mermaid block"),
        ("a\n\n<style>p {}</style>", 8, "the tag <style> as text"),
        ("a[^1]\n\n[^1]: Lamport", 8, "no footnotes"),
        ("- a\n- [b](papers/raft.pdf)", 7, "can't link to \"papers/raft.pdf\""),
        ("> [!note] A callout", 6, "this alert"),
        ("Note: n2 wins", 6, "a speaker's note"),
        ("???\nn2 wins", 6, "a speaker's note"),
        ("::: notes\nn2 wins\n:::", 6, "a speaker's note"),
        ("a %% n2 wins %%", 6, "a speaker's note"),
        ("class: middle", 6, "another tool"),
        ("- [x] a", 6, "check box"),
        ("Show: raft-logg", 6, "shows this line as text"),
        ("a\n\n    <!-- b -->", 8, "will see it as code"),
        ("a <!-- b", 6, "comment never ends"),
        ("```\na", 6, "code never ends"),
        (&long, 1, "but 700 fit a screen"),
        (&many, 1, "17 lines, but 16 fit"),
    ] {
        let warnings =
            read(&format!("## A\n<!--\n![a](b.png) $c$ {long}\n-->\n\n{text}\n")).unwrap().warnings;
        let is_right = matches!(&warnings[..], [only] if only.line == line && only.message.contains(warning));
        assert!(is_right, "{text}: {warnings:?}");
    }
    assert_eq!(read(&format!("{FILE}\n```\nNote: ![a](b) %%\n```\n$5 or $6")).unwrap().warnings, []);
}
