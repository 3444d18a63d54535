//! The Netsplit web app: lessons, the code editor and diagrams of runs.
//!
//! Architecture Invariant: the page never runs a learner's code, and depends on neither the engine nor the
//! interpreter. It sends requests to a worker through the supervisor and shows the responses.

mod app;
mod components;
mod content;
mod describe;
mod editor;
mod fetch;
mod highlight;
mod hooks;
mod markdown;
mod pages;
mod route;
mod store;
mod strings;
mod supervisor;

fn main() {
    let root = web_sys::window().and_then(|window| window.document()?.get_element_by_id("app"));
    match root {
        Some(root) => yew::Renderer::<app::App>::with_root(root).render(),
        None => yew::Renderer::<app::App>::new().render(),
    };
}
