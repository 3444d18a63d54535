//! The texts and pictures with which the page Course draws each path as a road. Only that page loads their pack.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use trace::Value;

pub const ROADS_NAME: &str = "roads.pack";

/// The road of each path, by the path's slug.
pub type Roads = BTreeMap<String, Road>;

/// The table `[road]` of a path's file. Each field may be empty.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct RoadTexts {
    /// A shorter title for the path.
    pub title: String,
    /// Says when a learner can begin, as in "After chapter 2".
    pub starts: String,
    /// The ID of the step whose picture stands for the path.
    pub cover: String,
    /// With this heading, the path's page collects the `after` notes of the steps that are done.
    pub sheet: String,
    /// Two or three words for each step, by its ID.
    pub labels: BTreeMap<String, String>,
    /// The words that follow "So far, your code" once a step has passed, by its ID.
    pub abilities: BTreeMap<String, String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Road {
    pub texts: RoadTexts,
    /// The poster of each task and the thumbnail of each demo, by the step's ID. A puzzle has none.
    pub pictures: BTreeMap<String, Value>,
}

#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn collect_roads(scan: &crate::CourseScan, demos: &[crate::demo::Demo]) -> Roads {
    let picture = |id: &str| {
        if let Some(slug) = id.strip_prefix("demo/") {
            return demos.iter().find(|demo| demo.card.slug == slug)?.card.thumbnail.clone();
        }
        let mut tasks = scan.tracks.iter().flat_map(|track| &track.tasks);
        let task = tasks.find(|task| task.id == crate::split_stage(id).task)?;
        Some(task.poster.as_ref()?.data.clone())
    };
    let entry = |id: &String| Some((id.clone(), picture(id).filter(|data| *data != Value::Null)?));
    let road = |path: &crate::LearningPath| Road {
        texts: path.road.clone(),
        pictures: path.tasks.iter().filter_map(entry).collect(),
    };
    scan.paths.iter().map(|path| (path.slug.clone(), road(path))).collect()
}

#[cfg(test)]
mod tests {
    use crate::{LearningPath, decode, encode};

    #[test]
    fn the_index_packs_a_path_as_it_did_before_paths_had_roads() {
        let file = "title = 'T'\nsummary = 'S'\ntasks = ['a']\nroad.labels.a = 'A'";
        let path: LearningPath = toml::from_str(file).unwrap();
        assert_eq!(path.road.labels["a"], "A");
        let earlier = b"\x0b\x00\x01T\x01S\x01\x01a\x00\x00\x00";
        assert_eq!(encode(&path), earlier);
        assert_eq!(decode(earlier), Ok(LearningPath { road: super::RoadTexts::default(), ..path }));
    }
}
