//! Network faults and link settings: loss, duplication, corruption, reordering, partitions, taps and
//! interceptions.

use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::run::arguments::Arguments;
use crate::run::director::host::DirectorHost;
use engine::{
    Bandwidth, FaultRate, Latency, LinkRules, LinkScope, Links, PartitionShape, Probability, World,
    links_between, links_except,
};
use monty_types::{MontyObject, ObjectRef};
use std::ops::RangeInclusive;
use trace::{FaultId, OutageFilter, ProcessId, ProcessKind};

/// A method of the world that starts or ends a probabilistic fault.
type RandomFaultSetter = fn(&mut World, Option<FaultRate>);

struct ThirdParty {
    links: Vec<(ProcessId, ProcessId)>,
    cut: HostResponse,
}

impl DirectorHost<'_> {
    pub(crate) fn set_random_fault(
        &mut self,
        arguments: &Arguments<'_>,
        set: RandomFaultSetter,
    ) -> HostResult {
        set(self.world, read_probability_and_scope(arguments)?);
        Ok(HostResponse::none())
    }

    pub(crate) fn corrupt(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let detected = arguments.flag("detected", true)?;
        self.set_random_fault(
            arguments,
            if detected { World::set_corruption } else { World::set_falsification },
        )
    }

    pub(crate) fn reorder(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let delay_max = arguments.duration("by_ms")?.unwrap_or_default();
        self.world.set_reordering(read_probability_and_scope(arguments)?, delay_max);
        Ok(HostResponse::none())
    }

    pub(crate) fn set_latency(
        &mut self,
        arguments: &Arguments<'_>,
        set: fn(&mut World, Latency),
    ) -> HostResult {
        let latency =
            arguments.latency("latency")?.ok_or_else(|| arguments.expected_error("latency", "a latency"))?;
        set(self.world, latency);
        Ok(HostResponse::none())
    }

    pub(crate) fn set_link(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let from = self.process_argument(arguments, "a")?;
        let to = self.process_argument(arguments, "b")?;
        let update = LinkRulesUpdate::read(arguments)?;
        self.world.set_link(from, to, |rules| update.apply(rules));
        Ok(HostResponse::none())
    }

    pub(crate) fn set_uplink(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let process = self.process_argument(arguments, "name")?;
        self.world.set_uplink(process, arguments.bandwidth("bytes_per_ms", "per_second")?);
        Ok(HostResponse::none())
    }

    pub(crate) fn partition(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let links = self.partition_links(arguments)?;
        Ok(self.cut(links))
    }

    pub(crate) fn flap(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let on = arguments.positive_duration("on")?;
        let off = arguments.positive_duration("off")?;
        let links = self.partition_links(arguments)?;
        let fault = self.world.cut_flapping(links, on, off);
        Ok(self.register_cut(vec![fault]))
    }

    /// Returns the links to cut, for either explicit groups or a named shape.
    fn partition_links(&mut self, arguments: &Arguments<'_>) -> Result<Links, PyError> {
        let links = match arguments.rest().as_slice() {
            [] => {
                return Err(arguments.value_error(format!(
                    "name the groups to separate: lists of names, or one of {}",
                    shape_names()
                )));
            }
            [shape] if shape.as_str().is_some() => {
                let shape_name = shape.as_str().unwrap_or_default();
                let found = PartitionShape::ALL.iter().find(|(name, ..)| *name == shape_name);
                let (_, shape, _) = found.ok_or_else(|| {
                    arguments
                        .value_error(format!("{shape_name:?} is not a shape. Available: {}", shape_names()))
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
            return Err(arguments.value_error("a partition needs at least two groups"));
        }
        let mut resolved = Vec::new();
        for group in groups {
            let names = group.items().filter(|_| group.as_str().is_none());
            let names = names.ok_or_else(|| arguments.value_error("a group is a list of names"))?;
            let group = names.into_iter().map(|name| {
                self.resolve_name(Some(name)).map_err(|error| arguments.value_error(error.message))
            });
            resolved.push(group.collect::<Result<Vec<_>, _>>()?);
        }
        let mut all: Vec<ProcessId> = resolved.iter().flatten().copied().collect();
        all.sort_unstable();
        match all.windows(2).find(|pair| pair[0] == pair[1]) {
            Some(duplicate) => {
                let name = self.world.directory().name(duplicate[0]);
                Err(arguments.value_error(format!("{name} is named twice: a process is in one group")))
            }
            None => Ok(resolved),
        }
    }

    pub(crate) fn isolate(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let isolated = self.process_argument(arguments, "name")?;
        let indices = (0..self.world.directory().names().len()).filter_map(|index| u32::try_from(index).ok());
        let others = indices
            .map(ProcessId)
            .filter(|id| *id != isolated && self.world.kind(*id) != Some(ProcessKind::Client));
        let links = others.flat_map(|other| [(isolated, other), (other, isolated)]).collect();
        Ok(self.cut(links))
    }

    pub(crate) fn cut_both_ways(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let a = self.process_argument(arguments, "a")?;
        let b = self.process_argument(arguments, "b")?;
        Ok(self.cut(Links::from([(a, b), (b, a)])))
    }

    pub(crate) fn cut_one_way(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let source = self.process_argument(arguments, "source")?;
        let dest = self.process_argument(arguments, "dest")?;
        Ok(self.cut(Links::from([(source, dest)])))
    }

    pub(crate) fn start_outage(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let end = |name| arguments.get(name).map(|_| self.process_argument(arguments, name)).transpose();
        let filter = OutageFilter {
            message_type: arguments.text("type")?.to_owned(),
            from: end("src")?,
            to: end("dest")?,
        };
        let fault = self.world.start_outage(filter);
        Ok(self.register_cut(vec![fault]))
    }

    pub(crate) fn cut_all_except(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let expected = "a list of pairs of names";
        let mut remaining = Links::new();
        for pair in arguments.items("links", expected)?.unwrap_or_default() {
            let ends = pair.items().filter(|ends| ends.len() == 2 && pair.as_str().is_none());
            let ends = ends.ok_or_else(|| arguments.expected_error("links", expected))?;
            let find =
                |name| self.resolve_name(Some(name)).map_err(|error| arguments.value_error(error.message));
            remaining.insert((find(ends[0])?, find(ends[1])?));
        }
        let links = links_except(&self.world.directory().nodes, &remaining);
        Ok(self.cut(links))
    }

    fn cut(&mut self, links: Links) -> HostResponse {
        let fault = self.world.cut(links);
        self.register_cut(vec![fault])
    }

    /// Returns a handle that `net.heal` accepts to end these faults.
    pub(crate) fn register_cut(&mut self, faults: Vec<FaultId>) -> HostResponse {
        self.state.next_cut += 1;
        self.state.cuts.insert(self.state.next_cut, faults);
        HostResponse::Value(MontyObject::int(self.state.next_cut))
    }

    fn heal_cut(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let cut = arguments.get("cut").and_then(|cut| cut.as_int());
        match cut.and_then(|cut| self.state.cuts.remove(&cut)) {
            Some(faults) => {
                faults.into_iter().for_each(|fault| self.world.heal_fault(fault));
                Ok(HostResponse::none())
            }
            None if cut.is_some_and(|cut| (1..=self.state.next_cut).contains(&cut)) => {
                Err(arguments.value_error("this cut is already healed"))
            }
            None => Err(arguments.expected_error(
                "cut",
                "a result of net.cut, isolate, partition, only, flap, drop, tap or through",
            )),
        }
    }

    pub(crate) fn heal_network(&mut self, arguments: &Arguments<'_>) -> HostResult {
        if arguments.get("cut").is_some() {
            return self.heal_cut(arguments);
        }
        self.world.heal_network();
        self.state.cuts.clear();
        Ok(HostResponse::none())
    }

    fn add_third_party(
        &mut self,
        arguments: &Arguments<'_>,
        install: fn(&mut World, ProcessId, ProcessId, ProcessId) -> FaultId,
    ) -> Result<ThirdParty, PyError> {
        let a = self.process_argument(arguments, "a")?;
        let b = self.process_argument(arguments, "b")?;
        let observer = self.process_argument(arguments, "by")?;
        if observer == a || observer == b || a == b {
            return Err(arguments
                .value_error("name three different processes: both ends of a link and a third party"));
        }
        let links = if arguments.flag("one_way", false)? { vec![(a, b)] } else { vec![(a, b), (b, a)] };
        let faults = links.iter().map(|(from, to)| install(self.world, *from, *to, observer)).collect();
        Ok(ThirdParty { links, cut: self.register_cut(faults) })
    }

    pub(crate) fn tap(&mut self, arguments: &Arguments<'_>) -> HostResult {
        self.add_third_party(arguments, World::tap).map(|party| party.cut)
    }

    pub(crate) fn intercept(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let ThirdParty { links, cut } = self.add_third_party(arguments, World::intercept_link)?;
        self.state.participants.intercepted_links.extend(links);
        Ok(cut)
    }

    pub(crate) fn set_authenticated(&mut self, arguments: &Arguments<'_>) -> HostResult {
        self.world.set_authenticated(arguments.flag("yes", true)?);
        Ok(HostResponse::none())
    }
}

fn shape_names() -> String {
    PartitionShape::ALL.iter().map(|(name, ..)| format!("{name:?}")).collect::<Vec<_>>().join(", ")
}

/// Reads `(chance, of, everywhere)`. A probability of 0 returns `None`, which ends the fault.
fn read_probability_and_scope(arguments: &Arguments<'_>) -> Result<Option<FaultRate>, PyError> {
    let scope = if arguments.flag("everywhere", false)? { LinkScope::All } else { LinkScope::Nodes };
    Ok(arguments.split_probability()?.map(|probability| FaultRate { probability, scope }))
}

/// A partial update of link rules. A field that is `None` keeps its value.
struct LinkRulesUpdate {
    latency: Option<Latency>,
    loss: Option<Probability>,
    bandwidth: Option<Bandwidth>,
    queue_bytes: Option<u64>,
    ordered: Option<bool>,
    reliable: Option<bool>,
    send_buffer: Option<u32>,
    receive_buffer: Option<u32>,
    segment_sizes: Option<RangeInclusive<u32>>,
}

const BUFFER_BYTES_MAX: u32 = 16 * 1024 * 1024;

impl LinkRulesUpdate {
    fn read(arguments: &Arguments<'_>) -> Result<Self, PyError> {
        let flag = |name: &str| arguments.get(name).map(|_| arguments.flag(name, false)).transpose();
        let names = ["latency", "loss", "bandwidth", "per_second", "queue_bytes", "ordered", "reliable"];
        if !names
            .iter()
            .chain(&["send_buffer", "receive_buffer", "chunk"])
            .any(|name| arguments.get(name).is_some())
        {
            return Err(arguments.value_error("pass a latency or another setting for the link"));
        }
        Ok(Self {
            latency: arguments.latency("latency")?,
            loss: arguments.probability("loss")?,
            bandwidth: arguments.bandwidth("bandwidth", "per_second")?,
            queue_bytes: arguments.count("queue_bytes", 0, u32::MAX)?.map(u64::from),
            ordered: flag("ordered")?,
            reliable: flag("reliable")?,
            send_buffer: arguments.count("send_buffer", 1, BUFFER_BYTES_MAX)?,
            receive_buffer: arguments.count("receive_buffer", 1, BUFFER_BYTES_MAX)?,
            segment_sizes: read_segment_sizes(arguments)?,
        })
    }

    fn apply(&self, rules: &mut LinkRules) {
        rules.latency = self.latency.or(rules.latency);
        rules.loss = self.loss.or(rules.loss).filter(|loss| loss.numerator > 0);
        rules.bandwidth = self.bandwidth.or(rules.bandwidth);
        rules.queue_bytes = self.queue_bytes.or(rules.queue_bytes);
        rules.ordered = self.ordered.unwrap_or(rules.ordered);
        rules.reliable = self.reliable.unwrap_or(rules.reliable);
        if self.send_buffer.is_none() && self.receive_buffer.is_none() && self.segment_sizes.is_none() {
            return;
        }
        let stream = rules.stream.get_or_insert_default();
        stream.send_buffer = self.send_buffer.map_or(stream.send_buffer, |bytes| bytes as usize);
        stream.receive_buffer = self.receive_buffer.map_or(stream.receive_buffer, |bytes| bytes as usize);
        if let Some(sizes) = &self.segment_sizes {
            let (min, max) = sizes.clone().into_inner();
            stream.chunk_min = min as usize;
            stream.chunk_max = max as usize;
        }
    }
}

fn read_segment_sizes(arguments: &Arguments<'_>) -> Result<Option<RangeInclusive<u32>>, PyError> {
    let error =
        || arguments.expected_error("chunk", "the minimum and maximum bytes of a segment, such as (1, 100)");
    let Some(pair) = arguments.get("chunk") else { return Ok(None) };
    let parts: Option<Vec<u32>> =
        pair.items().unwrap_or_default().iter().map(|part| u32::try_from(part.as_int()?).ok()).collect();
    match parts.as_deref() {
        Some([min, max]) if (1..=*max).contains(min) && *max <= BUFFER_BYTES_MAX => Ok(Some(*min..=*max)),
        _ => Err(error()),
    }
}
