//! The app with only the pages of demos, for embeds.

#[macro_use]
mod parts;

use playground_ui::lazy::{self, AppPart, LoadedPart};

part!(demo_text in session_text);
part!(directed_run in session_run);

async fn load(part: AppPart) -> LoadedPart {
    match part {
        AppPart::DemoText => demo_text().await,
        AppPart::DirectedRun => directed_run().await,
        _ => parts::load(part).await,
    }
}

fn main() {
    playground_ui::start_player(|part| Box::pin(load(part)));
}
