//! The player that `netsplit site --demo` writes, and what it takes over from the player that its folder has already.
//!
//! Architecture Invariant: nothing says which posts use a folder, so a new player has every file and every task of the earlier one.
//! All its files come from one build, because those of two builds don't work together.

use super::{SiteFiles, SiteOption};
use crate::{files as disk, live_run, terminal};
use prerenderer::EmbeddedDemo;
use publish::{MANIFEST, PAGE_TEMPLATE, PLAYER_MARK, PlayerForm, PlayerParts, START_PAGE, SiteFile};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use tracks::demo::Demo;
use tracks::{CourseContent, FileTree, INDEX_NAME, Task, Track, pack_name, pack_path, track_pack_names};

/// An author's demo, with the bytes of its file.
pub struct AuthorsDemo {
    pub demo: Demo,
    bytes: Vec<u8>,
}

impl AuthorsDemo {
    pub fn read(path: &Path) -> Result<Self, String> {
        let demo = super::checks::read_demo_file(path)?.demo;
        let bytes = std::fs::read(path).map_err(|error| disk::read_error(path, &error))?;
        Ok(Self { demo, bytes })
    }

    /// Returns the stills and the recording.
    fn embeds(&self, site: &SiteFiles) -> Result<[SiteFile; 2], String> {
        let demo = EmbeddedDemo::of_file(&self.bytes).map_err(|error| error.to_string())?;
        let packs = BTreeMap::from_iter(site.read_all(site.packs()?)?);
        Ok(demo.files(&packs.into(), &site.manifest()?.build))
    }
}

/// Returns the files of a player for these demos, and for all demos that the `earlier` one plays.
pub fn for_folder(
    option: &SiteOption,
    demos: &[AuthorsDemo],
    earlier: Option<&EarlierPlayer>,
) -> Result<Vec<SiteFile>, String> {
    let mut parts = parts_of(demos);
    let Some(earlier) = earlier else { return files(&option.open_for(&parts)?, demos, &parts, Vec::new()) };
    for track in earlier.tracks()? {
        parts.add_track(track);
    }
    let mut site = option.open_for(&parts)?;
    let kept = earlier.tasks_missing_from(&site)?;
    keep_tasks(&mut site, kept)?;
    let renewed = site.manifest()?.files.into_keys().filter(|path| earlier.files.is_file(path));
    files(&site, demos, &parts, renewed.collect())
}

/// Returns the files of a player that can take the place of an unknown one.
pub fn for_zip(option: &SiteOption, demos: &[AuthorsDemo]) -> Result<Vec<SiteFile>, String> {
    let mut parts = parts_of(demos);
    let site = option.open_for(&parts)?;
    parts.add_all(&site.pack(INDEX_NAME)?);
    files(&site, demos, &parts, Vec::new())
}

fn parts_of(demos: &[AuthorsDemo]) -> PlayerParts {
    let mut parts = PlayerParts::default();
    demos.iter().for_each(|file| parts.add_demo(&file.demo));
    parts
}

fn files(
    site: &SiteFiles,
    demos: &[AuthorsDemo],
    parts: &PlayerParts,
    other_paths: Vec<String>,
) -> Result<Vec<SiteFile>, String> {
    demos.iter().try_for_each(|file| check_run(site, &file.demo))?;
    let mut paths = parts.paths(PlayerForm::Folder { manifest: &site.text(MANIFEST)? })?;
    paths.extend(other_paths);
    let mut content = site.read_all(paths)?;
    content.push((START_PAGE.to_owned(), publish::as_player(&site.text(PAGE_TEMPLATE)?).into_bytes()));
    // Two files with the same content have the same stills.
    let mut embeds = BTreeMap::new();
    for file in demos {
        embeds.extend(file.embeds(site)?);
    }
    content.extend(embeds);
    Ok(content)
}

/// Fails if the site lacks something that the demo's run names. Otherwise only its readers would find out.
pub fn check_run(site: &SiteFiles, demo: &Demo) -> Result<(), String> {
    let Some(address) = demo.run() else { return Ok(()) };
    let track = site.track(address.track())?;
    let task = track.iter().flat_map(|track| &track.tasks).find(|task| task.id == address.task);
    let task = task.ok_or_else(|| {
        format!(
            "There is no task {}. If it is in your own course, name that folder with --root.",
            address.task
        )
    })?;
    address.check(task, live_run::run_names)
}

/// Adds the tasks of the `kept` tracks to the site's packs of these tracks. Its indexes stay as they are.
fn keep_tasks(site: &mut SiteFiles, kept: Vec<Track>) -> Result<(), String> {
    for track in kept {
        let slug = track.card.slug.clone();
        let ids = Vec::from_iter(track.tasks.iter().map(|task| task.id.as_str())).join(", ");
        terminal::note(&format!(
            "The player keeps these tasks as they were: {ids}. To renew them, name their course with --root."
        ));
        let mut renewed = CourseContent::default();
        let mut earlier = CourseContent::default();
        renewed.scan.tracks.extend(site.track(&slug)?);
        earlier.scan.tracks.push(track);
        let names = track_pack_names(&slug);
        for (name, pack) in
            renewed.with(earlier).into_packs().into_iter().filter(|(name, _)| names.contains(name))
        {
            site.set(&pack_path(&name), Some(pack));
        }
    }
    Ok(())
}

/// A folder that this or an earlier release has written for a demo.
pub struct EarlierPlayer {
    folder: PathBuf,
    files: SiteFiles,
}

impl EarlierPlayer {
    pub fn find(folder: &Path) -> Option<Self> {
        let files = SiteFiles::new(FileTree::Folder(folder.to_owned()));
        let is_player =
            files.text(START_PAGE).is_ok_and(|page| page.contains(&format!("<html {PLAYER_MARK} ")));
        is_player.then(|| Self { folder: folder.to_owned(), files })
    }

    fn tracks(&self) -> Result<Vec<String>, String> {
        let packs = self.files.packs()?;
        let slugs = packs.iter().filter_map(|path| path.rsplit('/').next()?.strip_suffix(".pack"));
        Ok(slugs.filter(|slug| self.files.has_track(slug)).map(str::to_owned).collect())
    }

    /// Returns the player's tracks with only those tasks that `site` can't renew, such as the tasks of another course.
    /// Fails if the site lacks a track whose packs this release can't read.
    pub fn tasks_missing_from(&self, site: &SiteFiles) -> Result<Vec<Track>, String> {
        let mut missing = Vec::new();
        for slug in self.tracks()? {
            match (self.files.track(&slug), site.track(&slug)?) {
                (Ok(Some(mut earlier)), renewed) => {
                    earlier.tasks.retain(|task| !renewed.as_ref().is_some_and(|track| renews(track, task)));
                    missing.push(earlier);
                }
                // The format of the packs changes between releases.
                (_, Some(_)) => {}
                (_, None) => return Err(self.unreadable_track(&slug)),
            }
        }
        missing.retain(|track| !track.tasks.is_empty());
        Ok(missing)
    }

    fn unreadable_track(&self, slug: &str) -> String {
        format!(
            "The player has the track {slug} from another version of Netsplit, so nothing was written. \
             Name the folder of its course with --root. If no post shows a run of that track, delete {}.",
            self.folder.join(pack_path(&pack_name(slug))).display()
        )
    }
}

/// An author's task can have the ID of one of Netsplit's own, which is then no substitute for it.
fn renews(track: &Track, earlier: &Task) -> bool {
    track
        .tasks
        .iter()
        .any(|task| task.id == earlier.id && (task.card.is_third_party || !earlier.card.is_third_party))
}
