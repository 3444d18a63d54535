//! Linearizability: there is a total order in which each operation takes effect atomically between its call
//! and its return.

use super::checker::{OrderConstraint, check_history};
use super::models;
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::verdict::{Finding, MalformedEvidence};
use settings::Settings;

pub(super) const CHECK: Check = Check {
    name: "linearizable",
    needs: EvidenceKind::History,
    settings: models::SETTINGS,
    description: "The history is **linearizable**: one order of all operations explains every response, as if one client had called \
         them one after the other. The order respects real time: if an operation returned before another one started, it \
         comes first. An operation with an unknown outcome may take effect at any time after its call, or never. The check \
         judges each key on its own, which gives the same verdict.\n\n\
         Source: Herlihy and Wing, \"Linearizability\" (TOPLAS 1990). The search is that of Wing and Gong (JPDC 1993) with the \
         memo of Lowe (Concurrency and Computation 2017). It goes key by key, as Horn and Kroening do (FORTE 2015). For a queue, \
         stack, priority queue or set with more than 100 operations and only different values, the check uses the near-linear \
         algorithms of Lee and Mathur (OOPSLA 2025) and of Abdulla and others (PLDI 2025). Those give no order.",
    is_measurement: false,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let history = &evidence.history;
    if !history.is_timed {
        return Err(MalformedEvidence::new(
            "this history doesn't contain the order of calls of different processes, which linearizability needs; use \
             `sequential` instead",
        ));
    }
    check_history(history, settings, OrderConstraint::RealTime)
}
