//! The Netsplit web app: lessons, the code editor and diagrams of runs.
//!
//! Architecture Invariant: the page never runs a learner's code, and depends on neither the engine nor the
//! interpreter. It sends requests to a worker through the supervisor and shows the responses.
//!
//! Dependencies go one way: `pages`, `components`, `hooks`, `state`, then the wrappers of browser APIs.
//! `tests/module_layers.rs` lists the full order and checks it.
//!
//! A page starts in four steps:
//!
//! 1. The crate `pages` runs this app natively for each route, where `prerender` stands in for the browser. The
//!    result, the **still**, also lists the files that the app asked for. So components may use the browser only in
//!    effects and callbacks, or through `browser::window`.
//! 2. `www/boot` sets the theme before the first paint. For an embed or an address with `#/`, it fetches the right
//!    still. Embeds have one per step or stage, and [`StillAddresses`] writes on each which addresses it fits.
//! 3. `www/start` loads the app and the listed files together. Workers compile the WebAssembly, and a short run warms
//!    up Python. The worker that has loaded a simulator becomes the supervisor's first one. An embedded demo gets a
//!    smaller app, `netsplit-player`, and only when the reader reaches for it. It plays a `recording` until the reader acts.
//! 4. The app renders invisibly until it is complete. `www/browser/handover.js` then copies the reader's place, and
//!    removes the still. Yew's hydration would need equal markup, which stored progress and the size of the screen
//!    rule out. A still's cluster has one of two sizes, so at other sizes the nodes glide to their places.

mod address;
mod animator;
mod app;
mod browser;
mod components;
mod content;
mod describe;
mod editor;
mod fetch;
mod highlight;
mod hooks;
mod host;
mod pages;
mod play;
#[cfg(test)]
mod play_tests;
mod prerender;
mod recording;
mod search;
mod services;
mod session;
mod state;
mod store;
mod strings;
mod styles;
mod supervisor;

pub use address::{FIXED_ROUTES, Route};
#[cfg(not(target_arch = "wasm32"))]
pub use app::{record_demo, render_page};
pub use app::{start_player, start_site};
pub use pages::lazy;
pub use prerender::{PageSource, RenderedPage, SharedRecording};
pub use session::StillAddresses;
pub use supervisor::decoder::{DecoderLoader, LoadedDecoder, ResponseDecoder, decode_response};
