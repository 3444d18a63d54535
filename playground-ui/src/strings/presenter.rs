//! The texts of presenter mode.

pub const PRESENT: &str = "Present";
pub const BACK: &str = "Back (Page Up)";
pub const NEXT: &str = "Next";
pub const NEXT_KEY: &str = "Page Down";
pub const HELP: &str = "Keys (?)";
pub const FULL_SCREEN: &str = "Full screen (F)";
pub const EXIT: &str = "Leave presenter mode (Escape)";
pub const BLACK: &str = "The screen is black. Press any key to continue.";
pub const NO_QUESTIONS: &str = ", no questions";
pub const AT_START: &str = "Page Down plays to the next key moment. A number crashes that node.";
pub const KEYS: [(&str, &str); 11] = [
    ("Page Down, →", "Next"),
    ("Page Up, ←", "Back"),
    (". or Space", "Play or pause"),
    ("Shift ← →", "Previous or next event"),
    ("+ −", "Faster or slower"),
    ("Home", "Start again"),
    ("V", "Cluster, data or both"),
    ("T", "Timeline"),
    ("B", "Black screen"),
    ("F", "Full screen"),
    ("Escape", "Leave presenter mode"),
];
pub const SESSION_KEYS: [(&str, &str); 4] = [
    ("1 to 9", "Crash or restart a node"),
    ("Shift ↑ ↓", "Move a demo's slider"),
    ("Q", "Questions on or off"),
    ("A, U", "All actions, undo"),
];
