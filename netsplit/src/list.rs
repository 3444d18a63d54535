//! `netsplit list`: prints the tasks in course order.

use crate::course::{self, CourseOption};
use crate::terminal;
use serde_json::json;

pub const EXAMPLES: &str = "\
Examples:
  netsplit list
  netsplit list gossip    the tasks with this word in their ID or title";

#[derive(Debug, clap::Args)]
pub struct ListOptions {
    /// List only the tasks with this word in their ID or title
    word: Option<String>,
    /// Print the list as JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    course: CourseOption,
}

pub fn command(options: &ListOptions) -> Result<bool, String> {
    let mut scan = options.course.open()?.scan();
    if let Some(error) = scan.errors.first() {
        terminal::note(&format!(
            "The course has errors, so tasks may be missing. `netsplit verify` shows all of them.\n{error}"
        ));
    }
    // An author who has only demos still works with the built-in tasks.
    if scan.tracks.is_empty() && options.course.root.is_none() {
        scan = course::built_in_course().scan();
    }
    let word = options.word.as_deref().unwrap_or_default().to_lowercase();
    let tasks = course::tasks(&scan).map(|task| (&task.id, &task.card));
    let tasks: Vec<_> =
        tasks.filter(|(id, card)| id.contains(&word) || card.title.to_lowercase().contains(&word)).collect();
    if options.json {
        let rows = tasks.iter().map(
            |(id, card)| json!({"task": id, "title": card.title, "level": card.level, "minutes": card.minutes}),
        );
        terminal::print_json(&rows.collect::<Vec<_>>());
    } else if tasks.is_empty() {
        terminal::note(&format!("No task has {word:?} in its ID or title."));
    } else {
        let width = tasks.iter().map(|(id, _)| id.len()).max().unwrap_or(0);
        for (id, card) in tasks {
            terminal::print(&format!("{id:width$}  {:>3} min  {}", card.minutes, card.title));
        }
    }
    Ok(true)
}
