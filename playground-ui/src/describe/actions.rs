//! Describes a viewer's action in the past tense, so that it continues a sentence after "you".

use trace::{MessageRef, ProcessId, Trace};
use worker_api::live::LiveAction;

pub fn action_phrase(trace: &Trace, action: &LiveAction) -> String {
    let name = |process: &ProcessId| trace.process_name(*process);
    let path =
        |message: &MessageRef| format!("a message from {} to {}", name(&message.from), name(&message.to));
    match action {
        LiveAction::Crash(process) => format!("crashed {}", name(process)),
        LiveAction::Restart(process) => format!("restarted {}", name(process)),
        LiveAction::RestartEmpty(process) => format!("restarted {} with an empty disk", name(process)),
        LiveAction::Pause(process) => format!("paused {}", name(process)),
        LiveAction::Resume(process) => format!("resumed {}", name(process)),
        LiveAction::CutLink(one, other) => format!("cut the link between {} and {}", name(one), name(other)),
        LiveAction::HealLink(one, other) => {
            format!("healed the link between {} and {}", name(one), name(other))
        }
        LiveAction::Split(_) => "split the network".to_owned(),
        LiveAction::EndLoad => "ended the load".to_owned(),
        LiveAction::HealNetwork | LiveAction::HealLinks(_) => "healed the network".to_owned(),
        LiveAction::Drop(message) => format!("dropped {}", path(message)),
        LiveAction::Delay { message, ms } => format!("delayed {} by {ms} ms", path(message)),
        LiveAction::Request { node, .. } | LiveAction::Send { to: node, .. } => {
            format!("sent a request to {}", name(node))
        }
        LiveAction::SetLoss { percent } => format!("set the loss to {percent}%"),
        LiveAction::SetLatency { min_ms, max_ms } => format!("set the latency to {min_ms}–{max_ms} ms"),
        LiveAction::SetClockSkew { process, ms } => {
            format!("set the clock skew of {} to {ms} ms", name(process))
        }
    }
}
