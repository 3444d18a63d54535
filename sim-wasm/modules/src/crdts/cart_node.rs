//! `cart-node`: an observed-remove set, and a shopping cart whose entries are `[item, quantity]` in that set.
//!
//! Every add gets a new tag, and a removal turns the tags that its node knows into tombstones. Nodes exchange
//! `gossip {state}`, where the state is `{adds: {tag: element}, removed: [tag]}`.

use crate::kit::bodies::reject_unknown;
use crate::kit::error_codes::MALFORMED;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

pub const MODULE: Module = Module {
    name: "cart-node",
    description: "An OR-Set of texts and a shopping cart, both in memory. The set has `add {element}`, \
           `remove {element}` and `read {}` → `read_ok {value}`. The cart has `put_in {item, quantity}`, \
           `take_out {item}` and `view {}` → `view_ok {cart}`. It gossips its state to two random peers every \
           100 ms. An add wins over a concurrent removal.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(CartNode::default())),
};

const GOSSIP_TIMER: u64 = 0;
const GOSSIP_MS: u64 = 100;
const FANOUT: usize = 2;

#[derive(Debug, Clone, Default)]
struct CartNode {
    /// The tags without a tombstone, each with its element.
    adds: Vec<(String, Value)>,
    removed: BTreeSet<String>,
    tags_created: u64,
}

struct CartEntry<'a> {
    item: &'a str,
    quantity: i64,
}

fn cart_entry(element: &Value) -> Option<CartEntry<'_>> {
    let Value::List(pair) = element else { return None };
    Some(CartEntry { item: pair.first()?.as_text()?, quantity: pair.get(1)?.as_int()? })
}

impl CartNode {
    fn add(&mut self, element: Value, context: &NodeContext<'_, '_>) {
        self.tags_created += 1;
        let tag = format!("{}.{}.{}", context.my_name(), context.incarnation(), self.tags_created);
        self.adds.push((tag, element));
    }

    fn remove(&mut self, name: &str, name_of: fn(&Value) -> Option<&str>) {
        let observed = self.adds.extract_if(.., |(_, element)| name_of(element) == Some(name));
        self.removed.extend(observed.map(|(tag, _)| tag));
    }

    /// Returns `None` if the request is malformed.
    fn change(&mut self, request: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<()> {
        match request.kind {
            "add" => self.add(Value::text(request.text("element")?), context),
            "remove" => self.remove(request.text("element")?, Value::as_text),
            "put_in" => {
                let quantity = request.int("quantity").filter(|quantity| *quantity > 0)?;
                self.add(list([Value::text(request.text("item")?), Value::Int(quantity)]), context);
            }
            _ => self.remove(request.text("item")?, |element| Some(cart_entry(element)?.item)),
        }
        Some(())
    }

    fn merge(&mut self, theirs: &Value) {
        if let Some(Value::Map(adds)) = theirs.get("adds") {
            for add in adds {
                if self.adds.iter().all(|(tag, _)| *tag != add.0) {
                    self.adds.push(add.clone());
                }
            }
        }
        if let Some(Value::List(tags)) = theirs.get("removed") {
            self.removed.extend(tags.iter().filter_map(Value::as_text).map(str::to_owned));
        }
        self.adds.retain(|(tag, _)| !self.removed.contains(tag));
    }

    fn elements(&self) -> Value {
        let mut elements = BTreeSet::new();
        elements.extend(self.adds.iter().filter_map(|(_, element)| element.as_text()).map(str::to_owned));
        list(elements.into_iter().map(Value::Text))
    }

    fn cart(&self) -> Value {
        let mut totals: BTreeMap<String, i64> = BTreeMap::new();
        for CartEntry { item, quantity } in self.adds.iter().filter_map(|(_, element)| cart_entry(element)) {
            let total = totals.entry(item.to_owned()).or_default();
            *total = total.saturating_add(quantity);
        }
        Value::Map(totals.into_iter().map(|(item, total)| (item, Value::Int(total))).collect())
    }
}

impl Protocol for CartNode {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_timer(GOSSIP_TIMER, GOSSIP_MS);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "add" | "remove" | "put_in" | "take_out" => match self.change(message, context) {
                Some(()) => context.reply(message, &format!("{}_ok", message.kind), []),
                None => {
                    let rule = "an `element` or `item` is a text, and a `quantity` is at least 1";
                    context.reply_error(message, MALFORMED, rule);
                }
            },
            "read" => context.reply(message, "read_ok", [("value", self.elements())]),
            "view" => context.reply(message, "view_ok", [("cart", self.cart())]),
            "gossip" => self.merge(message.get("state").unwrap_or(&Value::Null)),
            _ => reject_unknown(message, "add, remove, read, put_in, take_out and view", context),
        }
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        for peer in context.sample(context.peers(), FANOUT) {
            context.send(peer, "gossip", [("state", Value::map(self.variables()))]);
        }
        context.set_timer(GOSSIP_TIMER, GOSSIP_MS);
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map([("elements", self.elements()), ("cart", self.cart())]))
    }

    fn variables(&self) -> Fields {
        vec![("adds", Value::Map(self.adds.clone())), ("removed", list(self.removed.iter().map(Value::text)))]
    }
}
