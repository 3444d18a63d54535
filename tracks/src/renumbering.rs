//! Finds a task or a track again after the number of its track has changed, as from `01-mine` to `02-mine`.
//!
//! Architecture Invariant: no other change of a name is followed, because different tracks have tasks of the same name.

/// Returns the present ID of a task or a track. Its old track must be gone, and only one known ID may fit.
#[must_use]
pub fn renumbered<'a>(id: &str, known: &'a [impl AsRef<str>]) -> Option<&'a str> {
    let name = without_number(id)?;
    let known = known.iter().map(AsRef::as_ref);
    if known.clone().any(|other| track_of(other) == track_of(id)) {
        return None;
    }
    let mut namesakes = known.filter(|other| without_number(other) == Some(name));
    namesakes.next().filter(|_| namesakes.next().is_none())
}

/// Returns the present ID for each one of a list. IDs in it that differ only in their number stay, because they can be
/// different tasks.
#[must_use]
pub fn follow_renumbering(ids: &[String], known: &[impl AsRef<str>]) -> Vec<String> {
    let has_namesake =
        |id: &String| ids.iter().any(|other| other != id && without_number(other) == without_number(id));
    let follow = |id: &String| renumbered(id, known).filter(|_| !has_namesake(id)).unwrap_or(id).to_owned();
    ids.iter().map(follow).collect()
}

/// Returns whether the ID has the form of a task's, unlike those of demos.
#[must_use]
pub fn is_task_id(id: &str) -> bool {
    id.contains('/') && (without_number(id).is_some() || !crate::is_lesson_track(track_of(id)))
}

fn track_of(id: &str) -> &str {
    id.split_once('/').map_or(id, |(track, _)| track)
}

fn without_number(id: &str) -> Option<&str> {
    let (number, name) = id.split_once('-')?;
    number.parse::<u8>().is_ok().then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    const KNOWN: [&str; 5] = ["02-mine/double", "03-lab/a", "04-lab/a", "04-lab/b", "projects/queue"];

    #[test]
    fn a_task_is_followed_only_if_nothing_but_its_number_has_changed() {
        for (id, expected) in [
            ("01-mine/double", Some("02-mine/double")),
            ("01-lab/b", Some("04-lab/b")),
            ("02-mine/double", None),
            ("01-other/double", None),
            ("01-mine/triple", None),
            ("01-lab/a", None),
            ("03-lab/b", None),
            ("my-mine/double", None),
        ] {
            assert_eq!(renumbered(id, &KNOWN), expected, "{id}");
        }
    }

    #[test]
    fn two_tasks_of_a_list_never_become_one() {
        let ids = ["01-mine/double", "02-mine/double", "01-lab/b"].map(str::to_owned);
        assert_eq!(follow_renumbering(&ids, &KNOWN), ["01-mine/double", "02-mine/double", "04-lab/b"]);
    }
}
