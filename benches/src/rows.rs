//! The results of all benchmarks, and their table.

use netsplit::table::table;
use serde::{Deserialize, Serialize};

/// One measurement. The JSON keys are shared with the other benchmark programs and with saved results.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BenchRow {
    pub name: String,
    pub value: f64,
    /// A unit such as `ns`, `steps/s` or `KB`.
    pub unit: String,
    /// The baseline is measured in the same run and has the same unit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "beside")]
    pub baseline: Option<Baseline>,
    /// The upper or lower bound, as text for the table.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub budget: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "met")]
    pub within_budget: Option<bool>,
}

/// A value for comparison: a lower bound or the result of another simulator.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Baseline {
    pub name: String,
    pub value: f64,
}

pub fn format_table(rows: &[BenchRow]) -> String {
    let heading = ["measured", "value", "unit", "baseline", "budget", "met"];
    let mut lines = vec![heading.map(str::to_owned).to_vec()];
    lines.extend(rows.iter().map(cells));
    table(&lines)
}

fn cells(row: &BenchRow) -> Vec<String> {
    let baseline =
        row.baseline.as_ref().map(|baseline| format!("{} {}", baseline.name, format_number(baseline.value)));
    let status = row.within_budget.map_or("", |within_budget| if within_budget { "yes" } else { "NO" });
    vec![
        row.name.clone(),
        format_number(row.value),
        row.unit.clone(),
        baseline.unwrap_or_default(),
        row.budget.clone().unwrap_or_default(),
        status.to_owned(),
    ]
}

/// Formats a value with about three significant digits.
fn format_number(value: f64) -> String {
    if value >= 100.0 {
        format!("{value:.0}")
    } else if value >= 10.0 {
        format!("{value:.1}")
    } else {
        format!("{value:.2}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_from_the_browser_are_parsed_and_formatted() {
        let text = r#"[{"name": "page", "value": 512.25, "unit": "KB", "budget": "600 at the most", "met": true},
            {"name": "engine", "value": 55, "unit": "ns", "beside": {"name": "bare heap", "value": 30.5}}]"#;
        let rows: Vec<BenchRow> = serde_json::from_str(text).unwrap();
        let output = format_table(&rows);
        assert!(output.contains("512    KB"), "{output}");
        assert!(output.contains("bare heap 30.5"), "{output}");
    }
}
