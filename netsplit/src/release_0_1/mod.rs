//! The scenarios of the first release. Runs that it recorded are replayed with them, and `--scenario` finds its names,
//! even if the tasks have changed since. Later recorded runs hold their scenarios themselves.
//!
//! `scenarios.json.z` is zlib-compressed JSON: the modules of `tracks/lib` by name, and for each task the text of its
//! `scenarios.py` with the modules that it imports, as they were at commit 516774d.

use serde::Deserialize;
use std::collections::BTreeMap;
use worker_api::TaskSpec;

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

/// Replaces the spec's scenarios with those of the first release. Returns `None` if the task is newer.
#[must_use]
pub fn spec(spec: &TaskSpec) -> Option<TaskSpec> {
    let json = miniz_oxide::inflate::decompress_to_vec_zlib(ARCHIVE).expect("the archive is valid zlib data");
    let release: ReleaseArchive = serde_json::from_slice(&json).expect("the archive matches the schema");
    let task = release.tasks.get(&spec.task)?;
    let library = task.library.iter().map(|name| (name.clone(), release.library[name].clone())).collect();
    Some(TaskSpec { scenarios: task.scenarios.clone(), library, ..spec.clone() })
}

#[cfg(test)]
mod tests {
    use super::spec;
    use worker_api::TaskSpec;

    #[test]
    fn every_task_of_the_first_release_has_its_scenarios() {
        let spec_of = |task: &str| spec(&TaskSpec { task: task.to_owned(), ..TaskSpec::default() });
        let flood = spec_of("03-gossip/flood").expect("the first release has this task");
        assert!(flood.scenarios.contains("async def hundred_values()"));
        assert!(flood.library.iter().any(|(name, text)| name == "spread" && text.contains("LINKS")));
        assert!(spec_of("07-consensus/vote").is_none());
    }
}
