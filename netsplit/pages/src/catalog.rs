//! Lists the pages of a site, from its packs.

use playground_ui::{FIXED_ROUTES, Route};
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use trace::{Digest, Value};
use tracks::demo::{DEMO_INDEX_NAME, Demo, DemoCard, demo_pack_name};
use tracks::manual::{MANUAL_NAME, Manual};
use tracks::{Course, INDEX_NAME, PACKS_FOLDER, Task, TrackPack, pack_name};

#[derive(Default)]
pub struct PageCard {
    /// Without a summary, the page's first paragraph describes it.
    pub summary: Option<String>,
    /// The data of the preview picture.
    pub picture: Option<Value>,
    /// A tool shows only what its address or the visitor gives it, so its page is empty.
    pub is_tool: bool,
    /// The number of a demo's steps or a project's stages. An embed can open at each of them.
    pub embeds: usize,
}

impl PageCard {
    /// Returns the path of the preview picture, without its extension.
    pub fn preview(&self) -> Option<String> {
        Some(format!("previews/{}", &Digest::of_text(&self.picture.as_ref()?.to_json()).to_string()[..12]))
    }
}

fn pack<T: DeserializeOwned>(files: &BTreeMap<String, Vec<u8>>, name: &str) -> Result<T, String> {
    let content = files.get(&format!("{PACKS_FOLDER}/{name}")).and_then(|bytes| tracks::decode(bytes).ok());
    content.ok_or_else(|| format!("The site's {name} is missing, or from another version of Netsplit."))
}

/// Returns the pages by their routes, such as `demo/gossip`.
pub fn read(files: &BTreeMap<String, Vec<u8>>) -> Result<BTreeMap<String, PageCard>, String> {
    let (mut pages, demos) = (BTreeMap::new(), pack::<Vec<DemoCard>>(files, DEMO_INDEX_NAME)?);
    for card in pack::<Course>(files, INDEX_NAME)?.tracks {
        let track = pack::<TrackPack>(files, &pack_name(&card.slug))?
            .into_track()
            .map_err(|error| error.to_string())?;
        let picture = demos
            .iter()
            .filter(|demo| track.demos.contains(&demo.slug))
            .find_map(|demo| demo.thumbnail.clone());
        pages.extend(track.tasks.iter().map(|task| (task.id.clone(), task_card(task, picture.as_ref()))));
        pages.insert(card.slug, PageCard { picture, ..PageCard::default() });
    }
    for DemoCard { slug, summary, thumbnail, .. } in demos {
        let embeds = pack::<Demo>(files, &demo_pack_name(&slug))?.steps.len().max(1);
        pages.insert(
            format!("demo/{slug}"),
            PageCard { summary: Some(summary), picture: thumbnail, is_tool: false, embeds },
        );
    }
    for chapter in
        pack::<Manual>(files, MANUAL_NAME)?.chapters.iter().filter(|chapter| !chapter.slug.is_empty())
    {
        pages.insert(format!("manual/{}", chapter.slug), PageCard::default());
    }
    for (path, route) in FIXED_ROUTES.into_iter().filter(|(_, route)| *route != Route::NotFound) {
        use Route::{Course, Demos, Glossary, Home, Manual, Projects, Teach};
        let is_tool = !matches!(route, Course | Demos | Glossary | Home | Manual | Projects | Teach);
        pages.insert(path.to_owned(), PageCard { is_tool, ..PageCard::default() });
    }
    Ok(pages)
}

/// The figures of a case could give its cause away.
fn task_card(task: &Task, of_track: Option<&Value>) -> PageCard {
    let figure = task
        .figures
        .iter()
        .map(|figure| &figure.data)
        .find(|data| **data != Value::Null && task.case.is_none());
    let summary = task.card.project.as_ref().map(|project| &project.summary).or(task
        .card
        .case
        .as_ref()
        .map(|case| &case.summary));
    let embeds = task.card.project.as_ref().map_or(0, |project| project.stages.len());
    PageCard { summary: summary.cloned(), picture: figure.or(of_track).cloned(), is_tool: false, embeds }
}
