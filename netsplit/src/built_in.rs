//! The course and the site that come with the program. `build.rs` embeds them; a development build reads them
//! from its checkout instead.
//!
//! Both are tables of files, which [`FileTree`] reads like folders. For `cargo install`, `build.rs` builds the site first.

use std::path::Path;
use tracks::FileTree;

type EmbeddedTable = &'static [(&'static str, &'static [u8])];

struct EmbeddedFiles {
    course: EmbeddedTable,
    site: EmbeddedTable,
}

static EMBEDDED: Option<EmbeddedFiles> = include!(concat!(env!("OUT_DIR"), "/embedded.rs"));

pub fn course() -> FileTree {
    EMBEDDED.as_ref().map_or_else(|| in_checkout("tracks"), |files| FileTree::Embedded(files.course))
}

pub fn site() -> FileTree {
    let folder = std::env::var_os("NETSPLIT_DIST").unwrap_or_else(|| "dist".into());
    EMBEDDED.as_ref().map_or_else(|| in_checkout(folder), |files| FileTree::Embedded(files.site))
}

fn in_checkout(folder: impl AsRef<Path>) -> FileTree {
    FileTree::Folder(Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("").join(folder))
}
