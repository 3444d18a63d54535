//! The scenarios of the first release. Runs that it recorded are replayed with them, and `--scenario` finds its names,
//! whatever has become of the tasks since. Later recordings hold their scenarios themselves.
//!
//! `scenarios.json.z` is zlib-compressed JSON: the modules of `tracks/lib` by name, and for each task the text of its
//! `scenarios.py` with the modules that it imports, as they were at commit 516774d.

use serde::Deserialize;
use std::collections::BTreeMap;
use trace::protocol::TaskSpec;

const ARCHIVE: &[u8] = include_bytes!("scenarios.json.z");

#[derive(Deserialize)]
struct ReleaseArchive {
    library: BTreeMap<String, String>,
    tasks: BTreeMap<String, ArchivedTask>,
}

#[derive(Deserialize)]
struct ArchivedTask {
    scenarios: String,
    library: Vec<String>,
}

/// The task with its scenarios of the first release; `None` when it had no such task.
///
/// # Panics
/// Never: the packed text is part of this program, and a test reads it.
#[must_use]
pub fn spec(spec: &TaskSpec) -> Option<TaskSpec> {
    let json = miniz_oxide::inflate::decompress_to_vec_zlib(ARCHIVE).expect("it was packed whole");
    let release: ReleaseArchive = serde_json::from_slice(&json).expect("it is JSON of this shape");
    let task = release.tasks.get(&spec.task)?;
    let library = task.library.iter().map(|name| (name.clone(), release.library[name].clone())).collect();
    Some(TaskSpec { scenarios: task.scenarios.clone(), library, ..spec.clone() })
}

#[cfg(test)]
mod tests {
    use super::spec;
    use trace::protocol::TaskSpec;

    #[test]
    fn every_task_of_the_first_release_has_its_scenarios() {
        let spec_of = |task: &str| spec(&TaskSpec { task: task.to_owned(), ..TaskSpec::default() });
        let flood = spec_of("03-gossip/flood").expect("a task of the first release");
        assert!(flood.scenarios.contains("async def hundred_values()"));
        assert!(flood.library.iter().any(|(name, text)| name == "spread" && text.contains("LINKS")));
        assert!(spec_of("07-consensus/vote").is_none());
    }
}
