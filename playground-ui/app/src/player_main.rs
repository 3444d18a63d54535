//! The app with only the pages of demos, for embeds.

#[macro_use]
mod parts;

use playground_ui::lazy::{self, AppPart, LoadedPart};
use playground_ui::{LoadedDecoder, decode_response};

part!(backup_form in session_editor);
part!(demo_text in session_text);
part!(demo_list in session_page);
part!(not_found in session_page);
part!(site_header in session_page);

#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(session_worker, fallible)]
fn decoder() -> LoadedDecoder {
    Ok(decode_response)
}

#[cfg(not(feature = "split"))]
async fn decoder() -> LoadedDecoder {
    Ok(decode_response)
}

async fn load(part: AppPart) -> LoadedPart {
    match part {
        AppPart::BackupForm => backup_form().await,
        AppPart::DemoText => demo_text().await,
        AppPart::DemoList => demo_list().await,
        AppPart::NotFound => not_found().await,
        AppPart::SiteHeader => site_header().await,
        _ => parts::load(part).await,
    }
}

fn main() {
    playground_ui::start_player(|part| Box::pin(load(part)), || Box::pin(decoder()));
}
