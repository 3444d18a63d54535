//! Reads and writes the browser's address and its history.

use super::{Address, Parameter};
use crate::prerender;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

// `www/boot/address.js` has these functions.
#[wasm_bindgen(js_namespace = netsplitAddress)]
extern "C" {
    fn fragment() -> String;

    #[wasm_bindgen(js_name = startPage)]
    fn start_page() -> String;

    #[wasm_bindgen(js_name = addressOf)]
    fn address_of(fragment: &str) -> String;

    #[wasm_bindgen(js_name = goTo)]
    fn go_to(fragment: &str, replaces: bool);

    #[wasm_bindgen(js_name = setParameter, catch)]
    fn set_parameter(name: &str, value: &str) -> Result<(), JsValue>;
}

// `www/browser/typing.js` has these functions.
#[wasm_bindgen(js_namespace = netsplitTyping)]
extern "C" {
    #[wasm_bindgen(js_name = textParameter)]
    fn text_parameter(name: &str) -> String;

    #[wasm_bindgen(js_name = setTextParameter)]
    fn set_text_parameter(name: &str, text: &str);
}

#[wasm_bindgen]
extern "C" {
    /// Names the current entry of the browser's history. `www/browser/place.js` has this function.
    #[wasm_bindgen(js_name = netsplitHistoryEntry)]
    pub fn history_entry() -> String;
}

/// The stay on a page. A link, Back and Forward each begin another one, but [`amend`] doesn't.
#[derive(PartialEq, Eq)]
pub struct PageVisit {
    /// The address with which the visit began.
    pub address: Address,
    pub number: u32,
}

thread_local! {
    static VISIT: RefCell<Option<Rc<PageVisit>>> = const { RefCell::new(None) };
}

impl PageVisit {
    pub fn begin() -> Rc<Self> {
        let number = VISIT.take().map_or(0, |visit| visit.number + 1);
        VISIT.set(Some(Rc::new(Self { address: Address::current(), number })));
        Self::current()
    }

    pub fn current() -> Rc<Self> {
        VISIT.with_borrow(Clone::clone).expect("the app begins a visit before it shows a page")
    }

    /// An effect can come after the viewer has left, and the address then belongs to another page.
    pub fn is_current(&self) -> bool {
        Self::current().number == self.number && Address::current().route == self.address.route
    }
}

/// Renders the component again for each visit.
#[hook]
pub fn use_visit() -> Rc<PageVisit> {
    use_context().expect("the root component provides the visit")
}

/// Returns the address with which the page was opened.
#[hook]
pub fn use_address() -> Address {
    use_visit().address.clone()
}

impl Address {
    /// Returns the address as it is now, with all that the page has amended.
    #[must_use]
    pub fn current() -> Self {
        Self::parse(&if prerender::IS_ACTIVE { prerender::fragment() } else { fragment() })
    }

    /// Follows a link to this address. A frame adds nothing to the history of the page around it.
    pub fn open(&self) {
        go_to(&self.to_string(), false);
    }

    /// Opens this address in the place of the current one, which Back then skips.
    pub fn replace(&self) {
        go_to(&self.to_string(), true);
    }

    /// Returns the whole address, for sharing. A still doesn't know its site, and has none.
    #[must_use]
    pub fn url(&self) -> String {
        if prerender::IS_ACTIVE { String::new() } else { address_of(&self.to_string()) }
    }

    /// Like [`Self::url`], but always with the start page, as a frame needs it.
    #[must_use]
    pub fn frame_url(&self) -> String {
        if prerender::IS_ACTIVE { String::new() } else { format!("{}{self}", start_page()) }
    }
}

impl Parameter {
    /// Returns the current value without its escapes. A missing one is empty.
    #[must_use]
    pub fn text(self) -> String {
        if prerender::IS_ACTIVE { String::new() } else { text_parameter(self.name()) }
    }
}

/// Changes what a reload or Back will open. An empty value removes the parameter.
pub fn amend(parameter: Parameter, value: &str) {
    use Parameter::{Level, Minutes, Query, Rows, Session};
    match parameter {
        _ if prerender::IS_ACTIVE => {
            prerender::set_fragment(Address::current().with(parameter, value).to_string());
        }
        // These change as fast as a viewer types or drags.
        Query | Minutes | Level | Rows | Session => set_text_parameter(parameter.name(), value),
        // Browsers refuse a change if there are too many. A reload then opens an earlier place.
        _ => _ = set_parameter(parameter.name(), value),
    }
}

pub fn reload() {
    // If this fails, the user can still reload manually.
    _ = crate::browser::window().map(|window| window.location().reload());
}
