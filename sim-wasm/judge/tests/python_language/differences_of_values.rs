//! Tests the notes on text, numbers and the standard library. `differences.rs` describes the format.

use super::differences::assert_notes;

#[test]
fn using_text_that_differs_gets_a_note_unless_it_is_only_logged() {
    assert_notes(
        r#"
import decimal
from collections import OrderedDict
class Plain:
    def kind(self):
        return str(type(self))  # note: text of a class
class Named:
    def __repr__(self):
        return f"<{type(self)}>"
def describe(msg, table):
    plain, named, cache, terms = Plain(), Named(), OrderedDict(), {}
    key = f"{plain}"  # note: text of a class
    key = "%s" % describe  # note: text of a class
    key = str(cache.items())  # note: `odict_`
    key = str(1125899906842624.25)  # note: last digit
    key = f"{named} {type(msg)} {type(plain).__name__} {list(cache.items())} {str(0.1)} {str(5e-324)}"
    log(f"{plain} {Plain} {cache.items()}")
    try:
        terms[len(msg)]
    except Exception as error:
        log(str(error))
        reply(msg, {"text": str(error)})
    try:
        terms["a"] + table[0]
    except decimal.InvalidOperation as error:
        return repr(error)  # note: this module's exceptions
    except Exception as error:
        reply(msg, {"text": str(error)})
"#,
    );
}

#[test]
fn depending_on_a_detail_of_numbers_gets_a_note() {
    assert_notes(
        r#"
import math, random
from math import exp as grow
def work(msg, x, rows):
    score = -math.log(x) / 2
    reply(msg, {"score": score})
    send("n1", {"delay": random.expovariate(2)})
    is_same = grow(x) == x
    key = str(x**2.5)
    reply(msg, {"score": round(score, 6), "root": math.sqrt(x), "square": x**2, "text": f"{score:.2f}", "high": score > 8})
    counts, weights = {1: 0}, {}
    counts[x / 2] = 1  # note: keeps the old key
    weights[1.0] = counts[2] = 1
    missing = float("nan")
    found = missing in rows  # note: any `nan`
    shard = hash((len(rows), 7)) % 3  # note: different number
    return hash(x), hash((x, "a")), math.nan in rows
"#,
    );
}

#[test]
fn a_pattern_that_can_match_nothing_gets_a_note() {
    assert_notes(
        r#"
import re
SPACES = re.compile(r"\s*")
def work(text):
    words = re.findall(r"\w*", text)  # note: empty match
    words = SPACES.split(text)  # note: empty match
    text = re.sub(".*", "x", text)  # note: empty match
    text = re.sub(r"\s*", "", text) + re.sub(r"^\s*", " ", text) + re.sub(r"\b", " ", text)
    return re.findall(r"\w+", text), SPACES.match(text), re.split(r"\s*,\s*", text), text.split("a*")
"#,
    );
}

#[test]
fn depending_on_a_difference_in_a_module_gets_a_note() {
    assert_notes(
        r#"
import os, sys, time, unicodedata
from dataclasses import fields
from pathlib import Path
def work(entry):
    is_linux = sys.platform == "linux"  # note: playground's interpreter
    is_new = sys.platform == "win32" or sys.version_info >= (3, 11)
    log(sys.version)
    name = unicodedata.name("a", "")  # note: no names
    files = list(Path(".").glob("*"))  # note: no real files
    folders = list(os.walk("."))  # note: no real files
    path = Path("a\\b")  # note: backslash
    month = time.strptime("2020-01", "%Y-%m")  # note: without a day
    moment = time.gmtime(0)
    parts = tuple(moment)  # note: 11 items
    parts = moment[:6], moment.tm_year, time.strftime("%Y", moment), Path("a/b").name
    numbers = [field.name for field in fields(entry) if field.type is int]  # note: annotation is text
    kind = type(entry).__annotations__["term"]  # note: annotation is text
    return entry.type, list(type(entry).__annotations__)
"#,
    );
}
