//! Our own demos and tasks say what their roles and messages mean, so the arena guesses nothing from their words.

use picture::guesses;
use proof::{DrawableRun, LabelledPlay};
use std::collections::BTreeSet;
use trace::{CurrentViews, Look, LookRule, Looks, Value};
use tracks::Task;

/// A project's variables are the learner's own, and every guess begins with one of these fields.
pub fn may_guess(task: &Task) -> bool {
    let mut texts = task.given.iter().map(|file| &file.text).chain([&task.solution]);
    task.project.is_none() && texts.any(|text| text.contains("role") || text.contains("\"term\""))
}

fn node_guess(looks: &Looks, view: &Value) -> Option<String> {
    let rank = guesses::rank(view).filter(|_| LookRule::rank_of(&looks.nodes, view).is_none());
    let has_rules = looks.nodes.iter().any(LookRule::gives_look);
    let term = guesses::node_look(view, None).filter(|_| !has_rules);
    rank.map(|rank| format!("the rank {rank:?}")).or(term.map(|_| "a node's term".to_owned()))
}

fn message_guess(looks: &Looks, body: &Value, has_numbers: bool) -> Option<String> {
    let word = guesses::message_word(body).filter(|_| LookRule::word_of(&looks.messages, body).is_none());
    let is_open = has_numbers && Look::by_rules(&looks.messages, body).is_none();
    let term = guesses::message_color(body).filter(|_| is_open);
    word.or(term.map(|_| "a message's term")).map(str::to_owned)
}

pub fn guesses_in(sides: &[LabelledPlay], drawable: &[DrawableRun]) -> Vec<String> {
    let mut found = BTreeSet::new();
    for (LabelledPlay { played, .. }, DrawableRun { index, .. }) in sides.iter().zip(drawable) {
        let looks = &index.cast().looks;
        let mut views = CurrentViews::default();
        for change in &played.run().views {
            views.apply(change);
            found.extend(views.get(change.process).and_then(|view| node_guess(looks, view)));
        }
        let has_numbers = index.palette().has_numbers();
        let bodies = picture::rule_subjects(&played.run().trace.events);
        found.extend(bodies.filter_map(|body| message_guess(looks, &body, has_numbers)));
    }
    found.iter().map(|guess| format!("{guess} is left to a guess")).collect()
}
