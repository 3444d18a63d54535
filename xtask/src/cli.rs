//! The commands of `netsplit-xtask`.

use crate::{digests, random_sessions, tidy};
use netsplit::course::{self, CourseOption};
use std::path::PathBuf;

/// Commands for maintainers of Netsplit
#[derive(Debug, clap::Parser)]
#[command(bin_name = "./dev", args_override_self = true)]
pub enum XtaskCommand {
    /// Write the packs that the page fetches
    Pack {
        folder: PathBuf,
        /// The folder of the course
        #[arg(long, value_name = "DIR", default_value = course::DEFAULT_ROOT)]
        root: PathBuf,
    },
    /// Print the digests of the solutions' traces, to compare them with another machine's
    Digests {
        /// The task [default: all tasks]
        task: Option<String>,
        /// Print at least N rows
        #[arg(long, value_name = "N", default_value_t = 100)]
        count: usize,
        /// Print the rows as JSON
        #[arg(long)]
        json: bool,
        /// Print the requests and responses of random live sessions instead
        #[arg(long)]
        live: bool,
        #[command(flatten)]
        course: CourseOption,
    },
    /// Check the rules of CONTRIBUTING.md that no lint covers
    Tidy {
        #[arg(default_value = ".")]
        folder: PathBuf,
    },
}

impl XtaskCommand {
    /// Returns whether the command's checks passed, or a message if it couldn't run.
    pub fn execute(self) -> Result<bool, String> {
        match self {
            Self::Pack { folder, root } => {
                netsplit::terminal::print(&tracks::write_packs(&root, &folder)?);
                Ok(true)
            }
            Self::Digests { live: true, count, .. } => random_sessions::command(count),
            Self::Digests { task, count, json, course, .. } => {
                digests::command(&course, task.as_deref(), count, json)
            }
            Self::Tidy { folder } => tidy::command(&folder),
        }
    }
}
