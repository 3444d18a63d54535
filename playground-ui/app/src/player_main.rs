//! The app with only the pages of demos, for embeds.

fn main() {
    playground_ui::start_player();
}
