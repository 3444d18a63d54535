//! The `job` workload: clients submit jobs and poll their state until they finish.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field, optional};
use crate::sampling::{is_one_in, uniform};
use crate::workload::{ClientInfo, PlannedRequest, Workload, body, int, success_body, type_of};
use engine::Latency;
use rand::{Rng, RngCore};
use settings::count;
use std::collections::BTreeMap;
use trace::{OpOutcome, Time, Value};

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "job",
    description: "Clients submit jobs of random length, and ask for the state of each job until it is done or \
           failed, or until they stop waiting. Most jobs are short, and a few are long.",
    settings: &[
        count("work_ms", 50, 0..=600_000, "mean length of a job; the lengths are distributed exponentially"),
        count("long_one_in", 20, 0..=1_000_000, "one of this many jobs is long; 0 means none"),
        count("long_ms", 600, 0..=3_600_000, "length of a long job"),
        count("poll_ms", 100, 1..=60_000, "time between two requests for the state of a job"),
        count(
            "polls_max",
            50,
            0..=10_000,
            "number of such requests after which a client stops waiting for the job",
        ),
        count("tenants", 1, 1..=10_000, "number of tenants that submit jobs"),
    ],
    rpcs: RPCS,
    build: |settings| {
        Box::new(JobWorkload {
            work: Latency::Exponential(Time::from_ms(settings.count("work_ms"))),
            long_one_in: settings.count("long_one_in"),
            long_work: Time::from_ms(settings.count("long_ms")),
            poll_interval: Time::from_ms(settings.count("poll_ms")),
            polls_max: settings.count("polls_max"),
            tenants: settings.count("tenants"),
            submitted: 0,
            polls: BTreeMap::new(),
        })
    },
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "submit",
        description: "Submits a job. A job that is submitted again is still one job.",
        request: &[
            field("job", FieldType::Text, "the ID: job-0 and so on"),
            field("tenant", FieldType::Text, "the tenant: tenant-0 and so on"),
            field("work_ms", FieldType::Int, "the amount of work, in milliseconds of one worker"),
        ],
        response: &[],
    },
    Rpc {
        name: "status",
        description: "Requests the state of a job. Error 20 (key does not exist) if there is no such job.",
        request: &[field("job", FieldType::Text, "its name")],
        response: &[
            field("state", FieldType::Text, "waiting, running, done or failed; the last two are final"),
            optional("result", FieldType::Any, "the result, once the job is done"),
        ],
    },
];

#[derive(Debug, Clone)]
struct JobWorkload {
    work: Latency,
    long_one_in: u64,
    long_work: Time,
    poll_interval: Time,
    polls_max: u64,
    tenants: u64,
    submitted: u64,
    /// The number of times that each client has polled its current job.
    polls: BTreeMap<usize, u64>,
}

impl Workload for JobWorkload {
    fn next_request(&mut self, client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        self.polls.insert(client.index, 0);
        let is_long = is_one_in(rng, self.long_one_in);
        let work = if is_long { self.long_work } else { rng.sample(self.work) };
        let job = Value::Text(format!("job-{}", self.submitted));
        self.submitted += 1;
        let tenant = Value::Text(format!("tenant-{}", uniform(rng, 0..self.tenants)));
        body("submit", [("job", job), ("tenant", tenant), ("work_ms", int(work.as_ms()))])
    }

    fn on_outcome(
        &mut self,
        client: &ClientInfo<'_>,
        request: &Value,
        outcome: &OpOutcome,
        _rng: &mut dyn RngCore,
    ) -> Option<PlannedRequest> {
        let polls = self.polls.entry(client.index).or_insert(0);
        let state = success_body(outcome).and_then(|response| response.get("state")).and_then(Value::as_text);
        let is_final = matches!(state, Some("done" | "failed"));
        let is_rejected = type_of(request) == "submit" && matches!(outcome, OpOutcome::Refused { .. });
        if is_final || is_rejected || *polls >= self.polls_max {
            return None;
        }
        *polls += 1;
        Some(PlannedRequest {
            body: body("status", [("job", request.get("job")?.clone())]),
            delay: self.poll_interval,
        })
    }

    fn is_read_only(&self, request: &str) -> bool {
        request == "status"
    }

    fn last_unique_number(&self) -> u64 {
        self.submitted
    }

    fn continue_numbers_after(&mut self, last: u64) {
        self.submitted = last;
    }
}
