//! Adapts functions and methods of the interpreter's own modules that accept less than CPython's do.
//!
//! The edits go by name alone. So each adapter checks what it gets, and returns a program's own values as they are.

use super::Polyfiller;
use crate::syntax::scan::has_word;
use ruff_python_ast::{Expr, ExprAttribute, ExprCall};

const DATE_METHODS: &str = "fromordinal fromtimestamp now timetuple today toordinal utcfromtimestamp utcnow";

/// Functions of `hashlib`, `base64` and `binascii` that take bytes.
const BYTE_FUNCTIONS: &str =
    "b64decode b64encode blake2b blake2s crc32 hexlify md5 sha1 sha256 sha3_256 sha512 urlsafe_b64encode";

impl Polyfiller<'_> {
    /// `timedelta(seconds=0.5)` becomes `dates.with_fractions(timedelta)(seconds=0.5)`.
    pub(super) fn adapt_function(&mut self, call: &ExprCall) {
        let name = match &*call.func {
            Expr::Name(name) => name.id.as_str(),
            Expr::Attribute(attribute) => attribute.attr.as_str(),
            _ => return,
        };
        let features = &self.facts.features;
        let has_named_tuples = features.mentions("namedtuple") || features.mentions("NamedTuple");
        let adapter = match name {
            "timedelta" => "dates.with_fractions",
            "dumps" if call.arguments.find_keyword("default").is_some() => "encoding.with_default",
            "dump" | "dumps" if has_named_tuples => "encoding.with_default",
            _ if features.mentions("bytearray") && has_word(BYTE_FUNCTIONS, name) => "buffers.accepting",
            _ => return,
        };
        self.edits.wrap(&*call.func, adapter);
    }

    /// `datetime.now` becomes `dates.extend(datetime).now`.
    pub(super) fn adapt_receiver(&mut self, attribute: &ExprAttribute, is_called: bool) {
        let (features, name) = (&self.facts.features, attribute.attr.as_str());
        if features.mentions("datetime") && has_word(DATE_METHODS, name) {
            self.edits.wrap(&*attribute.value, "dates.extend");
        } else if features.mentions("bytearray") && is_called && matches!(name, "join" | "update") {
            self.edits.wrap(&*attribute.value, "buffers.extend");
        }
    }
}
