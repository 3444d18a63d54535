//! Configuration and fault injection for the hardware of a process: its clock, CPU cores and disk.

use super::triggers::CrashMode;
use crate::disk::{DiskRules, FileId};
use crate::process::clock::Clock;
use crate::process::cores::Cores;
use crate::world::World;
use trace::{DiskFault, DiskOp, FaultKind, ProcessId, Time};

/// A hardware fault that stays active until it is ended. Healing ends faults in the order of these variants,
/// so reordering them changes traces.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum HardwareFault {
    ClockDrift,
    DiskFull,
    SlowCpu,
    /// The file had this name when the fault began.
    UnreadableFile(String, FileId),
}

impl World {
    // ---- the clock -----------------------------------------------------------------------------

    /// Shifts the wall clock instantly. The monotonic clock is unaffected.
    pub fn jump_clock(&mut self, process: ProcessId, offset_us: i64) {
        self.processes[process.index()].clock.jump(offset_us);
        self.record_instant_fault(FaultKind::ClockJump { process, offset_us });
    }

    /// Gives the wall clock an initial offset. The trace doesn't record this as a fault.
    pub fn skew_clock(&mut self, process: ProcessId, offset_us: i64) {
        self.processes[process.index()].clock.jump(offset_us);
    }

    /// Shifts the wall clock linearly over `duration`.
    pub fn smear_clock(&mut self, process: ProcessId, offset_us: i64, duration: Time) {
        let now = self.now;
        self.processes[process.index()].clock.smear(now, offset_us, duration);
        self.record_instant_fault(FaultKind::ClockSmear { process, offset_us, duration });
    }

    /// Sets the drift in parts per million, at least -999,999 so that clocks always advance. 0 ends the
    /// fault. Pending timers keep their deadlines.
    pub fn set_drift(&mut self, process: ProcessId, ppm: i32) {
        let now = self.now;
        let ppm = ppm.max(Clock::PPM_MIN);
        self.end_hardware_fault(process, &HardwareFault::ClockDrift);
        self.processes[process.index()].clock.set_drift(now, ppm);
        if ppm != 0 {
            let kind = FaultKind::ClockDrift { process, ppm };
            self.start_hardware_fault(process, HardwareFault::ClockDrift, kind);
        }
    }

    /// Sets the bound on the wall clock's error that the process sees. The engine doesn't enforce it.
    pub fn set_uncertainty(&mut self, process: ProcessId, uncertainty: Time) {
        self.processes[process.index()].clock.uncertainty = uncertainty;
    }

    // ---- the cores -----------------------------------------------------------------------------

    /// Replaces the cores of a process with idle ones.
    pub fn set_cores(&mut self, process: ProcessId, cores: usize) {
        self.processes[process.index()].cores = Cores::new(cores);
    }

    /// Sets the CPU speed as a percentage of full speed. 100 ends the fault.
    pub fn set_speed(&mut self, process: ProcessId, percent: u32) {
        self.end_hardware_fault(process, &HardwareFault::SlowCpu);
        self.processes[process.index()].cores.set_percent(percent);
        if percent != 100 {
            self.start_hardware_fault(process, HardwareFault::SlowCpu, FaultKind::Slow { process, percent });
        }
    }

    // ---- the disk ------------------------------------------------------------------------------

    /// Sets the disk rules for processes that join later.
    pub const fn set_disk_rules(&mut self, rules: DiskRules) {
        self.disk_rules = rules;
    }

    /// Returns the disk rules for processes that join later.
    #[must_use]
    pub const fn disk_rules(&self) -> DiskRules {
        self.disk_rules
    }

    pub fn change_disk(&mut self, process: ProcessId, change: impl FnOnce(&mut DiskRules)) {
        change(self.processes[process.index()].drive.disk_mut().rules_mut());
    }

    /// Sets the capacity of a disk to zero, or restores it.
    pub fn set_disk_full(&mut self, process: ProcessId, full: bool) {
        self.end_hardware_fault(process, &HardwareFault::DiskFull);
        let entry = &mut self.processes[process.index()];
        if let Some(capacity) = entry.saved_capacity.take() {
            entry.drive.disk_mut().set_capacity(capacity);
        }
        if full {
            entry.saved_capacity = Some(entry.drive.disk().rules().capacity);
            entry.drive.disk_mut().set_capacity(0);
            let kind = FaultKind::Disk { process, detail: DiskFault::Full };
            self.start_hardware_fault(process, HardwareFault::DiskFull, kind);
        }
    }

    /// Makes a file unreadable, or readable again. The fault follows a renamed file, and either name ends it.
    /// Returns whether the file exists.
    pub fn set_unreadable(&mut self, process: ProcessId, file: &str, unreadable: bool) -> bool {
        let id = self.processes[process.index()].drive.disk().file_id(file);
        for fault in self.active_hardware_faults(process) {
            if let HardwareFault::UnreadableFile(name, other) = &fault
                && (id == Some(*other) || (name == file && !unreadable))
            {
                self.heal_hardware_fault(process, &fault);
            }
        }
        let Some(id) = id else { return false };
        if unreadable && self.processes[process.index()].drive.disk_mut().set_unreadable(file, true).is_ok() {
            let key = HardwareFault::UnreadableFile(file.to_owned(), id);
            let detail = DiskFault::Unreadable { file: file.to_owned() };
            self.start_hardware_fault(process, key, FaultKind::Disk { process, detail });
        }
        true
    }

    /// Simulates bit rot. Returns whether the file has a byte at `offset`.
    pub fn flip_bit(&mut self, process: ProcessId, file: &str, offset: usize, bit: u8) -> bool {
        let exists = self.processes[process.index()].drive.disk_mut().flip_bit(file, offset, bit).is_ok();
        if exists {
            let detail = DiskFault::BitRot { file: file.to_owned(), offset: offset as u64 };
            self.record_instant_fault(FaultKind::Disk { process, detail });
        }
        exists
    }

    /// Makes the next sync of a file fail, which loses the writes that it covers.
    pub fn fail_next_sync(&mut self, process: ProcessId, file: &str) {
        self.processes[process.index()].drive.disk_mut().fail_next_sync(file);
        let detail = DiskFault::SyncFails { file: file.to_owned() };
        self.record_instant_fault(FaultKind::Disk { process, detail });
    }

    /// Shifts the next write by `sectors` within its file.
    pub fn misdirect_next_write(&mut self, process: ProcessId, sectors: i64) {
        self.processes[process.index()].drive.disk_mut().misdirect_next_write(sectors);
        self.record_instant_fault(FaultKind::Disk { process, detail: DiskFault::Misdirected });
    }

    pub fn erase_disk(&mut self, process: ProcessId) {
        self.processes[process.index()].drive.erase();
        self.record_instant_fault(FaultKind::Disk { process, detail: DiskFault::Erased });
    }

    /// Crashes a process within its handler, just before or after its `nth` matching disk operation from now.
    /// `None` matches any operation or file.
    pub fn kill_at_disk(
        &mut self,
        process: ProcessId,
        op: Option<DiskOp>,
        file: Option<String>,
        nth: u32,
        after: bool,
        mode: CrashMode,
    ) {
        self.processes[process.index()].drive.add_crash_point(op, file, nth, after, mode);
    }

    // ---- active faults -------------------------------------------------------------------------

    fn start_hardware_fault(&mut self, process: ProcessId, key: HardwareFault, kind: FaultKind) {
        let fault = self.start_fault(kind);
        let earlier = self.processes[process.index()].hardware_faults.insert(key, fault);
        assert!(earlier.is_none(), "a hardware fault ends before it starts again");
    }

    fn end_hardware_fault(&mut self, process: ProcessId, key: &HardwareFault) {
        if let Some(fault) = self.processes[process.index()].hardware_faults.remove(key) {
            self.end_fault(fault);
        }
    }

    pub(crate) fn heal_hardware(&mut self, process: ProcessId) {
        for fault in self.active_hardware_faults(process) {
            self.heal_hardware_fault(process, &fault);
        }
    }

    fn active_hardware_faults(&self, process: ProcessId) -> Vec<HardwareFault> {
        self.processes[process.index()].hardware_faults.keys().cloned().collect()
    }

    fn heal_hardware_fault(&mut self, process: ProcessId, fault: &HardwareFault) {
        match fault {
            HardwareFault::ClockDrift => self.set_drift(process, 0),
            HardwareFault::DiskFull => self.set_disk_full(process, false),
            HardwareFault::SlowCpu => self.set_speed(process, 100),
            HardwareFault::UnreadableFile(_, id) => {
                self.processes[process.index()].drive.disk_mut().make_readable(*id);
                self.end_hardware_fault(process, fault);
            }
        }
    }

    fn record_instant_fault(&mut self, kind: FaultKind) {
        let fault = self.start_fault(kind);
        self.end_fault(fault);
    }
}
