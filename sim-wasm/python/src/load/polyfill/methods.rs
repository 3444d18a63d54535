//! Adds missing methods to built-in types, and lets programs use their methods as values.
//!
//! `a.union(b, c)` becomes `sets.extend(a).union(b, c)`. Each `extend` wraps values of its own type, and
//! returns all others as they are.

use super::Polyfiller;
use super::library::PREFIX;
use crate::syntax::scan::has_word;
use ruff_python_ast::{Arguments, Expr, ExprAttribute, ExprCall};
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
    ("generator", "__next__ close send throw"),
    ("Pattern", "findall fullmatch match search"),
];

/// The special methods that programs ask for with `hasattr`.
const SPECIAL_METHODS: &[(&str, &str)] = &[
    (
        "list deque tuple dict defaultdict Counter str bytes range",
        "__contains__ __getitem__ __iter__ __len__",
    ),
    ("set frozenset dict_keys dict_items", "__contains__ __iter__ __len__"),
    ("dict_values", "__iter__ __len__"),
    ("list deque dict defaultdict Counter", "__delitem__ __setitem__"),
    ("function builtin_function_or_method type partial", "__call__"),
];

/// The interpreter can already call these methods on their type.
const CLASS_METHODS: [&str; 2] = ["fromhex", "fromkeys"];

pub fn owner_types(method: &str) -> impl Iterator<Item = &'static str> {
    owners_in(METHODS, method)
}

fn owners_in(table: &'static [(&str, &str)], method: &str) -> impl Iterator<Item = &'static str> {
    let rows = table.iter().filter(move |(_, methods)| has_word(methods, method));
    rows.flat_map(|(types, _)| types.split(' '))
}

/// Recognizes bounds that certainly fit into 64 bits, for which the interpreter's faster `randint` is enough.
fn are_small_numbers(arguments: &Arguments) -> bool {
    arguments.args.iter().all(|bound| match bound {
        Expr::NumberLiteral(literal) => {
            literal.value.as_int().is_some_and(|number| number.as_i64().is_some())
        }
        _ => false,
    })
}

impl Polyfiller<'_> {
    /// `arguments` is set if the attribute is called.
    pub(super) fn redirect_attribute(&mut self, attribute: &ExprAttribute, arguments: Option<&Arguments>) {
        let (receiver, name) = (&*attribute.value, attribute.attr.as_str());
        // Fields such as `self.items` are common, and the receiver of a method is never of a built-in type.
        let own_receiver = self.enclosing.and_then(|enclosing| enclosing.receiver);
        if receiver.as_name_expr().is_some_and(|receiver| Some(receiver.id.as_str()) == own_receiver) {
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
        let arguments = self.method_description(name, owner_types(name).collect());
        self.edits.wrap(attribute, "methods.bind");
        self.edits.replace_with_comma(&*attribute.value, ".");
        self.edits.replace(attribute.attr.range(), &arguments);
    }

    /// Lets `hasattr(value, "items")` and `getattr` find the methods of built-in types.
    pub(super) fn expose_attribute(&mut self, call: &ExprCall) {
        let (Some("getattr" | "hasattr"), [value, Expr::StringLiteral(name), ..]) =
            (self.builtin_name(&call.func), &*call.arguments.args)
        else {
            return;
        };
        let name = name.value.to_str();
        let owners: Vec<_> = owner_types(name).chain(owners_in(SPECIAL_METHODS, name)).collect();
        if !owners.is_empty() {
            self.edits.wrap_with(value, "methods.expose", &self.method_description(name, owners));
        }
    }

    fn method_description(&self, name: &str, owners: Vec<&str>) -> String {
        let file = self.file_for_method(name, None);
        let receiver = file.map_or_else(|| "o".to_owned(), |file| format!("{PREFIX}{file}.extend(o)"));
        format!("'{name}',('{}',),lambda o,/,*a,**k:{receiver}.{name}(*a,**k)", owners.join("','"))
    }

    /// Recognizes a search from a position for text that may be empty.
    fn may_search_for_nothing(&self, arguments: &Arguments) -> bool {
        let [part, _, ..] = &*arguments.args else { return false };
        let is_empty = matches!(self.source.text[part.range()].trim_start_matches('b'), "''" | "\"\"");
        self.facts.file.is_none() && (is_empty || !part.is_literal_expr())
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
            "count" | "endswith" | "find" | "index" | "rfind" | "rindex" | "startswith"
                if arguments.is_some_and(|arguments| self.may_search_for_nothing(arguments)) =>
            {
                Some("substrings")
            }
            "__subclasses__" | "mro" => Some("classes"),
            "sub" if self.facts.file.is_none() => Some("patterns"),
            "maketrans" | "translate" => Some("translation"),
            "move_to_end" => Some("collections"),
            "popitem" if !arguments.is_some_and(Arguments::is_empty) => Some("collections"),
            "randint" | "randrange" if !arguments.is_some_and(are_small_numbers) => Some("random"),
            _ => None,
        }
    }
}
