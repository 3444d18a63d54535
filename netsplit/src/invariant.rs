//! Formats the results of invariants as text and as JSON.

use crate::table::table;
use serde_json::{Value as Json, json};
use trace::{BrokenInvariant, NodeColumn, ScenarioReport, ValueRow};

/// A row with a longer value gets one line per node, so that the table fits into a terminal.
const CELL_CHARS_MAX: usize = 26;

/// Returns indented lines for the invariants that held, and for the one that broke.
pub fn format_results(report: &ScenarioReport) -> String {
    let held = report.held_invariants.summary().map(|summary| format!("  {summary}\n"));
    let broken = report
        .broken_invariant
        .as_ref()
        .map(|broken| format!("  BUG   {}\n{}", broken.reason(), format_values(broken)));
    held.into_iter().chain(broken).collect()
}

/// Returns the nodes' values side by side, as indented lines.
pub fn format_values(broken: &BrokenInvariant) -> String {
    let mut heads = vec![String::new()];
    heads.extend(broken.columns.iter().map(NodeColumn::label));
    let mut narrow = vec![heads.clone()];
    let mut wide = String::new();
    for row in &broken.rows {
        let cells = cells_of(row, broken);
        if cells[1..].iter().all(|cell| cell.chars().count() <= CELL_CHARS_MAX) {
            narrow.push(cells);
        } else {
            wide += &format!("{}\n", row.path);
            wide.extend(heads.iter().zip(cells).skip(1).map(|(node, cell)| format!("  {node}  {cell}\n")));
        }
    }
    let text = if narrow.len() > 1 { table(&narrow) + &wide } else { wide };
    text.lines().map(|line| format!("          {line}\n")).collect()
}

fn cells_of(row: &ValueRow, broken: &BrokenInvariant) -> Vec<String> {
    let mut cells = vec![row.path.clone()];
    for (value, column) in row.values.iter().zip(&broken.columns) {
        cells.push(match &row.before {
            Some(before) if column.node == broken.node => format!("{before} → {value}"),
            _ => value.clone(),
        });
    }
    cells
}

pub fn as_json(broken: &BrokenInvariant) -> Json {
    let BrokenInvariant { name, message, at, node, columns, rows, .. } = broken;
    json!({"name": name, "message": message, "at_us": at.0, "node": node, "columns": columns, "rows": rows})
}

/// Says why a solution's run doesn't show that its invariants hold.
pub fn problem(report: &ScenarioReport) -> Option<String> {
    let broken = report.broken_invariant.as_ref().map(BrokenInvariant::reason);
    broken.or_else(|| Some(report.unchecked_invariant()?.message.clone()))
}
