//! What a twin can be told to get wrong.

/// What a twin gets wrong, to see whether anybody notices.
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
