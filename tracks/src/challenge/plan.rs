//! Turns a design into the program of its nodes and the plan of the scenario `python/day.py`.
//!
//! Of an author's file, only numbers and checked names get into these texts.

use super::catalog::{MODULES, PROTOCOL, RAFT};
use super::day::{CHANGING_KEY, FIRST_PRICE, RequestKind, STEADY_KEY};
use super::{ChallengeTier, DayEvent, DayFault, Design, DesignProcess, ScheduledRequest, WrongAnswer};
use trace::{Time, Value};
use worker_api::failure::{RunPlan, TaskProgram};
use worker_api::{Request, TaskSpec, join_files};

/// Before the day, the system starts and gets its first prices.
pub(super) const DAY_START_MS: u32 = 2_000;
const SCENARIO: &str = include_str!("python/day.py");
/// After the last user has given up, the faults last this much longer.
const LINGER_MS: u32 = 100;
/// Each reading of the orders waits this long, which is longer than a module waits for a lost response.
pub(super) const AUDIT_PAUSE_MS: u32 = 5_500;

fn int(number: u32) -> Value {
    Value::Int(number.into())
}

fn names<'a>(processes: impl IntoIterator<Item = &'a DesignProcess>) -> Value {
    Value::List(processes.into_iter().map(|process| Value::text(&process.name)).collect())
}

fn link(from: &str, to: &str, ms: u32) -> Value {
    Value::map([("from", Value::text(from)), ("to", Value::text(to)), ("ms", int(ms))])
}

fn change(kind: &str, key: &str, value: Value, numbers: Vec<Value>) -> Value {
    Value::map([
        ("type", Value::text(kind)),
        ("key", Value::text(key)),
        ("value", value),
        ("for", Value::List(numbers)),
    ])
}

impl Design {
    /// Returns the time of the run at a moment of the day.
    #[must_use]
    pub fn time_of(day_ms: u32) -> Time {
        Time::from_ms((DAY_START_MS + day_ms).into())
    }

    /// Returns the request that plays the day. Its response is the report.
    /// If the timers alone are too much work, it plays nothing, and [`super::DayRun::read`] says why.
    #[must_use]
    pub fn request(&self, seed: u64) -> Request {
        let checks = Vec::from_iter(WrongAnswer::ALL.map(|kind| kind.name().to_owned()));
        let declared = Value::List(checks.iter().map(Value::text).collect()).to_json();
        // The plan has neither booleans nor nulls, so its JSON is Python.
        let body = match self.check_timers() {
            Ok(()) => format!("await play({})", self.plan().to_json()),
            Err(_) => "pass".to_owned(),
        };
        let scenarios = format!(
            "{SCENARIO}\n\nfrom sim import scenario\n\n\n@scenario(\"The day\", checks={declared})\nasync def day():\n    {body}\n"
        );
        let spec = TaskSpec { task: "challenge".to_owned(), scenarios, checks, ..TaskSpec::default() };
        Request::Run {
            program: TaskProgram { spec, source: self.program() },
            plan: RunPlan::whole("day", seed),
        }
    }

    fn is_raft(&self, process: &DesignProcess) -> bool {
        self.tiers[process.tier].has_module(&[RAFT])
    }

    /// Each node imports only its own modules.
    fn program(&self) -> String {
        let mut main = "from protocol import serve\nfrom sim import node\n".to_owned();
        let mut used = Vec::new();
        for (position, tier) in self.tiers.iter().enumerate().skip(1) {
            if tier.count > 0 && !tier.has_module(&[RAFT]) {
                main += &self.start_of_tier(position, tier);
                used.extend(tier.stack());
            }
        }
        let files = Vec::from_iter(
            MODULES
                .iter()
                .filter(|module| used.contains(module))
                .map(|module| (format!("{}.py", module.name), module.source)),
        );
        let files = files.iter().map(|(path, source)| (path.as_str(), *source));
        join_files(&main, files.chain([("protocol.py", PROTOCOL)]))
    }

    fn start_of_tier(&self, position: usize, tier: &ChallengeTier) -> String {
        let members = names(self.members(position)).to_json();
        let targets = names(self.targets(position)).to_json();
        let mut lines = vec![format!("\nif node.id in {members}:")];
        let mut stack = Vec::new();
        for module in tier.stack() {
            let options = tier.modules.get(module.name).into_iter().flatten();
            let options = Value::map(options.map(|(name, number)| (name, int(*number))));
            lines.push(format!("    from {0} import {0}", module.name));
            stack.push(format!("({}, {})", module.name, options.to_json()));
        }
        lines.push(format!("    node.start(lambda: serve({members}, {targets}, [{}]))\n", stack.join(", ")));
        lines.join("\n")
    }

    fn plan(&self) -> Value {
        let servers = || self.processes.iter().filter(|process| process.tier > 0);
        let order_keys = self.day.order_keys();
        let price_keys: &[_] = if self.day.orders_percent < 100 { &[CHANGING_KEY, STEADY_KEY] } else { &[] };
        let prices = price_keys.iter().map(|key| change("write", key, int(FIRST_PRICE), Vec::new()));
        let ledgers = order_keys.iter().map(|key| change("write", key, Value::text(""), Vec::new()));
        let faults =
            self.day.events.iter().filter_map(|event| Some(self.planned_fault(event, event.fault.as_ref()?)));
        Value::map([
            ("start_ms", int(DAY_START_MS)),
            ("end_ms", int(self.end_ms())),
            ("patience_ms", int(self.day.patience_ms)),
            ("clients", names(self.members(0))),
            ("nodes", names(servers().filter(|process| !self.is_raft(process)))),
            ("raft", names(servers().filter(|process| self.is_raft(process)))),
            ("audit_pause_ms", int(AUDIT_PAUSE_MS)),
            ("audited", names(self.audited())),
            ("front", Value::text(&self.front(0).name)),
            ("far_links", Value::List(self.far_links())),
            ("order_keys", Value::List(order_keys.iter().copied().map(Value::text).collect())),
            ("first_writes", Value::List(prices.chain(ledgers).collect())),
            ("faults", Value::List(faults.collect())),
            (
                "requests",
                Value::List(
                    self.day.requests().iter().map(|request| self.planned_request(request)).collect(),
                ),
            ),
        ])
    }

    /// The orders are read where the users send theirs, and in each database to which another passes orders on.
    /// Behind a tier that takes turns, a reading may reach any database. So each process there is read too.
    fn audited(&self) -> Vec<&DesignProcess> {
        let stores = self.tiers.last().expect("a design has tiers");
        let can_differ = stores.count > 1 && !stores.has_module(&[RAFT]);
        let mut audited = Vec::from_iter(self.members(0).map(|users| self.front(users.rank)));
        for (position, tier) in self.tiers.iter().enumerate().skip(1) {
            if tier.has_module(&["ask_others"]) {
                audited.extend(self.members(position));
            }
            if can_differ && tier.count > 0 && tier.takes_turns() {
                audited.extend(self.targets(position));
            }
        }
        audited.sort_by_key(|process| (process.tier, process.rank));
        audited.dedup();
        audited
    }

    pub(super) fn end_ms(&self) -> u32 {
        DAY_START_MS + self.day.length_ms() + self.day.patience_ms + LINGER_MS
    }

    /// Returns the links between different places, in both directions. A module can call its own tier and the next one.
    fn far_links(&self) -> Vec<Value> {
        let mut links = Vec::new();
        for one in &self.processes {
            let peers = self.members(one.tier).skip(one.rank + 1);
            for other in peers.chain(self.targets(one.tier)) {
                let ms = one.distance_to(other);
                if ms > 0 {
                    links.extend([link(&one.name, &other.name, ms), link(&other.name, &one.name, ms)]);
                }
            }
        }
        links
    }

    fn planned_request(&self, request: &ScheduledRequest) -> Value {
        let number = vec![Value::Int(request.number as i64)];
        let body = match request.kind {
            RequestKind::Read { key } => Value::map([
                ("type", Value::text("read")),
                ("key", Value::text(key)),
                ("for", Value::List(number)),
            ]),
            RequestKind::PriceChange { price } => change("write", CHANGING_KEY, int(price), number),
            RequestKind::Order { key } => {
                change("append", key, Value::text(format!("{},", request.number)), number)
            }
        };
        let users = self.members(0).take(1 + usize::from(request.is_far)).last().expect("a design has users");
        Value::map([
            ("at", Value::Float(f64::from(DAY_START_MS) + request.at)),
            ("gap", Value::Float(request.gap)),
            ("from", Value::text(&users.name)),
            ("to", Value::text(&self.front(users.rank).name)),
            ("body", body),
        ])
    }

    fn planned_fault(&self, event: &DayEvent, fault: &DayFault) -> Value {
        let process =
            |name: &str| self.process(name).expect("the day has only faults of the design's processes");
        let (kind, percent, targets) = match fault {
            DayFault::Crash(name) if self.tiers[process(name).tier].shares_power => {
                ("crash", 0, names(self.members(process(name).tier)))
            }
            DayFault::Crash(name) => ("crash", 0, names([process(name)])),
            DayFault::Stall(name) => ("stall", 0, names([process(name)])),
            DayFault::Slow { process: name, percent } => ("slow", *percent, names([process(name)])),
            DayFault::Cut { from, to } => ("cut", 0, Value::List(vec![link(from, to, 0)])),
            DayFault::Partition => ("cut", 0, Value::List(self.far_links())),
        };
        Value::map([
            ("kind", Value::text(kind)),
            ("at", int(DAY_START_MS + event.at)),
            ("until", int(event.until.map_or_else(|| self.end_ms(), |until| DAY_START_MS + until))),
            ("targets", targets),
            ("percent", int(percent)),
        ])
    }
}
