//! The node's disk.

use super::NodeHost;
use crate::node::arguments::{NodeArguments, NodePyError, disk_error, text};
use crate::node::outcomes::NodeHostResult;
use crate::node::state::Purpose;
use crate::session::HostResponse;
use engine::{DiskError, Drive};
use monty_types::MontyObject;

impl NodeHost<'_> {
    pub(super) fn disk(&mut self, operation: &str, id: u32, arguments: &NodeArguments<'_>) -> NodeHostResult {
        match operation {
            "sync" => self.sync(id, arguments),
            "list" | "exists" | "size" => self.witnessed(|host| host.read_metadata(operation, arguments)),
            "read" | "read_bytes" | "read_lines" => {
                self.may_do(1)?;
                self.witnessed(|host| host.read(operation, arguments))
            }
            _ => {
                self.may_do(1)?;
                self.witnessed(|host| host.change(operation, arguments))
            }
        }
    }

    /// What costs nothing.
    fn read_metadata(&self, operation: &str, arguments: &NodeArguments<'_>) -> NodeHostResult {
        let disk = self.disk.disk();
        if operation == "list" {
            return Ok(HostResponse::Value(MontyObject::list(disk.list().map(text))));
        }
        let name = file(arguments)?;
        Ok(HostResponse::Value(if operation == "exists" {
            MontyObject::bool(disk.exists(name))
        } else {
            MontyObject::int(disk.size(name).map_err(disk_error)? as i64)
        }))
    }

    fn read(&mut self, operation: &str, arguments: &NodeArguments<'_>) -> NodeHostResult {
        let content = self.content(arguments);
        let content = match content {
            // A file that is not there has no lines, as after the very first start.
            Err(Reading::Disk(DiskError::Missing(_))) if operation == "read_lines" => Vec::new(),
            Err(Reading::Disk(error)) => return Err(disk_error(error)),
            Err(Reading::Arguments(error)) => return Err(error),
            Ok(content) => content,
        };
        self.handles(content.len());
        Ok(HostResponse::Value(match operation {
            "read_bytes" => MontyObject::bytes(content),
            "read" => text(&String::from_utf8_lossy(&content)),
            _ => MontyObject::list(String::from_utf8_lossy(&content).lines().map(text)),
        }))
    }

    fn content(&mut self, arguments: &NodeArguments<'_>) -> Result<Vec<u8>, Reading> {
        let name = file(arguments)?;
        let at = arguments.bytes_count("at", "at, a place in the file,")?.unwrap_or(0);
        let length = arguments.bytes_count("length", "length, a number of bytes,")?;
        if self.state.is_inspecting {
            // Whoever looks must leave no trace: no cost, no count, no planned death.
            let mut copy = self.disk.disk().clone();
            return Ok(copy.read_at(name, at, length.unwrap_or(usize::MAX))?.to_vec());
        }
        Ok(match (at, length) {
            (0, None) => self.disk.read(name, self.effects)?,
            _ => self.disk.read_at(name, at, length.unwrap_or(usize::MAX), self.effects)?,
        })
    }

    fn change(&mut self, operation: &str, arguments: &NodeArguments<'_>) -> NodeHostResult {
        let name = file(arguments)?;
        let done = match operation {
            "append" => {
                let data = arguments.data("data", "what is written", None)?;
                self.disk.append(name, data, self.effects)
            }
            "write" => {
                let data = arguments.data("data", "what is written", None)?;
                match arguments.bytes_count("at", "at, a place in the file,")? {
                    None => self.disk.write(name, data, self.effects),
                    Some(at) => self.disk.write_at(name, data, at, self.effects),
                }
            }
            "truncate" => {
                let length = arguments.bytes_count("length", "a length")?.unwrap_or(0);
                self.disk.truncate(name, length, self.effects)
            }
            "rename" => self.disk.rename(name, arguments.text("to", "a file's new name")?, self.effects),
            _ => self.disk.delete(name, self.effects),
        };
        done.map(|()| HostResponse::none()).map_err(disk_error)
    }

    fn sync(&mut self, id: u32, arguments: &NodeArguments<'_>) -> NodeHostResult {
        let name = file(arguments)?;
        self.room(1)?;
        if let stopped @ HostResponse::Stop = self.witnessed(|host| must_exist(host.disk, name))? {
            return Ok(stopped);
        }
        let token = self.token(Purpose::Synced { call: id, file: name.to_owned() });
        self.disk.sync(name, token, self.effects);
        Ok(HostResponse::Wait)
    }
}

/// Why something could not be read.
enum Reading {
    Arguments(NodePyError),
    Disk(DiskError),
}

impl From<NodePyError> for Reading {
    fn from(error: NodePyError) -> Self {
        Self::Arguments(error)
    }
}

impl From<DiskError> for Reading {
    fn from(error: DiskError) -> Self {
        Self::Disk(error)
    }
}

fn file<'a>(arguments: &NodeArguments<'a>) -> Result<&'a str, NodePyError> {
    arguments.text("name", "a file's name")
}

fn must_exist(drive: &Drive, name: &str) -> NodeHostResult {
    drive.disk().size(name).map(|_| HostResponse::none()).map_err(disk_error)
}
