//! `metrics-server`: the requests and timers that drive counters, histograms, alerting rules and the error budget.

use super::alert_rules::AlertingRule;
use super::counters::ScrapedCounters;
use super::error_budget::ErrorBudget;
use super::histograms::LatencyHistograms;
use super::{float_or_null, number};
use crate::kit::bodies::{natural, reject_unknown};
use crate::kit::error_codes::{NOT_FOUND, UNAVAILABLE};
use crate::kit::{Message, NodeContext, Protocol, ReplyTo, RpcTable};
use std::collections::BTreeMap;
use trace::Value;

const TICK: u64 = 0;
const INTERVAL_MS: u64 = 1000;
const TIMEOUT_MS: u64 = 300;
const RULES_MAX: usize = 1000;

#[derive(Debug, Clone, Copy)]
enum MetricsCall {
    Gauges { at: i64 },
    Buckets,
}

#[derive(Debug, Clone, Default)]
pub struct MetricsServer {
    counters: ScrapedCounters,
    histograms: LatencyHistograms,
    rules: BTreeMap<String, AlertingRule>,
    budget: ErrorBudget,
    calls: RpcTable<MetricsCall>,
    /// The client whose `collect` is under way.
    collecting_for: Option<ReplyTo>,
}

impl MetricsServer {
    fn collect(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if self.collecting_for.is_some() {
            return context.reply_error(request, UNAVAILABLE, "a collection is under way");
        }
        self.collecting_for = Some(ReplyTo::new(request));
        self.histograms.begin_collection();
        let body = Value::map([("type", Value::text("buckets"))]);
        for node in context.nodes() {
            self.calls.send_with_timeout(TIMEOUT_MS, node, &body, MetricsCall::Buckets, context);
        }
    }

    fn end_call(
        &mut self,
        call: MetricsCall,
        response: Option<&Message<'_>>,
        context: &mut NodeContext<'_, '_>,
    ) {
        if let MetricsCall::Gauges { at } = call {
            let gauges = response.and_then(|response| response.get("gauges"));
            return self.rules.values_mut().for_each(|rule| rule.evaluate(gauges, at));
        }
        if let Some(response) = response.filter(|response| response.kind == "buckets_ok") {
            self.histograms.add(response);
        }
        let is_complete = !self.calls.states().any(|call| matches!(call, MetricsCall::Buckets));
        if let Some(client) = self.collecting_for.take_if(|_| is_complete) {
            client.reply("collect_ok", [], context);
        }
    }

    fn configure(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if request.kind == "add_target" {
            let Some(target) = request.text("target").and_then(|name| context.lookup(name)) else {
                return context.reply_error(request, NOT_FOUND, "`target` must name a process");
            };
            self.counters.add_target(target);
        } else if self.rules.len() < RULES_MAX {
            self.rules
                .insert(request.text("name").unwrap_or_default().to_owned(), AlertingRule::new(request));
        } else {
            return context.reply_error(request, UNAVAILABLE, "there are too many rules");
        }
        context.reply(request, &format!("{}_ok", request.kind), []);
    }

    fn states(&self) -> Value {
        Value::map(self.rules.iter().map(|(name, rule)| (name.as_str(), rule.state())))
    }
}

impl Protocol for MetricsServer {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_timer(TICK, INTERVAL_MS);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if let Some(call) = self.calls.complete(message, context) {
            return self.end_call(call, Some(message), context);
        }
        let response = match message.kind {
            "add_target" | "add_rule" => return self.configure(message, context),
            "collect" => return self.collect(message, context),
            "sample" => return self.counters.store(message),
            "query" => ("value", self.counters.query(message, context).unwrap_or(Value::Null)),
            "observe" => {
                self.histograms.observe(message.list("latencies"));
                return context.reply(message, "observe_ok", []);
            }
            "buckets" => ("counts", self.histograms.counts()),
            "quantile" => {
                ("value", float_or_null(number(message.get("q")).and_then(|q| self.histograms.quantile(q))))
            }
            "alerts" => ("states", self.states()),
            "report" => {
                message.list("minutes").iter().for_each(|minute| self.budget.add_minute(minute));
                ("page", Value::Bool(self.budget.should_page()))
            }
            "burn_rate" => {
                ("value", float_or_null(Some(self.budget.burn_rate(natural(message.body, "minutes")))))
            }
            _ => {
                return reject_unknown(
                    message,
                    "requests about metrics, such as query and quantile",
                    context,
                );
            }
        };
        context.reply(message, &format!("{}_ok", message.kind), [response]);
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(call) = self.calls.expire(token) {
            self.end_call(call, None, context);
        } else if token == TICK {
            context.set_timer(TICK, INTERVAL_MS);
            self.counters.scrape(context);
            if !self.rules.is_empty() {
                let call = MetricsCall::Gauges { at: context.now_ms().cast_signed() };
                let body = Value::map([("type", Value::text("gauges"))]);
                self.calls.send_by_name(TIMEOUT_MS, "shop", &body, call, context);
            }
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map([("states", self.states()), ("paging", Value::Bool(self.budget.should_page()))]))
    }
}
