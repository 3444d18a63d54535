//! The `lock` workload: clients acquire, hold and release locks that have leases.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::sampling::{is_one_in, uniform};
use crate::workload::{ClientInfo, PlannedRequest, Workload, body, int, success_body, type_of};
use rand::RngCore;
use settings::count;
use trace::{OpOutcome, Time, Value};

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "lock",
    description: "Clients acquire a lock, hold it for a while and release it. Some clients sleep longer than their \
           lease and release the lock too late.",
    settings: &[
        count("locks", 1, 1..=100_000, "number of locks"),
        count("lease_ms", 2_000, 1..=600_000, "length of a lease"),
        count("hold_ms", 50, 0..=600_000, "mean time for which a client holds a lock; at most twice as long"),
        count(
            "oversleeps_one_in",
            0,
            0..=1_000_000,
            "one of this many clients sleeps for two leases while it holds a lock; 0 means none",
        ),
    ],
    rpcs: RPCS,
    build: |settings| {
        Box::new(LockWorkload {
            locks: settings.count("locks"),
            lease_ms: settings.count("lease_ms"),
            mean_hold_time: Time::from_ms(settings.count("hold_ms")),
            oversleeps_one_in: settings.count("oversleeps_one_in"),
        })
    },
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "acquire",
        description: "Acquires a lock. Error 22 (precondition failed) if another client holds it.",
        request: &[
            field("lock", FieldType::Text, "its name"),
            field("owner", FieldType::Text, "the owner: the name of the client and its session"),
            field(
                "lease_ms",
                FieldType::Int,
                "length of the lease in milliseconds; afterwards the lock is free again",
            ),
        ],
        response: &[field(
            "token",
            FieldType::Int,
            "the fencing token, higher than all earlier tokens of this lock",
        )],
    },
    Rpc {
        name: "release",
        description: "Releases a lock. Error 22 (precondition failed) if this owner no longer holds it with this \
               token.",
        request: &[
            field("lock", FieldType::Text, "its name"),
            field("owner", FieldType::Text, "the owner"),
            field("token", FieldType::Int, "the token from the response to acquire"),
        ],
        response: &[],
    },
];

#[derive(Debug, Clone)]
struct LockWorkload {
    locks: u64,
    lease_ms: u64,
    mean_hold_time: Time,
    oversleeps_one_in: u64,
}

impl Workload for LockWorkload {
    fn next_request(&mut self, client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        let lock = format!("lock-{}", uniform(rng, 0..self.locks));
        let owner = format!("{}-{}", client.name, client.session);
        let fields =
            [("lock", Value::Text(lock)), ("owner", Value::Text(owner)), ("lease_ms", int(self.lease_ms))];
        body("acquire", fields)
    }

    fn on_outcome(
        &mut self,
        _client: &ClientInfo<'_>,
        request: &Value,
        outcome: &OpOutcome,
        rng: &mut dyn RngCore,
    ) -> Option<PlannedRequest> {
        if type_of(request) != "acquire" {
            return None;
        }
        let token = success_body(outcome)?.get("token")?.clone();
        let lock = request.get("lock")?.clone();
        let owner = request.get("owner")?.clone();
        let oversleeps = is_one_in(rng, self.oversleeps_one_in);
        let hold_time_us = uniform(rng, 0..self.mean_hold_time.0 * 2 + 1);
        let delay = if oversleeps { Time::from_ms(self.lease_ms * 2) } else { Time(hold_time_us) };
        Some(PlannedRequest {
            body: body("release", [("lock", lock), ("owner", owner), ("token", token)]),
            delay,
        })
    }
}
