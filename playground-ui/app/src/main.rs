//! The app with all pages.

#[macro_use]
mod parts;

use playground_ui::lazy::{self, AppPart, LoadedPart};

part!(assign in grading);
part!(grading in grading);
part!(teach in grading);
part!(assignment in assignment);
part!(cases in course);
part!(projects in course);
part!(game_list in course);
part!(course in course);
part!(course_library in course);
part!(demo_list in session_list);
part!(demos in course);
part!(glossary in course);
part!(search in course);
part!(track in course);
part!(failure_evidence in evidence);
part!(nudge_proof in evidence);
part!(event_details in run_tools);
part!(failure_text in run_tools);
part!(finished_run in run_tools);
part!(focus_pane in run_tools);
part!(trace_tab in run_tools);
part!(debugger in session_debugger);
part!(demo_editor in demo_editor);
part!(folder_form in folder);
part!(language_starts in folder);
part!(lecture in lecture);
part!(linearizable in linearizable);
part!(manual in manual);
part!(file_buttons in project);
part!(project_figures in project);
part!(operation_bars in results);
part!(output in results);
part!(search_list in results);
part!(solution in results);
part!(tradeoff_chart in results);
part!(sandbox in sandbox);
part!(task_run in session_run);

async fn load(part: AppPart) -> LoadedPart {
    match part {
        AppPart::Assign => assign().await,
        AppPart::Assignment => assignment().await,
        // Saving your work must not depend on the network.
        AppPart::BackupForm => Ok(lazy::backup_form()),
        AppPart::Cases => cases().await,
        AppPart::Course => course().await,
        AppPart::CourseLibrary => course_library().await,
        AppPart::Debugger => debugger().await,
        AppPart::DemoEditor => demo_editor().await,
        // Lessons need the same code, so a file of its own would save nothing.
        AppPart::DemoText => Ok(lazy::demo_text()),
        AppPart::DemoList => demo_list().await,
        AppPart::Demos => demos().await,
        AppPart::EventDetails => event_details().await,
        AppPart::FailureEvidence => failure_evidence().await,
        AppPart::FailureText => failure_text().await,
        AppPart::FileButtons => file_buttons().await,
        AppPart::FinishedRun => finished_run().await,
        AppPart::FocusPane => focus_pane().await,
        AppPart::FolderForm => folder_form().await,
        AppPart::GameList => game_list().await,
        AppPart::Glossary => glossary().await,
        AppPart::Grading => grading().await,
        AppPart::LanguageStarts => language_starts().await,
        AppPart::Lecture => lecture().await,
        AppPart::Linearizable => linearizable().await,
        AppPart::Manual => manual().await,
        AppPart::NudgeProof => nudge_proof().await,
        AppPart::OperationBars => operation_bars().await,
        AppPart::Output => output().await,
        AppPart::ProjectFigures => project_figures().await,
        AppPart::Projects => projects().await,
        AppPart::Sandbox => sandbox().await,
        AppPart::Search => search().await,
        AppPart::SearchList => search_list().await,
        AppPart::Solution => solution().await,
        AppPart::TaskRun => task_run().await,
        AppPart::Teach => teach().await,
        AppPart::TraceTab => trace_tab().await,
        AppPart::Track => track().await,
        AppPart::TradeoffChart => tradeoff_chart().await,
        // Only the player is better off without these.
        AppPart::NotFound => Ok(lazy::not_found()),
        AppPart::SiteHeader => Ok(lazy::site_header()),
        _ => parts::load(part).await,
    }
}

fn main() {
    playground_ui::start_site(|part| Box::pin(load(part)));
}
