//! The configuration of a proxy: its options, overridden by `configure` messages until the next crash.

use crate::kit::{Message, NodeContext};
use settings::{Setting, Settings};
use trace::{ProcessId, Value};

#[derive(Debug, Clone, Default)]
pub struct ProxyConfig {
    /// The name and the current value of each option.
    options: Vec<(&'static str, Value)>,
}

impl ProxyConfig {
    pub fn new(table: &[Setting], settings: &Settings) -> Self {
        let option = |&Setting { name, .. }| (name, settings.value(name).clone());
        Self { options: table.iter().map(option).collect() }
    }

    pub fn on_configure(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        for (name, current) in &mut self.options {
            if let Some(value) = message.get(name) {
                *current = value.clone();
            }
        }
        context.reply(message, "configure_ok", []);
    }

    pub fn get(&self, name: &str) -> &Value {
        self.options.iter().find(|option| option.0 == name).map_or(&Value::Null, |(_, current)| current)
    }

    /// Returns `None` unless the option is a map with at least one entry.
    pub fn table(&self, name: &str) -> Option<&Value> {
        Some(self.get(name)).filter(|value| matches!(value, Value::Map(pairs) if !pairs.is_empty()))
    }

    /// Returns the existing processes that the option lists.
    pub fn processes(&self, name: &str, context: &NodeContext<'_, '_>) -> Vec<ProcessId> {
        let Value::List(names) = self.get(name) else { return Vec::new() };
        names.iter().filter_map(|name| context.lookup(name.as_text()?)).collect()
    }
}
