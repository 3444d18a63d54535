//! Monitoring: a shop whose services record traces, a server for metrics and alerting rules, and a node that
//! groups alerts into notifications.

mod alert_groups;
mod alert_rules;
mod counters;
mod error_budget;
mod histograms;
mod metrics_server;
mod shop;
mod spans;

use crate::kit::ProtocolProcess;
use crate::{Module, ModuleRole};

pub const MODULES: &[Module] = &[
    Module {
        name: "shop",
        description: "Five services that pass on a W3C `traceparent`. `order {order, item}` goes to the first \
            node, which calls the second. That one calls the third and fourth at the same time, and then sends a \
            message to the fifth. `tea` succeeds, `gold` is slow, and all other items fail. Each service sends its \
            sampled spans to the process `collector`, which can also run this module. After \
            `propagate {enabled: false}`, a node sends no `traceparent`.",
        role: ModuleRole::Node,
        settings: &[],
        factory: |_| Box::new(ProtocolProcess::new(shop::TracedShop::default())),
    },
    Module {
        name: "metrics-server",
        description: "A small relative of Prometheus, without a disk. It scrapes a counter every second after \
            `add_target {target}`, and evaluates `query {function, target, at, window_ms}` with `increase`, `rate`, \
            `latest` or `count_over_time`. `observe {latencies}` fills a histogram, `collect {}` fetches those of all \
            nodes, and `quantile {q}` covers the last two collections. `add_rule` creates an alerting rule for a \
            gauge of the process `shop`, and `alerts {}` lists the states. `report {minutes}` → `{page}` applies two \
            burn rate rules for an objective of 99.9%.",
        role: ModuleRole::Node,
        settings: &[],
        factory: |_| Box::new(ProtocolProcess::new(metrics_server::MetricsServer::default())),
    },
    Module {
        name: "alert-manager",
        description: "Groups the alerts of `alerts {alerts}` by `alertname` and `cluster`, and sends `notify` to the \
            process `pager`. A new group waits 3 s and is then checked every 10 s. It is sent if its alerts have \
            changed, or if the last notification is 25 s old. `ClusterDown` inhibits the other groups of its cluster.",
        role: ModuleRole::Node,
        settings: &[],
        factory: |_| Box::new(ProtocolProcess::new(alert_groups::AlertGrouper::default())),
    },
];

/// Reads a whole or fractional number.
fn number(value: Option<&trace::Value>) -> Option<f64> {
    match value? {
        trace::Value::Float(number) => Some(*number),
        other => other.as_int().map(float),
    }
}

#[expect(clippy::cast_precision_loss, reason = "metrics need no more than 15 digits")]
const fn float(number: i64) -> f64 {
    number as f64
}

/// Returns null for a missing number, and for one that JSON can't hold.
fn float_or_null(number: Option<f64>) -> trace::Value {
    number.filter(|number| number.is_finite()).map_or(trace::Value::Null, trace::Value::Float)
}

/// Reads a count or a time. Numbers are cut off at 2^40, so that their sums can't overflow.
fn amount(value: Option<&trace::Value>) -> i64 {
    value.and_then(trace::Value::as_int).unwrap_or(0).clamp(0, 1 << 40)
}
