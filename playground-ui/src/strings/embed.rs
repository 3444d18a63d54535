//! The texts of an embed, and of the dialog that writes its HTML.

pub const OPEN: &str = "Open in Netsplit";
pub const BUTTON: &str = "Embed";
pub const TITLE: &str = "Embed in your page";
pub const START: &str = "Opens at";
pub const AT_START: &str = "The start";
pub const AT_TASK: &str = "The task, to solve";
pub const AT_MOMENT: &str = "This moment, with my actions and code";
pub const NO_START: &str = "This session is still simulating, or it is too long for an address.";
pub const CONTROLS: &str = "Controls";
const FIGURE: (&str, &str) = ("play", "A small figure, with one button");
const LOOP: (&str, &str) = ("loop", "A small figure that plays by itself");
pub const SESSION_CONTROLS: [(&str, &str); 5] = [
    ("", "Steps and faults"),
    ("full", "Everything, with the editor"),
    ("none", "Only play and pause"),
    FIGURE,
    LOOP,
];
pub const TASK_CONTROLS: [(&str, &str); 3] =
    [("", "Lesson, editor and results"), ("full", "Also seed and modules"), ("none", "No lesson")];
pub const RUN_CONTROLS: [(&str, &str); 5] = [
    ("", "Steps and faults"),
    ("full", "Everything, with the timeline"),
    ("none", "Only play and pause"),
    FIGURE,
    LOOP,
];
pub const THEME: &str = "Theme";
pub const THEMES: [(&str, &str); 3] = [("", "Automatic"), ("light", "Light"), ("dark", "Dark")];
pub const ACCENT: &str = "Accent colour";
pub const FORMAT: &str = "Format";
pub const FORMATS: [(&str, &str); 3] =
    [("", "Plain iframe"), ("script", "Script, with automatic height"), ("address", "Only the address")];
pub const COPY: &str = "Copy the snippet";
pub const COPY_LINK: &str = "Copy the link";
pub const PREVIEW: &str = "Preview in a new tab";
pub const IS_LOCAL: &str = "This address works only on your computer. Publish the site before you share it.";
pub const PICTURE: &str = "If a site refuses frames, use a picture of this moment and a link.";
pub const PICTURE_FORMATS: [(&str, &str); 2] = [("svg", "Save as SVG"), ("png", "Save as PNG")];
pub const SAVE_GIF: &str = "Save the steps as GIF";
pub const OWN_STEPS: &str = "Go to a moment, type a sentence, and repeat. You get a demo to publish.";
pub const WRITE_STEPS: &str = "Write your own steps";
pub const NO_DRAFT: &str =
    "A demo's file can't hold this run. Its program is too long, or a module, or its options have null.";
pub const GIF_FAILED: &str =
    "Couldn't play the steps for the GIF. Return to the prepared run, and try again.";
pub const NO_CLUSTER: &str = "There is no cluster to draw on the screen. Press Run, and show the cluster.";
pub const PICTURE_FAILED: &str = "This browser couldn't draw the picture. Try the other format.";

pub fn export_progress(step: usize, total: usize) -> String {
    format!("Recording step {step} of {total}. Close this dialog to stop.")
}

pub fn live_run(program: &str) -> String {
    format!("Live run: {program}")
}

pub fn link(title: &str) -> String {
    format!("Open “{title}” in Netsplit")
}

pub mod poster {
    pub const OF_SOLUTION: &str = "Recorded from a run of a correct program";
    pub const OF_FAULTY_PROGRAM: &str = "Recorded from a run of the faulty program";
    pub const LOADING: &str = "Loading the live cluster…";
}

pub mod figure {
    pub const AGAIN: &str = "Replay";
    pub const UNDO: &str = "Undo";
    pub const RUNS_ON: &str = "This is your own run now.";
    pub const RESTARTED: &str = "The run got long, so it has started again.";

    pub fn next(shown: usize, total: usize) -> String {
        format!("Next ({shown}/{total})")
    }
}
