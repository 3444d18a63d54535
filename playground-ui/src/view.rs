//! The parameters of an address that decide how a page is shown: on the site, in an article or on a projector.
//!
//! An embed is the same page with `view=embed` in its address. `www/embed.js` runs in the host page, and
//! `www/browser/embedded.js` exchanges messages with it (`docs/embedding.md`).

pub use tracks::parameter;

use crate::prerender;
use wasm_bindgen::prelude::*;

// `www/boot/address.js` has these functions.
#[wasm_bindgen(js_namespace = netsplitAddress)]
extern "C" {
    #[wasm_bindgen(js_name = fragment)]
    fn current_fragment() -> String;

    #[wasm_bindgen(js_name = startPage)]
    fn current_start_page() -> String;

    #[wasm_bindgen(js_name = addressOf)]
    pub fn address_of(fragment: &str) -> String;

    #[wasm_bindgen(js_name = goTo)]
    pub fn go_to(fragment: &str);

    /// Changes what a reload or Back will open. An empty value removes the parameter. Browsers refuse this if it
    /// happens too often.
    #[wasm_bindgen(js_name = setParameter, catch)]
    pub fn set_parameter(name: &str, value: &str) -> Result<(), JsValue>;
}

#[wasm_bindgen]
extern "C" {
    /// `www/boot/crash.js` covers the page with a notice.
    #[wasm_bindgen(js_name = netsplitCrash)]
    pub fn show_crash(cause: &str);

    #[wasm_bindgen(js_name = netsplitBugReport)]
    pub fn bug_report(cause: &str) -> web_sys::Node;

    /// Names the current entry of the browser's history. `www/browser/place.js` has this function.
    #[wasm_bindgen(js_name = netsplitHistoryEntry)]
    pub fn history_entry() -> String;
}

// `www/boot/report.js` has these functions.
#[wasm_bindgen(js_namespace = netsplitReport)]
extern "C" {
    #[wasm_bindgen(js_name = details)]
    pub fn problem_details() -> String;

    /// Returns the address of a new issue with this draft, unless the site knows no place for reports.
    #[wasm_bindgen(js_name = issueAddress)]
    pub fn issue_address(title: &str, body: &str) -> Option<String>;
}

// `www/browser/guest.js` has these functions.
#[wasm_bindgen(js_namespace = netsplitGuest)]
extern "C" {
    #[wasm_bindgen(js_name = isFramed)]
    pub fn is_framed() -> bool;

    /// Whether a post has named the demo's file itself, or this HTML file was written for it. Anybody can write a link.
    #[wasm_bindgen(js_name = isPublishedFile)]
    pub fn is_published_file() -> bool;

    /// A frame must neither take the keys from the page around it, nor scroll that page, until the reader uses it.
    #[wasm_bindgen(js_name = mayTakeFocus)]
    pub fn may_take_focus() -> bool;

    /// Gives the keys back to the page around this frame.
    #[wasm_bindgen(js_name = returnKeys)]
    pub fn return_keys();

    /// Tells the page around this frame which step is open, counted from 1.
    #[wasm_bindgen(js_name = tellStep)]
    pub fn tell_step(step: usize, steps: usize);
}

/// Unlike `web_sys::window`, this doesn't panic while a page is prerendered.
pub fn window() -> Option<web_sys::Window> {
    if prerender::IS_ACTIVE { None } else { web_sys::window() }
}

pub fn document() -> Option<web_sys::Document> {
    window()?.document()
}

pub fn reload() {
    // If this fails, the user can still reload manually.
    _ = window().map(|window| window.location().reload());
}

/// Opens another route with the same parameters. Back then skips the current address.
pub fn redirect(route: &str) {
    let fragment = fragment();
    let query = fragment.find('?').map_or("", |start| &fragment[start..]);
    replace_address(&format!("#/{route}{query}"));
}

/// Opens a fragment in the place of the current address, which Back then skips.
pub fn replace_address(fragment: &str) {
    if let Some(window) = window() {
        window.location().replace(&address_of(fragment)).expect("the address is on this site");
    }
}

/// Loads the site again at its home page, because an address can hold a program. An embed keeps its address.
pub fn restart() {
    if !PageView::current().is_embed() {
        go_to("#/");
    }
    reload();
}

pub fn media_query(query: &str) -> Option<web_sys::MediaQueryList> {
    window()?.match_media(query).ok()?
}

pub fn computed_style(element: &web_sys::Element, property: &str) -> Option<String> {
    let style = window()?.get_computed_style(element).ok()??;
    style.get_property_value(property).ok()
}

/// Returns how many times as large as usual the reader has set the browser's font. A smaller font counts as 1.
pub fn text_scale() -> f64 {
    const USUAL_FONT_PX: f64 = 16.0;
    let root = document().and_then(|document| document.document_element());
    let size = root.and_then(|root| computed_style(&root, "font-size"));
    size.map_or(1.0, |size| js_sys::parse_float(&size) / USUAL_FONT_PX).max(1.0)
}

pub fn start_page() -> String {
    if prerender::IS_ACTIVE { String::new() } else { current_start_page() }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum PageView {
    #[default]
    Site,
    Embed(EmbedControls),
    Presenter,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EmbedControls {
    Full,
    /// Shows the guided steps of a demo, or the lesson of a task.
    Steps,
    /// Leaves all explaining to the article.
    None,
    /// Shows only the scene, the sentence of a step, and this control.
    Figure(FigureControl),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FigureControl {
    Play,
    /// The figure plays by itself while it is in view, and has Pause.
    Loop,
    /// The figure loops until the first touch. Then it runs without end, with the demo's buttons and slider.
    Live,
    Slider,
    /// The figure has no control, because the page around it sets the step.
    Host,
}

impl PageView {
    pub fn parse(query: &str) -> Self {
        match (parameter(query, "view"), parameter(query, "controls")) {
            (Some("embed"), Some("full")) => Self::Embed(EmbedControls::Full),
            (Some("embed"), Some("none")) => Self::Embed(EmbedControls::None),
            (Some("embed"), Some("play")) => Self::Embed(EmbedControls::Figure(FigureControl::Play)),
            (Some("embed"), Some("loop")) => Self::Embed(EmbedControls::Figure(FigureControl::Loop)),
            (Some("embed"), Some("live")) => Self::Embed(EmbedControls::Figure(FigureControl::Live)),
            (Some("embed"), Some("slider")) => Self::Embed(EmbedControls::Figure(FigureControl::Slider)),
            (Some("embed"), Some("host")) => Self::Embed(EmbedControls::Figure(FigureControl::Host)),
            (Some("embed"), _) => Self::Embed(EmbedControls::Steps),
            (Some("present"), _) => Self::Presenter,
            _ => Self::Site,
        }
    }

    pub fn current() -> Self {
        Self::parse(&fragment())
    }

    pub const fn is_embed(self) -> bool {
        matches!(self, Self::Embed(_))
    }

    pub const fn is_bare(self) -> bool {
        matches!(self, Self::Embed(EmbedControls::None))
    }

    pub const fn figure_control(self) -> Option<FigureControl> {
        if let Self::Embed(EmbedControls::Figure(control)) = self { Some(control) } else { None }
    }

    pub const fn has_tools(self) -> bool {
        matches!(self, Self::Site | Self::Presenter | Self::Embed(EmbedControls::Full))
    }
}

/// Returns the route and the parameters of the current address, with the leading `#`.
pub fn fragment() -> String {
    if prerender::IS_ACTIVE { prerender::fragment() } else { current_fragment() }
}

/// Returns whether the page was opened with `storage=tab`, as `netsplit run --open` does. It then shows a copy of the
/// learner's file, and must not mix that with the work that the browser keeps.
pub fn has_tab_storage() -> bool {
    thread_local! {
        static AT_START: bool = parameter(&fragment(), "storage") == Some("tab");
    }
    AT_START.with(|has| *has)
}

/// Returns the parameters of the current address that say whose session it is, each as `&name=value`.
pub fn kept_parameters() -> String {
    let fragment = fragment();
    ["project", "incident", "cluster", "ending", "system", "file"]
        .iter()
        .filter_map(|name| Some(format!("&{name}={}", parameter(&fragment, name)?)))
        .collect()
}

/// Returns whether this copy of the site was published for a demo, and has no other pages.
pub fn is_player() -> bool {
    let root = document().and_then(|document| document.document_element());
    root.is_some_and(|root| root.has_attribute(publish::PLAYER_MARK))
}

/// Returns whether this is the one HTML file that `netsplit single` writes, which has neither images nor posts.
pub fn is_single_file() -> bool {
    let boot = document().and_then(|document| document.get_element_by_id("boot"));
    boot.is_some_and(|script| !script.has_attribute("src"))
}

/// Returns the fragment that opens the content of an embed on the site.
pub fn on_site(fragment: &str) -> String {
    let mut address = fragment.split('?').next().unwrap_or_default().to_owned();
    for name in [
        "start", "file", "project", "incident", "cluster", "program", "beside", "scenario", "stage", "step",
        "seed", "speed", "session", "failure", "moves", "design",
    ] {
        if let Some(value) = parameter(fragment, name) {
            address.extend([if address.contains('?') { "&" } else { "?" }, name, "=", value]);
        }
    }
    address
}
