//! The components that pages are built from. They render their properties and report input through callbacks.
//! They never fetch content or start runs, and they get only the part of the page's state that they show.

mod check;
mod code;
mod copy;
mod details;
mod diagnostics;
mod diagram;
mod diagram_input;
mod diagram_tools;
mod dialog;
mod editor;
mod editor_pane;
mod event_filter;
mod event_table;
mod functions;
mod header;
mod help;
mod icon;
mod lesson;
mod markdown;
mod node_programs;
mod notice;
mod overview;
mod results;
mod run_bar;
mod run_notices;
mod run_view;
mod scenario;
mod scene;
mod similar_mistakes;
mod sources;
mod splitter;
mod statistics;
mod tradeoff;

pub use editor_pane::EditorPane;
pub use header::Header;
pub use icon::{Icon, IconKind};
pub use lesson::Lesson;
pub use node_programs::NodeProgramsSelect;
pub use notice::{Notice, NoticeLevel};
pub use results::Results;
pub use run_bar::{RunBar, RunProgress, SeedField};
pub use run_view::RunView;
pub use sources::SourceList;
pub use splitter::Splitter;
