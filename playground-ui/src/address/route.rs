//! The routes of the site.

use tracks::path_name;

/// Demos, tracks and tasks are identified by their slugs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Route {
    Home,
    Course,
    Path { slug: String },
    Search,
    Projects,
    Demos,
    Puzzles,
    Challenges,
    Demo { slug: String },
    Sandbox,
    FinishedRun,
    SharedDemo,
    MakeDemo,
    Teach,
    Lecture,
    Assign,
    Assignment,
    Grade,
    Glossary,
    Linearizable,
    Manual,
    Chapter { slug: String },
    Track { track: String },
    Task { track: String, task: String },
    NotFound,
}

/// These paths can't be the names of tracks.
pub const FIXED_ROUTES: [(&str, Route); 20] = [
    ("", Route::Home),
    ("course", Route::Course),
    ("search", Route::Search),
    ("projects", Route::Projects),
    ("demos", Route::Demos),
    ("puzzles", Route::Puzzles),
    ("challenges", Route::Challenges),
    ("sandbox", Route::Sandbox),
    ("run", Route::FinishedRun),
    ("demo", Route::SharedDemo),
    ("make", Route::MakeDemo),
    ("teach", Route::Teach),
    ("lecture", Route::Lecture),
    ("assign", Route::Assign),
    ("assignment", Route::Assignment),
    ("grade", Route::Grade),
    ("glossary", Route::Glossary),
    ("linearizable", Route::Linearizable),
    ("manual", Route::Manual),
    ("404", Route::NotFound),
];

impl Route {
    pub fn parse(fragment: &str) -> Self {
        let path = fragment.split('?').next().unwrap_or_default().trim_matches(['#', '/']);
        let fixed = FIXED_ROUTES.into_iter().find_map(|(name, route)| (name == path).then_some(route));
        let parts: Vec<String> = path.split('/').map(percent_decoded).collect();
        fixed.unwrap_or_else(|| match parts.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            ["course", slug] => Self::path(slug),
            ["demo", slug] => Self::demo(slug),
            ["manual", slug] => Self::Chapter { slug: slug.to_owned() },
            [track] => Self::track(track),
            [track, task] => Self::task(track, task),
            _ => Self::NotFound,
        })
    }

    pub fn to_path(&self) -> String {
        match self {
            Self::Path { slug } => format!("/course/{slug}"),
            Self::Demo { slug } => format!("/demo/{slug}"),
            Self::Chapter { slug } => format!("/manual/{slug}"),
            Self::Track { track } => format!("/{track}"),
            Self::Task { track, task } => format!("/{track}/{task}"),
            _ => format!(
                "/{}",
                FIXED_ROUTES.iter().find(|(_, route)| route == self).map_or("", |(name, _)| name)
            ),
        }
    }

    /// Returns the page that shows the road of the path with this slug.
    pub fn path(slug: &str) -> Self {
        Self::Path { slug: path_name(slug).to_owned() }
    }

    pub fn demo(slug: &str) -> Self {
        Self::Demo { slug: slug.to_owned() }
    }

    pub fn track(track: &str) -> Self {
        Self::Track { track: track.to_owned() }
    }

    pub fn task(track: &str, task: &str) -> Self {
        Self::Task { track: track.to_owned(), task: task.to_owned() }
    }
}

fn percent_decoded(text: &str) -> String {
    let decoded = crate::browser::window().and_then(|_| js_sys::decode_uri_component(text).ok());
    decoded.map_or_else(|| text.to_owned(), String::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_route_is_read_from_its_path_with_or_without_a_slash_and_parameters() {
        let named = [
            Route::demo("gossip"),
            Route::path("kafka"),
            Route::track("bugs"),
            Route::task("projects", "broadcast"),
        ];
        for route in FIXED_ROUTES.map(|(_, route)| route).into_iter().chain(named) {
            for rest in ["", "/", "?from=a/b"] {
                assert_eq!(Route::parse(&format!("#{}{rest}", route.to_path())), route);
            }
        }
        assert_eq!(Route::parse("#/no/such/page"), Route::NotFound);
    }
}
