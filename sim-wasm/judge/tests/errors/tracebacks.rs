//! Tests that each exception has its own traceback, however it was caught and raised again.

use super::{diagnostics, task};

/// Returns the lines of each error's traceback, innermost last.
fn lines(requests: &[&str], program: &str) -> Vec<Vec<u32>> {
    let errors = diagnostics(&task(requests, ""), program);
    errors.iter().map(|error| error.frames.iter().map(|frame| frame.line).collect()).collect()
}

#[test]
fn equal_errors_of_one_handler_keep_their_own_lines() {
    let program = "calls = []\n@node.on('read')\ndef read(msg):\n    calls.append(1)\n    \
                   if len(calls) < 7:\n        return 1 // 0\n    return 2 // 0\n";
    let found = lines(&["read"; 7], program);
    assert_eq!((found.first(), found.last()), (Some(&vec![6]), Some(&vec![7])));
}

#[test]
fn an_exception_that_is_raised_again_still_names_its_first_line() {
    for class in ["ValueError", "Refused"] {
        let program = format!(
            "class Refused(Exception):\n    pass\ndef check():\n    raise {class}('no', 1)\n\
             @node.on('read')\ndef read(msg):\n    try:\n        check()\n    except Exception as error:\n        \
             kept = error\n    raise kept\n"
        );
        assert_eq!(lines(&["read"], &program), [[11, 8, 4]], "{class}");
    }
}

#[test]
fn an_exception_can_be_raised_again_without_end() {
    let program = "busy = ValueError('busy')\n@node.on('read')\ndef read(msg):\n    for _ in range(20_000):\n        \
                   try:\n            raise busy\n        except ValueError:\n            pass\n    raise busy\n";
    assert_eq!(lines(&["read"], program)[0].first(), Some(&9));
}

#[test]
fn the_advice_for_a_missing_key_has_the_keys_of_that_moment() {
    let program = "seen = {}\n@node.on('read')\ndef read(msg):\n    seen[len(seen)] = 1\n    try:\n        seen['x']\n    \
                   except KeyError:\n        seen.clear()\n        raise\n";
    let errors = diagnostics(&task(&["read"], ""), program);
    assert!(errors[0].advice.as_ref().unwrap().starts_with("The dict has only the key `0`."), "{errors:?}");
}
