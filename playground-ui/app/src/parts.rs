//! The lazy parts that both the site and the player have.
//!
//! With the feature `split`, `xtask/splitter` moves the code that only a lazy part needs into a file of its own. The split
//! points are in this crate, so that the site and the player can share one build of the library.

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

// The crate `publish` copies the files whose names begin with `session_` into a demo's folder or file.
part!(session_debugger in session_debugger);
part!(directed_run in session_run);
part!(embed_form in session_embed);
part!(join_code in session_join);
part!(live_figure in session_live);
part!(session_slider in session_live);
part!(challenge in session_challenge);
part!(puzzle in session_puzzle);
part!(shared_demo in session_file);
part!(timeline in session_timeline);
part!(action_dialog in session_tools);
part!(cluster_legend in session_tools);
part!(cluster_text in session_tools);
part!(presenter in session_tools);
part!(session_editor in session_editor);

pub async fn load(part: AppPart) -> LoadedPart {
    match part {
        AppPart::ActionDialog => action_dialog().await,
        AppPart::Challenge => challenge().await,
        AppPart::ClusterLegend => cluster_legend().await,
        AppPart::ClusterText => cluster_text().await,
        AppPart::DirectedRun => directed_run().await,
        AppPart::EmbedForm => embed_form().await,
        AppPart::JoinCode => join_code().await,
        AppPart::LiveFigure => live_figure().await,
        AppPart::Presenter => presenter().await,
        AppPart::Puzzle => puzzle().await,
        AppPart::SessionDebugger => session_debugger().await,
        AppPart::SessionEditor => session_editor().await,
        AppPart::SessionSlider => session_slider().await,
        AppPart::SharedDemo => shared_demo().await,
        AppPart::Timeline => timeline().await,
        _ => unreachable!("the site loads its own pages, and the player shows none of them"),
    }
}
