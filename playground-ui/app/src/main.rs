//! The app with all pages.
//!
//! With the feature `split`, `xtask/splitter` moves the code that only a lazy part needs into a file of its own. The split
//! points are here, so that the app and the player can share one build of the library.

use playground_ui::lazy::{self, AppPart, LoadedPart};

/// Defines an async function that loads a file of the app, and returns a view from it.
macro_rules! part {
    ($name:ident in $file:ident) => {
        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($file, fallible)]
        fn $name() -> LoadedPart {
            Ok(lazy::$name())
        }

        #[cfg(not(feature = "split"))]
        async fn $name() -> LoadedPart {
            Ok(lazy::$name())
        }
    };
}

part!(assign in grading);
part!(grading in grading);
part!(teach in grading);
part!(demo_editor in demo_editor);
part!(linearizable in linearizable);
part!(manual in manual);
part!(sandbox in sandbox);
part!(debugger in debugger);

async fn load(part: AppPart) -> LoadedPart {
    match part {
        AppPart::Assign => assign().await,
        AppPart::Debugger => debugger().await,
        AppPart::DemoEditor => demo_editor().await,
        AppPart::Grading => grading().await,
        AppPart::Linearizable => linearizable().await,
        AppPart::Manual => manual().await,
        AppPart::Sandbox => sandbox().await,
        AppPart::Teach => teach().await,
    }
}

fn main() {
    playground_ui::start_site(|part| Box::pin(load(part)));
}
