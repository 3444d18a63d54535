//! `job-worker`: pulls one job at a time from the cluster's first node.

use crate::kit::bodies::{field, natural, reject_unknown};
use crate::kit::{Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use trace::Value;

pub const MODULE: Module = Module {
    name: "job-worker",
    description: "Sends `idle {}` to the first node every 50 ms until it gets `run {job, token, work_ms}`. Then it \
           sends `extend {job, token}` every 100 ms, and `ran {job, token}` after `work_ms`. It runs one job at a \
           time, and a job named `poison` crashes it.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(JobWorker::default())),
};

const IDLE_MS: u64 = 50;
const EXTEND_MS: u64 = 100;
const REPORT: u64 = 0;
const WORK: u64 = 1;

#[derive(Debug, Clone, Default)]
struct JobWorker {
    /// The fields `job` and `token` of the running job.
    lease: Option<[(&'static str, Value); 2]>,
}

impl Protocol for JobWorker {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_random_timer(REPORT, IDLE_MS);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "run" if self.lease.is_some() => {}
            "run" if message.text("job") == Some("poison") => context.exit(),
            "run" => {
                self.lease = Some(["job", "token"].map(|name| (name, field(message.body, name))));
                context.set_timer(WORK, natural(message.body, "work_ms") as u64);
                context.set_timer(REPORT, EXTEND_MS);
            }
            _ => reject_unknown(message, "run", context),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        let Some(&scheduler) = context.nodes().first() else { return };
        if let Some(lease) = self.lease.take_if(|_| token == WORK) {
            context.send(scheduler, "ran", lease);
        }
        if let Some(lease) = self.lease.clone() {
            context.send(scheduler, "extend", lease);
            context.set_timer(REPORT, EXTEND_MS);
        } else {
            context.send(scheduler, "idle", []);
            context.set_timer(REPORT, IDLE_MS);
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        let role = Value::text(if self.lease.is_some() { "busy" } else { "idle" });
        let [job, token] = self.lease.clone().unwrap_or([("job", Value::Null), ("token", Value::Null)]);
        Some(Value::map([("role", role), job, token]))
    }
}
