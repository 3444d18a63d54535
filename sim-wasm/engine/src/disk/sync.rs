//! Asynchronous syncs, which make content durable. Several can be pending at the same time.

use super::Disk;
use super::file::SyncPoint;
use super::files::FileId;

/// Identifies a pending sync for [`Disk::end_sync`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SyncTicket {
    /// This is `None` if the file didn't exist.
    covers: Option<(FileId, SyncPoint)>,
    fails: bool,
}

impl Disk {
    /// Begins a sync of the file's current content, if the file exists. The caller must let
    /// [`crate::DiskRules::sync_time`] pass.
    pub fn begin_sync(&mut self, name: &str) -> SyncTicket {
        if self.frozen {
            return SyncTicket { covers: None, fails: false };
        }
        self.meter.count_sync(name);
        let fails = self.failing_syncs.remove(name);
        let id = self.files.id(name);
        let covers = id.and_then(|id| Some((id, self.files.change(id, |file| file.begin_sync())?)));
        SyncTicket { covers, fails }
    }

    /// Ends a sync. Returns `true` if the covered content is durable, even after a rename. Later writes
    /// aren't covered, but stay durable if another sync made them so.
    ///
    /// Returns `false` if the sync failed or became invalid. Erasing the disk, a crash, or another failed
    /// sync of the file invalidates it. Deleting or replacing the file doesn't, as with an open file in POSIX.
    ///
    /// A failed sync undoes the covered changes that aren't durable, like a kernel that drops dirty pages.
    /// Later truncations and writes stay visible and unsynced, with zeros in any gap.
    pub fn end_sync(&mut self, ticket: SyncTicket) -> bool {
        if self.frozen {
            return true;
        }
        let Some((id, sync_point)) = ticket.covers else { return !ticket.fails };
        let succeeded = self.files.change(id, |file| {
            let is_pending = file.is_pending(sync_point);
            if is_pending && ticket.fails {
                file.roll_back(sync_point);
            } else if is_pending {
                file.commit(sync_point);
            }
            is_pending && !ticket.fails
        });
        succeeded.unwrap_or(!ticket.fails && !self.files.is_erased(id))
    }
}
