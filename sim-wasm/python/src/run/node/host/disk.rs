//! Implements the `disk` object of a node's program.

use super::{NodeHost, unknown_function};
use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::run::arguments::Arguments;
use crate::run::node::state::TimerPurpose;
use engine::{DiskError, Drive};
use monty_types::{ExcType, MontyObject};

impl NodeHost<'_> {
    pub(super) fn disk(&mut self, operation: &str, id: u32, arguments: &Arguments<'_>) -> HostResult {
        match operation {
            "sync" => self.sync(id, arguments),
            "list" | "exists" | "size" => self.read_metadata(operation, arguments),
            "read" | "read_bytes" | "read_lines" => {
                self.check_effect_limit(1)?;
                self.read(operation, arguments)
            }
            _ => {
                self.check_effect_limit(1)?;
                self.modify(operation, arguments)
            }
        }
    }

    /// Metadata queries take no simulated time and have no effects.
    fn read_metadata(&self, operation: &str, arguments: &Arguments<'_>) -> HostResult {
        let disk = self.disk.disk();
        if operation == "list" {
            return Ok(HostResponse::Value(MontyObject::list(disk.list().map(MontyObject::string))));
        }
        let name = file_name(arguments)?;
        Ok(HostResponse::Value(if operation == "exists" {
            MontyObject::bool(disk.exists(name))
        } else {
            MontyObject::int(disk.size(name).map_err(disk_error)? as i64)
        }))
    }

    fn read(&mut self, operation: &str, arguments: &Arguments<'_>) -> HostResult {
        let content = self.read_content(arguments);
        let content = match content {
            // A missing file has no lines, so recovery code also works on the first start.
            Err(FileReadError::Disk(DiskError::Missing(_))) if operation == "read_lines" => Vec::new(),
            Err(FileReadError::Disk(error)) => return Err(disk_error(error)),
            Err(FileReadError::Arguments(error)) => return Err(error),
            Ok(content) => content,
        };
        self.charge_bytes(content.len());
        Ok(HostResponse::Value(match operation {
            "read_bytes" => MontyObject::bytes(content),
            "read" => MontyObject::string(String::from_utf8_lossy(&content)),
            _ => MontyObject::list(String::from_utf8_lossy(&content).lines().map(MontyObject::string)),
        }))
    }

    fn read_content(&mut self, arguments: &Arguments<'_>) -> Result<Vec<u8>, FileReadError> {
        let name = file_name(arguments)?;
        let offset = arguments.byte_count("at", "at, a place in the file,")?.unwrap_or(0);
        let length = arguments.byte_count("length", "length, a number of bytes,")?;
        if self.state.is_inspecting {
            // An inspection reads a copy, so it takes no time, changes no counter and triggers no crash.
            let mut copy = self.disk.disk().clone();
            return Ok(copy.read_at(name, offset, length.unwrap_or(usize::MAX))?.to_vec());
        }
        Ok(match (offset, length) {
            (0, None) => self.disk.read(name, self.effects)?,
            _ => self.disk.read_at(name, offset, length.unwrap_or(usize::MAX), self.effects)?,
        })
    }

    fn modify(&mut self, operation: &str, arguments: &Arguments<'_>) -> HostResult {
        let name = file_name(arguments)?;
        let result = match operation {
            "append" => {
                let data = arguments.data("data", "what is written", None)?;
                self.disk.append(name, data, self.effects)
            }
            "write" => {
                let data = arguments.data("data", "what is written", None)?;
                match arguments.byte_count("at", "at, a place in the file,")? {
                    None => self.disk.write(name, data, self.effects),
                    Some(offset) => self.disk.write_at(name, data, offset, self.effects),
                }
            }
            "truncate" => {
                let length = arguments.byte_count("length", "a length")?.unwrap_or(0);
                self.disk.truncate(name, length, self.effects)
            }
            "rename" => {
                self.disk.rename(name, arguments.labelled_text("to", "a file's new name")?, self.effects)
            }
            "delete" => self.disk.delete(name, self.effects),
            other => return Err(unknown_function(&format!("disk.{other}"))),
        };
        result.map(|()| HostResponse::none()).map_err(disk_error)
    }

    fn sync(&mut self, id: u32, arguments: &Arguments<'_>) -> HostResult {
        let name = file_name(arguments)?;
        self.check_wait_limit(1)?;
        check_exists(self.disk, name)?;
        let token = self.register_token(TimerPurpose::Synced { call: id, file: name.to_owned() });
        self.disk.sync(name, token, self.effects);
        Ok(HostResponse::Pending)
    }
}

enum FileReadError {
    Arguments(PyError),
    Disk(DiskError),
}

impl From<PyError> for FileReadError {
    fn from(error: PyError) -> Self {
        Self::Arguments(error)
    }
}

impl From<DiskError> for FileReadError {
    fn from(error: DiskError) -> Self {
        Self::Disk(error)
    }
}

fn file_name<'a>(arguments: &Arguments<'a>) -> Result<&'a str, PyError> {
    arguments.labelled_text("name", "a file's name")
}

fn check_exists(drive: &Drive, name: &str) -> HostResult {
    drive.disk().size(name).map(|_| HostResponse::none()).map_err(disk_error)
}

fn disk_error(error: DiskError) -> PyError {
    let kind = match error {
        DiskError::Missing(_) => ExcType::FileNotFoundError,
        DiskError::Full | DiskError::Unreadable(_) | DiskError::OutOfRange { .. } => ExcType::OSError,
    };
    PyError { kind, message: error.to_string() }
}
