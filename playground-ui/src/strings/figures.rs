//! The texts of figures, their plot and the learner's best results.

use trace::Figure;

pub const RUNS: &str = "your runs, in order";
pub const LATEST: &str = "latest run";
pub const BEST: &str = "your best";
pub const LIMIT: &str = "limit";
pub const OPTIMUM: &str = "optimum";

pub fn value(figure: &Figure) -> String {
    let marks = [("at least", figure.at_least), ("at most", figure.at_most), (OPTIMUM, figure.optimum)];
    let marks: Vec<_> =
        marks.iter().filter_map(|(name, mark)| Some(format!("{name} {}", number((*mark)?)))).collect();
    let value = amount(figure.value, &figure.unit);
    if marks.is_empty() { value } else { format!("{value} ({})", marks.join(", ")) }
}

pub fn best(value: f64, unit: &str, seed: u64) -> String {
    format!("Your best: {} with seed {seed}", amount(value, unit))
}

pub fn axis(figure: &Figure) -> String {
    if figure.unit.is_empty() { figure.name.clone() } else { format!("{}, {}", figure.name, figure.unit) }
}

pub fn label(x: &Figure, y: &Figure, runs: usize) -> String {
    let runs = trace::pluralize(runs, "run");
    format!("{runs} since you opened this page. Horizontal axis: {}. Vertical axis: {}.", x.name, y.name)
}

pub fn amount(value: f64, unit: &str) -> String {
    format!("{} {unit}", number(value)).trim_end().to_owned()
}

/// Small numbers get more decimals, because many of them are ratios.
pub fn number(value: f64) -> String {
    let decimals = 1 + usize::from(value.abs() < 10.0) + usize::from(value.abs() < 1.0);
    format!("{value:.decimals$}").trim_end_matches('0').trim_end_matches('.').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_figure_is_formatted_with_its_unit_limit_and_optimum() {
        let plain = Figure { value: 391.25, unit: "ms".to_owned(), ..Figure::default() };
        assert_eq!(value(&plain), "391.2 ms");
        assert_eq!(value(&Figure { at_most: Some(400.0), ..plain }), "391.2 ms (at most 400)");
        let ratio = Figure { value: 0.875, at_least: Some(0.0), optimum: Some(1.0), ..Figure::default() };
        assert_eq!(value(&ratio), "0.875 (at least 0, optimum 1)");
    }
}
