//! Adds missing methods to built-in types, and lets programs use their methods as values.
//!
//! `a.union(b, c)` becomes `sets.extend(a).union(b, c)`. Each `extend` wraps values of its own type, and
//! returns all others as they are.

use super::Polyfiller;
use super::library::PREFIX;
use ruff_python_ast::{Arguments, ExprAttribute};
use ruff_text_size::Ranged;

/// Names of built-in types, and the methods that they share.
const METHODS: &[(&str, &str)] = &[
    ("list deque", "append clear copy count extend index insert pop remove reverse"),
    ("list", "sort"),
    ("deque", "appendleft extendleft popleft rotate"),
    ("tuple", "count index"),
    (
        "dict defaultdict Counter",
        "clear copy fromkeys get items keys move_to_end pop popitem setdefault update values",
    ),
    (
        "set frozenset",
        "copy difference intersection isdisjoint issubset issuperset symmetric_difference union",
    ),
    (
        "set",
        "add clear difference_update discard intersection_update pop remove symmetric_difference_update update",
    ),
    (
        "str bytes",
        "capitalize center count endswith find index isalnum isalpha isascii isdigit islower isspace istitle \
         isupper join ljust lower lstrip partition removeprefix removesuffix replace rfind rindex rjust \
         rpartition rsplit rstrip split splitlines startswith strip swapcase title upper zfill",
    ),
    ("str", "casefold encode format isdecimal isidentifier isnumeric maketrans translate"),
    ("bytes", "decode fromhex hex"),
    ("int", "bit_count bit_length from_bytes to_bytes"),
    ("int float", "is_integer"),
    ("Pattern", "findall fullmatch match search"),
];

/// The interpreter can already call these methods on their type.
const CLASS_METHODS: [&str; 2] = ["fromhex", "fromkeys"];

fn owner_types(method: &str) -> impl Iterator<Item = &'static str> {
    let rows = METHODS.iter().filter(move |(_, methods)| methods.split(' ').any(|name| name == method));
    rows.flat_map(|(types, _)| types.split(' '))
}

impl Polyfiller<'_> {
    /// `arguments` is set if the attribute is called.
    pub(super) fn redirect_attribute(&mut self, attribute: &ExprAttribute, arguments: Option<&Arguments>) {
        let (receiver, name) = (&*attribute.value, attribute.attr.as_str());
        // Fields such as `self.items` are common, and `self` is never of a built-in type.
        if receiver.as_name_expr().is_some_and(|receiver| receiver.id == "self") {
            return;
        }
        let is_unbound = !CLASS_METHODS.contains(&name)
            && self.builtin_name(receiver).is_some_and(|kind| owner_types(name).any(|owner| owner == kind));
        if let Some(variable) = self.source_of_attribute(attribute) {
            self.edits.wrap(receiver, &format!("{}._if_module", &variable[PREFIX.len()..]));
        } else if is_unbound || (arguments.is_none() && owner_types(name).next().is_some()) {
            self.bind_method(attribute);
        } else if let Some(file) = self.file_for_method(name, arguments) {
            self.edits.wrap(receiver, &format!("{file}.extend"));
        } else {
            self.adapt_receiver(attribute, arguments.is_some());
        }
    }

    /// `d.get` becomes `methods.bind(d, "get", ("dict",), lambda o, *a, **k: o.get(*a, **k))`.
    fn bind_method(&mut self, attribute: &ExprAttribute) {
        let name = attribute.attr.as_str();
        let owners = owner_types(name).collect::<Vec<_>>().join("','");
        let file = self.file_for_method(name, None);
        let receiver = file.map_or_else(|| "o".to_owned(), |file| format!("{PREFIX}{file}.extend(o)"));
        self.edits.wrap(attribute, "methods.bind");
        self.edits.replace_with_comma(&*attribute.value, ".");
        let arguments = format!("'{name}',('{owners}',),lambda o,/,*a,**k:{receiver}.{name}(*a,**k)");
        self.edits.replace(attribute.attr.range(), &arguments);
    }

    /// Returns the library file for a method, unless the interpreter handles these arguments itself.
    fn file_for_method(&self, name: &str, arguments: Option<&Arguments>) -> Option<&'static str> {
        let is_simple = |arguments: &Arguments| {
            !arguments.keywords.is_empty() || matches!(&*arguments.args, [only] if !only.is_starred_expr())
        };
        match name {
            "union" | "intersection" | "difference" | "update" if !arguments.is_some_and(is_simple) => {
                Some("sets")
            }
            "difference_update" | "intersection_update" | "symmetric_difference_update" => Some("sets"),
            "bit_count" | "bit_length" | "from_bytes" | "is_integer" | "to_bytes" => Some("numbers"),
            "maketrans" | "translate" => Some("translation"),
            "move_to_end" => Some("collections"),
            "popitem" if !arguments.is_some_and(Arguments::is_empty) => Some("collections"),
            "randint" | "randrange" if self.facts.may_have_big_integers => Some("random"),
            "sort" if self.facts.features.has_order => Some("sorting"),
            "sort" if arguments.is_none_or(|arguments| self.key_may_call_host(arguments)) => {
                Some("callbacks")
            }
            _ => None,
        }
    }
}
