//! `netsplit site`: writes the site into a folder or a zip file.

use super::{MANIFEST, SiteOption, read};
use crate::{files, terminal};
use std::error::Error;
use std::io::{Cursor, Write as _};
use std::path::{Path, PathBuf};
use tracks::FileTree;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

pub const EXAMPLES: &str = "\
Examples:
  netsplit site public/netsplit    a folder for any web server
  netsplit site netsplit.zip       the same files in a zip file

It replaces an earlier copy of the site, but no other files.";

#[derive(Debug, clap::Args)]
pub struct ExportOptions {
    /// The folder to write, or a file whose name ends in .zip
    #[arg(value_name = "DIR")]
    destination: PathBuf,
    #[command(flatten)]
    site: SiteOption,
}

pub fn command(ExportOptions { destination, site }: &ExportOptions) -> Result<bool, String> {
    let site = site.open()?;
    let paths = site.paths();
    if destination.extension().is_some_and(|extension| extension == "zip") {
        files::write(destination, zip(&site, &paths).map_err(|error| error.to_string())?)?;
    } else {
        write_folder(&site, &paths, destination)?;
    }
    terminal::print(&format!("Wrote the site's {} files to {}.", paths.len(), destination.display()));
    Ok(true)
}

fn write_folder(site: &FileTree, paths: &[String], folder: &Path) -> Result<(), String> {
    let is_earlier_copy = [MANIFEST, "netsplit-worker.js"].iter().all(|name| folder.join(name).is_file());
    if let Some(taken) =
        paths.iter().map(|path| folder.join(path)).find(|file| !is_earlier_copy && file.exists())
    {
        return Err(format!(
            "{} exists already, and is no part of Netsplit. Name a new folder.",
            taken.display()
        ));
    }
    paths.iter().try_for_each(|path| files::write(&folder.join(path), read(site, path)?))
}

fn zip(site: &FileTree, paths: &[String]) -> Result<Vec<u8>, Box<dyn Error>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for path in paths {
        let is_compressed = [".br", ".gz"].iter().any(|suffix| path.ends_with(suffix));
        let method = if is_compressed { CompressionMethod::Stored } else { CompressionMethod::Deflated };
        archive.start_file(path, SimpleFileOptions::default().compression_method(method))?;
        archive.write_all(&read(site, path)?)?;
    }
    Ok(archive.finish()?.into_inner())
}
