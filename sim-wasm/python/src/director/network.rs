//! What a scenario may do to the network.

use super::arguments::{Arguments, PyError};
use super::host::{DirectorHost, Done};
use crate::session::HostResponse;
use engine::{
    Bandwidth, Latency, LinkRules, LinkScope, Links, PartitionShape, Probability, World, links_between,
    links_except,
};
use monty_types::{MontyObject, ObjectRef};
use trace::{FaultId, ProcessId, ProcessKind};

/// A fault by chance, as the world takes it.
type ByChance = fn(&mut World, Option<(Probability, LinkScope)>);

impl DirectorHost<'_> {
    // ---- chance --------------------------------------------------------------------------------

    pub(super) fn by_chance(&mut self, arguments: &Arguments<'_>, set: ByChance) -> Done {
        set(self.world, chance_and_scope(arguments)?);
        Ok(HostResponse::none())
    }

    pub(super) fn corrupt(&mut self, arguments: &Arguments<'_>) -> Done {
        let detected = arguments.flag("detected", true)?;
        self.by_chance(arguments, if detected { World::set_corruption } else { World::set_falsification })
    }

    pub(super) fn reorder(&mut self, arguments: &Arguments<'_>) -> Done {
        let by = arguments.ms("by_ms")?.unwrap_or_default();
        self.world.set_reordering(chance_and_scope(arguments)?, by);
        Ok(HostResponse::none())
    }

    // ---- links ---------------------------------------------------------------------------------

    pub(super) fn latency(&mut self, arguments: &Arguments<'_>, set: fn(&mut World, Latency)) -> Done {
        let latency = arguments.latency("latency")?.ok_or_else(|| arguments.wants("latency", "a latency"))?;
        set(self.world, latency);
        Ok(HostResponse::none())
    }

    pub(super) fn link(&mut self, arguments: &Arguments<'_>) -> Done {
        let (from, to) = (self.named(arguments, "a")?, self.named(arguments, "b")?);
        let update = LinkRulesUpdate::read(arguments)?;
        self.world.set_link(from, to, |rules| update.apply(rules));
        Ok(HostResponse::none())
    }

    pub(super) fn uplink(&mut self, arguments: &Arguments<'_>) -> Done {
        let who = self.named(arguments, "name")?;
        self.world.set_uplink(who, arguments.bandwidth("bytes_per_ms", "per_second")?);
        Ok(HostResponse::none())
    }

    // ---- cuts ----------------------------------------------------------------------------------

    pub(super) fn partition(&mut self, arguments: &Arguments<'_>) -> Done {
        let links = self.parted(arguments)?;
        Ok(self.cut(links))
    }

    pub(super) fn flap(&mut self, arguments: &Arguments<'_>) -> Done {
        let (on, off) = (arguments.some_ms("on")?, arguments.some_ms("off")?);
        let links = self.parted(arguments)?;
        let fault = self.world.cut_flapping(links, on, off);
        Ok(self.kept(vec![fault]))
    }

    /// The links between groups, or those that a shape cuts.
    fn parted(&mut self, arguments: &Arguments<'_>) -> Result<Links, PyError> {
        let links = match arguments.rest.as_slice() {
            [] => {
                return Err(arguments.value_error(format!(
                    "it needs who is to be apart: lists of names, or one of {}",
                    shapes()
                )));
            }
            [shape] if shape.as_str().is_some() => {
                let word = shape.as_str().unwrap_or_default();
                let found = PartitionShape::ALL.iter().find(|(name, ..)| *name == word);
                let (_, shape, _) = found.ok_or_else(|| {
                    arguments.value_error(format!("{word:?} is no shape; there is {}", shapes()))
                })?;
                self.world.partition_links(*shape)
            }
            groups => links_between(&self.groups(arguments, groups)?),
        };
        if links.is_empty() {
            let nodes = self.world.directory().nodes.len();
            return Err(arguments.value_error(format!("this cuts no link: the cluster has {nodes} nodes")));
        }
        Ok(links)
    }

    fn groups(
        &self,
        arguments: &Arguments<'_>,
        groups: &[ObjectRef<'_>],
    ) -> Result<Vec<Vec<ProcessId>>, PyError> {
        if groups.len() == 1 {
            return Err(arguments.value_error("one group is apart from nobody: name two"));
        }
        let mut named = Vec::new();
        for group in groups {
            let names = group.items().filter(|_| group.as_str().is_none());
            let names = names.ok_or_else(|| arguments.value_error("a group is a list of names"))?;
            let group = names
                .into_iter()
                .map(|name| self.who(Some(name)).map_err(|(_, message)| arguments.value_error(message)));
            named.push(group.collect::<Result<Vec<_>, _>>()?);
        }
        let mut all: Vec<ProcessId> = named.iter().flatten().copied().collect();
        all.sort_unstable();
        match all.windows(2).find(|pair| pair[0] == pair[1]) {
            Some(twice) => {
                let name = self.world.directory().name(twice[0]);
                Err(arguments.value_error(format!("{name} is named twice: a process is in one group")))
            }
            None => Ok(named),
        }
    }

    pub(super) fn isolate(&mut self, arguments: &Arguments<'_>) -> Done {
        let alone = self.named(arguments, "name")?;
        let everybody =
            (0..self.world.directory().names().len()).filter_map(|index| u32::try_from(index).ok());
        let reached = everybody
            .map(ProcessId)
            .filter(|id| *id != alone && self.world.kind(*id) != Some(ProcessKind::Client));
        let links = reached.flat_map(|other| [(alone, other), (other, alone)]).collect();
        Ok(self.cut(links))
    }

    pub(super) fn cut_both_ways(&mut self, arguments: &Arguments<'_>) -> Done {
        let (a, b) = (self.named(arguments, "a")?, self.named(arguments, "b")?);
        Ok(self.cut(Links::from([(a, b), (b, a)])))
    }

    pub(super) fn cut_one_way(&mut self, arguments: &Arguments<'_>) -> Done {
        let (source, dest) = (self.named(arguments, "source")?, self.named(arguments, "dest")?);
        Ok(self.cut(Links::from([(source, dest)])))
    }

    pub(super) fn leave_only(&mut self, arguments: &Arguments<'_>) -> Done {
        let wanted = "a list of pairs of names";
        let mut kept = Links::new();
        for pair in arguments.items("links", wanted)?.unwrap_or_default() {
            let ends = pair.items().filter(|ends| ends.len() == 2 && pair.as_str().is_none());
            let ends = ends.ok_or_else(|| arguments.wants("links", wanted))?;
            let find = |name| self.who(Some(name)).map_err(|(_, message)| arguments.value_error(message));
            kept.insert((find(ends[0])?, find(ends[1])?));
        }
        let links = links_except(&self.world.directory().nodes, &kept);
        Ok(self.cut(links))
    }

    fn cut(&mut self, links: Links) -> HostResponse {
        let fault = self.world.cut(links);
        self.kept(vec![fault])
    }

    /// A cut's number, for its mending.
    fn kept(&mut self, faults: Vec<FaultId>) -> HostResponse {
        self.state.next_cut += 1;
        self.state.cuts.insert(self.state.next_cut, faults);
        HostResponse::Value(MontyObject::int(self.state.next_cut))
    }

    pub(super) fn mend(&mut self, arguments: &Arguments<'_>) -> Done {
        let cut = arguments.get("cut").and_then(|cut| cut.as_int());
        match cut.and_then(|cut| self.state.cuts.remove(&cut)) {
            Some(faults) => {
                faults.into_iter().for_each(|fault| self.world.heal_fault(fault));
                Ok(HostResponse::none())
            }
            None if cut.is_some_and(|cut| (1..=self.state.next_cut).contains(&cut)) => {
                Err(arguments.value_error("this cut is mended already"))
            }
            None => {
                Err(arguments
                    .wants("cut", "what net.cut, isolate, partition, only, flap, tap or through gave"))
            }
        }
    }

    pub(super) fn mend_all(&mut self) -> Done {
        self.world.heal_network();
        self.state.cuts.clear();
        Ok(HostResponse::none())
    }

    // ---- third parties -------------------------------------------------------------------------

    fn third_party(
        &mut self,
        arguments: &Arguments<'_>,
        place: fn(&mut World, ProcessId, ProcessId, ProcessId) -> FaultId,
    ) -> Result<(Vec<(ProcessId, ProcessId)>, HostResponse), PyError> {
        let (a, b, by) =
            (self.named(arguments, "a")?, self.named(arguments, "b")?, self.named(arguments, "by")?);
        if by == a || by == b || a == b {
            return Err(arguments.value_error("three are needed: two ends of a link and somebody else"));
        }
        let links = if arguments.flag("one_way", false)? { vec![(a, b)] } else { vec![(a, b), (b, a)] };
        let faults = links.iter().map(|(from, to)| place(self.world, *from, *to, by)).collect();
        Ok((links, self.kept(faults)))
    }

    pub(super) fn tap(&mut self, arguments: &Arguments<'_>) -> Done {
        self.third_party(arguments, World::tap).map(|(_, cut)| cut)
    }

    pub(super) fn through(&mut self, arguments: &Arguments<'_>) -> Done {
        let (links, cut) = self.third_party(arguments, World::intercept_link)?;
        self.state.participants.middles.extend(links);
        Ok(cut)
    }

    pub(super) fn authenticated(&mut self, arguments: &Arguments<'_>) -> Done {
        self.world.set_authenticated(arguments.flag("yes", true)?);
        Ok(HostResponse::none())
    }
}

fn shapes() -> String {
    PartitionShape::ALL.iter().map(|(name, ..)| format!("{name:?}")).collect::<Vec<_>>().join(", ")
}

/// `(chance, of, everywhere)`; a chance of 0 ends the fault.
fn chance_and_scope(arguments: &Arguments<'_>) -> Result<Option<(Probability, LinkScope)>, PyError> {
    let scope = if arguments.flag("everywhere", false)? { LinkScope::All } else { LinkScope::Nodes };
    Ok(arguments.chance_of()?.map(|chance| (chance, scope)))
}

/// What is to change about a link; `None` stays as it is.
struct LinkRulesUpdate {
    latency: Option<Latency>,
    loss: Option<Probability>,
    bandwidth: Option<Bandwidth>,
    queue_bytes: Option<u64>,
    ordered: Option<bool>,
    reliable: Option<bool>,
    send_buffer: Option<u32>,
    receive_buffer: Option<u32>,
    chunk: Option<(u32, u32)>,
}

/// Bytes that a buffer may have at the most.
const BUFFER_MAX: u32 = 16 * 1024 * 1024;

impl LinkRulesUpdate {
    fn read(arguments: &Arguments<'_>) -> Result<Self, PyError> {
        let flag = |name: &str| arguments.get(name).map(|_| arguments.flag(name, false)).transpose();
        let names = ["latency", "loss", "bandwidth", "per_second", "queue_bytes", "ordered", "reliable"];
        if !names
            .iter()
            .chain(&["send_buffer", "receive_buffer", "chunk"])
            .any(|name| arguments.get(name).is_some())
        {
            return Err(arguments.value_error(
                "nothing is said about the link: give it a latency, or name what is to change",
            ));
        }
        Ok(Self {
            latency: arguments.latency("latency")?,
            loss: arguments.chance("loss")?,
            bandwidth: arguments.bandwidth("bandwidth", "per_second")?,
            queue_bytes: arguments.count("queue_bytes", 0, u32::MAX)?.map(u64::from),
            ordered: flag("ordered")?,
            reliable: flag("reliable")?,
            send_buffer: arguments.count("send_buffer", 1, BUFFER_MAX)?,
            receive_buffer: arguments.count("receive_buffer", 1, BUFFER_MAX)?,
            chunk: chunk(arguments)?,
        })
    }

    fn apply(&self, rules: &mut LinkRules) {
        rules.latency = self.latency.or(rules.latency);
        rules.loss = self.loss.or(rules.loss).filter(|loss| loss.numerator > 0);
        rules.bandwidth = self.bandwidth.or(rules.bandwidth);
        rules.queue_bytes = self.queue_bytes.or(rules.queue_bytes);
        rules.ordered = self.ordered.unwrap_or(rules.ordered);
        rules.reliable = self.reliable.unwrap_or(rules.reliable);
        if self.send_buffer.is_none() && self.receive_buffer.is_none() && self.chunk.is_none() {
            return;
        }
        let stream = rules.stream.get_or_insert_default();
        stream.send_buffer = self.send_buffer.map_or(stream.send_buffer, |bytes| bytes as usize);
        stream.receive_buffer = self.receive_buffer.map_or(stream.receive_buffer, |bytes| bytes as usize);
        if let Some((least, most)) = self.chunk {
            (stream.chunk_min, stream.chunk_max) = (least as usize, most as usize);
        }
    }
}

fn chunk(arguments: &Arguments<'_>) -> Result<Option<(u32, u32)>, PyError> {
    let error = || arguments.wants("chunk", "the least and the most bytes of a piece, such as (1, 100)");
    let Some(pair) = arguments.get("chunk") else { return Ok(None) };
    let parts: Option<Vec<u32>> =
        pair.items().unwrap_or_default().iter().map(|part| u32::try_from(part.as_int()?).ok()).collect();
    match parts.as_deref() {
        Some([least, most]) if (1..=*most).contains(least) && *most <= BUFFER_MAX => {
            Ok(Some((*least, *most)))
        }
        _ => Err(error()),
    }
}
