//! Each case has a text, the outline of its tree, and the problems that an author hears of.

use super::*;

fn outline(nodes: &[MarkdownNode]) -> String {
    let of_node = |node: &MarkdownNode| match node {
        MarkdownNode::Text(text) => text.clone(),
        MarkdownNode::Code(text) => format!("code[{text}]"),
        MarkdownNode::CodeBlock { language, text } => format!("{language}[{}]", text.trim_end()),
        MarkdownNode::LineBreak => "br[]".to_owned(),
        MarkdownNode::Rule => "hr[]".to_owned(),
        MarkdownNode::Element(element, content) => format!("{}[{}]", name(element), outline(content).trim()),
    };
    nodes.iter().map(of_node).collect()
}

fn name(element: &MarkdownElement) -> &str {
    match element {
        MarkdownElement::Paragraph => "p",
        MarkdownElement::Heading { .. } => "h",
        MarkdownElement::Inline(name) | MarkdownElement::Block(name) => name,
        MarkdownElement::NumberedList { .. } => "ol",
        MarkdownElement::FoldOut { is_open: true } => "open",
        MarkdownElement::FoldOut { is_open: false } => "details",
        MarkdownElement::Link { url, .. } => url,
        MarkdownElement::Figure { name } => name,
        MarkdownElement::Table => "table",
        MarkdownElement::TableHead => "thead",
        MarkdownElement::Cell { is_heading: true, .. } => "th",
        MarkdownElement::Cell { is_heading: false, .. } => "td",
    }
}

/// Returns each problem as `line: message`.
fn problems(text: &str) -> Vec<String> {
    let all = Markdown::parse(text).problems.into_iter().chain(pitfalls(text));
    all.map(|problem| format!("{}: {}", crate::source::line_of(text, problem.offset), problem.item.message()))
        .collect()
}

#[test]
fn the_page_shows_these_texts_as_they_are_meant() {
    for (text, expected) in [
        ("2<sup>32</sup> and x<SUB>i</SUB>", "p[2sup[32] and xsub[i]]"),
        ("a<br>b<br />c <!-- a note -->", "p[abr[]bbr[]c]"),
        ("<div>\nOne `x`\n&amp; **two**\n</div>\n<div>3</div>", "p[One code[x] & strong[two]]p[3]"),
        ("<div>\n\n- a\n\n</div>", "ul[li[a]]"),
        ("<details open><summary>Why?</summary>\n\nSo.\n\n</details>", "open[summary[Why?]p[So.]]"),
        ("<details>\n<summary>\nA <b>b</b>\n</summary>c</details>", "details[summary[A b[b]]c]"),
        ("<details><summary>A</summary>\n\nb</details>\n\nc", "details[summary[A]p[b]]p[c]"),
        ("<!--\nhidden\n\n-->\n\n[//]: # (hidden)\n\nshown", "p[shown]"),
        (
            "[a](#/demos) [b][1] <c@d.org>\n\n[1]: https://e.org",
            "p[#/demos[a] https://e.org[b] mailto:c@d.org[c@d.org]]",
        ),
        ("![A `b`](figure:ring)", "p[ring[A code[b]]]"),
        ("| a | b |\n| - | - |\n| `\\|` |\n", "table[thead[th[a]th[b]]tr[td[code[|]]td[]]]"),
        ("$5-$10, a < b, rows[i][j], \\[1\\], 2 * 3 * 4", "p[$5-$10, a < b, rows[i][j], [1], 2 * 3 * 4]"),
        ("```python\n<b> $x$ \\(a\\)\n```", "python[<b> $x$ \\(a\\)]"),
    ] {
        assert_eq!(outline(&Markdown::parse(text).nodes), expected);
        assert_eq!(problems(text), [""; 0], "{text}");
    }
}

#[track_caller]
fn assert_problems(cases: &[(&str, &str, &str)]) {
    for (text, expected, problem) in cases {
        assert_eq!(outline(&Markdown::parse(text).nodes), *expected);
        let found = problems(text);
        assert!(matches!(&found[..], [only] if only.starts_with(problem)), "{text}: {found:?}");
    }
}

#[test]
fn other_html_keeps_its_words_and_gets_a_problem_with_its_line() {
    assert_problems(&[
        ("a\nto <successor> now", "p[a to <successor> now]", "2: the page shows the tag <successor> as text"),
        ("from <a> to `b`", "p[from <a> to code[b]]", "1: the tag <a> has no partner"),
        ("a\n\n</details>", "p[a]p[</details>]", "3: the tag </details> has no partner"),
        ("<details>\n\na", "details[p[a]]", "1: the tag <details> has no partner"),
        ("<!-- a\n\nb", "p[<!-- a  b]", "1: the tag <!-- has no partner"),
        ("<div class=\"note\">\na\n</div>", "p[a]", "1: the page ignores the attributes of <div class"),
        (
            "> <div>\n> a\n> <img src=b>\n> </div>",
            "blockquote[p[a   <img src=b>]]",
            "3: the page shows the tag <img",
        ),
    ]);
}

#[test]
fn other_markdown_gets_a_problem_with_its_line() {
    assert_problems(&[
        ("![The `ring`](ring.png)", "p[em[The code[ring]]]", "1: the page shows only the description"),
        ("![a](https://b.org/c.png)", "p[em[a]]", "1: the page shows only the description"),
        ("![a](figure:b \"c\")", "p[b[a]]", "1: the page drops the figure's title \"c\""),
        ("[a](../triple/lesson.md)", "p[a]", "1: the page can't link to \"../triple/lesson.md\""),
        (
            "| a |\n| - |\n| b | c |\n",
            "table[thead[th[a]]tr[td[b]td[c]]]",
            "3: the table's heading has no column for \"c\"",
        ),
        ("```py a = 1\nb\n```", "py[b]", "1: the page drops \"a = 1\""),
        ("```mermaid\na\n```", "mermaid[a]", "1: the page shows the source of this mermaid block"),
        (
            "a\n$\\lfloor n/2 \\rfloor$",
            "p[a $\\lfloor n/2 \\rfloor$]",
            "2: the page doesn't typeset the formula $",
        ),
        ("$$\nn\n$$", "p[$$ n $$]", "1: the page doesn't typeset the formula $$ n $$"),
        ("a \\(n\\)", "p[a (n)]", "1: the page doesn't typeset the formula that begins with \\("),
        ("a[^1]\n\n[^1]: b c", "p[a[^1]]p[[^1]: b c]", "3: the page has no footnotes"),
        ("> [!NOTE]\n> a", "blockquote[p[[!NOTE] a]]", "1: the page shows this alert"),
        ("a [b][c]", "p[a [b][c]]", "1: no line defines the link [c]"),
        ("a\n\n[Note]: important", "p[a]", "3: the page drops this line"),
        ("2*3*4", "p[2em[3]4]", "1: the page drops the asterisks of *3*"),
    ]);
}

#[test]
fn only_known_schemes_become_links_and_no_script_becomes_an_element() {
    for url in
        ["javascript:alert(1)", " JavaScript:x", "data:text/html,x", "vbscript:x", "//host/x", "file:///x"]
    {
        assert_eq!(outline(&Markdown::parse(&format!("[a](<{url}>)")).nodes), "p[a]", "{url}");
    }
    assert_eq!(outline(&Markdown::parse("<script>a</script>").nodes), "p[<script>a</script>]");
}

#[test]
fn any_mixture_of_markup_keeps_every_word() {
    let marks = [
        " ",
        "\n",
        "\n\n",
        "\n\n> ",
        "\n\n- ",
        "*",
        "`",
        "<b>",
        "</b>",
        "<x>",
        "<div>",
        "</div>",
        "\n\n<details>",
        "</details>",
        "<summary>",
        "</summary>",
        "\n\n| é |\n| - |\n",
        "|",
        "[",
        "](#/)",
        "![",
        "$",
        "\\",
    ];
    for mut number in 0..marks.len().pow(3) {
        let mut text = String::new();
        for word in ["1st", "2nd", "3rd"] {
            text.extend([marks[number % marks.len()], word]);
            number /= marks.len();
        }
        let shown = outline(&Markdown::parse(&text).nodes);
        assert!(["1st", "2nd", "3rd"].iter().all(|word| shown.contains(word)), "{text:?}: {shown}");
    }
}

#[test]
fn deep_nesting_keeps_its_text_in_a_flat_tree() {
    let shown = outline(&Markdown::parse(&format!("{}a", ">".repeat(60_000))).nodes);
    assert!(shown.contains("[a]") && shown.len() < 1_000, "{shown}");
}

#[test]
fn a_short_text_loses_only_marks_that_have_a_partner() {
    let show = |text: &str, parts: Vec<TextPart>| -> String {
        let show_part = |part: TextPart| match &text[part.range] {
            words if part.is_marked => format!("[{words}]"),
            words => words.to_owned(),
        };
        parts.into_iter().map(show_part).collect()
    };
    for (text, expected) in
        [("`a` and `b`", "[a] and [b]"), ("`a` or ` b", "[a] or ` b"), ("a `` b", "a `` b")]
    {
        assert_eq!(show(text, split_at_code(text)), expected);
    }
    for text in ["2**32 or 2**64", "2 ** 32 or 2 ** 64", "`**a` and `**b`", "**a"] {
        assert_eq!(show(text, split_at_bold(text)), text);
    }
    let text = "**a `2**3`** and **node**s";
    assert_eq!(show(text, split_at_bold(text)), "[a `2**3`] and [node]s");
}
