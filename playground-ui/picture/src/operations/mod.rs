//! Lays out the client operations of a witness as bars, one row per client, under the faults of that time.
//!
//! The unit is the cell of a monospaced character, so the page and the terminal draw the same chart. The axis keeps the
//! order of events and not their distance, because a read of 1 ms and a timeout of 1 s must both be visible.

mod label;
mod scale;
mod selection;

use scale::OrderScale;
use selection::{ChartSelection, WitnessFault, WitnessOperation};
use std::ops::Range;
use trace::{EventId, ProcessId, Trace};

/// Every start and end of a bar needs a column of its own.
const COLUMNS_MIN: usize = 32;
/// A label is wrapped to fit before the next bar of its row, unless it would get narrower or taller than this.
const WRAP_COLUMNS_MIN: usize = 10;
const WRAP_LINES_MAX: usize = 3;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OperationChart {
    /// The faults come first, and then the clients in the order of their first request.
    pub rows: Vec<ChartRow>,
    pub ticks: Vec<OrderTick>,
    pub columns: usize,
    pub lines: usize,
    /// The number of operations and faults that the chart has no room for.
    pub omitted: usize,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChartRow {
    /// This is `None` for the row of the faults.
    pub client: Option<String>,
    pub lines: Range<usize>,
    pub bars: Vec<ChartBar>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChartBar {
    /// The event at which the bar starts, and the one at which it ends.
    pub from: EventId,
    pub to: Option<EventId>,
    pub columns: Range<usize>,
    pub line: usize,
    /// An operation with an unknown outcome can still take effect, so its bar continues to the last column.
    pub is_open: bool,
    /// Whether this operation starts after all others have ended. Then it is the one that reveals the failure.
    pub is_last: bool,
    /// The node that got the request. If the bar is too short for its name, the label has it instead.
    pub node: Option<String>,
    /// The lines above the bar, each with its part of the request and its part of the response.
    pub label: Vec<[String; 2]>,
    pub label_column: usize,
}

/// A moment at which an operation starts or ends.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OrderTick {
    pub column: usize,
    /// The time in milliseconds, and its first column. This is `None` if it repeats or would touch the previous one.
    pub label: Option<(String, usize)>,
}

impl OperationChart {
    /// There is no order to show if the witness has no operation, or only one and no fault.
    #[must_use]
    pub fn exists(trace: &Trace, witness: &[EventId]) -> bool {
        let operations = selection::operations(trace, witness).shown;
        selection::faults(trace, &operations).is_some_and(|faults| operations.len() + faults.shown.len() >= 2)
    }

    /// Returns `None` unless a chart [exists](Self::exists).
    #[must_use]
    pub fn of(trace: &Trace, witness: &[EventId], columns: usize) -> Option<Self> {
        if !Self::exists(trace, witness) {
            return None;
        }
        let ChartSelection { shown: operations, omitted: more_operations } =
            selection::operations(trace, witness);
        let ChartSelection { shown: faults, omitted: more_faults } = selection::faults(trace, &operations)?;
        let columns = columns.max(COLUMNS_MIN);
        let scale = OrderScale::new(&operations, &faults, columns);
        let ticks = scale.ticks(trace, &operations);
        let omitted = more_operations + more_faults;
        let mut chart = Self { rows: Vec::new(), ticks, columns, lines: 0, omitted };
        chart.add_row(None, faults.iter().map(|fault| fault_bar(trace, fault, &scale)).collect());
        for client in first_appearances(operations.iter().map(|operation| operation.client)) {
            let own = operations.iter().filter(|operation| operation.client == client);
            let bars = own.map(|operation| operation_bar(trace, operation, &operations, &scale));
            chart.add_row(Some(trace.process_name(client).to_owned()), bars.collect());
        }
        Some(chart)
    }

    /// Bars that would touch each other get lanes of their own.
    fn add_row(&mut self, client: Option<String>, mut bars: Vec<ChartBar>) {
        let mut lanes = Vec::<(usize, Vec<usize>)>::new();
        let first_line = self.lines;
        for index in 0..bars.len() {
            let next = bars.get(index + 1).map(|next| next.columns.start);
            let bar = &mut bars[index];
            let free_from =
                lanes.iter().map(|(free, _)| *free).filter(|free| *free <= bar.columns.start).min();
            bar.fit_label(free_from.unwrap_or(0), next, self.columns);
            let lane = lanes.iter().position(|(free, _)| *free <= bar.label_column).unwrap_or(lanes.len());
            lanes.resize(lanes.len().max(lane + 1), (0, Vec::new()));
            let end = if bar.is_open { self.columns } else { bar.columns.end };
            lanes[lane].0 = end.max(bar.label_column + bar.label_width() + 1);
            lanes[lane].1.push(index);
        }
        for (_, members) in lanes {
            let line = self.lines + members.iter().map(|index| bars[*index].label.len()).max().unwrap_or(0);
            members.iter().for_each(|index| bars[*index].line = line);
            self.lines = line + 1;
        }
        if !bars.is_empty() {
            self.rows.push(ChartRow { client, lines: first_line..self.lines, bars });
        }
    }
}

impl ChartBar {
    #[must_use]
    pub fn label_width(&self) -> usize {
        self.label.iter().map(|line| line.concat().chars().count()).max().unwrap_or(0)
    }

    /// Wraps a label of one line, and moves it to the left if it would leave the chart.
    fn fit_label(&mut self, free_from: usize, next_bar: Option<usize>, columns: usize) {
        let is_enough =
            |room: &usize| *room >= WRAP_COLUMNS_MIN && self.label_width() <= WRAP_LINES_MAX * room;
        let before_next = next_bar.filter(|next| *next >= self.columns.end && !self.is_open);
        let rooms =
            before_next.map(|next| next - self.columns.start - 1).into_iter().chain([columns - free_from]);
        let room = rooms.into_iter().find(is_enough).unwrap_or(columns);
        self.label = self.label.iter().flat_map(|line| label::wrap(line, room)).collect();
        self.label_column = self.columns.start.min(columns - self.label_width());
    }
}

fn fault_bar(trace: &Trace, fault: &WitnessFault<'_>, scale: &OrderScale) -> ChartBar {
    ChartBar {
        from: fault.from,
        to: fault.to,
        columns: scale.span(fault.from, fault.to),
        label: vec![[label::fault(trace, fault.kind), String::new()]],
        line: 0,
        is_open: false,
        is_last: false,
        node: None,
        label_column: 0,
    }
}

fn operation_bar(
    trace: &Trace,
    operation: &WitnessOperation<'_>,
    all: &[WitnessOperation<'_>],
    scale: &OrderScale,
) -> ChartBar {
    let columns = scale.span(operation.from, Some(operation.end()));
    let node = trace.process_name(operation.node);
    let has_room = columns.len() >= node.chars().count() + 2;
    let [request, response] = label::operation(operation, all);
    ChartBar {
        from: operation.from,
        to: operation.to,
        columns,
        is_open: operation.is_open(),
        is_last: all.iter().all(|other| other.from == operation.from || other.end() < operation.from),
        node: has_room.then(|| node.to_owned()),
        label: vec![[if has_room { request } else { format!("{request} on {node}") }, response]],
        line: 0,
        label_column: 0,
    }
}

fn first_appearances(clients: impl Iterator<Item = ProcessId>) -> Vec<ProcessId> {
    let mut seen = std::collections::BTreeSet::new();
    clients.filter(|client| seen.insert(*client)).collect()
}
