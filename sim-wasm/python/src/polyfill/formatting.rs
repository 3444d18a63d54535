//! The interpreter never calls `__format__`. If a program defines it, `f"{x:>5}"` becomes
//! `f"{formatting.format_(x, f'''>5''')}"`.

use super::Polyfiller;
use super::library::PREFIX;
use super::object_features::ObjectFeature;
use ruff_python_ast::{ConversionFlag, InterpolatedElement};
use ruff_text_size::{Ranged, TextRange, TextSize};

impl Polyfiller<'_> {
    /// A subclass of `int` or `float` inherits `__format__`.
    pub(super) fn formats_objects(&self) -> bool {
        self.facts.features.mentions("__format__") || self.has(ObjectFeature::Containers)
    }

    pub(super) fn redirect_format_field(&mut self, field: &InterpolatedElement) {
        let may_be_object = if field.format_spec.is_some() {
            self.formats_objects()
        } else {
            self.facts.features.mentions("__format__")
        };
        if !may_be_object || field.conversion != ConversionFlag::None {
            return;
        }
        let brace = TextSize::of('{');
        self.edits.prepend(field.start() + brace, &format!("{PREFIX}formatting.format_(("));
        let Some(spec) = &field.format_spec else { return self.edits.append(field.end() - brace, "))") };
        let quotes = if self.source.text[spec.range()].contains('\'') { "\"\"\"" } else { "'''" };
        let colon = TextRange::new(spec.start() - TextSize::of(':'), spec.start());
        self.edits.replace(colon, &format!("),f{quotes}"));
        self.edits.append(field.end() - brace, &format!("{quotes})"));
    }
}
