//! The texts of challenges.

use trace::pluralize;
use tracks::challenge::RequestFate;

/// The header's entry for challenges and puzzles.
pub const SECTION: &str = "Play";
pub const TITLE: &str = "Challenges";
pub const LEAD: &str = "Swap the modules of a small system until it survives a bad day. Every answer is checked, and you write no code.";
pub const NONE: &str = "This site has no challenges.";
pub const WON: &str = "Won";
pub const ALL: &str = "All challenges";
pub const HOME_TITLE: &str = "Or swap modules, and write no code";
pub const HOME_LEAD: &str = "Each challenge is a small system on a bad day. A design can be fast and cheap, and still lose an order or show an old price.";
pub const TRY: &str = "Try this challenge";

pub const RUN: &str = "Run the day";
pub const RUN_AGAIN: &str = "Run again";
pub const SKIP: &str = "Skip";
pub const TIME: &str = "Time of the day";
pub const GOALS: &str = "Goals";
pub const MET: &str = "met";
pub const MISSED: &str = "missed";
pub const SYSTEM: &str = "The system";
pub const LIMPS: &str = "limps";
pub const SAME_BUILDING: &str = "same building";
pub const FREE: &str = "free";
pub const SHOW_CODE: &str = "Show the code";
pub const PROTOCOL: &str = "The protocol that all modules share";
pub const RAFT: &str = "This is the prebuilt module raft-kv, which is written in Rust.";
pub const NO_CODE: &str = "This choice adds no module.";
pub const TRIED: &str = "Your designs";

pub const QUESTION: &str = "Will this system survive the day?";
pub const INVITATION: &str = "Press **Run the day**, and watch where it breaks. Then swap modules with the blue buttons, until you meet all goals.";
pub const FREE_QUESTION: &str = "Build it, and choose its day";
pub const FREE_INVITATION: &str =
    "Each blue button swaps a module or the day. There is nothing to win, but every answer is checked.";
pub const BAD_LINK: &str = "The design in this link doesn't fit the challenge, so you begin with its start.";
pub const LOADING: &str = "Loading the simulator…";
pub const FAILED: &str = "Couldn't run this day.";
pub const RUNNING: &str = "The day is running";
pub const DOTS: &str =
    "Filled dots are requests, and hollow ones are responses. A heap in front of a process is its queue.";
pub const KEY: &str = "Each square of the day is one request:";
pub const TOO_DEAR: &str = "It works, but it costs too much";
pub const HINT: &str = "Hint";
pub const NEXT_HINT: &str = "Another hint";
pub const BUILD: &str = "Build this module yourself";
pub const PRICE: &str = "The price:";
pub const NEXT: &str = "Next challenge";

pub const fn fate(fate: RequestFate) -> &'static str {
    match fate {
        RequestFate::Right => "right",
        RequestFate::Slow => "slow",
        RequestFate::Wrong => "wrong answer",
        RequestFate::Unserved => "not served",
    }
}

pub fn coins(cost: usize) -> String {
    if cost == 0 { FREE.to_owned() } else { pluralize(cost, "coin") }
}

pub fn away(ms: u32) -> String {
    format!("{ms} ms away")
}

pub fn code_of(slot: &str, option: &str) -> String {
    format!("{slot}: {option}")
}

pub fn module_in(module: &str, tier: &str) -> String {
    format!("{module}, in the tier {tier}")
}

pub const BORROWED_TITLE: &str = "No answer was wrong. This design wins.";
pub const UNCOUNTED: &str = "It came with a link or a presentation, so it doesn't count.";
pub const EARN_TICK: &str = "Start again to earn the tick";
pub const WIN_TITLE: &str = "No answer was wrong. You win!";

pub fn all_right(answers: usize) -> String {
    format!("All {answers} requests got a right answer")
}

pub const ONE_DAY: &str = "That holds for this day. Try the same design on another one.";

pub fn too_dear(cost: u32, limit: u32) -> String {
    format!(
        "This design costs {cost} coins, and you have {limit}. Which of its modules does the day not need?"
    )
}

pub fn others(count: usize) -> String {
    match count {
        0 => "It was the only one.".to_owned(),
        _ => format!("{count} more missed this goal."),
    }
}

pub fn seconds(ms: u64) -> String {
    format!("{}.{:02} s", ms / 1_000, ms % 1_000 / 10)
}

pub fn goals_met(met: usize, goals: usize) -> String {
    format!("{met} of {goals} goals met")
}

pub const SHOW_TEMPTING: &str = "Try the obvious cure";
pub const SHOW_WIN: &str = "Show a design that wins";
pub const KEYS: [(&str, &str); 1] = [("1 to 9", "Swap the module of a slot")];

pub fn goal_result(goal: &str, value: &str, is_met: bool) -> String {
    format!("{goal}: {value}, {}.", if is_met { "met" } else { "missed" })
}
