//! What a director may do to a process's machine: its clock, its cores, its disk.

use crate::clock::Clock;
use crate::cores::Cores;
use crate::disk::{CrashPolicy, DiskRules};
use crate::triggers::CrashMode;
use crate::world::World;
use trace::{DiskFault, DiskOp, FaultKind, ProcessId, Time};

impl World {
    // ---- the clock -----------------------------------------------------------------------------

    /// Moves a process's wall clock at once, by so many microseconds.
    pub fn jump_clock(&mut self, process: ProcessId, offset_us: i64) {
        self.processes[process.index()].clock.jump(offset_us);
        self.record_instant_fault(FaultKind::ClockJump { process, offset_us });
    }

    /// Sets how far a process's wall clock is off at the beginning, without a word: not a fault that
    /// happens, but one that was there.
    pub fn skew_clock(&mut self, process: ProcessId, by: i64) {
        self.processes[process.index()].clock.jump(by);
    }

    /// Moves a process's wall clock evenly over a while.
    pub fn smear_clock(&mut self, process: ProcessId, offset_us: i64, duration: Time) {
        let now = self.now;
        self.processes[process.index()].clock.smear(now, offset_us, duration);
        self.record_instant_fault(FaultKind::ClockSmear { process, offset_us, duration });
    }

    /// Lets a process's clocks and timers run fast (or slow) by parts in a million; 0 ends it. Timers that
    /// are set already keep their time. No clock stands still or runs back: -999,999 is the slowest.
    pub fn set_drift(&mut self, process: ProcessId, ppm: i32) {
        let (now, ppm) = (self.now, ppm.max(Clock::PPM_MIN));
        self.end_hardware_fault(process, "drift");
        self.processes[process.index()].clock.set_drift(now, ppm);
        if ppm != 0 {
            self.start_hardware_fault(process, "drift", FaultKind::ClockDrift { process, ppm });
        }
    }

    /// Tells a process how far from true time its wall clock is at the most. Whether that holds is for
    /// whoever sets the clock.
    pub fn set_uncertainty(&mut self, process: ProcessId, uncertainty: Time) {
        self.processes[process.index()].clock.uncertainty = uncertainty;
    }

    // ---- the cores -----------------------------------------------------------------------------

    /// How many cores a process has. What they were doing is forgotten.
    pub fn set_cores(&mut self, process: ProcessId, cores: usize) {
        self.processes[process.index()].cores = Cores::new(cores);
    }

    /// Lets a process compute at this many percent of its speed; 100 ends it.
    pub fn set_speed(&mut self, process: ProcessId, percent: u32) {
        self.end_hardware_fault(process, "speed");
        self.processes[process.index()].cores.set_percent(percent);
        if percent != 100 {
            self.start_hardware_fault(process, "speed", FaultKind::Slow { process, percent });
        }
    }

    // ---- the disk ------------------------------------------------------------------------------

    /// What the disks of processes that join from now on are like.
    pub const fn set_disk_rules(&mut self, rules: DiskRules) {
        self.disk_rules = rules;
    }

    /// What disks are like that join from now on.
    #[must_use]
    pub const fn disk_rules(&self) -> DiskRules {
        self.disk_rules
    }

    /// Changes what the disk of a process is like.
    pub fn change_disk(&mut self, process: ProcessId, change: impl FnOnce(&mut DiskRules)) {
        change(self.processes[process.index()].drive.disk_mut().rules_mut());
    }

    /// What becomes of a process's unsynced writes when it crashes.
    pub fn set_crash_policy(&mut self, process: ProcessId, policy: CrashPolicy) {
        self.change_disk(process, |rules| rules.crash = policy);
    }

    /// Leaves no room on a process's disk, or as much as there is by its rules.
    pub fn set_disk_full(&mut self, process: ProcessId, full: bool) {
        self.end_hardware_fault(process, "full");
        let entry = &mut self.processes[process.index()];
        if let Some(capacity) = entry.saved_capacity.take() {
            entry.drive.disk_mut().set_capacity(capacity);
        }
        if full {
            entry.saved_capacity = Some(entry.drive.disk().rules().capacity);
            entry.drive.disk_mut().set_capacity(0);
            self.start_hardware_fault(process, "full", FaultKind::Disk { process, detail: DiskFault::Full });
        }
    }

    /// Makes a file unreadable, or readable again. Tells whether there is such a file.
    pub fn set_unreadable(&mut self, process: ProcessId, file: &str, unreadable: bool) -> bool {
        let name = format!("unreadable {file}");
        self.end_hardware_fault(process, &name);
        let exists =
            self.processes[process.index()].drive.disk_mut().set_unreadable(file, unreadable).is_ok();
        if exists && unreadable {
            let detail = DiskFault::Unreadable { file: file.to_owned() };
            self.start_hardware_fault(process, &name, FaultKind::Disk { process, detail });
        }
        exists
    }

    /// Turns one bit of a file over. Tells whether there was such a place.
    pub fn flip_bit(&mut self, process: ProcessId, file: &str, offset: usize, bit: u8) -> bool {
        let exists = self.processes[process.index()].drive.disk_mut().flip_bit(file, offset, bit).is_ok();
        if exists {
            let detail = DiskFault::BitRot { file: file.to_owned(), offset: offset as u64 };
            self.record_instant_fault(FaultKind::Disk { process, detail });
        }
        exists
    }

    /// Lets the next sync of a file fail: what it covered is lost.
    pub fn fail_next_sync(&mut self, process: ProcessId, file: &str) {
        self.processes[process.index()].drive.disk_mut().fail_next_sync(file);
        let detail = DiskFault::SyncFails { file: file.to_owned() };
        self.record_instant_fault(FaultKind::Disk { process, detail });
    }

    /// Lets the next write land so many sectors further on (or back) in its file.
    pub fn misdirect_next_write(&mut self, process: ProcessId, sectors: i64) {
        self.processes[process.index()].drive.disk_mut().misdirect_next_write(sectors);
        self.record_instant_fault(FaultKind::Disk { process, detail: DiskFault::Misdirected });
    }

    /// Empties a process's disk.
    pub fn erase_disk(&mut self, process: ProcessId) {
        self.processes[process.index()].drive.disk_mut().erase();
        self.record_instant_fault(FaultKind::Disk { process, detail: DiskFault::Erased });
    }

    /// Plans a process's death at its `nth` operation of a kind from now on (any when `None`), on one file
    /// (any when `None`), just after it (or before), in the middle of its step.
    pub fn kill_at_disk(
        &mut self,
        process: ProcessId,
        (op, file): (Option<DiskOp>, Option<String>),
        nth: u32,
        after: bool,
        mode: CrashMode,
    ) {
        self.processes[process.index()].drive.add_crash_point(op, file, nth, after, mode);
    }

    // ---- beginning and ending ------------------------------------------------------------------

    fn start_hardware_fault(&mut self, process: ProcessId, name: &str, kind: FaultKind) {
        let fault = self.start_fault(kind);
        self.processes[process.index()].hardware_faults.insert(name.to_owned(), fault);
    }

    fn end_hardware_fault(&mut self, process: ProcessId, name: &str) {
        if let Some(fault) = self.processes[process.index()].hardware_faults.remove(name) {
            self.end_fault(fault);
        }
    }

    /// Ends whatever is wrong with a process's machine.
    pub(crate) fn heal_hardware(&mut self, process: ProcessId) {
        let names: Vec<String> = self.processes[process.index()].hardware_faults.keys().cloned().collect();
        for name in names {
            match name.as_str() {
                "drift" => self.set_drift(process, 0),
                "speed" => self.set_speed(process, 100),
                "full" => self.set_disk_full(process, false),
                other => {
                    if let Some(file) = other.strip_prefix("unreadable ") {
                        self.set_unreadable(process, file, false);
                    }
                }
            }
        }
    }

    /// A fault that happens at once and is over.
    fn record_instant_fault(&mut self, kind: FaultKind) {
        let fault = self.start_fault(kind);
        self.end_fault(fault);
    }
}
