//! Formats the phrases that failure messages of several families share: lists, counts and descriptions of
//! operations.

use crate::history::{History, Operation};
use trace::{Time, join_with};

/// Formats a list as `1`, `1 and 2` or `1, 2 and 3`.
pub(crate) fn join_and<S: AsRef<str>>(names: &[S], if_empty: &str) -> String {
    join_with(names, "and", if_empty)
}

/// Formats alternatives as `1`, `1 or 2` or `1, 2 or 3`.
pub(crate) fn join_or<S: AsRef<str>>(names: &[S], if_empty: &str) -> String {
    join_with(names, "or", if_empty)
}

pub(crate) fn format_times(count: usize) -> String {
    match count {
        0 => "never".to_owned(),
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        _ => format!("{count} times"),
    }
}

/// Returns a word up to `tenth`, and digits from `11th` on.
pub(crate) fn ordinal(number: usize) -> String {
    const WORDS: [&str; 10] =
        ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth"];
    if let Some(word) = number.checked_sub(1).and_then(|index| WORDS.get(index)) {
        return (*word).to_owned();
    }
    let suffix = match (number % 10, number % 100) {
        (_, 11..=13) => "th",
        (1, _) => "st",
        (2, _) => "nd",
        (3, _) => "rd",
        _ => "th",
    };
    format!("{number}{suffix}")
}

impl History {
    /// Returns the name of the client that called an operation. After an unknown outcome, the client
    /// continues as a new process (`c1/2`), but users know it as `c1`.
    pub(crate) fn client(&self, operation: &Operation) -> &str {
        let process = self.process(operation);
        match process.rsplit_once('/') {
            Some((client, number))
                if !client.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) =>
            {
                client
            }
            _ => process,
        }
    }

    /// Describes an operation for use in a sentence: `c2's read on n3 (510 to 520 ms)`.
    pub(crate) fn describe(&self, operation: &Operation) -> String {
        match operation.function.as_str() {
            "txn" => self.describe_apart(operation, "transaction"),
            "generate" => self.describe_apart(operation, "`generate` request"),
            noun => self.describe_apart(operation, noun),
        }
    }

    /// Counts the client's calls of this function if the times don't tell two of them apart: `c1's third read`.
    fn describe_apart(&self, operation: &Operation, noun: &str) -> String {
        let description = self.describe_as(operation, noun);
        let is_alike = |other: &&Operation| {
            other.function == operation.function && self.client(other) == self.client(operation)
        };
        let alike = || self.operations.iter().filter(is_alike);
        let is_twin = |other: &Operation| {
            other.called != operation.called
                && other.called_at == operation.called_at
                && self.describe_as(other, noun) == description
        };
        if !self.has_times() || !alike().any(is_twin) {
            return description;
        }
        let number = alike().filter(|other| other.called <= operation.called).count();
        self.describe_as(operation, &format!("{} {noun}", ordinal(number)))
    }

    /// Describes an operation with `action` in place of its function:
    /// `c1's write of 5 on n1 (300 to 310 ms)`.
    pub(crate) fn describe_as(&self, operation: &Operation, action: &str) -> String {
        format!(
            "{}'s {action}{}{}",
            self.client(operation),
            node_suffix(operation),
            self.interval_suffix(operation)
        )
    }

    /// Returns a suffix such as ` (510 to 520 ms)`. It omits the times if the history has none.
    pub(crate) fn interval_suffix(&self, operation: &Operation) -> String {
        if !self.has_times() {
            return if operation.is_open() { " (outcome unknown)".to_owned() } else { String::new() };
        }
        let called = operation.called_at;
        match operation.returned_at.filter(|_| !operation.is_open()) {
            None => format!(" (sent at {called}, outcome unknown)"),
            Some(returned) if returned == called => format!(" (at {called})"),
            Some(returned) => {
                let called = called.to_string();
                format!(" ({} to {returned})", called.trim_end_matches(" ms"))
            }
        }
    }

    /// Returns a suffix such as ` at 520 ms`, or an empty string if the history has no times.
    pub(crate) fn time_suffix(&self, time: Time) -> String {
        if self.has_times() { format!(" at {time}") } else { String::new() }
    }

    /// Returns a phrase such as `only at 520 ms`, or `only later` if the history has no times.
    pub(crate) fn only_later(&self, time: Time) -> String {
        if self.has_times() { format!("only at {time}") } else { "only later".to_owned() }
    }

    fn has_times(&self) -> bool {
        let last = |operation: &Operation| operation.returned_at.unwrap_or(operation.called_at);
        self.operations.iter().rev().any(|operation| last(operation) > Time::ZERO)
    }
}

/// Returns a suffix such as ` on n3`, or an empty string if the history doesn't name the node.
pub(crate) fn node_suffix(operation: &Operation) -> String {
    operation.node.as_ref().map_or_else(String::new, |node| format!(" on {node}"))
}

/// Returns the closest candidate if it is close enough for `word` to be a misspelling of it.
pub fn likely_typo_of<'a>(word: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let nearest = spelling::nearest(word, candidates);
    (spelling::distance(word, nearest) <= (word.len() / 4).max(2)).then_some(nearest)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::formats::netsplit;
    use trace::pluralize;

    fn describe_all(text: &str) -> Vec<String> {
        let history = netsplit::read(text).unwrap().history;
        history.operations.iter().map(|operation| history.describe(operation)).collect()
    }

    #[test]
    fn an_operation_is_described_with_its_client_node_and_times() {
        let text = "@5 c1 calls write on n1 {\"value\": 3}\n@9 c2 calls txn\n@9 c2 ok\n@12.5 c1 gives up\n@14 c1 calls \
                    read\n@20 c1 fails";
        assert_eq!(
            describe_all(text),
            [
                "c1's write on n1 (sent at 5 ms, outcome unknown)",
                "c2's transaction (at 9 ms)",
                "c1's read (14 to 20 ms)"
            ]
        );
    }

    #[test]
    fn two_operations_with_the_same_times_are_told_apart() {
        let call = |client: &str| format!("@6 {client} calls generate on n1\n@6 {client} ok\n");
        assert_eq!(
            describe_all(&["c1", "c2", "c1"].map(call).concat()),
            [
                "c1's first `generate` request on n1 (at 6 ms)",
                "c2's `generate` request on n1 (at 6 ms)",
                "c1's second `generate` request on n1 (at 6 ms)"
            ]
        );
    }

    #[test]
    fn descriptions_omit_times_if_the_history_has_none() {
        assert_eq!(
            describe_all("c1 calls read\nc1 ok\nc1 calls read"),
            ["c1's read", "c1's read (outcome unknown)"]
        );
    }

    #[test]
    fn lists_and_counts_are_formatted_as_english() {
        assert_eq!(join_and(&["a", "b", "c"], ""), "a, b and c");
        assert_eq!(join_or(&["a", "b"], ""), "a or b");
        assert_eq!(
            (join_or(&["a"], ""), join_and::<&str>(&[], "nothing")),
            ("a".to_owned(), "nothing".to_owned())
        );
        assert_eq!(
            (pluralize(1_u8, "read"), pluralize(0_u8, "read")),
            ("1 read".to_owned(), "0 reads".to_owned())
        );
    }
}
