//! The command line of `netsplit verify`.

use crate::course::{self, CourseOption};
use crate::shard::Shard;
use crate::terminal;
use std::path::PathBuf;
use tracks::demo::DEMOS_FOLDER;
use tracks::{CourseSource, is_track_slug};

pub const EXAMPLES: &str = "\
Examples:
  netsplit verify 01-mine/double --bless      after a change to its mistakes or messages
  netsplit verify 03-gossip --seeds 20        a track, on more seeds
  netsplit verify demos/gossip                prints the texts and views of each step
  netsplit verify push-sum.toml               the same for a demo's file, alone or in a course
  netsplit verify --shard 1/4 --json          a quarter of the course";

#[derive(Debug, Clone, PartialEq, Eq, Default, clap::Args)]
#[command(group = clap::ArgGroup::new("uses_changes").args(["changed", "sample"]).multiple(true))]
pub struct VerifyOptions {
    /// The track, task or demo [default: the whole course, with its demos]
    #[arg(value_name = "TRACK[/TASK]")]
    pub filter: Option<String>,
    /// Run solutions on seeds 1 to N [default: 3]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    pub seeds: Option<u32>,
    /// Run only the solutions, once per scenario and seed
    #[arg(long)]
    pub solutions: bool,
    /// Run only the solutions, and only in this scenario
    #[arg(long, value_name = "NAME")]
    pub scenario: Option<String>,
    /// Check only the pictures and the lessons' figures
    #[arg(long, conflicts_with_all = ["seeds", "solutions", "scenario", "cache"])]
    pub pictures: bool,
    /// First record how each mistake fails in mistakes/seen.toml or its find, and the data of figures and thumbnails
    #[arg(long)]
    pub bless: bool,
    /// Use 20 seeds for the tasks that have changed since they passed on that many
    #[arg(long)]
    pub changed: bool,
    /// Verify the tasks that have changed since they passed, and N others that depend on the commit
    #[arg(long, value_name = "N")]
    pub sample: Option<usize>,
    /// Count changes from this commit [default: from the passes that `verify` has recorded in .git]
    #[arg(long, value_name = "COMMIT", requires = "uses_changes")]
    pub since: Option<String>,
    /// Verify one part of n, for several machines
    #[arg(long, value_name = "i/n", value_parser = Shard::parse, default_value = "1/1")]
    pub shard: Shard,
    /// Remember valid tasks and demos in DIR, and skip them until their files or the simulator change
    #[arg(long, value_name = "DIR", conflicts_with_all = ["changed", "json", "table"])]
    pub cache: Option<PathBuf>,
    /// Print the results as JSON, or write them to FILE
    #[arg(long, value_name = "FILE", num_args = 0..=1, default_missing_value = terminal::STDOUT)]
    pub json: Option<PathBuf>,
    /// Write the results to FILE as Markdown
    #[arg(long, value_name = "FILE")]
    pub table: Option<PathBuf>,
    #[command(flatten)]
    pub course: CourseOption,
}

impl VerifyOptions {
    pub(super) fn seed_count(&self) -> u64 {
        self.seeds.unwrap_or(if self.pictures { 1 } else { worker_api::SEEDS_PER_RUN }).into()
    }

    /// Returns the number of seeds for a task that has changed.
    pub(super) fn changed_seed_count(&self) -> u64 {
        if self.changed { self.seed_count().max(super::SEEDS_CHANGED.into()) } else { self.seed_count() }
    }

    /// In `verify --json 03-gossip`, the word after `--json` is a track and not a file.
    #[must_use]
    pub fn with_task_after_json(self) -> Self {
        let is_id = |word: &&str| {
            let track = word.split('/').next().unwrap_or_default();
            !word.contains('.') && (is_track_slug(track) || track == DEMOS_FOLDER)
        };
        match self.json.as_deref().and_then(|path| path.to_str()).filter(is_id) {
            Some(id) if self.filter.is_none() => {
                Self { filter: Some(id.to_owned()), json: Some(terminal::STDOUT.into()), ..self }
            }
            _ => self,
        }
    }

    /// Replaces the name that the user typed with the ID of its track, task or demo.
    pub(super) fn with_full_id(&self, source: &CourseSource) -> Result<Self, String> {
        let full_id = |name: &String| match course::normalize(name) {
            // A folder with missing files gets a report of its errors.
            id if id.split('/').next() == Some(DEMOS_FOLDER) || source.files.is_folder(&id) => Ok(id),
            _ => course::find_track_or_task(source, name),
        };
        let filter = self.filter.as_ref().map(full_id).transpose()?.filter(|id| !id.is_empty());
        Ok(Self { filter, ..self.clone() })
    }
}
