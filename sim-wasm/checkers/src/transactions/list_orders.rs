//! Infers the order of appends to each list from its reads. A list only grows at its end, so each read is a
//! prefix of every longer one.

use super::parse::{ListRead, TransactionStatus, Transactions};
use trace::Value;

/// The reads and the inferred version order of one key.
#[derive(Debug, Default)]
pub struct KeyOrder<'a> {
    pub reads: Vec<ListRead<'a>>,
    /// The index of the longest read.
    pub longest: usize,
    /// The indices of two reads of which neither is a prefix of the other.
    pub incompatible: Option<(usize, usize)>,
    /// The writes in order, as far as all reads agree. `None` stands for an element that was never appended.
    pub order: Vec<Option<u32>>,
    /// The writes that didn't abort and aren't in `order`. They come after all writes in `order`.
    pub unread: Vec<u32>,
}

/// The position of a write that isn't in its key's order.
pub const UNREAD: u32 = u32::MAX;

pub struct ListOrders<'a> {
    /// The orders, indexed by key ID.
    pub keys: Vec<KeyOrder<'a>>,
    /// Each write's position in the order of its key, indexed by write ID.
    pub positions: Vec<u32>,
}

impl<'a> ListOrders<'a> {
    #[must_use]
    pub fn infer(txns: &Transactions<'a>) -> Self {
        let mut keys: Vec<KeyOrder<'a>> = Vec::new();
        keys.resize_with(txns.keys.len(), KeyOrder::default);
        txns.list_reads.iter().for_each(|read| keys[read.key as usize].add_read(*read));
        let mut positions = vec![UNREAD; txns.written.len()];
        for (key_id, key) in (0_u32..).zip(&mut keys) {
            key.build_order(key_id, txns, &mut positions);
        }
        for (index, (version, write)) in (0_u32..).zip(&txns.written) {
            if positions[index as usize] == UNREAD && txns.status(write.txn) != TransactionStatus::Aborted {
                keys[version.key as usize].unread.push(index);
            }
        }
        Self { keys, positions }
    }
}

impl<'a> KeyOrder<'a> {
    fn add_read(&mut self, read: ListRead<'a>) {
        let index = self.reads.len();
        self.reads.push(read);
        let longest = self.reads[self.longest].list;
        let (short, long) =
            if read.list.len() <= longest.len() { (read.list, longest) } else { (longest, read.list) };
        if self.incompatible.is_none() && !starts_with(long, short) {
            self.incompatible = Some((self.longest, index));
        }
        if read.list.len() > longest.len() {
            self.longest = index;
        }
    }

    /// Returns the longest list that was read, or an empty list if there are no reads.
    #[must_use]
    pub fn longest(&self) -> &'a [Value] {
        self.reads.get(self.longest).map_or(&[], |read| read.list)
    }

    fn agreed_prefix(&self) -> &'a [Value] {
        let longest = self.longest();
        if self.incompatible.is_none() {
            return longest;
        }
        // A shorter list with no differing element doesn't contradict the longer ones.
        let first_difference =
            |read: &ListRead<'a>| longest.iter().zip(read.list).position(|(one, other)| one != other);
        let agreed = self.reads.iter().filter_map(first_difference).min();
        &longest[..agreed.unwrap_or(longest.len())]
    }

    fn build_order(&mut self, key_id: u32, txns: &Transactions<'a>, positions: &mut [u32]) {
        for element in self.agreed_prefix() {
            let write = txns.write_of(key_id, element);
            if let Some(write) = write {
                let position = &mut positions[write as usize];
                // The order after a duplicate element is ambiguous.
                if *position != UNREAD {
                    return;
                }
                *position = u32::try_from(self.order.len()).unwrap_or(u32::MAX);
            }
            self.order.push(write);
        }
    }

    /// Returns whether a list that was read lies within the prefix on which all reads agree.
    #[must_use]
    pub fn is_agreed(&self, list: &[Value]) -> bool {
        list.len() <= self.order.len()
    }
}

fn starts_with(list: &[Value], prefix: &[Value]) -> bool {
    // This comparison dominates the running time, and nearly all elements are integers.
    let is_same = |(one, other): (&Value, &Value)| match (one, other) {
        (Value::Int(one), Value::Int(other)) => one == other,
        (one, other) => one == other,
    };
    list.len() >= prefix.len() && list.iter().zip(prefix).all(is_same)
}
