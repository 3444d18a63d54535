//! Stands in for the browser while the app renders a page natively. No effect runs then, and nothing can be awaited.

use std::any::Any;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;
use worker_api::{Request, Response};

pub const IS_ACTIVE: bool = !cfg!(target_arch = "wasm32");

/// A recording that is decoded once for all stills of its demo. Only the module `recording`, a higher layer, knows its type.
#[derive(Clone)]
pub struct SharedRecording(pub(crate) Rc<dyn Any>);

/// Supplies the site's files and the workers' responses.
pub trait PageSource {
    fn file(&self, path: &str) -> Option<Vec<u8>>;

    /// Without a response, the page looks as it does while it waits for one.
    fn respond(&self, request: &Request) -> Option<Response>;

    /// Returns the recording that the page plays.
    fn recording(&self) -> Option<SharedRecording> {
        None
    }
}

#[derive(Debug, Clone, Default)]
pub struct RenderedPage {
    /// The address at which the page was rendered.
    pub fragment: String,
    pub html: String,
    pub title: String,
    /// The files that the app asks for when it shows this page.
    pub files: BTreeSet<String>,
}

thread_local! {
    static INPUT: RefCell<Option<(String, Rc<dyn PageSource>)>> = RefCell::default();
    static OUTPUT: RefCell<RenderedPage> = RefCell::default();
}

#[cfg(not(target_arch = "wasm32"))]
pub struct StandInOutput<T> {
    pub result: T,
    /// The title and the files that the work has noted.
    pub page: RenderedPage,
}

#[cfg(not(target_arch = "wasm32"))]
pub fn stand_in<T>(fragment: &str, source: Rc<dyn PageSource>, work: impl FnOnce() -> T) -> StandInOutput<T> {
    INPUT.set(Some((fragment.to_owned(), source)));
    let result = work();
    INPUT.set(None);
    StandInOutput { result, page: OUTPUT.take() }
}

#[cfg(not(target_arch = "wasm32"))]
pub fn finish<T>(future: impl Future<Output = T>) -> T {
    use std::task::{Context, Poll, Waker};
    match std::pin::pin!(future).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => result,
        Poll::Pending => unreachable!("files and responses come at once, and no component suspends"),
    }
}

pub fn fragment() -> String {
    INPUT.with_borrow(|input| Some(input.as_ref()?.0.clone())).unwrap_or_default()
}

pub fn set_fragment(fragment: String) {
    INPUT.with_borrow_mut(|input| input.as_mut().expect("a stand-in is at work").0 = fragment);
}

pub fn source() -> Option<Rc<dyn PageSource>> {
    if !IS_ACTIVE {
        return None;
    }
    INPUT.with_borrow(|input| input.as_ref().map(|(_, source)| Rc::clone(source)))
}

pub fn recording() -> Option<SharedRecording> {
    source()?.recording()
}

pub fn note_title(title: &str) {
    if IS_ACTIVE {
        OUTPUT.with_borrow_mut(|page| page.title = title.to_owned());
    }
}

pub fn note_file(path: &str) {
    if IS_ACTIVE {
        OUTPUT.with_borrow_mut(|page| page.files.insert(path.to_owned()));
    }
}
