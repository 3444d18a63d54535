//! The commands that hand out the built site: [`serve`], [`export`] and [`single`].

pub mod export;
pub mod serve;
pub mod single;

use crate::{built_in, terminal};
use std::borrow::Cow;
use std::ffi::OsStr;
use std::path::PathBuf;
use tracks::FileTree;

/// Every built site has this list of its files.
const MANIFEST: &str = "files.json";

#[derive(Debug, Default, clap::Args)]
pub struct SiteOption {
    /// Use the site in this folder instead of the built-in one
    #[arg(long, value_name = "DIR")]
    from: Option<PathBuf>,
}

impl SiteOption {
    pub fn open(&self) -> Result<FileTree, String> {
        match self.from.clone().map_or_else(built_in::site, FileTree::Folder) {
            FileTree::Folder(folder) if !folder.join(MANIFEST).is_file() => Err(format!(
                "There is no built site in {}. `netsplit site` writes one, and so does `./dev build` in a checkout.",
                folder.display()
            )),
            site => Ok(site),
        }
    }
}

fn read(site: &FileTree, path: &str) -> Result<Cow<'static, [u8]>, String> {
    site.read(path).map_err(|error| format!("The site's file {path} can't be read: {error}"))
}

/// Opens an address or a file in the program that `BROWSER` names, or else in the default browser.
pub fn open_in_browser(target: &OsStr) {
    let result = match std::env::var("BROWSER") {
        Ok(browser) if !browser.is_empty() => open::with_detached(target, browser),
        _ => open::that_detached(target),
    };
    if result.is_err() {
        terminal::note(&format!("Couldn't start a browser. Open {} yourself.", target.display()));
    }
}
