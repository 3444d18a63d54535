//! Interprets the commands of a script: cluster setup, client requests and faults. Each `*_command` function
//! returns whether it recognized the words.

use super::programs::program;
use super::script::{ScriptCommand, ms, number};
use engine::{
    Bandwidth, ByzantineRules, CrashMode, CrashPolicy, Director, DirectorInput, FaultRate, Latency,
    LinkRules, LinkScope, Links, PartitionShape, Probability, Side, Socket, StreamRules, Trigger,
    TriggerAction, World, links_between, links_except,
};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{ConnectionId, DiskOp, OpId, OpOutcome, Payload, ProcessId, ProcessKind, Value};

/// Executes each command at its time and records the responses to its clients.
#[derive(Debug, Default)]
pub struct GoldenDirector {
    commands: Vec<ScriptCommand>,
    last_request_id: i64,
    pending: BTreeMap<i64, OpId>,
}

impl GoldenDirector {
    pub fn new(commands: &[ScriptCommand]) -> Self {
        Self { commands: commands.to_vec(), ..Self::default() }
    }

    fn execute(&mut self, line: &str, world: &mut World) {
        let words: Vec<&str> = line.split_whitespace().collect();
        if let [client, verb @ ("calls" | "sends"), node, kind, value @ ..] = &words[..] {
            self.send(client, node, kind, value.first().copied(), *verb == "calls", world);
            return;
        }
        let understood = setup_command(&words, world)
            || random_fault_command(&words, world)
            || cut_command(&words, world)
            || adversary_command(&words, world)
            || process_command(&words, world)
            || crash_command(&words, world)
            || hardware_command(&words, world)
            || disk_command(&words, world)
            || connection_command(&words, world);
        assert!(understood, "unknown command {line:?}");
    }

    /// Executes a request such as `c1 calls n1 save 7`, or a one-way message such as `c1 sends n1 exit`.
    fn send(
        &mut self,
        client: &str,
        node: &str,
        kind: &str,
        value: Option<&str>,
        is_request: bool,
        world: &mut World,
    ) {
        let mut body = vec![("type", Value::text(kind))];
        self.last_request_id += i64::from(is_request);
        body.extend(is_request.then_some(("msg_id", Value::Int(self.last_request_id))));
        body.extend(value.map(|value| ("value", value.parse().map_or(Value::text(value), Value::Int))));
        let body = Arc::new(Payload::Body(Value::map(body)));
        let client = process_id(client, world);
        let node = process_id(node, world);
        if is_request {
            let op = world.invoke(client, node, Arc::clone(&body)).op;
            self.pending.insert(self.last_request_id, op);
        }
        world.send(client, node, body);
    }

    /// Only the first response to a request counts.
    fn on_response(&mut self, payload: &Arc<Payload>, world: &mut World) {
        let Payload::Body(body) = &**payload else { return };
        let id = body.get("in_reply_to").and_then(Value::as_int);
        if let Some(op) = id.and_then(|id| self.pending.remove(&id)) {
            world.complete(op, OpOutcome::Ok(Arc::clone(payload)));
        }
    }
}

impl Director for GoldenDirector {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match input {
            DirectorInput::Start => {
                for (token, command) in self.commands.clone().iter().enumerate() {
                    match command.at {
                        None => self.execute(&command.text, world),
                        Some(at) => world.schedule_wakeup(at, token as u64),
                    }
                }
            }
            DirectorInput::Time { token } => {
                let line = self.commands[token as usize].text.clone();
                if line == "end" {
                    return false;
                }
                self.execute(&line, world);
            }
            DirectorInput::Message { payload, .. } => self.on_response(payload, world),
            DirectorInput::Stream { .. } => {}
        }
        true
    }
}

fn setup_command(words: &[&str], world: &mut World) -> bool {
    let mut join = |names: &[&str], kind, program_name: Option<&str>| {
        for name in names {
            world.join(name, kind, program_name.map(program)).expect("the name is free");
        }
    };
    match words {
        ["nodes", names @ .., "as", program_name] => join(names, ProcessKind::Node, Some(program_name)),
        ["nodes", names @ ..] => join(names, ProcessKind::Node, Some("memory-server")),
        ["services", names @ ..] => join(names, ProcessKind::Service, Some("memory-server")),
        ["clients", names @ ..] => join(names, ProcessKind::Client, None),
        ["latency", time] => world.set_latency(latency(time)),
        ["client", "latency", time] => world.set_client_latency(latency(time)),
        ["link", from, ">", to, rest @ ..] => {
            let from = process_id(from, world);
            let to = process_id(to, world);
            world.set_link(from, to, |rules| link_rule(rest, rules));
        }
        ["uplink", name, rest @ ..] => world.set_uplink(process_id(name, world), Some(bandwidth(rest))),
        _ => return false,
    }
    true
}

fn link_rule(words: &[&str], rules: &mut LinkRules) {
    match words {
        ["latency", time] => rules.latency = Some(latency(time)),
        ["loses", ratio] => rules.loss = Some(probability(ratio)),
        ["carries", rest @ ..] => rules.bandwidth = Some(bandwidth(rest)),
        ["queues", bytes] => rules.queue_bytes = Some(number(bytes)),
        ["ordered"] => rules.ordered = true,
        ["reliable"] => rules.reliable = true,
        ["segments", size] => {
            let (chunk_min, chunk_max) = range(size);
            rules.stream = Some(StreamRules { chunk_min, chunk_max, ..StreamRules::default() });
        }
        ["buffers", size] => {
            let send_buffer = number(size);
            let receive_buffer = number(size);
            let chunk_min = StreamRules::default().chunk_max;
            rules.stream =
                Some(StreamRules { send_buffer, receive_buffer, chunk_min, ..StreamRules::default() });
        }
        _ => panic!("unknown link rule {words:?}"),
    }
}

fn random_fault_command(words: &[&str], world: &mut World) -> bool {
    let all = |ratio: &str| Some(FaultRate { probability: probability(ratio), scope: LinkScope::All });
    match words {
        ["lose", ratio] => world.set_loss(all(ratio)),
        ["duplicate", ratio] => world.set_duplication(all(ratio)),
        ["corrupt", ratio] => world.set_corruption(all(ratio)),
        ["falsify", ratio] => world.set_falsification(all(ratio)),
        ["reorder", ratio, "by", time] => world.set_reordering(all(ratio), ms(time)),
        _ => return false,
    }
    true
}

fn cut_command(words: &[&str], world: &mut World) -> bool {
    match words {
        ["cut", rest @ ..] => {
            let links = directed_links(rest, world);
            world.cut(links);
        }
        ["split", rest @ ..] => {
            let links = split(rest, world);
            world.cut(links);
        }
        ["leave", "only", rest @ ..] => {
            let nodes = world.directory().nodes.clone();
            world.cut(links_except(&nodes, &directed_links(rest, world)));
        }
        ["flap", on, off, rest @ ..] => {
            let links = split(rest, world);
            world.cut_flapping(links, ms(on), ms(off));
        }
        ["partition", name] => {
            let shape = PartitionShape::ALL.iter().find(|(known, ..)| known == name);
            let links =
                world.partition_links(shape.unwrap_or_else(|| panic!("unknown partition shape {name:?}")).1);
            world.cut(links);
        }
        ["heal-network"] => world.heal_network(),
        ["heal"] => world.heal(),
        _ => return false,
    }
    true
}

fn adversary_command(words: &[&str], world: &mut World) -> bool {
    let rules = |behaviour: &str, ratio: &str| {
        let ratio = Some(probability(ratio));
        match behaviour {
            "silent" => ByzantineRules { silent: ratio, ..ByzantineRules::default() },
            "equivocate" => ByzantineRules { equivocate: ratio, ..ByzantineRules::default() },
            "replay" => ByzantineRules { replay: ratio, ..ByzantineRules::default() },
            "forge" => ByzantineRules { forge: ratio, ..ByzantineRules::default() },
            other => panic!("unknown Byzantine behaviour {other:?}"),
        }
    };
    match words {
        ["tap", from, ">", to, "by", by] => {
            world.tap(process_id(from, world), process_id(to, world), process_id(by, world));
        }
        ["intercept", from, ">", to, "by", by] => {
            world.intercept_link(process_id(from, world), process_id(to, world), process_id(by, world));
        }
        ["authentication", "off"] => world.set_authenticated(false),
        [name, "byzantine", behaviour, ratio] => {
            world.set_byzantine(process_id(name, world), Some(rules(behaviour, ratio)))
        }
        _ => return false,
    }
    true
}

fn process_command(words: &[&str], world: &mut World) -> bool {
    match words {
        ["kill", name, flags @ ..] => {
            let mode =
                CrashMode { silent: flags.contains(&"silently"), erases_disk: flags.contains(&"erasing") };
            world.kill_with(process_id(name, world), mode);
        }
        ["restart", name] => world.restart(process_id(name, world)),
        ["pause", name] => world.pause(process_id(name, world)),
        ["resume", name] => world.resume(process_id(name, world)),
        ["leave", name] => world.leave(process_id(name, world)),
        ["replace", name, "by", other, "as", program_name] => {
            world.leave(process_id(name, world));
            world.join(other, ProcessKind::Node, Some(program(program_name))).expect("the name is free");
        }
        ["install", name, program_name] => world.install(process_id(name, world), program(program_name)),
        _ => return false,
    }
    true
}

/// Executes commands such as `crash n1 after append 1` and `crash n1 when forward reaches 2`.
fn crash_command(words: &[&str], world: &mut World) -> bool {
    let ["crash", name, rest @ ..] = words else { return false };
    let process = process_id(name, world);
    let mode = CrashMode::default();
    let action = TriggerAction::Kill(process, mode);
    match rest {
        [when @ ("before" | "after"), "sending", kind, nth] => {
            let trigger = Trigger::Sent { from: Some(process), to: None, kind: Some((*kind).to_owned()) };
            world.add_trigger(trigger, number(nth), false, *when == "before", action);
        }
        [when @ ("before" | "after"), op, nth] => {
            let op = DiskOp::ALL.into_iter().find(|known| known.name() == *op);
            let op = op.unwrap_or_else(|| panic!("unknown disk operation {rest:?}"));
            world.kill_at_disk(process, Some(op), None, number(nth), *when == "after", mode);
        }
        ["when", kind, "reaches", nth] => {
            let trigger = Trigger::Delivered { from: None, to: None, kind: Some((*kind).to_owned()) };
            world.add_trigger(trigger, number(nth), true, false, action);
        }
        ["when", "synced", nth] => {
            let trigger = Trigger::Synced { process: Some(process), file: None };
            world.add_trigger(trigger, number(nth), false, false, action);
        }
        ["when", "logged", text, nth] => {
            let trigger = Trigger::Logged { process: Some(process), text: (*text).to_owned() };
            world.add_trigger(trigger, number(nth), false, false, action);
        }
        ["when", "done", op, nth] => {
            let op = DiskOp::ALL.into_iter().find(|known| known.name() == *op);
            let trigger = Trigger::Disk { process: Some(process), op, file: None };
            world.add_trigger(trigger, number(nth), false, false, action);
        }
        _ => return false,
    }
    true
}

fn hardware_command(words: &[&str], world: &mut World) -> bool {
    let micros = |ms: &str| number::<i64>(ms) * 1_000;
    match words {
        ["clock", name, "jumps", by] => world.jump_clock(process_id(name, world), micros(by)),
        ["clock", name, "is", "off", "by", by] => world.skew_clock(process_id(name, world), micros(by)),
        ["clock", name, "drifts", ppm] => world.set_drift(process_id(name, world), number(ppm)),
        ["clock", name, "moves", by, "over", time] => {
            world.smear_clock(process_id(name, world), micros(by), ms(time));
        }
        ["clock", name, "uncertainty", time] => world.set_uncertainty(process_id(name, world), ms(time)),
        ["cores", name, count] => world.set_cores(process_id(name, world), number(count)),
        ["speed", name, percent] => world.set_speed(process_id(name, world), number(percent)),
        _ => return false,
    }
    true
}

fn disk_command(words: &[&str], world: &mut World) -> bool {
    let ["disk", name, rest @ ..] = words else { return false };
    let process = process_id(name, world);
    match rest {
        ["crash", policy] => world.change_disk(process, |rules| {
            rules.crash = match *policy {
                "lost" => CrashPolicy::Lost,
                "kept" => CrashPolicy::Kept,
                "torn" => CrashPolicy::Torn,
                other => panic!("unknown crash policy {other:?}"),
            };
        }),
        ["sector", bytes] => world.change_disk(process, |rules| rules.sector = number(bytes)),
        ["sync", time] => world.change_disk(process, |rules| rules.sync_time = ms(time)),
        ["write", time] => world.change_disk(process, |rules| rules.write_time = ms(time)),
        ["full"] => world.set_disk_full(process, true),
        ["unreadable", file] => assert!(world.set_unreadable(process, file, true), "no file {file:?}"),
        ["rot", file, offset, bit] => {
            assert!(world.flip_bit(process, file, number(offset), number(bit)), "{file:?} has no such byte");
        }
        ["fails", "to", "sync", file] => world.fail_next_sync(process, file),
        ["misdirects", sectors] => world.misdirect_next_write(process, number(sectors)),
        _ => return false,
    }
    true
}

/// Executes `reset 0 at its initiator`.
fn connection_command(words: &[&str], world: &mut World) -> bool {
    let ["reset", connection, "at", "its", side] = words else { return false };
    let side = if *side == "initiator" { Side::Initiator } else { Side::Responder };
    let socket = Socket { connection: ConnectionId(number(connection)), side };
    world.with_streams(|streams| streams.reset(socket)).expect("the connection exists");
    true
}

// ---- arguments -----------------------------------------------------------------------------

fn process_id(name: &str, world: &World) -> ProcessId {
    world.directory().id(name).unwrap_or_else(|| panic!("unknown process {name:?}"))
}

/// Parses `1/3`.
fn probability(text: &str) -> Probability {
    let (numerator, denominator) = text.split_once('/').expect("a probability has the form 1/3");
    Probability { numerator: number(numerator), denominator: number(denominator) }
}

/// Parses `5` or `1..9`, in milliseconds.
fn latency(text: &str) -> Latency {
    match text.split_once("..") {
        Some((low, high)) => Latency::Uniform(ms(low), ms(high)),
        None => Latency::Constant(ms(text)),
    }
}

/// Parses `1..3`.
fn range(text: &str) -> (usize, usize) {
    let (low, high) = text.split_once("..").expect("a range has two ends");
    (number(low), number(high))
}

/// Parses `100 messages per second` or `10 bytes per ms`.
fn bandwidth(words: &[&str]) -> Bandwidth {
    match words {
        [count, "messages", "per", "second"] => Bandwidth::Messages(number(count)),
        [count, "bytes", "per", "ms"] => Bandwidth::Bytes(number(count)),
        _ => panic!("invalid bandwidth {words:?}"),
    }
}

/// Parses `n1 > n2, n2 > n3`.
fn directed_links(words: &[&str], world: &World) -> Links {
    let link = |link: &str| {
        let (from, to) = link.split_once(" > ").expect("a link is two names");
        (process_id(from.trim(), world), process_id(to.trim(), world))
    };
    words.join(" ").split(',').map(link).collect()
}

/// Parses `n1 | n2 n3`, with any number of groups, and returns the links between the groups.
fn split(words: &[&str], world: &World) -> Links {
    let group = |names: &[&str]| names.iter().map(|name| process_id(name, world)).collect();
    links_between(&words.split(|word| *word == "|").map(group).collect::<Vec<_>>())
}
