//! Remembers which tasks and demos were valid. Runs are deterministic, so a proof holds as long as their content, the
//! options and the code that runs it stay the same. Each proof is an empty file, named after a hash of all three.

use super::VerifyOptions;
use crate::files;
use sha2::{Digest as _, Sha256};
use std::path::{Path, PathBuf};
use tracks::Task;
use tracks::demo::Demo;

/// `build.rs` says which sources this digest covers.
const PROVER_DIGEST: &str = env!("NETSPLIT_PROVER_DIGEST");

pub struct ProofCache {
    folder: PathBuf,
    /// This hasher has read the digest of the code, and the options apart from the seeds.
    context: Sha256,
}

impl ProofCache {
    pub fn open(folder: &Path, options: &VerifyOptions) -> Self {
        let depth = format!("{:?}", (options.solutions, &options.scenario, options.pictures));
        let context = Sha256::new().chain_update(PROVER_DIGEST).chain_update(depth);
        Self { folder: folder.to_owned(), context }
    }

    /// A task holds the text of every file that it uses, also of those that it shares.
    pub fn of_task(&self, task: &Task, seed_count: u64) -> CachedProof {
        let hash =
            self.context.clone().chain_update(seed_count.to_le_bytes()).chain_update(tracks::encode(task));
        self.proof(hash.chain_update(format!("{:?}", task.attempts)))
    }

    /// `task` is the one whose run the demo shows.
    pub fn of_demo(&self, demo: &Demo, task: Option<&Result<Task, String>>, seed_count: u32) -> CachedProof {
        self.proof(self.context.clone().chain_update(format!("{:?}", (demo, task, seed_count))))
    }

    fn proof(&self, hash: Sha256) -> CachedProof {
        CachedProof(self.folder.join(base16ct::lower::encode_string(&hash.finalize())))
    }
}

/// The file of a proof, which may not exist yet.
pub struct CachedProof(PathBuf);

impl CachedProof {
    pub fn exists(&self) -> bool {
        self.0.is_file()
    }

    pub fn add(&self) -> Result<(), String> {
        files::write(&self.0, "")
    }
}
