//! `api-gateway`: a reverse proxy. It authenticates a request, tries its cache, finds the service by the
//! path, and forwards the request to one of that service's instances. It never retries.

mod cache;
mod outliers;
mod picture;
mod registry;
mod routing;
mod tokens;

use super::config::ProxyConfig;
use super::http::{self, response, response_fields, set_field, set_header};
use crate::kit::bodies::{int, reject_unknown, text};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable};
use crate::{Module, ModuleRole};
use settings::{Setting, SettingType, flag, words};
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "api-gateway",
    description: "A reverse proxy with an HTTP cache. `request {method, path, headers, text}` → `request_ok \
           {status, headers, text}`, with status 504 after 500 ms. A route leads to the process of that name, or \
           to the instances that send `heartbeat {service, incarnation}` and `leave {incarnation}`. \
           `configure` changes the options.",
    role: ModuleRole::Node,
    settings: SETTINGS,
    factory: |settings| {
        Box::new(ProtocolProcess::new(ApiGateway {
            config: ProxyConfig::new(SETTINGS, settings),
            ..Default::default()
        }))
    },
};

const SETTINGS: &[Setting] = &[
    Setting {
        name: "routes",
        value_type: SettingType::NameMap,
        description: "the service of each path prefix",
    },
    words("backends", "the servers, if there are no routes"),
    Setting {
        name: "keys",
        value_type: SettingType::NameMap,
        description: "secrets by key ID; with keys, each request needs a JSON Web Token",
    },
    flag("eject_outliers", false, "whether five failures in a row eject a backend"),
];

const TIMEOUT_MS: u64 = 500;

#[derive(Debug, Clone)]
struct ProxiedRequest {
    client: ReplyTo,
    request: Value,
    backend: ProcessId,
    /// All instances of the request's service, including ejected ones.
    instances: Vec<ProcessId>,
    log_number: usize,
}

#[derive(Debug, Clone, Default)]
struct ApiGateway {
    config: ProxyConfig,
    registry: registry::InstanceRegistry,
    outliers: outliers::OutlierDetector,
    cache: cache::HttpCache,
    calls: RpcTable<ProxiedRequest>,
    turn: usize,
    hits: usize,
    timeouts: usize,
    log: picture::GatewayLog,
}

impl ApiGateway {
    /// The error is the status with which the gateway refuses the request.
    fn serve(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Result<(), i64> {
        let mut request = message.body.clone();
        set_header(&mut request, "x-forwarded-for", context.name(message.from));
        set_field(&mut request, "path", Value::Text(routing::normalize(text(message.body, "path"))));
        if let Some(keys) = self.config.table("keys") {
            let claims =
                tokens::authenticate(&request, keys, context.clock_ms()).ok_or(http::NOT_AUTHENTICATED)?;
            set_header(&mut request, "x-user", text(&claims, "sub"));
            set_header(&mut request, "x-role", text(&claims, "role"));
        }
        if let Some(response) = self.cache.lookup(&request, context.now_ms()) {
            self.hits += 1;
            let number = self.log_request(message, None, context);
            self.log.finish(number, &response, context.now_ms());
            context.reply(message, "request_ok", response_fields(&response));
            return Ok(());
        }
        let instances = self.instances(text(&request, "path"), context).ok_or(http::NO_ROUTE)?;
        let in_use = self.outliers.available(&instances, context.now_ms());
        let backend = in_use[self.turn.checked_rem(in_use.len()).ok_or(http::NO_INSTANCE)?];
        self.turn += 1;
        let log_number = self.log_request(message, Some(backend), context);
        let call = ProxiedRequest {
            client: ReplyTo::new(message),
            request: request.clone(),
            backend,
            instances,
            log_number,
        };
        self.calls.send_with_timeout(TIMEOUT_MS, backend, &request, call, context);
        Ok(())
    }

    fn log_request(
        &mut self,
        request: &Message<'_>,
        backend: Option<ProcessId>,
        context: &NodeContext<'_, '_>,
    ) -> usize {
        self.log.0.push(picture::LoggedGatewayRequest {
            path: text(request.body, "path").to_owned(),
            at_ms: context.now_ms(),
            backend: backend.map(|backend| context.name(backend).to_owned()),
            response: None,
        })
    }

    /// Returns `None` if the path has no route.
    fn instances(&self, path: &str, context: &NodeContext<'_, '_>) -> Option<Vec<ProcessId>> {
        let Some(routes) = self.config.table("routes") else {
            return Some(self.config.processes("backends", context));
        };
        let service = routing::route(path, routes)?;
        Some(match context.lookup(service) {
            Some(process) => vec![process],
            None => self.registry.instances(service, context.now_ms()),
        })
    }

    fn finish(&mut self, call: ProxiedRequest, response: &Value, context: &mut NodeContext<'_, '_>) {
        if self.config.get("eject_outliers") == &Value::Bool(true) {
            let ok = response
                .get("status")
                .and_then(Value::as_int)
                .is_some_and(|status| status < http::SERVER_ERROR);
            self.outliers.record(call.backend, ok, &call.instances, context.now_ms());
        }
        self.log.finish(call.log_number, response, context.now_ms());
        self.cache.store(call.request, response, context.now_ms());
        call.client.reply("request_ok", response_fields(response), context);
    }
}

impl Protocol for ApiGateway {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match (self.calls.complete(message, context), message.kind) {
            (Some(call), "request_ok") => self.finish(call, message.body, context),
            (Some(call), _) => self.finish(call, &response(http::BAD_GATEWAY, ""), context),
            (None, "request") => {
                if let Err(status) = self.serve(message, context) {
                    context.reply(message, "request_ok", response_fields(&response(status, "")));
                }
            }
            (None, "heartbeat" | "leave") => self.registry.update(message, context.now_ms()),
            (None, "configure") => self.config.on_configure(message, context),
            (None, _) => reject_unknown(message, "request, heartbeat, leave and configure", context),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(call) = self.calls.expire(token) {
            self.timeouts += 1;
            self.finish(call, &response(http::GATEWAY_TIMEOUT, ""), context);
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map(self.variables()))
    }

    fn variables(&self) -> Fields {
        vec![("waiting", self.calls.count()), ("hits", int(self.hits)), ("timeouts", int(self.timeouts))]
    }

    fn picture(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(self.log.draw(&self.cache))
    }
}
