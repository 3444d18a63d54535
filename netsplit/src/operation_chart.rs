//! Draws the operations of a witness with characters. The page draws the same chart.

use picture::{ChartBar, OperationChart};
use trace::{EventId, Trace};

/// With its indentation and the names of its rows, a chart fits into 80 columns.
const COLUMNS: usize = 62;
const FAULTS: &str = "faults";

/// Returns the lines of the chart, or `None` if the witness has no order of operations to show.
pub fn format_operations(trace: &Trace, witness: &[EventId]) -> Option<Vec<String>> {
    let chart = OperationChart::of(trace, witness, COLUMNS)?;
    let mut grid = vec![("", vec![' '; chart.columns]); chart.lines + 1];
    for row in &chart.rows {
        for bar in &row.bars {
            for (line, parts) in (bar.line - bar.label.len()..).zip(&bar.label) {
                put(&mut grid[line].1, bar.label_column, &parts.concat());
            }
            let shape =
                if row.client.is_some() { operation_shape(bar) } else { "~".repeat(bar.columns.len()) };
            let tail = if bar.is_open { ".".repeat(chart.columns - bar.columns.end) } else { String::new() };
            grid[bar.line].0 = row.client.as_deref().unwrap_or(FAULTS);
            put(&mut grid[bar.line].1, bar.columns.start, &(shape + &tail));
        }
    }
    grid[chart.lines].0 = "ms";
    for (text, column) in chart.ticks.iter().filter_map(|tick| tick.label.as_ref()) {
        put(&mut grid[chart.lines].1, *column, text);
    }
    let width = grid.iter().map(|(name, _)| name.chars().count()).max().unwrap_or(0);
    let line = |(name, cells): &(&str, Vec<char>)| format!("{name:width$}  {}", String::from_iter(cells));
    let more = (chart.omitted > 0).then(|| format!("and {} more operations or faults", chart.omitted));
    Some(grid.iter().map(|row| line(row).trim_end().to_owned()).chain(more).collect())
}

fn operation_shape(bar: &ChartBar) -> String {
    let Some(width) = bar.columns.len().checked_sub(2) else { return "|".to_owned() };
    format!("[{:=^width$}{}", bar.node.as_deref().unwrap_or_default(), if bar.is_open { '=' } else { ']' })
}

fn put(cells: &mut [char], column: usize, text: &str) {
    cells.iter_mut().skip(column).zip(text.chars()).for_each(|(cell, character)| *cell = character);
}
