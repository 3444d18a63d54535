//! Finds what the cluster view shows on the nodes of a judged run. Most programs define no view, so the run
//! is repeated and their variables are read after each handler. Judging itself pays nothing for this.
//!
//! The same replay collects the pictures, and reads a node's files at each crash. None of this is part of the trace.

use crate::disk_crashes;
use crate::pictures::{PictureOptions, PictureSampler};
use crate::planned_run::PlannedRun;
use crate::prepared::PreparedTask;
use crate::stale::StaleProcesses;
use engine::{Limits, ProcessState, World};
use protocol::failure::{RunPlan, TaskProgram};
use protocol::{PICTURE_FIELD, RunBadges};
use std::collections::BTreeMap;
use trace::{Diagnostic, DiskCrash, EventId, ProcessId, Value, Variable, ViewChange, ViewSnapshot};

/// All reads of a run may copy about this many bytes. A run that would need more is read less often.
const BUDGET_BYTES: u64 = 64 << 20;
/// Every read counts as at least this many bytes, which limits the number of reads.
const READ_BYTES_MIN: u64 = 16 << 10;
const CRASHES_MAX: usize = 300;
const BADGES_MAX: usize = 2;
/// Larger numbers are IDs or timestamps, which say nothing at a glance.
const NUMBER_MAX: f64 = 1e7;
const TEXT_BYTES_MAX: usize = 16;
/// The cluster view draws this field as links.
const NEIGHBOURS: &str = "neighbours";

/// Repeats a run that has `events` events. Fails like [`crate::run`].
pub fn badges(
    program: &TaskProgram,
    plan: &RunPlan,
    events: u64,
    options: PictureOptions<'_>,
) -> Result<RunBadges, Vec<Diagnostic>> {
    let mut run = PlannedRun::new(&PreparedTask::of(program)?, plan, Limits::default())?;
    let mut sampler = BadgeSampler::default();
    let mut pictures = PictureSampler::new(program, events, options);
    let mut stale = StaleProcesses::default();
    let mut crashes: Vec<DiskCrash> = Vec::new();
    let mut is_over = false;
    run.world().take_crashed_disks();
    while !is_over {
        let continues = run.step();
        let world = run.world();
        let new = stale.follow(world);
        let (first, seen) = (EventId(new.start as u32), new.end);
        let described = world.take_crashed_disks().into_iter().filter_map(disk_crashes::describe);
        crashes.extend(described.take(CRASHES_MAX - crashes.len()));
        is_over = !continues || seen as u64 >= events;
        if is_over || sampler.spent <= BUDGET_BYTES / 4 + BUDGET_BYTES * seen as u64 / events {
            stale.take().into_iter().for_each(|process| sampler.read(world, process, first));
        }
        pictures.follow(world, is_over);
    }
    sampler.views.iter_mut().for_each(|view| view.at = run.shown_time(view.event, view.at));
    crashes.iter_mut().for_each(|crash| crash.at = run.shown_time(crash.event, crash.at));
    let (names, links, pictures) = (sampler.names(), sampler.links(run.world()), pictures.into_frames(&run));
    Ok(RunBadges { names, links, views: sampler.views, crashes, pictures })
}

#[derive(Default)]
struct BadgeSampler {
    spent: u64,
    latest: BTreeMap<ProcessId, Value>,
    /// For each field that has changed, how much more often it rose than fell.
    trends: BTreeMap<String, i64>,
    views: Vec<ViewSnapshot>,
}

impl BadgeSampler {
    fn read(&mut self, world: &mut World, process: ProcessId, event: EventId) {
        let is_down = matches!(world.state(process), Some(ProcessState::Dead | ProcessState::Removed));
        if is_down || world.kind(process) != Some(trace::ProcessKind::Node) {
            return;
        }
        let fields = state_of(world, process);
        self.spent += READ_BYTES_MIN.max(fields.iter().map(|field| field.value.footprint() as u64).sum());
        let is_replica = has_role(&fields);
        let summary = |field| summarise_log(&field).filter(|_| is_replica).or_else(|| summarise(field));
        let fields: Vec<_> = fields.into_iter().filter_map(summary).collect();
        let previous = self.latest.get(&process);
        for (name, value) in &fields {
            if let Some(old) = previous.and_then(|view| view.get(name)).filter(|old| *old != value) {
                *self.trends.entry(name.clone()).or_default() +=
                    value.badge_number().cmp(&old.badge_number()) as i64;
            }
        }
        let view = Value::Map(fields);
        if previous != Some(&view) {
            self.latest.insert(process, view.clone());
            self.views.push(ViewSnapshot {
                event,
                at: world.now(),
                process,
                change: ViewChange::Whole(view),
            });
        }
    }

    /// Chooses fields that change, and first those that grow: they hold what a node knows.
    fn names(&self) -> Vec<String> {
        let mut names: Vec<&String> = self.trends.keys().filter(|name| *name != NEIGHBOURS).collect();
        names.sort_by_key(|name| -self.trends[*name]);
        if names.is_empty() {
            // Without any name, the page would show the first fields. This one never becomes a badge.
            return vec![NEIGHBOURS.to_owned()];
        }
        names.into_iter().take(BADGES_MAX).cloned().collect()
    }

    fn links(&self, world: &World) -> Vec<(ProcessId, ProcessId)> {
        let directory = world.directory();
        let mut neighbours = directory.neighbours.clone();
        for (node, view) in &self.latest {
            if let Some(Value::List(names)) = view.get(NEIGHBOURS) {
                let is_named = |other: &ProcessId| names.contains(&Value::text(directory.name(*other)));
                neighbours.entry(*node).or_default().extend(directory.nodes.iter().copied().filter(is_named));
            }
        }
        neighbours.iter().flat_map(|(node, others)| others.iter().map(|other| (*node, *other))).collect()
    }
}

/// A module without variables may have a view. So may a program with a role, which is drawn as in a live session.
fn state_of(world: &mut World, process: ProcessId) -> Vec<Variable> {
    let mut variables = world.variables(process);
    if (variables.is_empty() || has_role(&variables))
        && let Some(Value::Map(fields)) = world.view(process)
    {
        // A leader keeps its last election deadline, but doesn't wait for it.
        if fields.contains(&("role".to_owned(), Value::text("leader"))) {
            variables.retain(|variable| variable.name != "deadline");
        }
        variables.retain(|variable| fields.iter().all(|(name, _)| *name != variable.name));
        let shown = fields.into_iter().filter(|(name, _)| name != PICTURE_FIELD);
        variables.extend(shown.map(|(name, value)| Variable { name, value, size: None }));
    }
    variables
}

fn has_role(variables: &[Variable]) -> bool {
    variables.iter().any(|variable| variable.name == "role")
}

/// Reduces a replicated log to the terms of its entries, which is all that is drawn.
fn summarise_log(variable: &Variable) -> Option<(String, Value)> {
    let (Value::List(entries), "log", None) = (&variable.value, variable.name.as_str(), variable.size) else {
        return None;
    };
    let terms = entries.iter().map(|entry| entry.get("term").cloned()).collect::<Option<_>>()?;
    Some((variable.name.clone(), Value::List(terms)))
}

/// Replaces a collection with its summary, and drops constants and values that don't fit on a badge.
fn summarise(variable: Variable) -> Option<(String, Value)> {
    let (collection, Variable { name, value, .. }) = (variable.collection_summary(), variable);
    let summary = match value {
        _ if !name.split('.').all(|part| part.starts_with(char::is_lowercase)) => return None,
        Value::List(_) if name == NEIGHBOURS => value,
        _ if collection.is_some() => collection?,
        Value::Int(number) if (number as f64).abs() > NUMBER_MAX => return None,
        Value::Float(number) if number.abs() > NUMBER_MAX => return None,
        Value::Text(text) if text.len() > TEXT_BYTES_MAX => return None,
        other => other,
    };
    Some((name, summary))
}
