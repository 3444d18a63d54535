//! `netsplit single`: writes the site, or one demo, as one HTML file.
//!
//! The site holds a template with its scripts inline, so this needs no bundler.

use super::destination::check_outside;
use super::files::demo_pack;
use super::player::check_run;
use super::{SiteFiles, SiteOption, checks, lecture};
use crate::{course, files, live_run, terminal};
use links::SessionLink;
use publish::{PlayerForm, PlayerParts, SiteFile, TEMPLATE};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use tracks::demo::{Demo, DemoText};
use tracks::{PACKS_FOLDER, RunAddress};

pub const EXAMPLES: &str = "\
Examples:
  netsplit single raft-election                  a demo: netsplit-raft-election.html
  netsplit single raft-election --only           that demo alone, in a much smaller file
  netsplit single push-sum.toml                  your own demo alone
  netsplit single week-3.md                      your own lecture
  netsplit single 01-messages/echo               a task
  netsplit single 03-gossip --out week-3.html    a track
  netsplit single 'paxos?view=present&step=2'    with the parameters of an address
  netsplit single 'pbft?program=solution'        the live run of a task";

/// This page plays the demo in its parameter `file`.
const OWN_DEMO_PAGE: &str = "demo";
const LECTURE_PAGE: &str = "lecture";

#[derive(Debug, clap::Args)]
pub struct SingleOptions {
    /// The demo, task or track at which the file opens, its whole address, or the file of your own demo or lecture
    name: String,
    /// Leave out everything but this demo, even Python if the demo runs a module
    #[arg(long)]
    only: bool,
    /// The file to write [default: netsplit-NAME.html]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    #[command(flatten)]
    site: SiteOption,
}

pub fn command(options: &SingleOptions) -> Result<bool, String> {
    let address = tracks::split_address(&options.name);
    let name = address.path.as_str();
    let query = address.query.as_str();
    let is_lecture_file =
        Path::new(name).extension().is_some_and(|extension| extension.eq_ignore_ascii_case("md"));
    let page = if names_a_run(query) && tool_of(name) != Some(LECTURE_PAGE) {
        find_run(name, query, &options.site)?
    } else if is_lecture_file || course::is_demo_file(name) {
        name.to_owned()
    } else if let Some(tool) = tool_of(name) {
        tool.to_owned()
    } else {
        find_page(name, &options.site)?
    };
    let slug = Path::new(&page).file_prefix().unwrap_or_default().display();
    let file = options.out.clone().unwrap_or_else(|| format!("netsplit-{slug}.html").into());
    check_outside(&options.site.course, &file)?;
    if let Some(folder) = file.parent().filter(|folder| *folder != "" && !folder.is_dir()) {
        return Err(format!("There is no folder {}.", folder.display()));
    }
    let html = if course::is_demo_file(name) {
        let course::LoneDemo { demo, text } = checks::read_demo_file(Path::new(name))?;
        let link = links::encode_bytes(text.as_bytes());
        let html = own_demo(&options.site, &demo, &format!("?file={link}{}", query.replace('?', "&")))?;
        options.site.warn_of_problems(Path::new(name), &demo)?;
        html
    } else if is_lecture_file && !options.only {
        let site = options.site.open()?;
        let slides = lecture::parameter_of_file(Path::new(name), &site)?;
        html(&site, &format!("{LECTURE_PAGE}?{slides}{}", query.replace('?', "&")), &[])?
    } else if page == LECTURE_PAGE && !options.only {
        let site = options.site.open()?;
        html(&site, &format!("{page}{}", lecture::checked_query(query, &site)?), &[])?
    } else if options.only && page == OWN_DEMO_PAGE {
        own_demo(&options.site, &linked_demo(query)?, query)?
    } else if options.only {
        only_demo(&options.site.open()?, &page, query)?
    } else {
        html(&options.site.open()?, &format!("{page}{query}"), &[])?
    };
    files::write(&file, &html)?;
    let megabytes = html.len() as f64 / 1e6;
    terminal::print(&format!("Wrote {} ({megabytes:.1} MB), which opens at {page}.", file.display()));
    Ok(true)
}

fn names_a_run(query: &str) -> bool {
    let mut names = query.split(['?', '&']).filter_map(|pair| pair.split('=').next());
    names.any(|name| ["program", "beside", "scenario"].contains(&name))
}

/// Returns the ID of the task. A wrong name must not wait until somebody opens the file in class.
fn find_run(name: &str, query: &str, site: &SiteOption) -> Result<String, String> {
    let task =
        site.course.find_task(name).map_err(|message| format!("Only a task has live runs. {message}"))?;
    RunAddress::of_task(&task.id, query)?.check(&task, live_run::run_names)?;
    find_page(&task.id, site)
}

/// The sandbox, a lecture and an author's demo have all their content in their parameters.
fn tool_of(name: &str) -> Option<&'static str> {
    let last = name.trim_end_matches('/').rsplit('/').next()?;
    ["sandbox", LECTURE_PAGE, OWN_DEMO_PAGE].into_iter().find(|tool| *tool == last)
}

/// Returns the route of a page. A demo wins over a task of the same name, because the task can also be named with
/// its track.
fn find_page(name: &str, site: &SiteOption) -> Result<String, String> {
    let own = site.own_folder()?.map(|_| site.course.open()).transpose()?;
    let mut pages = BTreeSet::new();
    let mut errors = String::new();
    for source in own.into_iter().chain((!site.alone).then(course::built_in_course)) {
        let tracks::DemoScan { demos, errors: unreadable } = source.scan_demos();
        pages.extend(demos.iter().map(|demo| format!("demo/{}", demo.card.slug)));
        errors.extend(unreadable.iter().map(|error| format!("\n{error}")));
        pages.extend(course::track_and_task_ids(&source.files));
    }
    let name = course::normalize(name);
    let slug = if name.starts_with("demos/") { name.rsplit('/').next().unwrap_or_default() } else { &name };
    let demo = format!("demo/{}", slug.trim_end_matches(".toml"));
    if pages.contains(&demo) {
        return Ok(demo);
    }
    // A demo whose file has an error isn't among the pages.
    let pages = Vec::from_iter(pages);
    course::resolve("demo, task or track", &name, &pages)
        .map(str::to_owned)
        .map_err(|message| message + &errors)
}

/// Returns the whole site as a page that opens at `route`. `extras` are further files for the page.
pub fn html(site: &SiteFiles, route: &str, extras: &[SiteFile]) -> Result<String, String> {
    let template = site.text(TEMPLATE)?;
    let packs = site.packs()?;
    let others = publish::template_paths(&template).filter(|path| !path.starts_with(PACKS_FOLDER));
    let content = gzipped(site, others.chain(packs.iter().map(String::as_str)), extras)?;
    Ok(publish::single_page(&template, route, &content))
}

fn linked_demo(query: &str) -> Result<Demo, String> {
    let link = tracks::parameter(query, "file").ok_or("--only needs a demo, and this address holds none.")?;
    let bytes = links::decode_bytes(link).map_err(|error| error.to_string())?;
    let demo = DemoText::decode(&bytes).and_then(|text| Demo::from_text(&text));
    demo.map_err(|error| format!("The demo in this address has an error: {error}"))
}

/// `query` holds the demo's file.
fn own_demo(option: &SiteOption, demo: &Demo, query: &str) -> Result<String, String> {
    let site = option.open_for(&PlayerParts::of_demo(demo))?;
    player(&site, demo, &format!("{OWN_DEMO_PAGE}{query}"), &[])
}

fn only_demo(site: &SiteFiles, page: &str, query: &str) -> Result<String, String> {
    let slug =
        page.strip_prefix("demo/").ok_or_else(|| format!("--only needs a demo, and {page} is none."))?;
    let mut demo = site.demo(slug)?;
    if demo.own_program().is_none() && !has_edited_program(query) {
        demo.editable.clear();
    }
    player(site, &demo, &format!("{page}{query}"), &[demo_pack(demo.clone())])
}

/// The link to a session can put a program in Python on the nodes of any demo. The page reports a damaged link.
fn has_edited_program(query: &str) -> bool {
    let link = tracks::parameter(query, "session").map(SessionLink::decode);
    matches!(link, Some(Ok(link)) if link.record.start.program().is_some())
}

fn player(site: &SiteFiles, demo: &Demo, route: &str, extras: &[SiteFile]) -> Result<String, String> {
    check_run(site, demo)?;
    let template = publish::as_player(&site.text(TEMPLATE)?);
    let paths = PlayerParts::of_demo(demo).paths(PlayerForm::SingleFile { template: &template })?;
    Ok(publish::single_page(&template, route, &gzipped(site, paths.iter().map(String::as_str), extras)?))
}

fn gzipped<'a>(
    site: &SiteFiles,
    paths: impl Iterator<Item = &'a str>,
    extras: &[SiteFile],
) -> Result<Vec<SiteFile>, String> {
    let mut content: Vec<_> =
        extras.iter().map(|(path, bytes)| (path.clone(), publish::gzip(bytes))).collect();
    for path in paths {
        let copy = format!("{path}.gz");
        let bytes = if site.is_file(&copy) {
            site.read(&copy)?.into_owned()
        } else {
            publish::gzip(&site.read(path)?)
        };
        content.push((path.to_owned(), bytes));
    }
    Ok(content)
}
