//! Parses the version orders that the settings `versions` and `transaction_order` declare.

use super::parse::{TransactionStatus, Transactions};
use super::version_constraints::VersionConstraint;
use super::versions::{KeyAccess, VersionId, Versions};
use crate::verdict::MalformedEvidence;
use std::collections::BTreeMap;
use trace::Value;

/// Returns one constraint for each pair of consecutive versions.
#[must_use]
pub fn chain_constraints(key: u32, initial: VersionId, writes: &[VersionId]) -> Vec<VersionConstraint> {
    let versions: Vec<VersionId> = [initial].into_iter().chain(writes.iter().copied()).collect();
    versions.windows(2).map(|pair| VersionConstraint { key, earlier: pair[0], later: pair[1] }).collect()
}

/// Parses the `versions` setting into an order per key.
///
/// # Errors
/// Fails if the setting is malformed or omits a committed write.
pub fn parse_version_orders(
    txns: &Transactions<'_>,
    versions: &Value,
) -> Result<BTreeMap<u32, Vec<VersionId>>, MalformedEvidence> {
    let pairs = match versions {
        Value::Null => return Ok(BTreeMap::new()),
        Value::Map(pairs) => pairs,
        other => {
            return Err(MalformedEvidence::new(format!(
                "`versions` must be a map from keys to lists of values, not {other}"
            )));
        }
    };
    let keys = 0..u32::try_from(txns.keys.len()).unwrap_or(u32::MAX);
    let mut orders = BTreeMap::new();
    for (name, order) in pairs {
        let Value::List(order) = order else {
            return Err(MalformedEvidence::new(format!(
                "`versions` of {name} must be a list of values, not {order}"
            )));
        };
        let Some(key) = keys.clone().find(|key| txns.key(*key) == *name) else { continue };
        orders.insert(key, resolve_writes(txns, key, order)?);
    }
    Ok(orders)
}

/// Converts the declared values of one key to write IDs, and checks that no committed write is missing.
fn resolve_writes(
    txns: &Transactions<'_>,
    key: u32,
    order: &[Value],
) -> Result<Vec<VersionId>, MalformedEvidence> {
    let name = txns.key(key);
    let mut writes = Vec::new();
    for value in order {
        let write = txns.write_of(key, value).filter(|write| !writes.contains(write));
        writes.push(write.ok_or_else(|| {
            MalformedEvidence::new(format!(
                "`versions` of {name} contains {value} twice, or no transaction wrote {value}"
            ))
        })?);
    }
    let is_omitted = |(index, _): &(u32, _)| !writes.contains(index);
    let missing = (0_u32..).zip(&txns.written).filter(is_omitted).find(|(_, (version, write))| {
        version.key == key && write.is_last && txns.status(write.txn) == TransactionStatus::Committed
    });
    if let Some((write, _)) = missing {
        return Err(MalformedEvidence::new(format!(
            "`versions` of {name} must contain {}, which a transaction committed",
            txns.value_of(write)
        )));
    }
    Ok(writes)
}

/// Derives version constraints from the `transaction_order` setting, or fails if the setting is malformed.
pub fn transaction_order_constraints(
    txns: &Transactions<'_>,
    versions: &Versions<'_>,
    order: &Value,
) -> Result<Vec<VersionConstraint>, MalformedEvidence> {
    let pairs = match order {
        Value::Null => return Ok(Vec::new()),
        Value::Map(pairs) => pairs,
        other => {
            return Err(MalformedEvidence::new(format!(
                "`transaction_order` must be a map from numbers to positions, not {other}"
            )));
        }
    };
    let mut positions: BTreeMap<u32, i64> = BTreeMap::new();
    for (number, position) in pairs {
        let txn = number.parse::<u32>().ok().filter(|txn| (*txn as usize) < txns.entries.len());
        let whole_position = position.as_int();
        let (Some(txn), Some(position)) = (txn, whole_position) else {
            return Err(MalformedEvidence::new(format!(
                "`transaction_order` has {number}: {position}, which is not a transaction and its position"
            )));
        };
        positions.insert(txn, position);
    }
    let mut constraints = Vec::new();
    for (key, accesses) in (0_u32..).zip(&versions.accesses) {
        let positioned_write = |access: &KeyAccess| Some((*positions.get(&access.txn)?, access.write?));
        let mut writes: Vec<(i64, VersionId)> = accesses.iter().filter_map(positioned_write).collect();
        writes.sort_unstable();
        let writes: Vec<VersionId> = writes.into_iter().map(|(_, write)| write).collect();
        constraints.extend(chain_constraints(key, versions.initial(key), &writes));
    }
    Ok(constraints)
}
