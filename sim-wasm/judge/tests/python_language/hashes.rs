//! Tests `hash` in nodes and scenarios. The interpreter's own version depends on the size of a pointer, so a
//! program must get it only where that makes no difference.

use crate::common::handler::{SCENARIO, assert_passes, program};
use crate::common::{assert_clean, spec};

const CLASSES: &str = r#"
import dataclasses, datetime, decimal
@dataclasses.dataclass(frozen=True)
class Frozen:
    field: object
class Custom:
    def __init__(self, number):
        self.number = number
    def __hash__(self):
        return self.number
class Plain:
    def method(self):
        pass
"#;

fn assert_everywhere(assertions: &str) {
    let scenarios = format!("{CLASSES}{assertions}{SCENARIO}");
    let report =
        judge::run(&spec(&scenarios), &program(CLASSES, assertions), "go", 1).expect("the task loads");
    assert_clean(&report);
}

#[test]
fn a_big_integer_hashes_as_in_cpython_wherever_it_stands() {
    // These are the remainders modulo 2**61 - 1.
    assert_everywhere(
        r"
assert [hash(n) for n in [2**63, 2**70, -(2**70), -(2**122)]] == [4, 512, -512, -2]
for big in [2.0**70, decimal.Decimal(2**70), complex(2**70, 0), Custom(2**70)]:
    assert hash(big) == 512
for wrap in [lambda n: (1, (n,)), lambda n: frozenset([1, n]), Frozen]:
    assert hash(wrap(2**70)) == hash(wrap(512))
",
    );
}

#[test]
fn other_hashes_are_made_of_text_and_numbers() {
    assert_everywhere(
        r#"
def unsalted(value):
    return hash(frozenset([value]))
plain, moment = Plain(), datetime.datetime(2020, 1, 1)
assert hash(plain) == hash((id(plain),)) != hash(Plain())
assert hash(range(5, 20, 5)) == hash((3, 5, 10))
assert unsalted(b"a") == unsalted("61") and hash(moment) == unsalted(moment.isoformat())
assert (hash(Plain), hash(plain.method)) == (unsalted("type"), unsalted("function"))
"#,
    );
}

#[test]
fn portable_hashes_keep_the_values_of_earlier_releases() {
    assert_everywhere(
        r#"
for value, expected in [
    (-1, -2), (2**63 - 1, 2**63 - 1), (-(2**63), -(2**63)), (1.5, 4609434218613702656), (1 + 2j, 2000007),
    (float("inf"), 9218868437227405312), (None, -7376904247260835724), (int, -6751866591645121981),
    ((1, 2), -358736473817604792), (frozenset([1, "a", (2,)]), -3078139111298412060),
    (Frozen("a"), -6003337491219456027), (datetime.date(2020, 1, 1), 7465429730457531826),
]:
    assert hash(value) == expected, value
"#,
    );
}

#[test]
fn the_salt_of_a_node_is_that_of_earlier_releases() {
    assert_passes("", r#"assert hash("a") == hash(b"a") == 1698376593529048695"#);
}

#[test]
fn an_unhashable_value_raises() {
    assert_everywhere(
        r"
class Equal:
    def __eq__(self, other):
        return True
for value in [[], (1, {}), Frozen([]), Equal(), Custom('text')]:
    try:
        assert hash(value) is None
    except TypeError:
        pass
",
    );
}

#[test]
fn a_hash_method_can_hash_text() {
    assert_everywhere(
        r#"
class Key:
    def __init__(self, name):
        self.name = name
    def __eq__(self, other):
        return self.name == other.name
    def __hash__(self):
        return hash((self.name, 1))
assert {Key("a"): 7}[Key("a")] == 7 and hash(Key("a")) == hash(("a", 1))
"#,
    );
}
