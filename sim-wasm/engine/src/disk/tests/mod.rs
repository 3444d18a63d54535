//! Unit tests for each rule of a disk. The integration tests compare their combination with a reference
//! model.

mod crashes;
mod faults;
mod operations;
mod syncs;

use super::{CrashPolicy, Disk, DiskRules};

/// Creates a disk with 4-byte sectors, so that torn writes are easy to read.
fn disk(crash: CrashPolicy) -> Disk {
    Disk::new(DiskRules { capacity: 100, sector: 4, crash, ..DiskRules::default() })
}

fn sync(disk: &mut Disk, name: &str) {
    let ticket = disk.begin_sync(name);
    assert!(disk.end_sync(ticket), "the sync should succeed");
}

/// Crashes a disk and asserts that it makes no random choice.
fn crash(disk: &mut Disk) {
    disk.crash(&mut |options| panic!("unexpected choice among {options}"));
}

/// Crashes a disk and asserts that it uses exactly these choices.
fn crash_with(disk: &mut Disk, choices: &[u64]) {
    let mut remaining = choices.iter();
    disk.crash(&mut |options| {
        let choice = *remaining.next().expect("the test provides enough choices");
        assert!(choice < options, "{choice} is not below {options}");
        choice
    });
    assert_eq!(remaining.len(), 0, "unused choices in {choices:?}");
}

fn content<'a>(disk: &'a Disk, name: &str) -> &'a [u8] {
    disk.content(name).expect("the file exists")
}
