//! Writes an HTML page for each route of a built site, and the sitemap. The app itself renders each page natively, so the
//! page looks like the app that later takes its place.
//!
//! The result is the **still**. It also lists the files that the app asked for, so that `www/start` can load them together
//! with the app. Yew's hydration would need equal markup, which stored progress and the size of the screen rule out.
//! So `www/browser/handover.js` removes the still.
//!
//! A page ends with the stills of its embeds: one per step or stage, and the poster of a task's live run. They have no files
//! of their own, because some hosts take only 1,000 files. Only a demo has one more file, which `publish::embeds` describes,
//! and `sharing` merges the small ones.
//!
//! Architecture Invariant: a manifest, pack or template that is missing or damaged is an error, never a site with fewer pages.

mod catalog;
mod embeds;
mod manifest;
mod markup;
mod relative;
mod sharing;
mod source;
mod template;

pub use catalog::decode_pack;
pub use embeds::EmbeddedDemo;
pub use manifest::SiteManifest;
pub use playground_ui::Route;

use catalog::PageCard;
use embeds::RenderedEmbeds;
use html_escape::encode_double_quoted_attribute as escape;
use markup::folder;
use picture::{DrawingOptions, draw_picture};
use playground_ui::{RenderedPage, StillAddresses, render_page};
use publish::embeds::{FILE as EMBEDS_FILE, second_file};
use publish::{MANIFEST, PAGE_TEMPLATE, START_PAGE, SiteFile};
pub use source::SitePacks;
use source::StillSource;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Display;
use std::rc::Rc;
use std::sync::atomic::{AtomicUsize, Ordering};
use template::{PageParts, PageTemplate};

const NO_INDEX: &str = "<meta name=\"robots\" content=\"noindex\">\n";
const POSTS_FOLDER: &str = "posts/";
pub const SITEMAP: &str = "sitemap.xml";
/// The preview of a page that has no picture. `www/previews.mjs` draws it.
const SITE_PREVIEW: &str = "previews/netsplit";

/// The public address of a site, with a slash at its end.
#[derive(Debug, Clone)]
pub struct SiteUrl(String);

impl std::str::FromStr for SiteUrl {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let url = text.trim().trim_end_matches(START_PAGE).trim_end_matches('/').replace(' ', "%20");
        let is_valid =
            ["https://", "http://"].iter().any(|scheme| url.starts_with(scheme)) && !url.contains(['?', '#']);
        is_valid
            .then(|| Self(format!("{}/", escape(&url))))
            .ok_or("expected an address such as https://example.org/netsplit/, without ? or #")
    }
}

fn damaged(path: &str, cause: impl Display) -> String {
    format!("The site's file {path} is damaged: {cause}.")
}

fn paths_of(route: &str) -> Vec<String> {
    let mut names = vec![START_PAGE.to_owned()];
    if route.is_empty() {
        names.push(SITEMAP.to_owned());
    } else if is_demo(route) {
        names.push(EMBEDS_FILE.to_owned());
    }
    names.iter().map(|name| folder(route) + name).collect()
}

/// Returns the path from a page to the site's root.
fn root_of(route: &str) -> String {
    if route.is_empty() { "./".to_owned() } else { "../".repeat(route.split('/').count()) }
}

fn still_element(page: &RenderedPage, html: &str) -> String {
    let files = Vec::from_iter(page.files.iter().map(String::as_str)).join(" ");
    let mut attributes = StillAddresses::of(&page.fragment).attributes();
    attributes.push(("data-files", files));
    let attributes = attributes.iter().map(|(name, value)| format!(" {name}=\"{}\"", escape(value)));
    format!("<div id=\"still\"{}>{html}</div>\n", String::from_iter(attributes))
}

/// Returns the links to the style sheets that only this page has. They stand inside the still, because the start page can borrow it.
fn own_styles(page: &RenderedPage, root: &str, build: &str) -> String {
    let link = |file| format!("<link rel=\"stylesheet\" href=\"{root}{file}?v={build}\">");
    page.files.iter().filter(|file| file.ends_with(".css")).map(link).collect()
}

/// `www/boot/still.js` takes the still that fits the address out of the element.
fn stills_template(id: &str, root: &str, build: &str, pages: &[RenderedPage]) -> String {
    if pages.is_empty() {
        return String::new();
    }
    let still = |page: &RenderedPage| {
        let content = own_styles(page, root, build) + &markup::as_still(&page.html, root, "").html;
        still_element(page, &content)
    };
    format!("<template id=\"{id}\">{}</template>", String::from_iter(pages.iter().map(still)))
}

/// A reader without JavaScript can't play a demo, and gets its steps and its key moment instead.
fn demo_in_words(embeds: &RenderedEmbeds, root: &str, card: &PageCard) -> String {
    let mut steps = embeds.step_items.clone();
    steps.dedup();
    let steps = markup::as_still(&steps.concat(), root, "").html;
    let summary = escape(card.summary.as_deref().unwrap_or_default());
    let mut content = format!("<h2>{summary}</h2><ol>{steps}</ol>");
    if let Some((path, data)) = card.preview().zip(card.picture.as_ref()) {
        let text = draw_picture(data, &DrawingOptions::default()).to_text();
        content += &format!("<img src=\"{root}{path}.png\" alt=\"{}\">", escape(&text));
    }
    format!("<noscript><article class=\"prose demo-text\">{content}</article></noscript>")
}

fn is_demo(route: &str) -> bool {
    route.starts_with("demo/")
}

/// An author's course can lack the task whose run a post shows.
fn read_posts(
    manifest: &SiteManifest,
    file: impl Fn(&str) -> Result<Vec<u8>, String>,
    cards: &BTreeMap<String, PageCard>,
) -> Result<Vec<EmbeddedDemo>, String> {
    let paths =
        manifest.files.keys().filter(|path| path.starts_with(POSTS_FOLDER) && path.ends_with(".toml"));
    let read = |path: &String| EmbeddedDemo::of_post(&file(path)?).map_err(|error| damaged(path, error));
    let mut demos = paths.map(read).collect::<Result<Vec<_>, _>>()?;
    demos.retain(|demo| demo.task().is_none_or(|id| cards.contains_key(id)));
    Ok(demos)
}

/// The order of the files depends on the threads.
fn on_all_cores<J: Sync>(jobs: &[J], render: impl Fn(&J) -> Vec<SiteFile> + Sync) -> Vec<SiteFile> {
    let next = AtomicUsize::new(0);
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let work = || -> Vec<SiteFile> {
        std::iter::from_fn(|| jobs.get(next.fetch_add(1, Ordering::Relaxed))).flat_map(&render).collect()
    };
    std::thread::scope(|scope| {
        let threads = Vec::from_iter((0..cores).map(|_| scope.spawn(work)));
        Vec::from_iter(threads.into_iter().flat_map(|thread| thread.join().expect("no page panics")))
    })
}

pub struct SitePages {
    packs: SitePacks,
    cards: BTreeMap<String, PageCard>,
    /// The demos of the site's posts, which have no pages.
    posts: Vec<EmbeddedDemo>,
    template: PageTemplate,
    manifest: SiteManifest,
    url: Option<SiteUrl>,
}

impl SitePages {
    /// `file` reads a file of the built site. Without `url`, all addresses are relative.
    /// If the manifest, a pack or the template is missing or damaged, the error names that file.
    pub fn read(
        file: impl Fn(&str) -> Result<Vec<u8>, String>,
        url: Option<SiteUrl>,
    ) -> Result<Self, String> {
        let mut manifest = SiteManifest::parse(MANIFEST, &file(MANIFEST)?)?;
        let mut packs = BTreeMap::new();
        for path in manifest.files.keys().filter(|path| path.starts_with(tracks::PACKS_FOLDER)) {
            packs.insert(path.clone(), file(path)?);
        }
        let cards = catalog::read(&packs)?;
        let posts = read_posts(&manifest, &file, &cards)?;
        manifest.pages = cards.keys().cloned().collect();
        manifest.posts = posts.iter().map(|demo| demo.slug.clone()).collect();
        manifest.merged.clear();
        let html = String::from_utf8(file(PAGE_TEMPLATE)?).map_err(|error| damaged(PAGE_TEMPLATE, error))?;
        let template = PageTemplate::parse(html).map_err(|cause| damaged(PAGE_TEMPLATE, cause))?;
        Ok(Self { packs: packs.into(), cards, posts, template, manifest, url })
    }

    /// Only the site's build can draw a preview. So a page gets that of the site if its own is missing.
    #[must_use]
    pub fn with_existing_previews(mut self, is_file: impl Fn(&str) -> bool) -> Self {
        for card in self.cards.values_mut() {
            if !card.preview().is_some_and(|path| is_file(&(path + ".png"))) {
                card.picture = None;
            }
        }
        self
    }

    #[must_use]
    pub fn previews(&self) -> BTreeMap<String, Vec<u8>> {
        let svg = |data| {
            draw_picture(data, &DrawingOptions { width: 560.0, ..DrawingOptions::default() })
                .to_svg()
                .into_bytes()
        };
        self.cards
            .values()
            .filter_map(|card| Some((card.preview()? + ".svg", svg(card.picture.as_ref()?))))
            .collect()
    }

    /// Returns all pages, the sitemap and the new manifest.
    #[must_use]
    pub fn files(&self) -> Vec<SiteFile> {
        // The files of a route come from one rendering, for which a second thread would only wait.
        let of_route = |route: &&String| {
            Vec::from_iter(
                paths_of(route).into_iter().filter_map(|path| Some((path.clone(), self.file(&path)?))),
            )
        };
        let files = on_all_cores(&Vec::from_iter(self.cards.keys()), of_route);
        let slugs = self.cards.values().filter_map(|card| Some(card.demo.as_ref()?.slug.as_str()));
        let mut files = sharing::share_second_files(files, slugs, self.manifest.clone());
        files.extend(on_all_cores(&self.posts, |demo| demo.files(&self.packs, &self.manifest.build).into()));
        files.sort();
        files
    }

    /// Returns one of [`Self::files`], for a site whose demos share no files.
    #[must_use]
    pub fn file(&self, path: &str) -> Option<Vec<u8>> {
        let (route, name) = path.rsplit_once('/').unwrap_or(("", path));
        if let Some(demo) = self.posts.iter().find(|demo| route.strip_prefix("demo/") == Some(&demo.slug)) {
            let files = demo.files(&self.packs, &self.manifest.build);
            return files.into_iter().find(|(own, _)| own == path).map(|(_, content)| content);
        }
        let text = match (route, name) {
            ("", SITEMAP) => self.sitemap(),
            ("", MANIFEST) => return Some(self.manifest.to_bytes()),
            (_, START_PAGE) => self.page(route, self.cards.get(route)?),
            (_, EMBEDS_FILE) => {
                second_file(&self.manifest.build, &self.embeds(self.cards.get(route)?)?.content)
            }
            _ => return None,
        };
        Some(text.into_bytes())
    }

    fn sitemap(&self) -> String {
        let root = self.url.as_ref().map_or("./", |url| &url.0);
        let routes = self.cards.iter().filter(|(_, card)| !card.is_tool);
        let entries: String = routes
            .map(|(route, _)| format!("<url><loc>{root}{}</loc></url>\n", escape(&folder(route))))
            .collect();
        format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{entries}</urlset>\n"
        )
    }

    fn render(&self, address: &str) -> RenderedPage {
        let source = StillSource { packs: self.packs.clone(), simulator: RefCell::default() };
        render_page(&format!("#/{address}"), Rc::new(source))
    }

    fn embeds<'a>(&self, card: &'a PageCard) -> Option<&'a RenderedEmbeds> {
        let demo = card.demo.as_ref()?;
        Some(card.embeds.get_or_init(|| demo.render(&self.packs, &self.manifest.build)))
    }

    /// Returns the stills of a task's embeds: the poster of its live run, and each stage of a project.
    fn task_stills(&self, route: &str, card: &PageCard) -> String {
        let poster = card.has_live_run.then(|| self.render(&format!("{route}?view=embed&program=solution")));
        let stage = |number| self.render(&format!("{route}?view=embed&stage={number}"));
        let root = root_of(route);
        let stages = Vec::from_iter((1..=card.stages).map(stage));
        let build = &self.manifest.build;
        stills_template("poster", &root, build, poster.as_slice())
            + &stills_template("embeds", &root, build, &stages)
    }

    /// The home page and the tools keep the title and the description of the template.
    fn page(&self, route: &str, card: &PageCard) -> String {
        let root = &root_of(route);
        let mut title = self.template.title.clone();
        let mut description = self.template.description.clone();
        let mut body = String::new();
        if !card.is_tool {
            let embeds = self.embeds(card);
            let page = embeds.and_then(|embeds| embeds.page.clone()).unwrap_or_else(|| self.render(route));
            let words = embeds.map(|embeds| demo_in_words(embeds, root, card)).unwrap_or_default();
            let still = markup::as_still(&page.html, root, &words);
            let content = own_styles(&page, root, &self.manifest.build) + &still.html;
            body = still_element(&page, &content) + &self.task_stills(route, card);
            body.extend(embeds.map(|embeds| embeds.content.stills.as_str()));
            if !route.is_empty() {
                title = format!("{}, Netsplit", escape(&page.title));
                let summary = card.summary.as_ref().map(|summary| escape(summary).into_owned());
                description =
                    summary.or(still.description).filter(|text| !text.is_empty()).unwrap_or(description);
            }
        }
        let parts = PageParts {
            route,
            root,
            recorded: &self.manifest.posts.join(" "),
            title: &title,
            description: &description,
            end_of_head: "",
            end_of_body: &body,
        };
        let mut head = self.preview_tags(&parts, card);
        if card.is_tool {
            head += NO_INDEX;
        }
        self.template.fill(&PageParts { end_of_head: &head, ..parts })
    }

    /// Returns the tags that search engines and previews of links read.
    fn preview_tags(&self, parts: &PageParts<'_>, card: &PageCard) -> String {
        let root = self.url.as_ref().map_or(parts.root, |url| &url.0);
        let address = format!("{root}{}", escape(&folder(parts.route)));
        let image = format!("{root}{}.png", card.preview().as_deref().unwrap_or(SITE_PREVIEW));
        let properties = [
            ("type", "website"),
            ("title", parts.title),
            ("description", parts.description),
            ("url", &address),
            ("image", &image),
        ];
        let tags = properties
            .map(|(name, value)| format!("<meta property=\"og:{name}\" content=\"{value}\">\n"))
            .concat();
        format!(
            "\n{tags}<meta name=\"twitter:card\" content=\"summary_large_image\">\n<link rel=\"canonical\" href=\"{address}\">\n"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_read_as_people_type_it() {
        for text in ["https://a.org/my lab", " https://a.org/my%20lab/ ", "https://a.org/my%20lab/index.html"]
        {
            assert_eq!(text.parse::<SiteUrl>().unwrap().0, "https://a.org/my%20lab/");
        }
        assert!(
            ["a.org", "https://", "https://a.org/#/"].iter().all(|text| text.parse::<SiteUrl>().is_err())
        );
    }
}
