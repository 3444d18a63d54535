//! The runs of a thread share compiled code. A run must not depend on those before it.

use crate::common::handler::{SCENARIO, program};
use crate::common::spec;

/// These tops add strings, functions and names while they load, and not the same ones on each node.
const TOPS: [&str; 5] = [
    "value = 1",
    "value = 2",
    "import random\nvalue = eval(f'lambda: {random.random()}')()",
    "value = 'n1'\nif node.id != value:\n    import math\n    value = math.pi",
    "from dataclasses import dataclass\n@dataclass(order=True)\nclass A:\n    a: int\nvalue = A(1) < A(2)",
];

fn digest(top: &str, seed: u64) -> trace::Digest {
    let report =
        judge::run(&spec(SCENARIO), &program(&format!("{top}\nprint(value)\n"), "print(value)"), "go", seed)
            .unwrap();
    assert!(report.passed(), "{top}: {:?}", report.diagnostics);
    report.digest
}

#[test]
fn a_run_after_others_equals_a_first_run() {
    for seed in [1, 2, 1] {
        for top in TOPS {
            let first = std::thread::scope(|scope| scope.spawn(|| digest(top, seed)).join().unwrap());
            assert_eq!(digest(top, seed), first, "{top}");
        }
    }
}
