//! The commands that hand out the built site: [`serve`], [`export`] and [`single`].

mod checks;
mod copies;
mod destination;
pub mod export;
mod files;
mod lecture;
mod own_course;
mod player;
pub mod serve;
pub mod single;

use crate::course::{CourseOption, built_in_course};
use crate::{built_in, terminal};
use files::SiteFiles;
use publish::{MANIFEST, PlayerParts};
use std::ffi::OsStr;
use std::path::PathBuf;
use std::sync::LazyLock;
use tracks::{CourseContent, FileTree};

#[derive(Debug, Clone, Default, clap::Args)]
pub struct SiteOption {
    /// Use the site in this folder instead of the built-in one
    #[arg(long, value_name = "DIR")]
    from: Option<PathBuf>,
    #[command(flatten)]
    course: CourseOption,
    /// Show only your own course, without Netsplit's tracks and demos
    #[arg(long)]
    alone: bool,
}

impl From<CourseOption> for SiteOption {
    fn from(course: CourseOption) -> Self {
        Self { course, ..Self::default() }
    }
}

pub struct SitePreview {
    pub files: SiteFiles,
    pub course_errors: Vec<String>,
}

impl SiteOption {
    /// Returns the site with the author's course, if there is one. Fails if that course has errors.
    pub fn open(&self) -> Result<SiteFiles, String> {
        if self.own_folder()?.is_some() {
            self.check_course()?;
        }
        Ok(self.preview()?.files)
    }

    /// Returns the site for a player. It has the author's course only if the player needs one of its tracks, so an
    /// unfinished course doesn't stop other demos.
    fn open_for(&self, parts: &PlayerParts) -> Result<SiteFiles, String> {
        if parts.tracks().is_empty() || self.own_folder()?.is_none() {
            return self.built_site();
        }
        let own = self.course.open()?.files;
        if parts.tracks().iter().any(|track| own.is_folder(track)) { self.open() } else { self.built_site() }
    }

    /// Returns the site with the readable parts of the author's course.
    pub fn preview(&self) -> Result<SitePreview, String> {
        static BUILT_IN: LazyLock<CourseContent> = LazyLock::new(|| CourseContent::read(&built_in_course()));
        let site = self.built_site()?;
        if self.own_folder()?.is_none() {
            return Ok(SitePreview { files: site, course_errors: Vec::new() });
        }
        let own = CourseContent::read(&self.course.open()?);
        let errors = own.scan.errors.iter().map(ToString::to_string).collect();
        let base = if self.alone { CourseContent::default() } else { BUILT_IN.clone() };
        Ok(SitePreview { files: own_course::with_course(site, base.with(own))?, course_errors: errors })
    }

    /// In a checkout of Netsplit, `./tracks` is the course that the site already has.
    fn own_folder(&self) -> Result<Option<PathBuf>, String> {
        if self.alone {
            return self.course.folder("--alone").map(Some);
        }
        let folder = self.course.own_folder()?;
        Ok(folder.filter(|folder| self.course.root.is_some() || !folder.join("Cargo.toml").is_file()))
    }

    pub fn built_site(&self) -> Result<SiteFiles, String> {
        match self.from.clone().map_or_else(built_in::site, FileTree::Folder) {
            FileTree::Folder(folder) if !folder.join(MANIFEST).is_file() => Err(format!(
                "There is no built site in {}. `netsplit site` writes one, and so does `./dev build` in a checkout.",
                folder.display()
            )),
            site => Ok(SiteFiles::new(site)),
        }
    }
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
