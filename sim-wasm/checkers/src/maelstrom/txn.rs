//! Runs the transaction checks with the settings of Maelstrom's `txn-list-append` and `txn-rw-register`.

use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::transactions::{BUDGET, LIST_APPEND, MODELS, RW_REGISTER};
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Setting, Settings};
use trace::Value;

/// `MODELS` corresponds to Maelstrom's option `--consistency-models`.
const SETTINGS: &[Setting] = &[MODELS, BUDGET];

pub(super) const TXN_LIST_APPEND: Check = Check {
    name: "txn_list_append",
    needs: EvidenceKind::History,
    settings: SETTINGS,
    description: "Transactions `txn` {txn} that append to lists and read them are as isolated as `models` demands. See \
           `list_append`, which also explains the results. Unlike Maelstrom's checker, this one compares each response \
           with its request.\n\n\
           Source: Maelstrom's workload `txn-list-append`.",
    is_measurement: false,
    run: |evidence, settings| delegate(&LIST_APPEND, evidence, settings, &[]),
};

pub(super) const TXN_RW_REGISTER: Check = Check {
    name: "txn_rw_register",
    needs: EvidenceKind::History,
    settings: SETTINGS,
    description: "Transactions `txn` {txn} that write registers and read them are as isolated as `models` demands. See \
           `rw_register`, which also explains the results. As in Maelstrom, a transaction that reads a key and then writes \
           it replaces the value that it read (`wfr_keys`). The order of concurrent writes often stays unknown, so the \
           check can hardly find a G0: a run that passes may still interleave writes.\n\n\
           Source: Maelstrom's workload `txn-rw-register`.",
    is_measurement: false,
    run: |evidence, settings| delegate(&RW_REGISTER, evidence, settings, &["wfr_keys"]),
};

fn delegate(
    check: &Check,
    evidence: &Evidence,
    settings: &Settings,
    flags: &[&str],
) -> Result<Finding, MalformedEvidence> {
    let forwarded =
        SETTINGS.iter().map(|setting| (setting.name.to_owned(), settings.value(setting.name).clone()));
    let enabled = flags.iter().map(|flag| ((*flag).to_owned(), Value::Bool(true)));
    let options: Vec<_> = forwarded.chain(enabled).collect();
    let settings = Settings::read(check.name, check.settings, &options).map_err(MalformedEvidence::new)?;
    (check.run)(evidence, &settings)
}
