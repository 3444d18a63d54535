//! The calls on a descriptor: the standard streams, and open files on the simulated disk.

use super::{CallInProgress, CallResult, Interruption, TRANSFER_BYTES_MAX, field, record};
use crate::errno::Errno;
use std::collections::BTreeMap;

/// The guest finds the root directory here.
pub const ROOT: u32 = 3;
pub const FROM_POSITION: u32 = 1;
const FROM_START: u32 = 0;
const FROM_END: u32 = 2;
const APPENDS: u32 = 1;
/// `O_DSYNC` and `O_SYNC`.
const SYNCS_WRITES: u32 = 2 | 16;
const NEVER_BLOCKS: u32 = 4;
const MAY_READ: u64 = 1 << 1;
pub const MAY_WRITE: u64 = 1 << 6;
const ALL_RIGHTS: u64 = (1 << 30) - 1;
const BUFFERS_MAX: usize = 1_024;
const SYNC_TOKEN: u64 = 2;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DescriptorKind {
    Stdin,
    Stdout,
    Stderr,
    Directory(String),
    File(String),
    /// The disk knows files only by name, so a deleted file can't stay open.
    Deleted,
}

impl DescriptorKind {
    pub const fn file_type(&self) -> u64 {
        match self {
            Self::Stdin | Self::Stdout | Self::Stderr => 0,
            Self::Directory(_) => 3,
            Self::File(_) | Self::Deleted => 4,
        }
    }
}

#[derive(Debug, Clone)]
pub struct Descriptor {
    pub kind: DescriptorKind,
    pub flags: u32,
    pub position: u64,
    /// Only the rights to read and to write a file are enforced.
    pub rights: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SyncProgress {
    Idle,
    Running,
    Finished { is_durable: bool },
}

pub fn at_start() -> BTreeMap<u32, Descriptor> {
    use DescriptorKind::{Directory, Stderr, Stdin, Stdout};
    let kinds = [Stdin, Stdout, Stderr, Directory(String::new())];
    (0..).zip(kinds.map(|kind| Descriptor { kind, flags: 0, position: 0, rights: ALL_RIGHTS })).collect()
}

struct GuestBuffer {
    address: u32,
    length: usize,
}

impl CallInProgress<'_, '_> {
    /// The first argument names it.
    pub(super) fn descriptor(&mut self) -> Result<&mut Descriptor, Errno> {
        let number = self.number(0);
        self.state.descriptors.get_mut(&number).ok_or(Errno::BadDescriptor)
    }

    fn file_name(&mut self) -> Result<String, Errno> {
        match &self.descriptor()?.kind {
            DescriptorKind::File(name) => Ok(name.clone()),
            DescriptorKind::Directory(_) => Err(Errno::IsDirectory),
            DescriptorKind::Deleted => Err(Errno::Io),
            _ => Err(Errno::NotSeekable),
        }
    }

    fn file_with_right(&mut self, right: u64, refusal: Errno) -> Result<String, Errno> {
        let name = self.file_name()?;
        if self.descriptor()?.rights & right == 0 { Err(refusal) } else { Ok(name) }
    }

    /// Returns the buffers of a read or write. A long transfer is cut short, which programs must expect.
    fn buffers(&mut self) -> Result<Vec<GuestBuffer>, Errno> {
        let list = self.guest.read_bytes(self.number(1), 8 * BUFFERS_MAX.min(self.number(2) as usize))?;
        let mut room = TRANSFER_BYTES_MAX;
        let buffer = |entry: &[u8]| {
            let length = room.min(field(entry, 4, 4) as usize);
            room -= length;
            GuestBuffer { address: field(entry, 0, 4) as u32, length }
        };
        Ok(list.chunks(8).map(buffer).collect())
    }

    /// Finishes a read or write. One with an offset leaves the position alone.
    fn report_transfer(&mut self, offset: Option<u64>, length: usize) -> CallResult {
        if offset.is_none() {
            self.descriptor()?.position += length as u64;
        }
        self.state.idle_calls = 0;
        Ok(self.guest.write_size(self.number(if offset.is_some() { 4 } else { 3 }), length)?)
    }

    /// An offset beyond the disk means the same on 32 and 64 bits.
    fn file_offset(&mut self, offset: Option<u64>) -> Result<usize, Errno> {
        let offset = offset.unwrap_or(self.descriptor()?.position);
        Ok(offset.min(self.context.limits.disk_bytes_max as u64 + 1) as usize)
    }

    pub(super) fn read(&mut self, offset: Option<u64>) -> CallResult {
        let buffers = self.buffers()?;
        let wanted: usize = buffers.iter().map(|buffer| buffer.length).sum();
        let bytes = if self.descriptor()?.kind == DescriptorKind::Stdin {
            self.read_stdin(wanted)?
        } else {
            let name = self.file_with_right(MAY_READ, Errno::BadDescriptor)?;
            let offset = self.file_offset(offset)?;
            self.context.disk.read_at(&name, offset, wanted, self.context.effects)?
        };
        let mut rest = &bytes[..];
        for GuestBuffer { address: at, length } in buffers {
            let (part, later) = rest.split_at(length.min(rest.len()));
            self.guest.write(at, part)?;
            rest = later;
        }
        self.report_transfer(offset, bytes.len())
    }

    fn read_stdin(&mut self, wanted: usize) -> Result<Vec<u8>, Interruption> {
        let stdin = &mut self.state.stdio.stdin;
        if !stdin.is_empty() || wanted == 0 {
            return Ok(stdin.drain(..wanted.min(stdin.len())).collect());
        }
        if self.descriptor()?.flags & NEVER_BLOCKS == 0 {
            return Err(Interruption::Wait(None));
        }
        self.state.idle_calls += 1;
        Err(Errno::Again.into())
    }

    pub(super) fn write(&mut self, offset: Option<u64>) -> CallResult {
        let mut bytes = Vec::new();
        for GuestBuffer { address: at, length } in self.buffers()? {
            bytes.extend(self.guest.read_bytes(at, length)?);
        }
        match self.descriptor()?.kind {
            DescriptorKind::Stdout => self.state.stdio.write_stdout(&bytes, self.context),
            DescriptorKind::Stderr => self.state.stdio.write_stderr(&bytes, self.context),
            _ => self.write_file(&bytes, offset)?,
        }
        self.state.output_bytes += bytes.len();
        self.report_transfer(offset, bytes.len())
    }

    fn write_file(&mut self, bytes: &[u8], offset: Option<u64>) -> CallResult {
        let name = self.file_with_right(MAY_WRITE, Errno::BadDescriptor)?;
        let flags = self.descriptor()?.flags;
        // If a sync is under way, this is a repeated call whose bytes are written already.
        if self.state.sync == SyncProgress::Idle {
            let size = self.context.disk.disk().size(&name)?;
            if flags & APPENDS != 0 && offset.is_none() {
                self.descriptor()?.position = size as u64;
            }
            match self.file_offset(offset)? {
                at if at == size => self.context.disk.append(&name, bytes, self.context.effects)?,
                at => self.context.disk.write_at(&name, bytes, at, self.context.effects)?,
            }
        }
        if flags & SYNCS_WRITES == 0 { Ok(()) } else { self.sync() }
    }

    pub(super) fn sync(&mut self) -> CallResult {
        match (self.descriptor()?.kind.clone(), self.state.sync) {
            (DescriptorKind::File(name), SyncProgress::Idle) => {
                self.context.disk.sync(&name, SYNC_TOKEN, self.context.effects);
                self.state.sync = SyncProgress::Running;
                Err(Interruption::Wait(None))
            }
            (_, SyncProgress::Running) => Err(Interruption::Wait(None)),
            (_, SyncProgress::Finished { is_durable }) => {
                self.state.sync = SyncProgress::Idle;
                if is_durable { Ok(()) } else { Err(Errno::Io.into()) }
            }
            (_, SyncProgress::Idle) => Ok(()),
        }
    }

    pub(super) fn seek(&mut self, distance: i64, from: u32, result: u32) -> CallResult {
        let name = self.file_name()?;
        let base = match from {
            FROM_POSITION => self.descriptor()?.position,
            FROM_END => self.context.disk.disk().size(&name)? as u64,
            FROM_START => 0,
            _ => return Err(Errno::Invalid.into()),
        };
        let position = base.checked_add_signed(distance).filter(|at| i64::try_from(*at).is_ok());
        self.descriptor()?.position = position.ok_or(Errno::Invalid)?;
        let position = self.descriptor()?.position;
        Ok(self.guest.write(result, &position.to_le_bytes())?)
    }

    pub(super) fn allocate(&mut self) -> CallResult {
        let name = self.file_with_right(MAY_WRITE, Errno::BadDescriptor)?;
        let end = self.arguments[1].saturating_add(self.arguments[2]);
        if end > self.context.disk.disk().size(&name)? as u64 { self.resize(end) } else { Ok(()) }
    }

    pub(super) fn resize(&mut self, length: u64) -> CallResult {
        let name = self.file_with_right(MAY_WRITE, Errno::Invalid)?;
        let length = self.file_offset(Some(length))?;
        let disk = &mut *self.context.disk;
        let effects = &mut *self.context.effects;
        if length > disk.disk().size(&name)? {
            return Ok(disk.write_at(&name, &[0], length - 1, effects)?);
        }
        Ok(disk.truncate(&name, length, effects)?)
    }

    pub(super) fn close(&mut self) -> CallResult {
        self.state.descriptors.remove(&self.number(0)).ok_or(Errno::BadDescriptor)?;
        Ok(())
    }

    pub(super) fn describe(&mut self) -> CallResult {
        let Descriptor { kind, flags, rights, .. } = self.descriptor()?;
        let words = [kind.file_type() | u64::from(*flags) << 16, *rights, ALL_RIGHTS];
        Ok(self.guest.write(self.number(1), &record(&words))?)
    }

    pub(super) fn set_flags(&mut self) -> CallResult {
        self.descriptor()?.flags = self.number(1) & 0xffff;
        Ok(())
    }

    pub(super) fn describe_root(&mut self, answer: &[u8]) -> CallResult {
        if self.number(0) != ROOT {
            return Err(Errno::BadDescriptor.into());
        }
        Ok(self.guest.write(self.number(1), answer)?)
    }
}
