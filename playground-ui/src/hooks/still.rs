//! Makes up for what a still lacks: it runs no effect, measures nothing, and may be read without JavaScript.

use crate::prerender::IS_ACTIVE;
use picture::DrawnSize;
use yew::prelude::*;

/// An effect that changes how an animator looks. A still has no effects, so there it runs at once.
#[hook]
pub fn use_scene_effect<D, F>(dependencies: D, change: F)
where
    D: PartialEq + 'static,
    F: Fn(&D) + 'static,
{
    if IS_ACTIVE {
        change(&dependencies);
    }
    use_effect_with(dependencies, change);
}

/// A prerendered page can't measure anything, so this context names the likely size.
#[derive(Clone, Copy, PartialEq)]
pub struct AssumedSize(pub DrawnSize);

pub fn with_assumed_size(size: DrawnSize, content: Html) -> Html {
    if !IS_ACTIVE {
        return content;
    }
    html! { <ContextProvider<AssumedSize> context={AssumedSize(size)}>{ content }</ContextProvider<AssumedSize>> }
}

/// The app never shows this content, because it runs only with JavaScript.
pub fn without_scripts(content: impl FnOnce() -> Html) -> Option<Html> {
    IS_ACTIVE.then(|| html! { <noscript>{ content() }</noscript> })
}
