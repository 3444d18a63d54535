//! Says where the content of a page is shown: on the site, in an article, before a room, or in the demo editor.
//!
//! Architecture Invariant: the host follows from the address and the site's marks, once for each visit.

use crate::address::{Address, EmbedControls, FigureControl, PRESENT, Parameter, Route};
use crate::browser::{is_framed, is_published_file, site_mark};
use crate::prerender;
use publish::embeds::RECORDED_MARK;
use std::cell::Cell;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PageHost {
    pub chrome: HostChrome,
    /// A copy of the site that was published for one demo has no other pages.
    pub has_site: bool,
    /// A win earns a tick in the course.
    pub saves_progress: bool,
    /// The content keeps its place in the address. A cluster that is only a part of its page doesn't.
    pub content_owns_address: bool,
}

/// The things that surround the content when the page opens.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HostChrome {
    Site,
    Presenter,
    Embed(EmbedControls),
    /// The preview of the demo editor looks like an embed with steps.
    Editor,
}

thread_local! {
    static CURRENT: Cell<Option<PageHost>> = const { Cell::new(None) };
}

impl PageHost {
    pub fn of(address: &Address) -> Self {
        let route = &address.route;
        let content_owns_address = match route {
            Route::Demo { .. } | Route::SharedDemo | Route::Sandbox | Route::Lecture => true,
            Route::Task { .. } => address.has(Parameter::Program),
            _ => false,
        };
        let can_present = content_owns_address || matches!(route, Route::Task { .. } | Route::FinishedRun);
        let chrome = match address.embed_controls() {
            Some(controls) => HostChrome::Embed(controls),
            None if *route == Route::MakeDemo => HostChrome::Editor,
            None if can_present && address.get(Parameter::View) == Some(PRESENT) => HostChrome::Presenter,
            None => HostChrome::Site,
        };
        let has_site = site_mark(publish::PLAYER_MARK).is_none();
        Self { chrome, has_site, saves_progress: matches!(route, Route::Demo { .. }), content_owns_address }
    }

    /// Makes this the host of the visit that begins.
    pub fn enter(self) {
        CURRENT.set(Some(self));
    }

    pub fn current() -> Self {
        CURRENT.get().expect("the app begins a visit before it shows a page")
    }

    /// Returns whether the demo in the address stands where its author has put it. A small figure has no title to mark,
    /// and the address of its article says who has made it.
    pub fn vouches_for_file(self) -> bool {
        prerender::IS_ACTIVE || is_published_file() || (self.figure_control().is_some() && is_framed())
    }

    /// Returns whether the site may have a recording in the folder with this name. An embed has looked for it already, and a
    /// copy of the site for one demo doesn't list its files.
    pub fn may_have_recorded(self, folder: &str) -> bool {
        let is_listed =
            site_mark(RECORDED_MARK).is_some_and(|list| list.split(' ').any(|listed| listed == folder));
        !self.is_embed() && (is_listed || !self.has_site)
    }

    pub const fn is_embed(self) -> bool {
        matches!(self.chrome, HostChrome::Embed(_))
    }

    /// Returns `None` if the content has a whole page.
    pub const fn controls(self) -> Option<EmbedControls> {
        match self.chrome {
            HostChrome::Embed(controls) => Some(controls),
            HostChrome::Editor => Some(EmbedControls::Steps),
            HostChrome::Site | HostChrome::Presenter => None,
        }
    }

    pub const fn is_bare(self) -> bool {
        matches!(self.controls(), Some(EmbedControls::None))
    }

    pub const fn figure_control(self) -> Option<FigureControl> {
        if let Some(EmbedControls::Figure(control)) = self.controls() { Some(control) } else { None }
    }

    pub const fn has_tools(self) -> bool {
        matches!(self.controls(), None | Some(EmbedControls::Full))
    }
}
