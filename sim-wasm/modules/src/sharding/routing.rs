//! Passes a client's request to the shard's owner. After a failure, the node pauses, reloads the map and retries.

use super::shard_map::{MAP_SERVICE, has_plan, owner, read_request, shard_of};
use super::{ShardCall, ShardedKv};
use crate::kit::bodies::{field, natural};
use crate::kit::error_codes::{MALFORMED, OUTCOME_UNKNOWN};
use crate::kit::{Message, NodeContext, ReplyTo};
use rand::RngCore;
use trace::Value;

const PAUSE_MS: u64 = 50;
const DEADLINE_MS: u64 = 2_000;

#[derive(Debug, Clone, Copy)]
enum RoutingPhase {
    Owner,
    /// During a change, a shard can reach its next owner before the map is published.
    NextOwner,
    Pause,
    Reload,
}

#[derive(Debug, Clone)]
pub struct RoutedRequest {
    client: ReplyTo,
    /// Every attempt sends this `apply` request, so all have the same ID.
    body: Value,
    shard: usize,
    deadline_ms: u64,
    phase: RoutingPhase,
}

impl ShardedKv {
    pub(super) fn route(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if message.text("key").is_none() || (message.kind != "get" && message.text("value").is_none()) {
            return context.reply_error(message, MALFORMED, "`key` and `value` must be texts");
        }
        let id = format!("{}-{}", context.my_name(), context.rng().next_u64());
        let op = Value::map(["type", "key", "value"].map(|name| (name, field(message.body, name))));
        let request = RoutedRequest {
            client: ReplyTo::new(message),
            shard: shard_of(&op),
            body: Value::map([("type", Value::text("apply")), ("id", Value::Text(id)), ("op", op)]),
            deadline_ms: context.now_ms() + DEADLINE_MS,
            phase: RoutingPhase::Owner,
        };
        self.begin_phase(request, context);
    }

    fn begin_phase(&mut self, request: RoutedRequest, context: &mut NodeContext<'_, '_>) {
        let (to, body) = match request.phase {
            RoutingPhase::Owner => (owner(&self.map, "owners", request.shard), request.body.clone()),
            RoutingPhase::NextOwner => (owner(&self.map, "next", request.shard), request.body.clone()),
            RoutingPhase::Pause => return self.calls.pause(PAUSE_MS, ShardCall::Routing(request), context),
            RoutingPhase::Reload => (MAP_SERVICE, read_request()),
        };
        let to = to.to_owned();
        self.call(&to, &body, ShardCall::Routing(request), context);
    }

    pub(super) fn continue_routing(
        &mut self,
        mut request: RoutedRequest,
        response: Option<&Message<'_>>,
        context: &mut NodeContext<'_, '_>,
    ) {
        request.phase = match (request.phase, response.filter(|response| response.kind != "error")) {
            (RoutingPhase::Reload, response) => {
                if let Some(map) = response.and_then(|response| response.get("value"))
                    && natural(map, "number") >= natural(&self.map, "number")
                {
                    self.map = map.clone();
                }
                RoutingPhase::Owner
            }
            (RoutingPhase::Pause, _) => RoutingPhase::Reload,
            (_, Some(response)) => return request.client.forward(response, context),
            (RoutingPhase::Owner, None) if has_plan(&self.map) => RoutingPhase::NextOwner,
            (_, None) => RoutingPhase::Pause,
        };
        if context.now_ms() >= request.deadline_ms {
            return request.client.reply_error(OUTCOME_UNKNOWN, "no node served the shard in time", context);
        }
        self.begin_phase(request, context);
    }
}
