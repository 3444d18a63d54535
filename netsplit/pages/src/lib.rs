//! Writes an HTML page for each route of a built site, and the sitemap. The app itself renders each page natively, so the
//! page looks like the app that later takes its place.

mod catalog;
mod markup;

use catalog::PageCard;
use live::LiveSimulator;
use markup::{folder, map_attribute, map_tags};
use picture::{DrawingOptions, draw_picture};
use playground_ui::{PageSource, RenderedPage, render_page};
use protocol::{Request, Response};
use publish::{MANIFEST, PAGE_TEMPLATE, START_PAGE, SiteFile, escape};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

const SITEMAP: &str = "sitemap.xml";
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
            .then(|| Self(escape(&url) + "/"))
            .ok_or("expected an address such as https://example.org/netsplit/, without ? or #")
    }
}

/// Returns the files that this crate has written into the site with this manifest.
#[must_use]
pub fn listed_paths(manifest: &str) -> Vec<String> {
    let manifest: serde_json::Value = serde_json::from_str(manifest).unwrap_or_default();
    let routes = manifest["pages"].as_array().into_iter().flatten().filter_map(serde_json::Value::as_str);
    let is_inside = |route: &&str| !route.starts_with('/') && !route.contains(['.', '\\', ':']);
    let embeds = |route| manifest["embeds"].get(route).and_then(|count| u8::try_from(count.as_u64()?).ok());
    routes.filter(is_inside).flat_map(|route| paths_of(route, embeds(route).map_or(0, usize::from))).collect()
}

fn paths_of(route: &str, embeds: usize) -> impl Iterator<Item = String> {
    let names = [START_PAGE].into_iter().chain(route.is_empty().then_some(SITEMAP)).map(str::to_owned);
    names.chain((1..=embeds).map(embed_page)).map(move |name| folder(route) + &name)
}

/// `www/boot/still.js` fetches this file.
fn embed_page(number: usize) -> String {
    format!("embed-{number}.html")
}

fn is_demo(route: &str) -> bool {
    route.starts_with("demo/")
}

struct PackedSite {
    packs: BTreeMap<String, Vec<u8>>,
    simulator: RefCell<LiveSimulator>,
}

impl PageSource for PackedSite {
    fn file(&self, path: &str) -> Option<Vec<u8>> {
        self.packs.get(path).cloned()
    }

    /// The site's build has no interpreter, so a demo in Python shows its nodes before they start.
    fn respond(&self, request: &Request) -> Option<Response> {
        let Request::Slice(request) = request else { return None };
        let simulate = || Response::Slice(Box::new(self.simulator.borrow_mut().slice((**request).clone())));
        request.record.setup.program.is_none().then(simulate)
    }
}

pub struct SitePages {
    site: Rc<PackedSite>,
    cards: BTreeMap<String, PageCard>,
    template: String,
    manifest: serde_json::Value,
    url: Option<SiteUrl>,
}

impl SitePages {
    /// `file` reads a file of the built site. Without `url`, all addresses are relative.
    pub fn read(file: impl Fn(&str) -> Option<Vec<u8>>, url: Option<SiteUrl>) -> Result<Self, String> {
        let text = |path| {
            file(path)
                .and_then(|bytes| String::from_utf8(bytes).ok())
                .ok_or(format!("The site has no {path}."))
        };
        let manifest: serde_json::Value = serde_json::from_str(&text(MANIFEST)?).unwrap_or_default();
        let paths = manifest["files"].as_object().into_iter().flatten().map(|(path, _)| path);
        let packs = paths
            .filter(|path| path.starts_with(tracks::PACKS_FOLDER))
            .filter_map(|path| Some((path.clone(), file(path)?)))
            .collect();
        let (cards, template) = (catalog::read(&packs)?, text(PAGE_TEMPLATE)?);
        Ok(Self {
            site: Rc::new(PackedSite { packs, simulator: RefCell::default() }),
            cards,
            template,
            manifest,
            url,
        })
    }

    /// Only the site's build can draw a preview. So a page gets that of the site if its own is missing.
    #[must_use]
    pub fn with_existing_previews(mut self, is_file: impl Fn(&str) -> bool) -> Self {
        for card in self
            .cards
            .values_mut()
            .filter(|card| !card.preview().is_some_and(|path| is_file(&(path + ".png"))))
        {
            card.picture = None;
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
        let paths = self
            .cards
            .iter()
            .flat_map(|(route, card)| paths_of(route, card.embeds))
            .chain([MANIFEST.to_owned()]);
        paths.filter_map(|path| self.file(&path).map(|content| (path, content))).collect()
    }

    /// Returns one of [`Self::files`].
    #[must_use]
    pub fn file(&self, path: &str) -> Option<Vec<u8>> {
        let text = match path.rsplit_once('/').unwrap_or(("", path)) {
            ("", SITEMAP) => self.sitemap(),
            ("", MANIFEST) => {
                let mut manifest = self.manifest.clone();
                manifest["pages"] = self.cards.keys().cloned().collect();
                let embeds = self.cards.iter().map(|(route, card)| (route, card.embeds));
                manifest["embeds"] = embeds.filter(|(_, count)| *count > 0).collect();
                manifest.to_string()
            }
            (route, START_PAGE) => self.page(route, self.cards.get(route)?, None),
            (route, name) => {
                let card = self.cards.get(route)?;
                self.page(route, card, Some((1..=card.embeds).find(|number| embed_page(*number) == name)?))
            }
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

    /// `embed` is the step or the stage at which an embed opens.
    fn render(&self, route: &str, embed: Option<usize>) -> RenderedPage {
        self.site.simulator.take();
        let part = if is_demo(route) { "step" } else { "stage" };
        let query = embed.map(|number| format!("?view=embed&{part}={number}")).unwrap_or_default();
        render_page(&format!("#/{route}{query}"), self.site.clone())
    }

    /// A reader without JavaScript can't play a demo, and gets its steps and its key moment instead.
    fn demo_in_words(&self, (route, root): (&str, &str), card: &PageCard) -> String {
        let mut steps: Vec<_> = (1..=card.embeds)
            .filter_map(|number| markup::step_item(&self.render(route, Some(number)).html))
            .collect();
        steps.dedup();
        let image = card.preview().zip(card.picture.as_ref()).map(|(path, data)| {
            let text = escape(&draw_picture(data, &DrawingOptions::default()).to_text());
            format!("<img src=\"{root}{path}.png\" alt=\"{text}\">")
        });
        let (summary, steps, image) =
            (escape(card.summary.as_deref().unwrap_or_default()), steps.concat(), image.unwrap_or_default());
        format!(
            "<noscript><article class=\"prose demo-text\"><h2>{summary}</h2><ol>{steps}</ol>{image}</article></noscript>"
        )
    }

    fn page(&self, route: &str, card: &PageCard, embed: Option<usize>) -> String {
        let root = if route.is_empty() { "./".to_owned() } else { "../".repeat(route.split('/').count()) };
        let mut page = if card.is_tool { RenderedPage::default() } else { self.render(route, embed) };
        if is_demo(route) && embed.is_none() {
            page.html =
                page.html.replacen("</main>", &(self.demo_in_words((route, &root), card) + "</main>"), 1);
        }
        let from_root = |path: &str| Some(root.clone() + path.trim_start_matches("./"));
        let frame = map_tags(&self.template, |tag| {
            map_attribute(&map_attribute(tag, "href", from_root), "src", from_root)
        });
        let files = escape(&Vec::from_iter(page.files.iter().map(String::as_str)).join(" "));
        let still = format!(
            "<div id=\"still\" data-files=\"{files}\">{}</div>\n</body>",
            markup::as_still(&page.html, &root)
        );
        let html = self.with_head(&frame, (route, &root), card, &page);
        let html = html.replacen("<html", &format!("<html data-page=\"{}\"", escape(route)), 1);
        let html = if card.is_tool { html } else { html.replacen("</body>", &still, 1) };
        if card.is_tool || embed.is_some() {
            html.replacen("</head>", "<meta name=\"robots\" content=\"noindex\">\n</head>", 1)
        } else {
            html
        }
    }

    /// The home page and the tools keep the title and the description of the template.
    fn with_head(
        &self,
        frame: &str,
        (route, root): (&str, &str),
        card: &PageCard,
        page: &RenderedPage,
    ) -> String {
        let between = |start: &str, end: char| {
            frame.split_once(start).and_then(|(_, rest)| rest.split(end).next()).unwrap_or_default()
        };
        let (site_title, site_summary) =
            (between("<title>", '<'), between("\"description\" content=\"", '"'));
        let is_general = route.is_empty() || card.is_tool;
        let title =
            if is_general { site_title.to_owned() } else { format!("{}, Netsplit", escape(&page.title)) };
        let summary = card.summary.as_deref().map(escape).or_else(|| markup::description(&page.html));
        let summary =
            summary.as_deref().filter(|text| !is_general && !text.is_empty()).unwrap_or(site_summary);
        let root = self.url.as_ref().map_or(root, |url| &url.0);
        let address = root.to_owned() + &escape(&folder(route));
        let image = format!("{root}{}.png", card.preview().as_deref().unwrap_or(SITE_PREVIEW));
        let properties = [
            ("type", "website"),
            ("title", &title),
            ("description", summary),
            ("url", &address),
            ("image", &image),
        ];
        let tags = properties
            .map(|(name, value)| format!("<meta property=\"og:{name}\" content=\"{value}\">\n"))
            .concat();
        let end = format!(
            "\n{tags}<meta name=\"twitter:card\" content=\"summary_large_image\">\n<link rel=\"canonical\" href=\"{address}\">\n</head>"
        );
        frame.replacen(site_summary, summary, 1).replacen(site_title, &title, 1).replacen("</head>", &end, 1)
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

    #[test]
    fn a_manifest_names_no_file_outside_its_site() {
        let paths = listed_paths(
            r#"{"pages": ["demo/a", "../blog", "/srv", "C:"], "embeds": {"demo/a": 1, "/srv": 1}}"#,
        );
        assert_eq!(paths, ["demo/a/index.html", "demo/a/embed-1.html"]);
    }
}
