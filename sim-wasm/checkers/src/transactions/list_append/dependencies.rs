//! Infers the data dependencies between transactions from the order of each list, and explains them.

use super::{ListAnalysis, writes_to};
use crate::transactions::anomalies::format_list;
use crate::transactions::checker::Dependencies;
use crate::transactions::graph::{DependencyGraph, Relation};
use crate::transactions::list_orders::{KeyOrder, UNREAD};
use crate::transactions::parse::ListRead;
use trace::Value;

impl Dependencies for ListAnalysis<'_> {
    fn precedence(&self) -> [Relation; 3] {
        [Relation::WriteWrite, Relation::WriteRead, Relation::ReadWrite]
    }

    fn explain(&self, from: u32, to: u32, relation: Relation, key: u32, a: &str, b: &str) -> String {
        match relation {
            Relation::WriteRead => self.explain_write_read(from, to, key, a, b),
            Relation::ReadWrite => self.explain_read_write(from, to, key, a, b),
            _ => self.explain_write_write(from, to, key, a, b),
        }
    }
}

struct WritePair {
    earlier: u32,
    later: u32,
}

impl<'a> ListAnalysis<'a> {
    pub(super) fn add_dependencies(&self, key_id: u32, key: &KeyOrder<'a>, graph: &mut DependencyGraph) {
        let count = key.order.len();
        let effective_writer = |write: &Option<u32>| {
            write.filter(|write| !self.is_aborted(*write)).map(|write| self.txn_of(write))
        };
        // A version with an aborted or unknown writer is attributed to the writer of the previous version.
        let mut last: Option<u32> = None;
        let mut writers: Vec<Option<u32>> = Vec::with_capacity(count);
        for write in &key.order {
            let txn = effective_writer(write);
            if let (Some(last), Some(txn)) = (last, txn) {
                graph.link(last, txn, Relation::WriteWrite, key_id);
            }
            last = txn.or(last);
            writers.push(last);
        }
        let mut next: Vec<Option<u32>> = vec![None; count + 1];
        for position in (0..count).rev() {
            next[position] = effective_writer(&key.order[position]).or(next[position + 1]);
        }
        let fan_out = graph.fan_out(key.unread.iter().map(|write| self.txn_of(*write)).collect());
        last.into_iter().for_each(|last| graph.link_to_all(last, &fan_out, Relation::WriteWrite, key_id));
        for read in &key.reads {
            let length = read.list.len();
            let writer = if key.is_agreed(read.list) {
                let next = next[length];
                next.into_iter().for_each(|next| graph.link(read.txn, next, Relation::ReadWrite, key_id));
                if next.is_none() {
                    graph.link_to_all(read.txn, &fan_out, Relation::ReadWrite, key_id);
                }
                length.checked_sub(1).and_then(|position| writers[position])
            } else {
                effective_writer(&self.last_write(key_id, key, read.list))
            };
            writer.into_iter().for_each(|writer| graph.link(writer, read.txn, Relation::WriteRead, key_id));
        }
    }

    fn explain_write_read(&self, from: u32, to: u32, key: u32, a: &str, b: &str) -> String {
        let order = &self.orders.keys[key as usize];
        let name = self.txns.key(key);
        let reads = || order.reads.iter().filter(|read| read.txn == to);
        let ends_with_source = |read: &&ListRead<'_>| {
            self.last_write(key, order, read.list).map(|write| self.txn_of(write)) == Some(from)
        };
        let list =
            reads().find(ends_with_source).or_else(|| reads().next()).map_or(&[][..], |read| read.list);
        format!("{b} read {} from {name}, which includes the append of {a}", format_list(list))
    }

    fn explain_read_write(&self, from: u32, to: u32, key: u32, a: &str, b: &str) -> String {
        let order = &self.orders.keys[key as usize];
        let name = self.txns.key(key);
        let writes: Vec<Value> =
            self.writes(to, key).iter().map(|write| self.txns.value_of(*write)).collect();
        let missed = |read: &ListRead<'a>| -> Option<(&'a [Value], Value)> {
            let element = writes.iter().find(|element| !read.list.contains(element))?;
            Some((read.list, element.clone()))
        };
        let mut reads = order.reads.iter().filter(|read| read.txn == from);
        let (list, element) = reads.find_map(missed).unwrap_or((&[], Value::Null));
        format!("{a} read {} from {name}, which misses the {element} of {b}", format_list(list))
    }

    fn explain_write_write(&self, from: u32, to: u32, key: u32, a: &str, b: &str) -> String {
        let order = &self.orders.keys[key as usize];
        let name = self.txns.key(key);
        let WritePair { earlier: one, later: other } = self.closest_writes(from, to, key);
        let evidence = match self.orders.positions.get(other as usize) {
            Some(&UNREAD) if order.incompatible.is_some() => {
                format!("which comes after everything that the reads of {name} agree on")
            }
            Some(&UNREAD) => format!("which no read of {name} contains, so it came later"),
            _ => {
                let reader = order.reads.get(order.longest).map(|read| self.txns.operation(read.txn));
                let reader = reader.map_or("?", |operation| self.txns.history.client(operation));
                format!("which comes later in the list {} that {reader} read", format_list(order.longest()))
            }
        };
        let one = self.txns.value_of(one);
        let other = self.txns.value_of(other);
        format!("{a} appended {one} to {name}, and {b} appended {other}, {evidence}")
    }

    /// Returns a transaction's writes to a key, in order.
    fn writes(&self, txn: u32, key: u32) -> Vec<u32> {
        writes_to(self.txns.micro_ops_of(txn), key).collect()
    }

    /// Returns a write of `from` and a later write of `to`.
    fn closest_writes(&self, from: u32, to: u32, key: u32) -> WritePair {
        let position = |write: u32| self.orders.positions[write as usize];
        let from_writes = self.writes(from, key);
        let to_writes = self.writes(to, key);
        let pairs = || from_writes.iter().flat_map(|one| to_writes.iter().map(|other| (*one, *other)));
        let later = pairs().filter(|(one, other)| position(*one) < position(*other));
        // The closest pair gives the clearest explanation.
        later
            .min_by_key(|(one, other)| position(*other) - position(*one))
            .or_else(|| pairs().next())
            .map_or(WritePair { earlier: 0, later: 0 }, |(earlier, later)| WritePair { earlier, later })
    }
}
