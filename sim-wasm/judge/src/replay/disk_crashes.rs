//! Compares a disk before and after a crash, to show which bytes were synced, torn and lost.

use engine::CrashedDisk;
use trace::{ByteSpan, ByteState, CrashedFile, DiskCrash};

const FILES_MAX: usize = 24;
const SPANS_MAX: usize = 200;
const SAMPLE_BYTES: usize = 48;
/// A write often repeats some of the old bytes. A gap of up to this many still counts as part of it.
const GAP_BYTES_MAX: usize = 16;

/// Returns `None` if the disk had no files.
pub fn describe(CrashedDisk { process, event, at, before, after, .. }: CrashedDisk) -> Option<DiskCrash> {
    let (clean, mut names): (Vec<_>, Vec<_>) =
        before.list().partition(|name| before.durable(name) == before.content(name));
    names.extend(clean);
    let file = |name: &&str| {
        let versions = [before.durable(name), before.content(name), after.content(name)];
        compare(name, versions.map(Option::unwrap_or_default))
    };
    let files: Vec<_> = names.iter().take(FILES_MAX).map(file).collect();
    (!files.is_empty()).then(|| DiskCrash { process, event, at, omitted: names.len() - files.len(), files })
}

fn compare(name: &str, [synced, written, left]: [&[u8]; 3]) -> CrashedFile {
    let state_before =
        |at| if written.get(at) == synced.get(at) { ByteState::Synced } else { ByteState::Unsynced };
    // Garbage always extends to the end of the file, even if some of its bytes happen to be right.
    let garbage_from = (0..left.len()).find(|&at| left.get(at) != written.get(at) && at >= synced.len());
    let state_after = |at| match left.get(at) {
        None => ByteState::Lost,
        _ if garbage_from.is_some_and(|from| at >= from) => ByteState::Garbage,
        byte if byte != written.get(at) => ByteState::Reverted,
        byte if byte != synced.get(at) => ByteState::Survived,
        _ => ByteState::Synced,
    };
    let left_and_lost = [left, written.get(left.len()..).unwrap_or_default()].concat();
    CrashedFile {
        name: name.to_owned(),
        before: spans(written, &state_before),
        after: spans(&left_and_lost, &state_after),
    }
}

fn spans(bytes: &[u8], state_at: &dyn Fn(usize) -> ByteState) -> Vec<ByteSpan> {
    let mut states: Vec<ByteState> = (0..bytes.len()).map(state_at).collect();
    let mut last_change = None;
    for at in (0..bytes.len()).filter(|at| state_at(*at) != ByteState::Synced) {
        if let Some(last) = last_change.replace(at).filter(|last| at - last <= GAP_BYTES_MAX + 1) {
            states[last..at].fill(state_at(last));
        }
    }
    let mut end = 0;
    let span = |run: &[ByteState]| {
        end += run.len();
        let sample = bytes[end - run.len().min(SAMPLE_BYTES)..end].to_vec();
        ByteSpan { state: run[0], length: run.len(), sample }
    };
    states.chunk_by(ByteState::eq).take(SPANS_MAX).map(span).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outcome(versions: [&str; 3]) -> (String, bool) {
        let file = compare("log", versions.map(str::as_bytes));
        let span = |span: &ByteSpan| format!("{:?} {}", span.state, span.sample.escape_ascii());
        (file.after.iter().map(span).collect::<Vec<_>>().join(", "), file.is_torn())
    }

    #[test]
    fn every_byte_is_classified_by_its_three_versions() {
        for (versions, spans, is_torn) in [
            (["ab", "abcd", "ab"], "Synced ab, Lost cd", false),
            (["ab", "abcd", "abcd"], "Synced ab, Survived cd", false),
            (["ab", "abcdef", "abc?e"], "Synced ab, Survived c, Garbage ?e, Lost f", true),
            (["1-2-3", "7-8-9", "7-8-3"], "Survived 7-8-, Reverted 3", true),
            (["abcd", "ab", "abcd"], "Synced ab, Reverted cd", false),
            (["ab", "ab", ""], "Lost ab", false),
        ] {
            assert_eq!(outcome(versions), (spans.to_owned(), is_torn));
        }
    }
}
