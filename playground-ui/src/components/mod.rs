//! The components that pages are built from. They render their properties and report input through callbacks.
//! They never fetch content or start runs, and they get only the part of the page's state that they show.

mod cluster;
mod controls;
mod debugger;
pub mod diagram;
pub mod drawing;
mod editor;
mod embed;
mod failures;
pub mod frame;
mod header;
pub mod lazy;
mod lesson;
pub mod loading;
pub mod presenter;
mod results;
mod run_view;
pub mod sequence;
mod session;
mod standing;

pub use cluster::{ClusterLegend, ClusterPick, ClusterStill, ClusterText, day_stills};
pub use controls::code::CodeBlock;
pub use controls::copy::{CopyButton, copy};
pub use controls::dialog::Dialog;
pub use controls::download::{file_stem, save_bytes, save_or_alert};
pub use controls::file_button::FileButton;
pub use controls::icon::{Icon, IconKind, MAGNIFIER, icon_button};
pub use controls::markdown::render_code_spans;
pub use controls::message::{protect_code, render_message};
pub use controls::more::{InMenu, MenuGroup, use_has_menu, with_menu};
pub use controls::notice::{Notice, NoticeLevel, elective_tag, load_failure, third_party_tag};
pub use controls::pane::pane_tab;
pub use controls::plain_group::PlainGroup;
pub use controls::popup::use_popup;
pub use controls::splitter::{PaneEdge, Splitter};
pub use controls::{dom, form, markdown};
pub use debugger::{Debugger, DebuggerProps, debug_button, traced_lines, why_button};
pub use drawing::DataDrawing;
pub use editor::Editor;
pub use editor::file_dialog::FileButtons;
pub use editor::files::FilesPane;
pub use editor::functions::FunctionList;
pub use editor::module::{ModuleButtons, ModuleDrop};
pub use editor::pane::{EditorPane, EditorPaneProps};
pub use editor::version_list::{VersionList, version_title};
pub use editor::versions::SavedVersions;
pub use editor::widgets::{ApiReference, SolutionDiff};
pub use embed::poster::RunPoster;
pub use embed::{EmbedForm, EmbedMenu, EmbedStart, PictureButtons, link_box};
pub use failures::{
    FocusPane, FocusPaneProps, InvariantButton, InvariantOffer, OperationBars, SearchList, SearchListProps,
    StorySteps, ToolContext, hunt_news, hunt_progress,
};
pub use header::backup::{BackupForm, lost_task_links};
pub use header::footer::Footer;
pub use header::hunts::{HuntEntry, HuntNews};
pub use header::unsaved::UnsavedWins;
pub use header::{DemoSection, Header, player_header, use_page_menu};
pub use lesson::Lesson;
pub use lesson::figure::FigureContext;
pub use lesson::hints::{Hints, hints_of};
pub use lesson::part::{PartLayout, PartText, PartTextProps};
pub use lesson::solution::{SolutionComparison, SolutionDialogs};
pub use lesson::sources::SourceList;
pub use lesson::stages::break_link;
pub use lesson::terms::{GlossaryContext, TextWithTerms};
pub use results::Results;
pub use results::check::{OutcomeLook, check_description, has_story, outcome_look};
pub use results::diagnostics::{Diagnostics, capitalized};
pub use results::earlier_code::{EarlierCodeSwitch, earlier_fault};
pub use results::figure_table::FigureTable;
pub use results::node_programs::NodeProgramsSelect;
pub use results::notices::{EarlyEnd, assisted_pass_message, early_end, load_error_title};
pub use results::nudge::NudgeOffer;
pub use results::output::{Output, OutputCount, OutputProps};
pub use results::run_bar::{RunBar, SeedField};
pub use results::run_options::RunOptions;
pub use results::scenario::ScenarioRow;
pub use results::tradeoff::TradeoffChart;
pub use results::verdict::{TaskVerdict, VerdictLine, VerdictTone, verdict_message, verdict_note};
pub use run_view::RunView;
pub use run_view::at_rest::RunAtRest;
pub use run_view::details::EventDetails;
pub use run_view::evidence::EvidenceProps;
pub use run_view::trace_tab::TraceTab;
pub use session::{
    ActionDialog, BesideRun, DemoOnPath, GuidePanel, HeroSession, LiveFigure, LoopingScene, PrintedLines,
    ScenePair, SessionDebugger, SessionEditor, SessionPresenter, SessionProps, SessionSlider,
    SessionTimeline, SessionView, SideTitle, StepMarksProps, latency_fields, waiting_session,
};
pub use standing::{
    achievement, open_bug_notice, standing_bar, standing_counts, standing_icon, standing_label,
};
