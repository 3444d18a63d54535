//! Judges one history in the notations of Clojure, and as people paste it. Each form gives the result of the
//! clean file, or an error with the cause and the line.

use crate::recorded::{call, expect, update};
use histories::judge;

const EDN: &str = r#"{:process 0, :type :invoke, :f :write, :value "a b"}
{:process 0, :type :ok, :f :write, :value "a b"}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value "c"}"#;

const JSON: &str = r#"{"process": 0, "type": "invoke", "f": "write", "value": "a b"}
{"process": 0, "type": "ok", "f": "write", "value": "a b"}
{"process": 1, "type": "invoke", "f": "read", "value": null}
{"process": 1, "type": "ok", "f": "read", "value": "c"}"#;

const COLUMNS: &str =
    "0\t:invoke\t:write\t\"a b\"\n0\t:ok\t:write\t\"a b\"\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t\"c\"";

/// The history fails, so that the reason shows what was read.
#[track_caller]
fn assert_reads_as_clean(text: &str) {
    let result = |text: &str| {
        let report = judge("register", &[], None, "history.txt", text.as_bytes()).remove(0);
        (report.verdict.name(), report.operations, report.reason)
    };
    assert_eq!(result(EDN).0, "fail");
    assert_eq!(result(text), result(EDN), "{text}");
}

/// Replaces `%` in the form with each line, and `N` with its number.
fn each_line(text: &str, form: &str) -> String {
    let line = |(number, line): (u32, &str)| form.replace('N', &number.to_string()).replace('%', line) + "\n";
    (8..).zip(text.lines()).map(line).collect()
}

#[test]
fn margins_and_surroundings_are_ignored_in_every_format() {
    let margins = [
        "    N\t%",
        "N: %",
        "N:%",
        "N. %",
        "N | %",
        "N %",
        "> %",
        "> > %\r",
        "> N %",
        "`%`",
        "\u{feff}%",
        "\u{a0} %",
    ];
    let surroundings = [
        "## Bug\n1. I ran [the test](x) (twice).\n```clojure\n%\n```\nIs this :ok?",
        "~~~\n%\n~~~",
        "```%```",
        "$ cat history\n%",
        "user=> h\n%\nuser=> ",
        "=> %",
    ];
    for text in [EDN, JSON, COLUMNS] {
        margins.iter().for_each(|form| assert_reads_as_clean(&each_line(text, form)));
        for form in surroundings {
            assert_reads_as_clean(&form.replace('%', text));
            assert_reads_as_clean(&each_line(&form.replace('%', text), "> %"));
        }
        assert_reads_as_clean(&text.replace("\"a b\"", "“a b”").replace('"', "”"));
        assert_reads_as_clean(&text.replacen('\n', "\n```\n", 2));
    }
    assert_reads_as_clean(&EDN.replacen("\"a b\"", "“a b”", 1));
    assert_reads_as_clean(&(each_line(COLUMNS, "N\t%") + "12 :nemesis :info :stop nil\n\tat Client.java"));
    expect("register", "0 :invoke :write 1\n1 :invoke :read nil", "unknown: no operation succeeded");
}

#[test]
fn code_that_only_wraps_a_history_is_ignored() {
    let wrappers = [
        "(def ops (h/history\n[%]))",
        "(ns a.b (:require [jepsen.history :as h]))\n(def ^:private h \"A doc.\" (history/index (vec '(%))))",
        "(h/history [%] {:dense-indices? true})",
        "(list %)",
        "'[%]",
        "^{:name \"a\"} (%)",
        "#!/usr/bin/env bb\n[%]",
        "user=> (def h\n  #_=> [%])\n#'user/h",
        "jepsen.etcd> (pprint (take 4 (filter #(:type %1) h)))\n(%)\nnil",
    ];
    for wrapper in wrappers {
        assert_reads_as_clean(&wrapper.replace("%1", "\0").replace('%', EDN).replace('\0', "%"));
    }
}

#[test]
fn an_operation_can_have_any_notation_of_a_map() {
    for form in
        ["#jepsen.history.Op%", "#a.b/op %", "#:op%", "#::%", "^:a #^{:b 1} %", "#_ #_ 1 2 % ; c", "(h/op %)"]
    {
        assert_reads_as_clean(&format!("[{}]", each_line(EDN, form)));
        assert_reads_as_clean(&each_line(EDN, &form.replace("(h/op %)", "%")));
    }
    for (old, new) in
        [(", ", ",\n "), (":", "::"), (":type :", ":type :user/"), ("{", "{:error #error {:via [...]} ")]
    {
        assert_reads_as_clean(&EDN.replace(old, new));
    }
    assert_reads_as_clean(&EDN.replace("{:", "{:op/").replace(", :", ", :op/"));
}

/// The notations in a row are equal values, and differ from those in all other rows.
const VALUES: &[&[&str]] = &[
    &[
        "16",
        "+16",
        "16N",
        "16M",
        "16.00M",
        "0x10",
        "0X10N",
        "020",
        "2r10000",
        "36rG",
        "32/2",
        "'16",
        "^:a #_ 1 16",
    ],
    &["-16", "-0x10", "-32/2"],
    &["0", "-0", "0/5"],
    &["1.5", "15e-1", "1.50M"],
    &["0.10000000000000000001M"],
    &["0.10000000000000000002M"],
    &["1/3", "2/6"],
    &["-1/3"],
    &["\"1/3\""],
    &["18446744073709551616", "18446744073709551616N", "0x10000000000000000"],
    &["18446744073709551617N"],
    &["##Inf"],
    &["##-Inf"],
    &["##NaN"],
    &[r"\A", r"\u0041", r"\o101", r#""\101""#],
    &[r"\formfeed", r#""\f""#],
    &["\"😀\"", r#""\ud83d\ude00""#],
    &[r#"#"\d\"""#],
    &["#{1 2 :a}", "#{:a, 2, 1}"],
    &["[3 2 1]", "(3 2 1)", "'(3 2 1)"],
    &["{:a/b 1 :c 2}", "#:a{:b 1 :_/c 2}"],
    &["{:b 1 :c 2}", "#a.Record{:c 2 :b 1}"],
    &[r#"#object[java.time.Year 0x5f3a "2020"]"#, r#"#object[java.time.Year 0x77b1 "2020"]"#],
    &["#<Atom@1f: <a, b>>"],
    &["#'a/b"],
    &["#inst \"2020-01-01T00:00:00.000-00:00\""],
    &["#uuid \"f81d4fae-7dec-11d0-a765-00a0c91e6bf6\""],
];

#[test]
fn two_notations_are_the_same_value_only_if_they_mean_the_same() {
    for (row, written) in VALUES.iter().map(|row| (row, row[0])) {
        for read in VALUES.concat() {
            let history = update("write", written) + &call("read", "nil", read);
            expect("register", &history, if row.contains(&read) { "pass:" } else { "fail:" });
        }
    }
}

#[test]
fn a_cas_with_a_key_can_be_flat() {
    for cas in ["[7 1 2]", "[7 [1 2]]", "(independent/tuple 7 [1 2])"] {
        let history = |read| {
            let operations = update("write", "[7 1]") + &update("cas", cas) + &call("read", "[7 nil]", read);
            format!("(def h [{operations}])")
        };
        expect("cas-register", &history("[7 2]"), "pass:");
        expect("cas-register", &history("[7 1]"), "fail:");
    }
    expect(
        "cas-register",
        &(update("write", "1") + &update("cas", "[7 1 2]")),
        "if all other calls have [key value]",
    );
}

#[test]
fn incomplete_or_computed_histories_are_refused_with_their_line() {
    let table = [
        (format!("({EDN}\n...)"), "line 5: `...` stands for values that are left out"),
        (EDN.replace("\"c\"", "[1 2 ...]"), "line 4: `...` stands for values"),
        (EDN.replace(":value \"c\"", "…"), "line 4: `…` stands for values"),
        (EDN.replace("\"c\"", "#"), "line 4: `#` stands for a value that is left out"),
        (format!("```\n{EDN}\n```\n[...]"), "line 7: "),
        (format!("{JSON}\n..."), "line 5: operations are left out"),
        (format!("{COLUMNS}\n…"), "line 5: lines are left out"),
        (format!("{COLUMNS}\n- 2 :invoke :read nil"), "line 5: there is text before this operation"),
        (format!("(def h\n(reverse [{EDN}]))"), "line 2: `reverse` is code"),
        (format!("(check {{:models []}} [{EDN}])"), "line 1: `check` is code"),
        (format!("(def h [{}])", EDN.replace("\"c\"", "(inc 1)")), "line 4: `inc` is code"),
        ("(def h [(invoke-op 0 :read nil)])".to_owned(), "line 1: `def` is code"),
        (format!("(def a [{EDN}])\n(def b [{EDN}])"), "line 5: there is more text after the end"),
        (format!("(def h [{EDN}]"), "line 1: the bracket that opens here has no closing `)`"),
        (format!("Here it is:\n{EDN}"), "line 1: `Here` is not an operation"),
        ("\n| :process | :type |\n|---+---|".to_owned(), "line 2: a table doesn't show"),
        ("(vec ".repeat(5_000) + EDN, "line 1: values are nested more than"),
    ];
    for (text, expected) in table {
        expect("register", &text, &format!("error: {expected}"));
    }
}
