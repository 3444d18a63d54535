//! Finds what kept a line from running: a condition, a jump, an empty loop or an unfinished statement. The obstacle can
//! also be in a caller.

use super::{TrailStop, WhyTrail};
use crate::run::record::flow::code::{FlowProbeKind, FlowSite, FlowSiteKind, ProbeId, ProbedKey, SiteId};
use crate::run::record::flow::heap::{EntryKey, EntryWrite, name_key};
use crate::run::record::flow::run::{FlowStatement, ReadingId, RunFlow, StatementId};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use trace::ProcessId;
use worker_api::debug::CodeLine;
use worker_api::why::{HopRole, TrailEnd};

const OBSTACLES_MAX: usize = 4;

impl RunFlow {
    pub(super) fn obstacle_trail(
        &self,
        line: &CodeLine,
        process: ProcessId,
        now: ReadingId,
    ) -> Option<WhyTrail> {
        let has_line = |site: &FlowSite| {
            site.place.file == line.file && (site.place.line..=site.last_line).contains(&line.line)
        };
        let is_statement = |site: &FlowSite| !matches!(site.kind, FlowSiteKind::Callback { .. });
        let target = SiteId(self.code.sites.iter().rposition(|site| has_line(site) && is_statement(site))?);
        let ways = self.ways_to(target);
        let stops = self.obstacles(&ways, process, ReadingId(0)..=now);
        let end = if stops.is_empty() { TrailEnd::NotCalled } else { TrailEnd::Complete };
        Some(WhyTrail { stops, ..WhyTrail::new(end) })
    }

    /// Returns what has prevented later writes to the same name. So a stale value leads to the update that didn't happen.
    pub(super) fn prevented_writes(
        &self,
        write: &EntryWrite,
        rest: &[EntryKey],
        now: ReadingId,
    ) -> Vec<TrailStop> {
        let mut names = rest.to_vec();
        names.extend(self.written_name(self.readings[write.at].probe));
        let probes = (0..self.code.probes.len()).map(ProbeId);
        let writers =
            probes.filter(|probe| self.written_name(*probe).is_some_and(|name| names.contains(&name)));
        let targets: Vec<_> = writers.map(|probe| self.code.probes[probe].site).collect();
        self.prevented(&targets, write.at..=now)
    }

    /// Returns what has kept the lines from running that call a function with one of these names.
    pub(super) fn prevented_calls(&self, names: &str, period: RangeInclusive<ReadingId>) -> Vec<TrailStop> {
        let calls = self
            .code
            .probes
            .iter()
            .filter(|probe| probe.kind.call().is_some_and(|call| call.is_one_of(names)));
        self.prevented(&calls.map(|probe| probe.site).collect::<Vec<_>>(), period)
    }

    /// Returns the latest conditions that kept lines from running, on the node of the period's first reading.
    pub(super) fn prevented(&self, targets: &[SiteId], period: RangeInclusive<ReadingId>) -> Vec<TrailStop> {
        let mut stops = Vec::new();
        for &target in targets {
            // Callers further up decide about much else.
            let mut ways = vec![target];
            ways.extend(self.callers_of(target));
            let obstacles = self.obstacles(&ways, self.frame(*period.start()).process, period.clone());
            let role = HopRole::Prevented(self.code.sites[target].place.clone());
            let conditions = obstacles.into_iter().filter(|stop| stop.role == HopRole::Condition);
            stops.extend(conditions.map(|stop| TrailStop { role: role.clone(), ..stop }));
        }
        stops.sort_by_key(|stop| std::cmp::Reverse(stop.reading));
        let mut sites = BTreeSet::new();
        stops.retain(|stop| sites.insert(self.statement(stop.reading).site));
        stops.truncate(OBSTACLES_MAX);
        stops
    }

    fn written_name(&self, probe: ProbeId) -> Option<EntryKey> {
        match &self.code.probes[probe].kind {
            FlowProbeKind::Bind(variable, _) if variable.distance.is_none() => Some(name_key(&variable.name)),
            FlowProbeKind::Store { key: Some(ProbedKey::Field(name)), .. } => Some(name_key(name)),
            FlowProbeKind::Store { owner, .. } => self.last_name(*owner),
            kind => self.last_name(kind.call()?.changed?),
        }
    }

    /// Returns `log` for `self.log[i]`, and for `state["log"]`.
    fn last_name(&self, probe: ProbeId) -> Option<EntryKey> {
        let kind = &self.code.probes[probe].kind;
        if let FlowProbeKind::Variable(variable) = kind {
            return Some(name_key(&variable.name));
        }
        let access = kind.access()?;
        match &access.key {
            ProbedKey::Field(name) => Some(name_key(name)),
            ProbedKey::Constant(key) => Some(key.clone()),
            ProbedKey::Computed(_) => self.last_name(access.owner),
        }
    }

    /// Returns the target, and all statements that call its function directly or indirectly.
    fn ways_to(&self, target: SiteId) -> Vec<SiteId> {
        let mut ways = vec![target];
        let mut next = 0;
        while let Some(site) = ways.get(next) {
            let mut callers = self.callers_of(*site);
            callers.retain(|caller| !ways.contains(caller));
            ways.extend(callers);
            next += 1;
        }
        ways
    }

    /// Returns the statements that have called a site's function on any node, or that name it without doubt.
    fn callers_of(&self, site: SiteId) -> BTreeSet<SiteId> {
        let Some(function) = self.code.sites[site].function else { return BTreeSet::new() };
        let mut callers = self.callers.get(&function).cloned().unwrap_or_default();
        if let FlowSiteKind::Callback { definition } = self.code.sites[function].kind {
            callers.insert(definition);
        }
        let name = self.code.sites[function].function_name();
        if self.code.sites.iter().filter(|site| site.function_name() == name).count() > 1 {
            return callers;
        }
        for probe in &self.code.probes {
            let Some(call) = probe.kind.call().filter(|call| Some(call.name.as_str()) == name) else {
                continue;
            };
            if call.receiver.is_none_or(|receiver| self.last_name(receiver) == Some(name_key("self"))) {
                callers.insert(probe.site);
            }
        }
        callers
    }

    /// Returns the latest obstacle of each line, and the last run of the first of `ways`.
    fn obstacles(
        &self,
        ways: &[SiteId],
        process: ProcessId,
        period: RangeInclusive<ReadingId>,
    ) -> Vec<TrailStop> {
        let mut stops: Vec<TrailStop> = Vec::new();
        let end = self.statements.partition_point(|statement| statement.first <= *period.end());
        let mut listed = BTreeSet::new();
        // These calls have reached one of the ways, so their earlier statements were no obstacles.
        let mut passed = BTreeSet::new();
        for id in (0..end).rev().map(StatementId) {
            let statement = &self.statements[id];
            if statement.first < *period.start() || stops.len() >= OBSTACLES_MAX {
                break;
            }
            if self.frames[statement.frame].process != process || passed.contains(&statement.frame) {
                continue;
            }
            let stop = if ways.contains(&statement.site) {
                passed.insert(statement.frame);
                (statement.site == ways[0]).then_some(TrailStop::new(HopRole::Ran, statement.first))
            } else {
                ways.iter().find_map(|way| self.obstacle(statement, *way, *period.end()))
            };
            stops.extend(stop.filter(|stop| listed.insert(self.statement(stop.reading).site)));
        }
        stops
    }

    fn obstacle(&self, statement: &FlowStatement, way: SiteId, now: ReadingId) -> Option<TrailStop> {
        let site = &self.code.sites[statement.site];
        let target = &self.code.sites[way];
        if site.function? != target.function? {
            return None;
        }
        let last = self.readings_until(statement.last).find(|reading| *reading <= now)?;
        let frame_end = self.frames[statement.frame].last;
        let skipped = match site.kind {
            FlowSiteKind::Condition { if_true, if_false, .. } => {
                if self.truth(last)? {
                    if_false
                } else {
                    if_true
                }
            }
            FlowSiteKind::Choice { body } if !self.has_entered_loop(statement) => body,
            FlowSiteKind::Jump { skipped, .. } if skipped.contains(target.start) => {
                let condition = self.guards(last).into_iter().find(|stop| stop.role == HopRole::Condition);
                return Some(condition.unwrap_or(TrailStop::new(HopRole::Left, last)));
            }
            FlowSiteKind::Plain if site.start < target.start && self.is_unfinished(last) => {
                let is_stuck = statement.last > now || frame_end == Some(self.readings[last].statement);
                return is_stuck.then_some(TrailStop::new(HopRole::Unfinished, last));
            }
            _ => return None,
        };
        skipped.contains(target.start).then(|| self.decision(last))
    }

    fn has_entered_loop(&self, choice: &FlowStatement) -> bool {
        let later = &self.statements[self.readings[choice.first].statement.0 + 1..];
        let next = later.iter().take_while(|next| next.first.0 <= choice.last.0 + 1).last();
        next.is_some_and(|next| matches!(self.code.sites[next.site].kind, FlowSiteKind::Iteration { choice: header, .. } if header == choice.site))
    }
}
