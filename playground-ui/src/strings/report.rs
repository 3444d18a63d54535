//! The texts of "Report a problem".

pub const REPORT: &str = "Report a problem";
pub const SEND_IT_YOURSELF: &str =
    "Copy this draft, complete it, and send it to the person who runs this site. Netsplit sends nothing.";
pub const OPEN_OR_COPY: &str = "Open an issue with this draft, and complete it there. Or copy the draft, and send it to the person who runs this site.";
pub const OPEN_ISSUE: &str = "Open an issue";
pub const COPY: &str = "Copy the draft";

pub fn title(path: &str) -> String {
    format!("Problem in {}", path.trim_start_matches('/'))
}

/// The draft is Markdown, because it becomes the body of an issue.
pub fn body(details: &str) -> String {
    format!("What happened?\n\n\nWhat did you expect?\n\n\n```\n{details}\n```\n")
}
