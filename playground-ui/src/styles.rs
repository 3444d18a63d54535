//! Loads a style sheet that only some pages need.

use crate::content::ContentError;
use crate::fetch;
use crate::strings::common;
use std::cell::RefCell;

thread_local! {
    static LOADED: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
}

/// The download begins at once, and the result comes when the styles apply.
pub fn load(path: &'static str) -> impl Future<Output = Result<(), ContentError>> {
    let is_loaded = LOADED.with_borrow(|loaded| loaded.contains(&path));
    let download = if is_loaded { None } else { fetch::attach(path) };
    async move {
        let Some(download) = download else { return Ok(()) };
        if download.await.is_err() {
            fetch::report_failure();
            return Err(ContentError::FetchFailed(common::NO_STYLES.to_owned()));
        }
        LOADED.with_borrow_mut(|loaded| loaded.push(path));
        Ok(())
    }
}
