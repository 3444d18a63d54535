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
pub const KEYS: [(&str, &str); 11] = [
    ("Page Down, →", "Next"),
    ("Page Up, ←", "Back"),
    (". or Space", "Play or pause"),
    ("Shift ← →", "Previous or next event"),
    ("+ −", "Faster or slower"),
    ("Home", START),
    ("V", VIEWS),
    ("T", "Timeline"),
    ("B", BLACK_SCREEN),
    ("F", "Full screen"),
    ("Escape", "Leave presenter mode"),
];
pub const SESSION_KEYS: [(&str, &str); 4] = [
    ("1 to 9", "Crash or restart a node"),
    ("Shift ↑ ↓", "Move a demo's slider"),
    ("Q", QUESTIONS),
    ("A, U", "All actions, undo"),
];
