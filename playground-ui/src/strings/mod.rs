//! All texts of the page, in one place, so that they can be read together and translated. They use one word for each
//! thing: node, client, message, request, response, function, scenario, check, seed, run.

pub mod authoring;
pub mod captions;
pub mod challenge;
pub mod classroom;
pub mod cluster;
pub mod course;
pub mod debugger;
pub mod disk;
pub mod earlier;
pub mod embed;
pub mod ending;
pub mod events;
pub mod evidence;
pub mod external;
pub mod failures;
pub mod figures;
pub mod home;
pub mod lecture;
pub mod linearizable;
pub mod live_run;
pub mod posts;
pub mod presenter;
pub mod project;
pub mod puzzle;
pub mod report;
pub mod roads;
pub mod run_list;
pub mod saving;
pub mod search;
pub mod session;
pub mod standing;
pub mod task;
pub mod why;

pub const NAME: &str = "Netsplit";
pub const TAGLINE: &str = "Learn distributed systems by building them";

/// Adds the cause of a failure to the sentences that report it.
pub fn with_cause(message: &str, cause: &str) -> String {
    format!("{message} ({cause})")
}

/// The reasons why a worker's job can end early.
pub mod causes {
    pub const TIMED_OUT: &str = "the simulator stopped responding";
    pub const OUT_OF_MEMORY: &str = "the simulator ran out of memory";
    pub const STACK_OVERFLOW: &str = "calls or values were nested too deeply";
    pub const OUTDATED: &str = "the site has been updated, so reload the page";
    pub const NO_WORKER: &str = "the browser refused to start a worker";
    pub const WEB_PAGE: &str = "a web page arrived in place of this file, so your network may need a login";
}

/// The header, and texts that several pages share.
pub mod common {
    pub const SECTIONS: &str = "Sections";
    pub const SKIP: &str = "Skip to the content";
    pub const NO_STYLES: &str = "The page's styles didn't arrive.";
    pub const MENU: &str = "Menu";
    pub const MENU_GROUPS: [&str; 4] = ["This task", "This run", "Layout", "Site"];
    pub const COURSE: &str = "Course";
    pub const TEACH: &str = "Teach";
    pub const SITE_LINKS: [(&str, &str); 5] = [
        ("#/manual", "Read the manual"),
        ("#/glossary", "Glossary"),
        ("#/teach", "For teachers"),
        ("#/make", "Make a demo"),
        ("#/manual?at=licence", "Licence"),
    ];
    pub const THIRD_PARTY: &str = "Third-party";
    pub const THIRD_PARTY_TITLE: &str =
        "Netsplit's authors didn't write or check this. Its code runs only in the simulator.";
    pub const ELECTIVE: &str = "Elective";
    pub const ELECTIVE_TITLE: &str = "This task is about one machine. You can skip it.";
    pub const LOAD_FAILED: &str = "Couldn't load this page. Check your connection and try again.";
    pub const THEME: &str = "Colour theme";
    pub const THEME_AUTO: &str = "Use the colours of your system";
    pub const THEME_LIGHT: &str = "Light colours";
    pub const THEME_DARK: &str = "Dark colours";
    pub const HELP: &str = "Help and shortcuts";
    pub const CLOSE: &str = "Close";
    pub const CANCEL: &str = "Cancel";
    pub const PART_MISSING: &str =
        "A part of the app is missing. If the site was updated meanwhile, reload the page.";
    pub const RETRY: &str = "Try again";
    pub const RELOAD: &str = "Reload the page";
    pub const STORAGE_BLOCKED: &str = "This browser doesn't let the page save anything. Your programs and \
        your progress are lost when you close the page, so save them to a file from the menu at the top.";
}

pub mod not_found {
    pub const TITLE: &str = "Page not found";
    pub const MESSAGE: &str =
        "There is no page at this address. Check the link, or choose a task from the list.";
    pub const IN_PLAYER: &str = "This copy of Netsplit only plays the demo that it was published for.";
    pub const HOME: &str = "Show all tasks";
    pub const OUTDATED_TITLE: &str = "This page is out of date";
    pub const OUTDATED: &str = "Netsplit has been updated. Reload the page to get the new version.";
    pub const UNCHECKED: &str =
        "Couldn't check whether the site has been updated. Check your connection, and reload the page.";
    pub const NAMESAKES: &str = "Tasks of the same name:";
    pub const SAVED: &str = "Your program for this address is still saved. If the task was renamed, copy the program into its editor.";

    pub fn track(track: &str) -> String {
        format!("There is no track {track}. Check the address, or choose a task from the list.")
    }

    pub fn task(id: &str) -> String {
        format!("There is no task {id}. Check the address, or choose a task from the list.")
    }
}

pub mod track {
    pub const FAILED: &str = "Couldn't load this track. Check your connection and try again.";
    pub const START: &str = "Start the track";
    pub const BUILDS_ON: &str = "Builds on:";
    pub const MORE_DEMOS: &str = "More demos:";
    pub const PICTURE_FAILED: &str = "Couldn't draw this picture. Check your connection and reload the page.";
    pub const MISTAKES: &str = "Common mistakes";
    pub const MISTAKES_INTRO: &str = "Real systems often fail because of these mistakes.";
    pub const COMPARISONS: &str = "Comparisons";
    pub const COMPARISONS_INTRO: &str = "After this track, you can explain when to use each of these.";
    pub const QUESTIONS: &str = "Interview questions";
    pub const QUESTIONS_INTRO: &str = "Answer each question yourself, then open it to compare.";
    pub const READING: &str = "Further reading";

    pub fn size(tasks: usize, minutes: u32) -> String {
        let tasks = trace::pluralize(tasks, "task");
        let hours = (minutes + 30) / 60;
        match hours {
            0 => format!("{tasks}, about {minutes} minutes"),
            1 => format!("{tasks}, about an hour"),
            _ => format!("{tasks}, about {hours} hours"),
        }
    }
}

pub mod manual {
    pub const TITLE: &str = "Manual";
    pub const CONTENTS: &str = "All pages";
    pub const MISSING: &str = "The manual has no page of this name.";
}

pub mod glossary {
    pub const TITLE: &str = "Glossary";
    pub const LEAD: &str =
        "These are the terms of the course. In a lesson, a dotted line under a word leads to its definition.";
    pub const SEARCH: &str = "Find a term";
    pub const SEE: &str = "Learn it in:";
    pub const ALL: &str = "Open the glossary";

    pub fn found(count: usize) -> String {
        if count == 0 {
            "No term matches. Try fewer letters.".to_owned()
        } else {
            trace::pluralize(count, "term")
        }
    }
}

/// Incidents, and the rounds of "Find the bug".
pub mod cases {
    pub const TITLE: &str = "Debug from a symptom";
    pub const OF_TRACK: &str = "Then debug from a symptom";
    pub const STORY: &str = "What really happened";
    pub const BUG: &str = "The bug that you found";
    pub const READ_STORY: &str = "Read what happened";
    pub const BY_HAND: &str = "Try it by hand";
    pub const BY_HAND_NOTE: &str = "Once you have seen the failure, you can go on to step 2.";
    pub const SESSION: &str = "Every node runs the program of the report. Send requests, and cause faults until you see the failure.";
    pub const BACK: &str = "Back to the incident";

    pub const REPRODUCED: &str = "Reproduced";
}

pub mod widgets {
    pub const LOADING: &str = "Loading…";
    pub const NO_REFERENCE: &str = "Couldn't load the reference. Check your connection and reload the page.";
    pub const NO_DIFF: &str = "Couldn't load the comparison, so this is only our solution.";
}

pub mod help {
    pub const TITLE: &str = "Help";
    pub const HOW_IT_WORKS: &str = "How it works";
    pub const STEPS: [&str; 4] = [
        "Read the lesson, then write the functions that it describes. The other tabs of the editor show given code, which your \
         program can use. To change a given function, press \"Edit this function\": it is then copied into your program.",
        "Press Run. Each scenario simulates a cluster in which every node runs your program. It runs three times: with the \
         seed that you see under Options, and with two other seeds.",
        "If a check fails, the verdict says what went wrong, and the run stops at that moment. Press \"Explain\" to see the \
         steps that led there, or \"Give me a nudge\" for a hint.",
        "The seed decides everything that is random, such as which messages are lost. The same program, scenario and seed \
         always give the same run, so you can look at a failure again or share it with others.",
    ];
    pub const SHORTCUTS: &str = "Keyboard shortcuts";
    /// Each entry is (keys, description). A plus joins keys that are pressed together.
    pub const KEYS: [(&str, &str); 23] = [
        ("Ctrl+Enter", "Run your program"),
        ("Esc", "Stop the run"),
        ("F2", "Make the code larger or smaller"),
        ("F6", "Go to the lesson, the run or the code"),
        ("Esc, then Tab", "Leave the editor after you have typed"),
        ("Ctrl+F", "Search in the editor"),
        ("Ctrl+Space", "In the editor: complete a name"),
        ("F1", "In the editor: describe the name at the cursor, or open the reference of sim"),
        ("F12", "In the editor: go to the definition of a name (also Ctrl+click)"),
        ("Shift+F12", "In the editor: go back from a definition"),
        ("F8", "In the editor: go to the next error"),
        ("F9", "In the editor: list every time that this line ran (also a click on its number)"),
        ("Shift+Alt+F", "In the editor: format your program"),
        ("?", "In the run: open this help"),
        ("Space", "In the cluster: play or pause"),
        ("PgUp PgDn", "In the cluster: go to the previous or next key moment"),
        ("← →", "In the cluster and the diagram: select the previous or next event"),
        ("← →", "In the debugger: go to the previous or next line"),
        ("↑ ↓ Enter", "In the debugger's variables: choose a value, and ask why"),
        ("Backspace", "In the debugger: return to the line where you asked"),
        ("+ −", "In the diagram: zoom in and out"),
        (", .", "In the diagram: move to an earlier or later time"),
        ("↑ ↓ Home End", "In the event table: select another event"),
    ];
}
