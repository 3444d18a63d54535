//! `netsplit site`: writes the site, or the player for a demo's file, into a folder or a zip file.

use super::files::COMPRESSED;
use super::{SiteFiles, SiteOption};
use crate::{course, files, terminal};
use pages::{SiteManifest, SiteUrl};
use publish::{MANIFEST, PAGE_TEMPLATE, PLAYER_MARK, START_PAGE, SiteFile};
use std::path::{Path, PathBuf};
use tracks::{FileTree, PACKS_FOLDER};

pub const EXAMPLES: &str = "\
Examples:
  netsplit site public/netsplit                         a folder for any web server
  netsplit site public --url https://example.org/       with a sitemap and previews for that address
  netsplit site netsplit.zip                            the same files in a zip file
  netsplit site public --root my-course --alone         only your own tracks
  netsplit site static/netsplit --demo push-sum.toml    only what plays this demo in a blog

It replaces an earlier copy of the site, but no other files.";

const ZIP_LEVEL: i64 = 6;

#[derive(Debug, clap::Args)]
pub struct ExportOptions {
    /// The folder to write, or a file whose name ends in .zip
    #[arg(value_name = "DIR")]
    destination: PathBuf,
    /// Write only the files that <netsplit-demo src="FILE"> needs
    #[arg(long, value_name = "FILE", conflicts_with_all = ["root", "alone"])]
    demo: Option<PathBuf>,
    /// The site's public address, which search engines and link previews need
    #[arg(long, conflicts_with = "demo")]
    url: Option<SiteUrl>,
    /// Leave out the .br and .gz copies, for a host that takes only 1,000 files
    #[arg(long)]
    uncompressed: bool,
    #[command(flatten)]
    site: SiteOption,
}

pub fn command(
    ExportOptions { destination, demo, url, uncompressed, site }: &ExportOptions,
) -> Result<bool, String> {
    let mut content = match demo {
        Some(_) if destination.join(MANIFEST).is_file() => {
            return Err(format!(
                "{} has the whole site, which plays any demo already.",
                destination.display()
            ));
        }
        Some(file) => player(&site.built_site()?, file)?,
        None => whole_site(site.open()?, url.clone())?,
    };
    if *uncompressed {
        content.retain(|(path, _)| !COMPRESSED.iter().any(|suffix| path.ends_with(suffix)));
    }
    if destination.extension().is_some_and(|extension| extension == "zip") {
        files::write(destination, publish::zip(&content, ZIP_LEVEL).map_err(|error| error.to_string())?)?;
    } else {
        write_folder(&content, destination)?;
    }
    terminal::print(&format!("Wrote the site's {} files to {}.", content.len(), destination.display()));
    if let Some(file) = demo {
        let [folder, file] = [destination.file_stem(), file.file_name()]
            .map(|name| name.unwrap_or_default().to_string_lossy());
        terminal::print(&format!(
            "Put that folder and {file} beside your page, and add:\n\n{}",
            publish::element(&folder, &file)
        ));
    } else if let Some(folder) = site.own_folder()? {
        terminal::print(&format!("The site has your course from {}.", folder.display()));
    }
    Ok(true)
}

fn whole_site(mut site: SiteFiles, url: Option<SiteUrl>) -> Result<Vec<SiteFile>, String> {
    if url.is_some() || !site.is_file(START_PAGE) {
        for (path, content) in site.pages(url)?.files() {
            site.set(&path, Some(content));
        }
    }
    let (manifest, paths) = (site.manifest()?, site.paths()?);
    let packs = manifest.files.keys().filter(|path| path.starts_with(PACKS_FOLDER)).cloned();
    if let Some(missing) = packs.chain(manifest.page_paths()).find(|path| !paths.contains(path)) {
        return Err(format!("The site's file {missing} is missing, although {MANIFEST} lists it."));
    }
    read_all(&site, paths)
}

fn player(site: &SiteFiles, file: &Path) -> Result<Vec<SiteFile>, String> {
    let (demo, _) = course::read_demo_file(file)?;
    let mut content = read_all(site, publish::player_paths(&site.text(MANIFEST)?, &demo)?)?;
    content.push((START_PAGE.to_owned(), publish::as_player(&site.text(PAGE_TEMPLATE)?).into_bytes()));
    Ok(content)
}

fn read_all(site: &SiteFiles, paths: impl IntoIterator<Item = String>) -> Result<Vec<SiteFile>, String> {
    paths.into_iter().map(|path| site.read(&path).map(|bytes| (path, bytes.into_owned()))).collect()
}

fn write_folder(content: &[SiteFile], folder: &Path) -> Result<(), String> {
    if folder.is_file() {
        return Err(format!("{} is a file. Name a folder, such as public/netsplit.", folder.display()));
    }
    let is_player = files::read(&folder.join(START_PAGE))
        .is_ok_and(|page| page.contains(&format!("<html {PLAYER_MARK} ")));
    let is_earlier_copy =
        is_player || [MANIFEST, "netsplit-worker.js"].iter().all(|name| folder.join(name).is_file());
    let own_pages = if is_earlier_copy { earlier_pages(folder)? } else { Vec::new() };
    // The owner may have added pages to an earlier copy, at an address that this one needs.
    let is_new_page = |path: &String| {
        (path.ends_with("/index.html") || path.ends_with(".xml")) && !own_pages.contains(path)
    };
    let new_paths = content.iter().map(|(path, _)| path).filter(|path| !is_earlier_copy || is_new_page(path));
    if let Some(taken) = new_paths.map(|path| folder.join(path)).find(|file| file.exists()) {
        return Err(format!(
            "{} exists already, and is no part of Netsplit. Name a new folder.",
            taken.display()
        ));
    } else if is_earlier_copy {
        remove_outdated(content, own_pages, folder)?;
    }
    content.iter().try_for_each(|(path, bytes)| files::write(&folder.join(path), bytes))
}

/// The player for a demo has no manifest, and no pages.
fn earlier_pages(folder: &Path) -> Result<Vec<String>, String> {
    let file = folder.join(MANIFEST);
    if !file.is_file() {
        return Ok(Vec::new());
    }
    let manifest = SiteManifest::parse(&file.display().to_string(), files::read(&file)?.as_bytes());
    Ok(manifest.map_err(|message| message + " Remove this earlier copy, or name a new folder.")?.page_paths())
}

/// Removes the packs and pages that are gone, and compressed copies that a server would send in place of a new file.
fn remove_outdated(content: &[SiteFile], own_pages: Vec<String>, folder: &Path) -> Result<(), String> {
    let mut earlier = SiteFiles::new(FileTree::Folder(folder.to_owned())).packs()?;
    earlier.extend(own_pages);
    let originals = content.iter().map(|(path, _)| path).chain(&earlier);
    let copies = originals.flat_map(|path| COMPRESSED.map(|suffix| format!("{path}{suffix}")));
    let mut outdated =
        copies.chain(earlier.clone()).filter(|path| content.iter().all(|(kept, _)| kept != path));
    outdated.try_for_each(|path| files::remove(&folder.join(path)))
}
