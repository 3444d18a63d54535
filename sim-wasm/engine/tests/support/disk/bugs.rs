//! Bugs that can be injected into the reference model, to show that the comparison detects them.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DiskModelBug {
    None,
    SyncCoversLaterWrites,
    LateSyncUndoesAnother,
    SyncIgnoresRenames,
    FailedSyncDropsNothing,
    FailedSyncDropsLaterWrites,
    FailedSyncKeepsOthersValid,
    GapsAreNotFilled,
    DeletedFilesUseSpace,
    BitFlipIsNotDurable,
    MisdirectedBytesWrapAround,
    SectorsAreLarger,
    TruncationsAreDurable,
}

pub const BUGS: [DiskModelBug; 12] = [
    DiskModelBug::SyncCoversLaterWrites,
    DiskModelBug::LateSyncUndoesAnother,
    DiskModelBug::SyncIgnoresRenames,
    DiskModelBug::FailedSyncDropsNothing,
    DiskModelBug::FailedSyncDropsLaterWrites,
    DiskModelBug::FailedSyncKeepsOthersValid,
    DiskModelBug::GapsAreNotFilled,
    DiskModelBug::DeletedFilesUseSpace,
    DiskModelBug::BitFlipIsNotDurable,
    DiskModelBug::MisdirectedBytesWrapAround,
    DiskModelBug::SectorsAreLarger,
    DiskModelBug::TruncationsAreDurable,
];
