//! The texts about making, publishing and opening a demo of one's own.

pub const TITLE: &str = "Make a demo";
pub const INVITATION: &str = "Make your own demo.";
pub const UNREADABLE: &str = "Couldn't read this demo's file.";
pub const COPY: &str = "Edit a copy";
pub const FILE: &str = "The demo's file";
pub const SETTINGS_LABEL: &str =
    "The demo's settings, in TOML. Press Escape and then Tab to leave the editor.";
pub const NO_PREVIEW: &str = "The preview appears when the file has no error.";
pub const OPEN: &str = "Open";
pub const OPEN_TITLE: &str = "Open a demo";
pub const OPEN_FILE: &str = "Choose a file";
pub const DRAFTS: &str = "Your drafts in this browser";
pub const COPIES: &str = "Start from a copy";
pub const EXAMPLE: &str = "Push-sum, a short example";
pub const RECORD_STEP: &str = "Record as a step";
pub const RECORD_BUTTON: &str = "Record as a button";
pub const RECORD_ADVICE: &str = "Act in the preview, then record it.";
pub const RECORDED: &str = "Added at the end. Now write its texts.";
pub const NOTHING_DONE: &str = "First act in the preview: click a node, link or message.";
pub const TABS: [&str; 4] = ["Sentences", "Buttons and steps", "Program", "Reference"];
pub const DEMO_TITLE: &str = "Title";
pub const NEW_SENTENCE: &str = "Move the clock to a moment. What should the reader see there?";
pub const REMOVE_STEP: &str = "Remove";
pub const SHOW_STEP: &str = "Show";
pub const MOVE_STEP: &str = "Move to the preview's moment";
pub const PASSES_ACTION: &str =
    "That would change the order of the actions. Choose a moment between this step's neighbours.";
pub const KEEP_SENTENCE: &str = "The sentence still fits";
pub const NO_SENTENCES: &str = "The settings have an error. Mend it on the tab Buttons and steps.";
pub const EMPTY_SENTENCE: &str = "First type a sentence.";
pub const NOT_READY: &str = "The preview is still simulating. Try again in a moment.";
pub const STEPS_IN_A_LIST: &str =
    "This file lists its steps in one field. Edit them on the tab Buttons and steps.";
pub const HELP: [(&str, &str); 3] = [
    ("#/manual/own-demos", "Guide"),
    ("#/manual/demo-format", "All fields"),
    ("#/manual/drawing", "Pictures"),
];

pub fn add_step(ms: u64) -> String {
    format!("Add a step at {ms} ms")
}

pub fn changed_step(index: usize) -> String {
    format!("Your edit has changed the picture of step {}. Check its sentence.", index + 1)
}

pub fn before_step(index: usize) -> String {
    format!("Before step {}", index + 1)
}

pub fn step(index: usize, moment: Option<String>) -> String {
    format!("Step {}{}", index + 1, moment.map(|moment| format!(", at {moment}")).unwrap_or_default())
}

pub mod publishing {
    use tracks::demo::DemoKind;

    pub const SAVE: &str = "Save the file";
    pub const BUTTON: &str = "Publish";
    pub const TITLE: &str = "Publish your demo";
    pub const INVALID: &str = "Fix this error first:";
    pub const REFUSED: &str = "Your demo doesn't work as its file says. Fix this first:";
    pub const UNPROVED: &str = "Couldn't test your demo.";
    pub const ANYWAY: &str = "Publish it anyway";
    pub const LINK: &str = "A link";
    pub const TOO_LONG: &str = "This demo is too long for a link. Publish it as a file or a folder.";
    pub const PAGE: &str = "One HTML file";
    pub const PAGE_TEXT: &str = "Mail it or upload it. It opens with a double click, and needs no network.";
    pub const SAVE_PAGE: &str = "Save as HTML";
    pub const FOLDER: &str = "A folder for your blog";
    pub const FOLDER_TEXT: &str = "Unpack it beside your post, and add these two lines. After you change the demo, publish it \
        again. All your posts can share the folder.";
    pub const SAVE_FOLDER: &str = "Save as zip";
    pub const FIGURES: &str = "Small figures";
    pub const FIGURES_TEXT: &str =
        "With that folder, each of these lines shows one step as a figure of its own.";
    pub const BUSY: &str = "Collecting the files…";
    pub const EXAMPLE_HEAD: &str = "<!doctype html>\n<meta charset=\"utf-8\">\n\
        <meta name=\"viewport\" content=\"width=device-width\">\n<title>A post with a demo</title>";

    pub const fn proving(kind: &DemoKind) -> &'static str {
        match kind {
            DemoKind::Puzzle(_) => "Trying all sets of moves…",
            DemoKind::Challenge(_) => "Playing the day with every setting, which can take a minute…",
            DemoKind::FreePlay => "Playing every pair of options, which can take a minute…",
            DemoKind::Cluster | DemoKind::Run => "Playing all steps…",
        }
    }

    pub const fn proved(kind: &DemoKind) -> &'static str {
        match kind {
            DemoKind::Puzzle(_) => {
                "Your solution wins, no shorter one does, and the mend holds against as many moves."
            }
            DemoKind::Challenge(_) => "Few settings win, every slot matters, and three seeds agree.",
            DemoKind::FreePlay => "Every pair of options runs.",
            DemoKind::Cluster | DemoKind::Run => "Every step reaches its goal.",
        }
    }

    pub fn saved(name: &str, bytes: usize) -> String {
        format!("Saved {name} ({:.1} MB).", bytes as f64 / 1e6)
    }

    pub fn failed(reason: &str) -> String {
        format!("Couldn't collect the files ({reason}). Publishing needs a connection to the whole site.")
    }
}
