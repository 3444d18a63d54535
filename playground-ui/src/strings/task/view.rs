//! The texts of the timeline and the events of a run.

pub const TITLE: &str = "The run";
/// The labels are in the order of `RunViewTab::ALL`.
pub const TABS: [&str; 5] = ["Cluster", "Timeline", "Events", "Details", "Disk"];
pub const TABS_LABEL: &str = "How to show the run";
pub const WITNESS_REPLAY: &str = "Replay";
pub const WITNESS_REPLAY_TITLE: &str = "Play the moments before this event";
pub const EMPTY: &str = "Press Run to watch your own cluster here.";
pub const OF_WHOLE_PROJECT: &str = "Recorded from a run of the finished project";
pub const COMING: &str = "Your run will appear here in a moment.";
pub const DIAGRAM: &str = "Space-time diagram with one line per process. Time goes to the right, and \
    each arrow is a message. Use the arrow keys to select events, plus and minus to zoom, comma and full \
    stop to move. The event table lists the same events in words.";
pub const NO_SELECTION: &str = "no event is selected";
pub const OVERVIEW: &str = "Overview of the whole run. Click a place to show it in the diagram.";
pub const ZOOM_IN: &str = "Zoom in";
pub const ZOOM_OUT: &str = "Zoom out";
pub const EARLIER: &str = "Show earlier events";
pub const LATER: &str = "Show later events";
pub const FIT_ALL: &str = "Show the whole run";
pub const BY_TIME: &str = "Time";
pub const BY_ORDER: &str = "Order";
pub const AXIS: &str = "Horizontal axis";
pub const TABLE: &str = "Events";
pub const COLUMN_TIME: &str = "ms";
pub const COLUMN_PROCESS: &str = "Process";
pub const COLUMN_EVENT: &str = "Event";
pub const ALL_PROCESSES: &str = "All processes";
pub const ALL_EVENTS: &str = "All events";
pub const FILTER_PROCESS: &str = "Show events of this process";
pub const FILTER_KIND: &str = "Show events of this kind";
pub const FILTER_TEXT: &str = "Search";
pub const NO_MATCH: &str = "No events match this filter.";
pub const CLEAR: &str = "Clear the filter";
pub const WITNESS_NEXT: &str = "Next";
pub const WITNESS_PREVIOUS: &str = "Previous";
pub const WITNESS_CLOSE: &str = "Close";
pub const DETAILS: &str = "Selected event";
pub const DETAILS_CLOSE: &str = "Close the details";
pub const DETAILS_EMPTY: &str = "Select an event to see its content and the variables of the node.";
pub const CAUSED_BY: &str = "Caused by";
pub const LEADS_TO: &str = "Led to";
pub const COUNTERPART: &str = "See also";
pub const VARIABLES: &str = "Variables";
pub const VARIABLES_SHOW: &str = "Show the variables after this event";
pub const VARIABLES_LOADING: &str = "Replaying the run up to this event…";
pub const VARIABLES_NONE: &str = "This node was not running at this time, or its program has no variables.";
pub const VARIABLES_FAILED: &str = "Couldn't read the variables. Press Run and try again.";
pub const DIGEST: &str = "Digest";
pub const DIGEST_TITLE: &str = "Identifies this run. Two runs with the same digest are identical.";
pub const COPY: &str = "Copy the digest";
pub const SEED: &str = "This run has seed ";

pub const LEGEND: &str = "What the symbols mean";
pub const LEGEND_MESSAGE: &str = "message";
pub const LEGEND_REQUEST: &str = "client request or response";
pub const LEGEND_LOST: &str = "lost message";
pub const LEGEND_DUPLICATE: &str = "duplicate";
pub const LEGEND_OPERATION: &str = "answered request";
pub const LEGEND_UNANSWERED: &str = "unanswered request";
pub const LEGEND_DOWN: &str = "crashed";
pub const LEGEND_LEFT: &str = "left the cluster";
pub const LEGEND_SEGMENT: &str = "data on a connection";
pub const LEGEND_CONNECTED: &str = "open connection";
pub const LEGEND_REFUSED: &str = "refused or lost connection";
pub const LEGEND_DISK: &str = "disk operation";
pub const LEGEND_FOLD: &str = "folded idle time";
pub const LEGEND_SYNCED: &str = "disk sync";
pub const LEGEND_FAULT: &str = "fault";
pub const LEGEND_INSTANT_FAULT: &str = "one-time fault";
pub const LEGEND_ERROR: &str = "error";
pub const LEGEND_WITNESS: &str = "shows why a check failed";

pub fn event_count(count: usize, total: usize) -> String {
    if count == total { format!("{total} events") } else { format!("{count} of {total} events") }
}

pub fn hidden(count: usize) -> String {
    format!("{count} messages are not drawn. Zoom in to see them")
}

pub fn witness(position: usize, total: usize) -> String {
    format!("event {position} of {total}")
}

pub fn event_number(number: u32) -> String {
    format!("event {number}")
}

pub fn fold_duration(ms: u64) -> String {
    if ms < 1_000 { format!("{ms} ms") } else { format!("{}.{} s", ms / 1_000, ms % 1_000 / 100) }
}
