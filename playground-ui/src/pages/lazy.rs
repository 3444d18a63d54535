//! The parts of the app that load when they are first used.
//!
//! In the published site, `xtask/split` moves the code that only such a part needs into a file of its own. Other builds
//! have all parts in one module, and show them at once.

use super::frame::{status_page, when_loaded};
use super::{AssignPage, GradePage, LinearizablePage, MakeDemoPage, ManualPage, SandboxPage, TeachPage};
use crate::components::{Debugger, DebuggerProps};
use crate::content::ContentError;
use crate::hooks::use_load;
use crate::strings::common;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum AppPart {
    Assign,
    Debugger,
    DemoEditor,
    Grading,
    Linearizable,
    Manual,
    Sandbox,
    Teach,
}

#[derive(Properties, PartialEq, Clone)]
pub struct LazyProps {
    pub part: AppPart,
    /// The chapter of the manual.
    #[prop_or_default]
    pub slug: String,
    #[prop_or_default]
    pub debugger: Option<DebuggerProps>,
}

type PartView = Callback<LazyProps, Html>;
type LoadedPart = Result<PartView, Box<dyn std::error::Error>>;

/// Defines an async function that loads a file of the app, and returns a view from it.
macro_rules! part {
    ($name:ident in $file:ident, $view:expr) => {
        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($file, fallible)]
        fn $name() -> LoadedPart {
            Ok(PartView::from($view))
        }

        #[cfg(not(feature = "split"))]
        async fn $name() -> LoadedPart {
            Ok(PartView::from($view))
        }
    };
}

part!(assign in grading, |_| html! { <AssignPage /> });
part!(grading in grading, |_| html! { <GradePage /> });
part!(teach in grading, |_| html! { <TeachPage /> });
part!(demo_editor in demo_editor, |_| html! { <MakeDemoPage /> });
part!(linearizable in linearizable, |_| html! { <LinearizablePage /> });
part!(manual in manual, |LazyProps { slug, .. }| html! { <ManualPage {slug} /> });
part!(sandbox in sandbox, |_| html! { <SandboxPage /> });
part!(debugger in debugger, |LazyProps { debugger, .. }| html! { if let Some(props) = debugger { <Debugger ..props /> } });

async fn load(part: AppPart) -> Result<Rc<PartView>, ContentError> {
    let view = match part {
        AppPart::Assign => assign().await,
        AppPart::Debugger => debugger().await,
        AppPart::DemoEditor => demo_editor().await,
        AppPart::Grading => grading().await,
        AppPart::Linearizable => linearizable().await,
        AppPart::Manual => manual().await,
        AppPart::Sandbox => sandbox().await,
        AppPart::Teach => teach().await,
    };
    // The loader writes the cause into the console, and its error has none.
    view.map(Rc::new).map_err(|_| ContentError::FetchFailed(common::PART_MISSING.to_owned()))
}

#[component]
pub fn Lazy(props: &LazyProps) -> Html {
    let part = props.part;
    let view = use_load((part as u8).to_string(), move |_| load(part));
    let content = when_loaded(&view, |view| view.emit(props.clone()));
    if view.0.ready().is_some() || part == AppPart::Debugger { content } else { status_page(content) }
}
