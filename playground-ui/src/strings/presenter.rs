//! The texts of presenter mode.

pub const PRESENT: &str = "Present";
pub const BACK: &str = "Back (Page Up)";
pub const NEXT: &str = "Next";
pub const NEXT_KEY: &str = "Page Down";
pub const HELP: &str = "Keys (?)";
pub const MENU: &str = "Menu of all actions (A)";
pub const FASTER: &str = "Faster";
pub const SLOWER: &str = "Slower";
pub const START: &str = "Start again";
pub const VIEWS: &str = "Cluster, data or both";
pub const BLACK_SCREEN: &str = "Black screen";
pub const QUESTIONS: &str = "Questions on or off";
pub const FULL_SCREEN: &str = "Full screen (F)";
pub const EXIT: &str = "Leave presenter mode (Escape)";
pub const BLACK: &str = "The screen is black. Tap it or press any key to continue.";
pub const NO_QUESTIONS: &str = ", no questions";
pub const AT_START: &str = "Page Down plays to the next key moment. A number crashes that node.";
pub const WAY_BACK: &str = "Page Up returns to the prepared steps.";
pub const JOIN: &str = "QR code for the room (J)";
pub const PREVIOUS: &str = "Back";
pub const DONE: &str = "The end";
pub const TOGGLE_PLAY: &str = "Play or pause";
pub const STEP: &str = "Previous or next event";
pub const SPEED: &str = "Faster or slower";
pub const SLIDE: &str = "Move the slider";
pub const QUIET: &str = "Nothing more changes in the next 20 s.";
/// These keys act on the screen, whatever it shows.
pub const KEYS: [(&str, &str); 4] = [
    ("J", "QR code for the room"),
    ("B or .", BLACK_SCREEN),
    ("F", "Full screen"),
    ("Escape", "Leave presenter mode"),
];
pub const CLUSTER_KEYS: [(&str, &str); 3] =
    [("1 to 9", "Crash or restart a node"), ("T", "Timeline"), ("A, U", "All actions, undo")];

pub fn now_shows(process: &str, words: &str) -> String {
    format!("{process} now shows: {words}.")
}

pub mod join {
    pub const TITLE: &str = "Try it on your phone";
    pub const PICTURE: &str = "A QR code of the address below";
    pub const SAME_NETWORK: &str = "This address works only for phones in the same network as this computer.";
    pub const LOCAL_TITLE: &str = "Phones can't reach this page";
    pub const LOCAL: &str =
        "Its address works only on this computer. For a QR code, present from a published site.";
    pub const LONG_TITLE: &str = "This address is too long for a QR code";
    pub const LONG: &str = "It holds the whole file. Publish the file, and present it from there.";
}
