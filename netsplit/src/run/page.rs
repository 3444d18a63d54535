//! `--open`: shows a run in the page. It writes the site as one file that opens at a link to the run, so that no
//! server has to keep running.

use super::RunJob;
use crate::program_paths::ProgramPaths;
use crate::site::{SiteOption, open_in_browser, single};
use crate::{external, files, terminal};
use links::FailureLink;
use std::path::Path;
use worker_api::failure::FailingRun;
use worker_api::{ExternalFile, FinishedRun};

/// The file is in the current folder, because browsers in a sandbox can't read the temporary one.
const PAGE_FILE: &str = "netsplit-run.html";

pub(super) fn show(job: &RunJob<'_>, run: FailingRun, starts_browser: bool) -> Result<(), String> {
    let site = SiteOption::from(job.options.course.clone()).preview()?.files;
    let task = job.task;
    let own = &job.programs.own;
    // A mistake builds on the solution.
    let program = if own.spec.given == task.given {
        own.source.clone()
    } else {
        format!("{}\n\n{}", task.solution, own.source)
    };
    let link = FailureLink {
        run,
        program: Some(program),
        node_programs: own.spec.node_programs.clone(),
        reference: Vec::new(),
    };
    let link = link.encode().ok_or_else(|| too_long(job.file))?;
    let module = ExternalFile::parse(&own.source).zip(job.options.program.as_deref());
    let module = module.map(|(file, path)| external::module_bytes(path).map(|bytes| (file.digest, bytes)));
    let route = format!("{}?storage=tab&failure={link}", task.id);
    write(&single::html(&site, &route, module.transpose()?.as_slice())?, starts_browser)
}

/// Shows a run that the page can't repeat, because it belongs to no task or ran in real time.
pub fn show_finished(mut run: FinishedRun) -> Result<(), String> {
    // People pass this page on, so it names none of their folders.
    run.program = Path::new(&run.program).file_name().unwrap_or_default().to_string_lossy().into_owned();
    let bytes = postcard::to_allocvec(&run).map_err(|error| error.to_string())?;
    let site = SiteOption::default().built_site()?;
    write(&single::html(&site, "run?storage=tab", &[(FinishedRun::FILE.to_owned(), bytes)])?, true)
}

fn write(html: &str, starts_browser: bool) -> Result<(), String> {
    files::write(Path::new(PAGE_FILE), html)?;
    terminal::note(&format!(
        "{PAGE_FILE} shows this run.{}",
        if starts_browser { "" } else { " Open it again to see it." }
    ));
    if starts_browser {
        open_in_browser(std::path::absolute(PAGE_FILE).unwrap_or_else(|_| PAGE_FILE.into()).as_os_str());
    }
    Ok(())
}

fn too_long(file: &ProgramPaths) -> String {
    let how = if file.has_several() {
        " Put a line such as `# file: ring.py` before each further file."
    } else {
        ""
    };
    format!("{} is too long for --open. Run `netsplit serve`, and paste it into the page.{how}", file.main())
}
