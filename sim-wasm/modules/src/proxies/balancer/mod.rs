//! `load-balancer`: spreads requests over `queue-server`s by one of five policies. It never retries.

mod breaker;
mod health;

use super::config::ProxyConfig;
use super::per_server::PerServer;
use crate::kit::bodies::{field, int, names, reject_unknown};
use crate::kit::error_codes::{OUTCOME_UNKNOWN, UNAVAILABLE};
use crate::kit::{
    Fields, Item, Message, NodeContext, Picture, PictureData, Protocol, ProtocolProcess, Recent, ReplyTo,
    RpcTable, Tone,
};
use crate::{Module, ModuleRole};
use settings::{Setting, SettingType, words};
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "load-balancer",
    description: "Spreads requests over `queue-server`s. `request {id?, service?}` → `request_ok {server}`, error 11 \
           (temporarily unavailable) if it refuses, or error 0 (outcome unknown) after 500 ms. `service` \
           demands one particular server. `configure` changes the options.",
    role: ModuleRole::Node,
    settings: SETTINGS,
    factory: |settings| {
        Box::new(ProtocolProcess::new(LoadBalancer {
            config: ProxyConfig::new(SETTINGS, settings),
            ..Default::default()
        }))
    },
};

const ROUND_ROBIN: &str = "round-robin";
const HEALTH_CHECKS: &str = "health-checks";
const CIRCUIT_BREAKER: &str = "circuit-breaker";
const LEAST_CONNECTIONS: &str = "least-connections";
const CONCURRENCY_LIMIT: &str = "concurrency-limit";

const SETTINGS: &[Setting] = &[
    words("servers", "the names of the servers"),
    Setting {
        name: "policy",
        value_type: SettingType::Choice {
            default: ROUND_ROBIN,
            choices: &[ROUND_ROBIN, HEALTH_CHECKS, CIRCUIT_BREAKER, LEAST_CONNECTIONS, CONCURRENCY_LIMIT],
        },
        description: "round-robin, health-checks, circuit-breaker, least-connections or concurrency-limit; the \
               last allows 5 requests per server, and counts a lost one forever",
    },
];

const TIMEOUT_MS: u64 = 500;
const RUNNING_MAX: usize = 5;
const PROBE_TIMER: u64 = 0;

#[derive(Debug, Clone, Default)]
struct BalancedServer {
    /// The requests for which a client still waits.
    awaited: usize,
    /// The requests that timed out under a concurrency limit, and still occupy the server.
    overdue: usize,
    health: health::ServerHealth,
    breaker: breaker::CircuitBreaker,
    /// Whether each of the latest probes succeeded.
    probes: Recent<bool, 4>,
}

#[derive(Debug, Clone, Default)]
struct LoadBalancer {
    config: ProxyConfig,
    servers: PerServer<BalancedServer>,
    /// The server of each call, and its client with the request's number. A probe has no client.
    calls: RpcTable<ServerCall>,
    /// The server of each request since the last `configure`, and whether it succeeded.
    requests: Recent<(ProcessId, Option<bool>), 12>,
    turn: usize,
    timeouts: usize,
}

#[derive(Clone, Debug)]
struct ServerCall {
    server: ProcessId,
    /// The client and the number of its request, or `None` for a probe.
    client: Option<(ReplyTo, usize)>,
}

impl LoadBalancer {
    fn uses(&self, policy: &str) -> bool {
        self.config.get("policy").as_text() == Some(policy)
    }

    fn running(&self, server: ProcessId) -> usize {
        self.servers.get(server).awaited + self.servers.get(server).overdue
    }

    fn is_down(&self, server: ProcessId) -> bool {
        self.uses(HEALTH_CHECKS) && self.servers.get(server).health.is_down
    }

    /// Returns `None` if the request must be refused.
    fn pick(&mut self, service: Option<&str>, context: &mut NodeContext<'_, '_>) -> Option<ProcessId> {
        let mut candidates = self.config.processes("servers", context);
        candidates.retain(|server| service.is_none_or(|name| name == context.name(*server)));
        if self.uses(LEAST_CONNECTIONS) || self.uses(CONCURRENCY_LIMIT) {
            let fewest = candidates.iter().map(|server| self.running(*server)).min()?;
            let has_room = self.uses(LEAST_CONNECTIONS) || fewest < RUNNING_MAX;
            candidates.retain(|server| has_room && self.running(*server) == fewest);
            return context.sample(candidates, 1).pop();
        }
        // If all servers are down, the probes themselves may be broken.
        if !candidates.iter().all(|server| self.is_down(*server)) {
            candidates.retain(|server| !self.is_down(*server));
        }
        let server = candidates[self.turn.checked_rem(candidates.len())?];
        self.turn += 1;
        (!self.uses(CIRCUIT_BREAKER) || self.servers.get_mut(server).breaker.allow(context.now_ms()))
            .then_some(server)
    }

    fn forward(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(server) = self.pick(request.text("service"), context) else {
            return context.reply_error(request, UNAVAILABLE, "try again later");
        };
        self.servers.get_mut(server).awaited += 1;
        let number = self.requests.push((server, None));
        let work = Value::map([("type", Value::text("work")), ("id", field(request.body, "id"))]);
        self.calls.send_with_timeout(
            TIMEOUT_MS,
            server,
            &work,
            ServerCall { server, client: Some((ReplyTo::new(request), number)) },
            context,
        );
    }

    /// `response` is `None` after a timeout.
    fn finish(
        &mut self,
        ServerCall { server, client }: ServerCall,
        response: Option<&Message<'_>>,
        context: &mut NodeContext<'_, '_>,
    ) {
        let ok = response.is_some_and(|response| response.kind != "error");
        let is_limited = self.uses(CONCURRENCY_LIMIT);
        let state = self.servers.get_mut(server);
        let Some((client, number)) = client else {
            state.probes.push(ok);
            return state.health.record(ok);
        };
        if let Some((_, outcome)) = self.requests.get_mut(number) {
            *outcome = Some(ok);
        }
        state.awaited -= 1;
        state.breaker.record(ok, context.now_ms());
        match response {
            Some(_) if ok => {
                client.reply("request_ok", [("server", Value::text(context.name(server)))], context)
            }
            Some(error) => client.forward(error, context),
            None => {
                state.overdue += usize::from(is_limited);
                self.timeouts += 1;
                client.reply_error(OUTCOME_UNKNOWN, "the server is silent", context);
            }
        }
    }

    fn draw_requests(&self, server: ProcessId) -> impl Iterator<Item = Item> {
        let requests = self.requests.numbered().filter(move |(_, (chosen, _))| *chosen == server);
        requests.map(|(number, (_, outcome))| {
            let (note, tone) = match outcome {
                None => ("waits", Tone::Dashed),
                Some(true) => ("ok", Tone::Plain),
                Some(false) => ("failed", Tone::Bad),
            };
            Item::new(number).with("note", note).tone(tone)
        })
    }

    fn schedule_probes(&self, context: &mut NodeContext<'_, '_>) {
        if self.uses(HEALTH_CHECKS) {
            context.set_timer(PROBE_TIMER, health::PROBE_EVERY_MS);
        }
    }
}

impl Protocol for LoadBalancer {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.schedule_probes(context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match (self.calls.complete(message, context), message.kind) {
            (Some(call), _) => self.finish(call, Some(message), context),
            (None, "request") => self.forward(message, context),
            (None, "work_ok") => {
                let state = self.servers.get_mut(message.from);
                state.overdue = state.overdue.saturating_sub(1);
            }
            (None, "configure") => {
                self.config.on_configure(message, context);
                self.requests.clear();
                self.schedule_probes(context);
            }
            (None, _) => reject_unknown(message, "request and configure", context),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(call) = self.calls.expire(token) {
            self.finish(call, None, context);
        } else if token == PROBE_TIMER && self.uses(HEALTH_CHECKS) {
            let ping = Value::map([("type", Value::text("ping"))]);
            for server in self.config.processes("servers", context) {
                self.calls.send_with_timeout(
                    health::PROBE_TIMEOUT_MS,
                    server,
                    &ping,
                    ServerCall { server, client: None },
                    context,
                );
            }
            self.schedule_probes(context);
        }
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        let servers = self.config.processes("servers", context);
        let running =
            servers.iter().map(|server| (context.name(*server).to_owned(), int(self.running(*server))));
        let load: Vec<String> = servers.iter().map(|server| self.running(*server).to_string()).collect();
        Some(Value::map([
            ("role", self.config.get("policy").clone()),
            ("running", Value::map(running)),
            ("load", Value::Text(load.join("/"))),
            ("down", names(servers.iter().filter(|server| self.is_down(**server)), context)),
            ("timeouts", int(self.timeouts)),
        ]))
    }

    fn variables(&self) -> Fields {
        vec![("waiting", self.calls.count()), ("timeouts", int(self.timeouts))]
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        let mut requests =
            Picture::new("cells", "Requests that the balancer sent to each server").with("slots", 3);
        let mut probes = Picture::new("cells", "Latest health probes");
        for server in self.config.processes("servers", context) {
            let name = context.name(server);
            let down = self.is_down(server).then_some("marked down");
            let draw_probe =
                |ok: &bool| if *ok { Item::new("ok") } else { Item::new("failed").tone(Tone::Bad) };
            probes = probes.row(name, self.servers.get(server).probes.items().map(draw_probe));
            requests = requests.row(name, self.draw_requests(server)).entry("notes", name, down);
        }
        let failed = self.requests.items().filter(|(_, outcome)| *outcome == Some(false)).count();
        let policy = self.config.get("policy").as_text()?.replace('-', " ");
        let count = self.requests.items().count();
        let note = match count {
            0 => format!("The policy is {policy}."),
            _ => format!("With {policy}, {failed} of {count} requests have failed."),
        };
        let requests = requests.with("note", note);
        Some(if self.uses(HEALTH_CHECKS) { [requests, probes].into_value() } else { requests.into_value() })
    }
}
