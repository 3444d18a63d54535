//! The `proxy` workload: HTTP-style requests for proxies, gateways and load balancers.

use crate::keys::KeyDistribution;
use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::sampling::uniform;
use crate::workload::{ClientInfo, Workload, body};
use rand::seq::SliceRandom;
use rand::{Rng, RngCore};
use settings::count;
use trace::Value;

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "proxy",
    description: "Users get pages and post orders. Some pages are much more popular than others (Zipf's law). Every \
           request has its own ID. Every post has an idempotency key, and some posts repeat an earlier key, \
           as a retry does.",
    settings: &[
        count("paths", 50, 1..=KeyDistribution::COUNT_MAX, "number of pages"),
        count(
            "zipf_percent",
            100,
            0..=300,
            "the exponent of Zipf's law times 100; 0 makes all pages equally popular",
        ),
        count("users", 10, 1..=100_000, "number of users"),
        count("post_percent", 20, 0..=100, "percentage of requests that are posts"),
        count("repeat_percent", 0, 0..=100, "percentage of posts that repeat an earlier one"),
    ],
    rpcs: RPCS,
    build: |settings| {
        Box::new(ProxyWorkload {
            pages: KeyDistribution::zipf(settings.count("paths"), settings.count("zipf_percent")),
            users: settings.count("users"),
            post_percent: settings.count("post_percent"),
            repeat_percent: settings.count("repeat_percent"),
            request_count: 0,
            recent_posts: Vec::new(),
        })
    },
};

const RPCS: &[Rpc] = &[Rpc {
    name: "request",
    description: "An HTTP request, as a browser sends it. A response with any status below 600 counts as successful.",
    request: &[
        field("method", FieldType::Text, "GET or POST"),
        field("path", FieldType::Text, "/pages/0 (the most popular page) and so on; /orders for a POST"),
        field(
            "headers",
            FieldType::Map,
            "request-id (new for each request), user, and for a POST idempotency-key (the same in repeated \
            posts)",
        ),
        field("text", FieldType::Text, "the body of a POST; empty for a GET"),
    ],
    response: &[
        field("status", FieldType::Int, "the HTTP status, such as 200"),
        field("headers", FieldType::Map, "the headers of the response"),
        field("text", FieldType::Text, "the page, or the result of the order"),
    ],
}];

/// A repeated post is one of this many recent posts.
const RECENT_POSTS_MAX: usize = 32;

#[derive(Debug, Clone)]
struct ProxyWorkload {
    pages: KeyDistribution,
    users: u64,
    post_percent: u64,
    repeat_percent: u64,
    request_count: u64,
    recent_posts: Vec<OrderPost>,
}

#[derive(Debug, Clone)]
struct OrderPost {
    user: String,
    key: String,
    text: String,
}

impl ProxyWorkload {
    fn post(&mut self, rng: &mut dyn RngCore) -> OrderPost {
        if !self.recent_posts.is_empty() && rng.gen_range(0..100) < self.repeat_percent {
            return self.recent_posts.choose(rng).expect("the list is not empty").clone();
        }
        let post = OrderPost {
            user: self.user(rng),
            key: format!("order-{}", self.request_count),
            text: format!("{} of item {}", rng.gen_range(1..=5), rng.gen_range(0..100)),
        };
        if self.recent_posts.len() == RECENT_POSTS_MAX {
            self.recent_posts.remove(0);
        }
        self.recent_posts.push(post.clone());
        post
    }

    fn user(&self, rng: &mut dyn RngCore) -> String {
        format!("user-{}", uniform(rng, 0..self.users))
    }
}

impl Workload for ProxyWorkload {
    fn next_request(&mut self, _client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        self.request_count += 1;
        let id = ("request-id", Value::Text(format!("r{}", self.request_count)));
        if rng.gen_range(0..100) < self.post_percent {
            let OrderPost { user, key, text } = self.post(rng);
            let headers =
                Value::map([id, ("user", Value::Text(user)), ("idempotency-key", Value::Text(key))]);
            return request("POST", "/orders".to_owned(), headers, text);
        }
        let headers = Value::map([id, ("user", Value::Text(self.user(rng)))]);
        request("GET", format!("/pages/{}", self.pages.sample(rng)), headers, String::new())
    }

    fn last_unique_number(&self) -> u64 {
        self.request_count
    }

    fn continue_numbers_after(&mut self, last: u64) {
        self.request_count = last;
    }
}

fn request(method: &str, path: String, headers: Value, text: String) -> Value {
    let path = Value::Text(path);
    let text = Value::Text(text);
    body("request", [("method", Value::text(method)), ("path", path), ("headers", headers), ("text", text)])
}
