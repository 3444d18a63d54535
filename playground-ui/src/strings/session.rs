//! The texts of live sessions: demos and the sandbox.

pub mod demos {
    pub const TITLE: &str = "Demos";
    pub const LEAD: &str =
        "Each demo is a cluster that runs in this page. Follow its steps, or break it in your own way.";
    pub const ALL: &str = "All demos";
    pub const LOADING: &str = "Loading…";
    pub const FAILED: &str = "Couldn't load this demo. Check your connection and try again.";
    pub const LIST_FAILED: &str = "Couldn't load the list of demos. Check your connection and try again.";
    pub const MISSING: &str = "There is no demo at this address. Check the link, or choose one of these.";
    pub const START: &str = "Start the cluster";
    pub const INVITATION: &str = "Start the cluster, then break it. ";
    pub const TOUR: &str = "Explain it step by step";
    pub const OWN: &str = "Your own cluster";
    pub const POSTS: &str = "Posts with live figures";

    /// Returns the heading for a folder of demos. An author's own folder shows its name.
    pub fn topic(folder: &str) -> String {
        match folder {
            "foundations" => "Limits and guarantees",
            "consensus" => "Consensus and transactions",
            "messaging" => "Messages and connections",
            "replication" => "Replication",
            "time" => "Clocks and order",
            "coordination" => "Locks and leases",
            "storage" => "Storage engines",
            "scaling" => "Spreading the load",
            "processing" => "Search and stream processing",
            "operations" => "Running in production",
            "" => "More demos",
            other => return other.replace('-', " "),
        }
        .to_owned()
    }
}

/// The line above the arena.
pub mod status {
    pub const HINT: &str = "Click a node, link or message. Drag a line to split the network.";
    pub const IN_PAST: &str = "You went back in time. An action here replaces the later events.";
    pub const REPLACED: &str = "The later events were replaced. Undo brings them back.";
    pub const PRESS_PLAY: &str = "Press Play to see what follows.";
    pub const UNDONE: &str = "Your last change is undone.";
    pub const NOT_COPIED: &str = "The simulation wasn't ready yet. Copy the link again.";
    pub const COPIED: &str = "Link copied. It opens this session at this moment.";
    pub const LOADING: &str = "Loading the simulator…";
    pub const BUSY: &str = "Simulating…";
    pub const UNDO: &str = "Undo";
    pub const RESTART: &str = "Start again";

    pub fn acted(phrase: &str, remark: &str) -> String {
        format!("You {phrase}. {remark}")
    }
}

pub mod problems {
    pub const OTHER_VERSION: &str = "This link is from another version of Netsplit. Its actions were replayed, \
        but the run differs from the one that was shared.";
    pub const PROGRAM_TOO_LONG: &str = "Your program is too long for a link, which holds about 80 kB of code. Remove \
        the files that you don't use, or save your work to a file and share that.";
    pub const PROGRAM_OMITTED: &str = "The edited code was too long for this link, so the link runs the built-in \
        code instead. Share the code separately.";
    pub const LOAD_FAILED: &str = "Couldn't load the simulator. Check your connection and try again.";
    pub const OUTDATED: &str = "Netsplit has been updated. Reload the page to continue.";
    pub const TIMED_OUT: &str =
        "The simulator didn't respond for a minute. Undo your last change, or try again.";
    pub const OUT_OF_MEMORY: &str = "The simulator ran out of memory. Undo your last change, or start again.";
    pub const TOO_DEEP: &str = "Calls or values in the program are nested too deeply. Undo your last change.";
    pub const BUG: &str = "The simulator hit a bug in Netsplit. Please report it with these details:";
}

pub mod guide {
    pub const TITLE: &str = "Guided steps";
    pub const PREDICT: &str = "Make a prediction";
    pub const SKIP: &str = "Skip to the result";
    pub const NEXT: &str = "Next step";
    pub const GO_TO: &str = "Go to step";
    pub const FINISH: &str = "Finish";
    pub const AGAIN: &str = "Repeat the steps";
    pub const RIGHT: &str = "You predicted it.";
    pub const WRONG: &str = "It turned out differently.";
    pub const ANSWER: &str = "Right answer: ";
    pub const MISSED: &str =
        "This step didn't end as planned. Your own actions or code may have changed the run.";
    pub const REPEAT: &str = "Repeat it without my actions";
    pub const OFF_SCRIPT: &str = "This step doesn't fit the cluster as it is now. Let the cluster run and explore \
        as long as you like, or return to the prepared run.";
    pub const EXPERIMENT: &str = "You have changed the run. See what follows, or go on with the steps.";
    pub const PLAY_ON: &str = "Play to the next change";
    pub const RETURN: &str = "Return to this step";
    pub const TRY_SLIDER: &str = "try it";
    pub const SLIDER_RUN: &str = "Experiment";
    pub const LEAVE_SLIDER: &str = "Back to the steps";
    pub const DONE: &str = "All steps done";
    pub const YOUR_TURN: &str = "Now break it in your own way: crash a node, cut a link or drop a message. You can \
        always go back in time and try something else.";
    pub const BUILD: &str = "Build it yourself in the course";
    pub const MORE: &str = "Choose another demo";
    pub const UNCOUNTED: &str =
        "A link or a presentation has led here, so the demo has no tick yet. Play its last step to earn one.";

    pub fn step(index: usize, total: usize) -> String {
        format!("Step {} of {total}", index + 1)
    }
}

pub mod menu {
    pub const ALL: &str = "All actions";
    pub const NODES: &str = "Choose a node…";
    pub const MESSAGES: &str = "Choose a message…";
    pub const NO_MESSAGES: &str = "No message is under way";
    pub const SPLIT: &str = "Split the network…";
    pub const HEAL: &str = "Heal the network";
    pub const REQUEST: &str = "Send a request…";
    pub const NETWORK: &str = "Set loss and latency…";
    pub const CRASH: &str = "Crash";
    pub const RESTART: &str = "Restart";
    pub const PAUSE: &str = "Pause";
    pub const RESUME: &str = "Resume";
    pub const LINKS: &str = "Cut or heal a link…";
    pub const CLOCK: &str = "Set the clock skew…";
    pub const EDIT_NODE: &str = "Edit this node's code";
    pub const EDIT: &str = "Edit the code";
    pub const SETUP: &str = "Change the setup";
    pub const CUT_LINK: &str = "Cut the link";
    pub const HEAL_LINK: &str = "Heal the link";
    pub const DROP: &str = "Drop";
    pub const COPY_LINK: &str = "Copy link";
    pub const KEYS: &str = "Keys";

    pub fn delay(ms: u32) -> String {
        format!("Delay by {ms} ms")
    }

    pub fn link_to(verb: &str, peer: &str) -> String {
        format!("{verb} to {peer}")
    }
}

pub mod forms {
    pub const APPLY: &str = "Apply";
    pub const SEND: &str = "Send";
    pub const SIDE: &str = "Cut these nodes off from the others";
    pub const EMPTY_SIDE: &str = "Choose at least one node, but not all of them.";
    pub const FROM: &str = "From";
    pub const TO: &str = "To";
    pub const KIND: &str = "Request";
    pub const AS_JSON: &str = "Show it as JSON";
    pub const BODY: &str = "Request, as JSON";
    pub const BAD_BODY: &str = r#"The request must be a JSON object, such as {"type": "read", "key": "x"}."#;
    pub const CURLY_QUOTE: &str = "The request has a curly quote, but JSON needs straight ones (\"). On a tablet, hold the quote key to choose it.";
    pub const SINGLE_QUOTE: &str =
        "The request has a single quote, but JSON needs straight double quotes (\").";
    pub const DASH: &str = "The request has a dash. Type a plain minus (-) instead.";
    pub const FULL_WIDTH: &str =
        "The request has a full-width character outside its strings. Type the half-width one instead.";
    pub const SPECIAL_SPACE: &str =
        "The request has a special or invisible space. Type it again with normal spaces.";
    pub const LOSS: &str = "Loss between nodes (%)";
    pub const LATENCY_MIN: &str = "Lowest latency (ms)";
    pub const LATENCY_MAX: &str = "Highest latency (ms)";
    pub const BAD_LATENCY: &str = "The lowest latency must not exceed the highest.";
    pub const SKEW: &str = "Clock skew (ms)";
    pub const SKEW_NOTE: &str = "The node's wall clock is this far ahead of the true time. A negative number sets \
        it back. Timers aren't affected.";
    pub const KEYS_INTRO: &str =
        "Click the cluster first, or move to it with Tab. Menus show the key of each action.";
    pub const KEYS: [(&str, &str); 18] = [
        ("Space", "Play or pause"),
        ("← →", "Previous or next event"),
        ("Page Up, Down", "Previous or next key moment. In the guided steps: back or forward"),
        ("1 to 9, N", "Choose a node"),
        ("1, then C", "Crash or restart the first node"),
        ("1, then P", "Pause or resume it"),
        ("1, then L, 2", "Cut or heal its link to the second node"),
        ("1, then K", "Set its clock skew"),
        ("M, 1, then D", "Drop the first message under way. W and L delay it"),
        ("S, H", "Split or heal the network"),
        ("R", "Send a request"),
        ("F", "Set loss and latency"),
        ("T", "Show or hide the timeline"),
        ("E", "Edit the code"),
        ("U", "Undo"),
        ("Y", "Copy a link"),
        ("A", "Show all actions"),
        ("?", "Show this list"),
    ];
}

pub mod code {
    pub const RUN: &str = "Replay with this code";
    pub const RUN_ON: &str = "Run on";
    pub const ALL_NODES: &str = "all nodes";
    pub const BUILT_IN: &str = "Use the built-in code";
    pub const CLOSE: &str = "Close the editor";
    pub const SKIPPED: &str = "These actions were skipped, because they are impossible in this run:";

    pub fn runs_on(file: Option<&str>, nodes: &str) -> String {
        format!("{} runs on {nodes}", file.unwrap_or("Edited code"))
    }

    pub fn skipped(ms: u64, phrase: &str) -> String {
        format!("At {} ms, you {phrase}.", trace::with_commas(ms))
    }
}

pub mod sandbox {
    pub const TITLE: &str = "Sandbox";
    pub const SUMMARY: &str = "Break a ready cluster, or write your own in Python.";
    pub const SETUP: &str = "Setup of the cluster";
    pub const NOTE: &str = "A change here starts the cluster again.";
    pub const MODULE: &str = "Program on the nodes";
    pub const OWN_CODE: &str = "My own code";
    pub const ABOUT: &str = "About the module, and its options";
    pub const NODES: &str = "Nodes";
    pub const SEED: &str = "Seed";
    pub const MIX: &str = "A second module";
    pub const SECOND_MODULE: &str = "Module on the last nodes";
    pub const SECOND_COUNT: &str = "Number of these nodes";
    pub const NETWORK: &str = "Network";
    pub const TOPOLOGY: &str = "Topology";
    pub const SERVICES: &str = "Services";
    pub const CLIENTS: &str = "Clients and load";
    pub const OWN_CLIENTS: &str = "Your clients";
    pub const TIMEOUT: &str = "Timeout (ms)";
    pub const WORKLOAD: &str = "Workload";
    pub const LOAD_CLIENTS: &str = "Clients of the load";
    pub const RATE: &str = "Requests per second";
    pub const NONE: &str = "none";
}

/// The sandbox's first screen.
pub mod choice {
    pub const LEAD: &str = "Run a cluster, break it, and check its responses.";
    pub const OWN_TEXT: &str = "Write a node in Python, and run it on every node of the cluster.";
    pub const OWN_DETAILS: &str = "You start with a small store that copies each write to its peers. \
        Programs for Maelstrom run too. Your browser saves the code as you type.";
    pub const WRITE: &str = "Write my own code";
    pub const CONTINUE: &str = "Continue with my code";
    pub const DEMO_TITLE: &str = "A demo's code";
    pub const DEMO_TEXT: &str = "Change a working Python program, in the cluster of its demo.";
    pub const DEMO: &str = "Demo";
    pub const OPEN_DEMO: &str = "Open this code";
    pub const BUILD_DETAILS: &str =
        "You need no code. Meters show what was served, how fast, and whether the answers were right.";
    pub const BUILD: &str = "Choose modules";
    pub const READY_TITLE: &str = "A ready cluster";
    pub const READY_TEXT: &str = "Each one runs at once, with its own clients and buttons. You need no code.";
}

/// The panel beside a ready cluster.
pub mod ready {
    pub const DEMO: &str = "Open the guided demo";
    pub const LOAD: &str = "Clients send requests by themselves";
}

/// The lines under the sandbox's cluster.
pub mod verdict {
    use trace::Time;

    pub const INVITATION: &str = "A workload sends requests and checks the responses.";
    pub const AHEAD: &str = "The checks run in advance, with your actions so far.";
    pub const PENDING: &str = "Checking";
    pub const ENDED: &str = "You have ended the load.";
    pub const RUNNING: &str = "No verdict yet, because the load is still running.";
    pub const END: &str = "End the load and check";
    pub const CHECKING: &str = "Checking the responses…";
    pub const FAILED: &str = "Couldn't run the checks. Check your connection and try again.";
    pub const VALUES_UNCHECKED: &str = "No check looks at the values of this workload. \
        The page only tests that each type of request succeeds at least once.";

    pub fn checked_up_to(end: Time) -> String {
        format!("Checked in advance up to {}, with your actions so far.", Time::from_ms(end.as_ms()).label())
    }

    pub fn ended_at(end: Time) -> String {
        format!("{ENDED} The checks cover nothing after {}.", Time::from_ms(end.as_ms()).label())
    }

    pub fn no_later_verdict(reason: &str) -> String {
        format!("There is no verdict on a longer run. {reason}")
    }

    pub fn unfinished(reason: &str) -> String {
        format!("There is no verdict. {reason}")
    }
}
