//! `netsplit single`: writes the site as one HTML file.
//!
//! The site brings a template with all scripts and styles inline (`www/single/template.mjs`). This module fills in
//! the route and the other files.

use super::{SiteOption, read};
use crate::{course, files, terminal};
use base64ct::{Base64, Encoding as _};
use flate2::{Compression, write::GzEncoder};
use std::io::Write as _;
use std::path::PathBuf;
use tracks::FileTree;

pub const EXAMPLES: &str = "\
Examples:
  netsplit single raft-election                  a demo: netsplit-raft-election.html
  netsplit single 01-messages/echo               a task
  netsplit single 03-gossip --out week-3.html    a track
  netsplit single 'paxos?view=present&step=2'    with the parameters of an address";

const TEMPLATE: &str = "single.template";
const ROUTE_SLOT: &str = "data-route=\"{route}\"";
/// The template has an empty element for each file. The file's path follows this text.
const FILE_SLOT: &str = "<script type=\"text/plain\" data-file=\"";

#[derive(Debug, clap::Args)]
pub struct SingleOptions {
    /// The demo, task or track at which the file opens
    name: String,
    /// The file to write [default: netsplit-NAME.html]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    #[command(flatten)]
    site: SiteOption,
}

pub fn command(options: &SingleOptions) -> Result<bool, String> {
    let (name, query) = options.name.split_at(options.name.find('?').unwrap_or(options.name.len()));
    let page = find_page(name)?;
    let slug = page.rsplit('/').next().unwrap_or_default();
    let file = options.out.clone().unwrap_or_else(|| format!("netsplit-{slug}.html").into());
    if let Some(folder) = file.parent().filter(|folder| *folder != "" && !folder.is_dir()) {
        return Err(format!("There is no folder {}.", folder.display()));
    }
    let html = html(&options.site.open()?, &format!("{page}{query}"), &[])?;
    files::write(&file, &html)?;
    let megabytes = html.len() as f64 / 1e6;
    terminal::print(&format!("Wrote {} ({megabytes:.1} MB), which opens at {page}.", file.display()));
    Ok(true)
}

/// Returns the route of a page. A demo wins over a task of the same name, because the task can also be named with
/// its track.
fn find_page(name: &str) -> Result<String, String> {
    let source = course::built_in_course();
    let demos = source.scan_demos().0.into_iter().map(|demo| format!("demo/{}", demo.card.slug));
    let pages: Vec<String> = demos.chain(course::track_and_task_ids(&source.files)).collect();
    let name = course::normalize(name);
    let slug = if name.starts_with("demos/") { name.rsplit('/').next().unwrap_or_default() } else { &name };
    let demo = format!("demo/{}", slug.trim_end_matches(".toml"));
    if pages.contains(&demo) {
        return Ok(demo);
    }
    course::resolve("demo, task or track", &name, &pages).map(str::to_owned)
}

/// Returns a page that opens at `route`, such as `demo/gossip?step=2`. `extras` are further files for the page, with their paths.
pub fn html(site: &FileTree, route: &str, extras: &[(String, Vec<u8>)]) -> Result<String, String> {
    let route = route.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;");
    let template = String::from_utf8_lossy(&read(site, TEMPLATE)?).into_owned();
    let template = template.replacen(ROUTE_SLOT, &format!("data-route=\"#/{route}\""), 1);
    let mut parts = template.split(FILE_SLOT);
    let mut html = parts.next().unwrap_or_default().to_owned();
    for (path, bytes) in extras {
        html += &format!("{FILE_SLOT}{path}\">{}</script>\n", Base64::encode_string(&gzip(bytes)?));
    }
    for part in parts {
        let (path, rest) =
            part.split_once("\">").ok_or_else(|| format!("The site's {TEMPLATE} is damaged."))?;
        html += &format!("{FILE_SLOT}{path}\">{}{rest}", Base64::encode_string(&gzipped(site, path)?));
    }
    Ok(html)
}

fn gzipped(site: &FileTree, path: &str) -> Result<Vec<u8>, String> {
    if let Ok(precompressed) = site.read(&format!("{path}.gz")) {
        return Ok(precompressed.into_owned());
    }
    gzip(&read(site, path)?)
}

fn gzip(bytes: &[u8]) -> Result<Vec<u8>, String> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).map_err(|error| error.to_string())
}
