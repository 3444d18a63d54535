//! The things that a viewer can do to whatever plays, and their keys. A clicker sends Page Up and Page Down or the arrows.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FrameAction {
    /// Goes one state on or back along the author's script.
    Advance {
        forward: bool,
    },
    /// Returns to the beginning of the script.
    Restart,
    TogglePlay,
    Pause,
    /// Goes to the neighbouring event.
    Step {
        forward: bool,
    },
    /// Goes to the neighbouring key moment.
    Jump {
        forward: bool,
    },
    /// Goes to the start or the end of the run.
    Seek {
        forward: bool,
    },
    Speed {
        is_slower: bool,
    },
    /// Moves a demo's slider by one position.
    Slide {
        forward: bool,
    },
    /// A digit names a node, a slot or a message.
    Number(usize),
    ToggleQuestions,
    SwitchView,
}

impl FrameAction {
    pub const NEXT: Self = Self::Advance { forward: true };
    pub const BACK: Self = Self::Advance { forward: false };

    /// On a page, the letters and digits belong to the menus, and the arrows to the run.
    pub fn of_key(key: &str, has_shift: bool, is_presenting: bool) -> Option<Self> {
        let forward = matches!(key, "PageDown" | "ArrowRight" | "ArrowDown" | "End");
        Some(match key {
            "PageDown" | "PageUp" => Self::Advance { forward },
            " " => Self::TogglePlay,
            "ArrowLeft" | "ArrowRight" if has_shift || !is_presenting => Self::Step { forward },
            "Home" if is_presenting => Self::Restart,
            "Home" | "End" => Self::Seek { forward },
            _ if !is_presenting => return None,
            "ArrowUp" | "ArrowDown" if has_shift => Self::Slide { forward: !forward },
            "ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown" => Self::Advance { forward },
            "+" | "=" | "-" => Self::Speed { is_slower: key == "-" },
            "q" | "Q" => Self::ToggleQuestions,
            "v" | "V" => Self::SwitchView,
            _ => Self::Number(key.parse().ok()?),
        })
    }
}
