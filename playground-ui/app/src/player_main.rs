//! The app with only the pages of demos, for embeds.

#[macro_use]
mod parts;

use playground_ui::lazy::{self, AppPart, LoadedPart};

part!(backup_form in session_editor);
part!(demo_text in session_text);
part!(session_editor in session_editor);

async fn load(part: AppPart) -> LoadedPart {
    match part {
        AppPart::BackupForm => backup_form().await,
        AppPart::DemoText => demo_text().await,
        AppPart::SessionEditor => session_editor().await,
        _ => parts::load(part).await,
    }
}

fn main() {
    playground_ui::start_player(|part| Box::pin(load(part)));
}
