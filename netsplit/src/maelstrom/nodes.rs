//! The four flags that name the nodes of a test.

use crate::{files, terminal};
use std::path::PathBuf;

const NODES_MAX: usize = 100;
const NAME_BYTES_MAX: usize = 40;
/// The client that sends `init`, and the services.
const TAKEN_NAMES: [&str; 5] = ["c0", "lin-kv", "seq-kv", "lww-kv", "lin-tso"];

#[derive(Debug, clap::Args)]
pub struct NodeOptions {
    /// Run the nodes n0, n1, ... [default: five nodes, n1 to n5]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=NODES_MAX as i64))]
    node_count: Option<u32>,
    /// The names of the nodes, separated by commas
    #[arg(short, long, visible_alias = "node", value_name = "NAMES", value_delimiter = ',')]
    nodes: Vec<String>,
    /// A file with one name of a node per line
    #[arg(long, value_name = "FILE")]
    nodes_file: Option<PathBuf>,
}

impl NodeOptions {
    pub fn names(&self) -> Result<Vec<String>, String> {
        let has_names = !self.nodes.is_empty() || self.nodes_file.is_some();
        if self.node_count.is_some() || !has_names {
            terminal::note_unused("with --node-count", &[("a list of nodes", has_names)]);
            let numbers = self.node_count.map_or(1..6, |count| 0..count);
            return Ok(numbers.map(|number| format!("n{number}")).collect());
        }
        let listed = self.nodes_file.as_deref().map(files::read).transpose()?;
        let names: Vec<&str> =
            listed.iter().chain(&self.nodes).flat_map(|text| text.split_whitespace()).collect();
        if !(1..=NODES_MAX).contains(&names.len()) {
            return Err(format!("A test needs 1 to {NODES_MAX} nodes, but the list has {}.", names.len()));
        }
        for (index, name) in names.iter().enumerate() {
            if TAKEN_NAMES.contains(name) || names[..index].contains(name) {
                return Err(format!("A node can't be called {name}, because another process has that name."));
            }
            if name.len() > NAME_BYTES_MAX
                || !name.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_.".contains(letter))
            {
                return Err(format!(
                    "A node can't be called {name}. Use up to {NAME_BYTES_MAX} letters, digits, dashes and dots."
                ));
            }
        }
        Ok(names.into_iter().map(str::to_owned).collect())
    }
}
