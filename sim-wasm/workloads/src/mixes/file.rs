//! The `file` workload: clients create files, append records to them and read them.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field, optional};
use crate::sampling::uniform;
use crate::workload::{ClientInfo, PlannedRequest, Workload, body, int};
use rand::{Rng, RngCore};
use settings::count;
use trace::Value;

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "file",
    description: "Clients create files in some folders, append records to them and read them. Each record contains \
           its own number, so that lost, duplicated and torn records can be detected. At the end the clients \
           together read every file.",
    settings: &[
        count("folders", 3, 1..=1_000, "number of folders"),
        count("create_percent", 10, 0..=100, "percentage of operations that create a file"),
        count("append_percent", 60, 0..=100, "percentage of the other operations that append; the rest read"),
        count("record_bytes", 32, 16..=4_096, "length of a record"),
    ],
    rpcs: RPCS,
    build: |settings| {
        Box::new(FileWorkload {
            folders: settings.count("folders"),
            create_percent: settings.count("create_percent"),
            append_percent: settings.count("append_percent"),
            record_bytes: settings.count("record_bytes") as usize,
            paths: Vec::new(),
            file_count: 0,
            record_count: 0,
        })
    },
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "create",
        description: "Creates an empty file. Error 21 (key already exists) if the file exists.",
        request: &[field("path", FieldType::Text, "/folder-0/file-0 and so on")],
        response: &[],
    },
    Rpc {
        name: "append",
        description: "Appends a whole record at a position that the node chooses. Error 20 (key does not exist) if \
               there is no such file.",
        request: &[
            field("path", FieldType::Text, "the file"),
            field("data", FieldType::Text, "the record: its number in <>, padded with dots, and a newline"),
        ],
        response: &[optional("offset", FieldType::Int, "the position in bytes from the beginning")],
    },
    Rpc {
        name: "read",
        description: "Requests the text of a file, starting at an offset. Error 20 (key does not exist) if there is \
               no such file.",
        request: &[
            field("path", FieldType::Text, "the file"),
            field("offset", FieldType::Int, "the first position, in bytes from the beginning"),
        ],
        response: &[field("data", FieldType::Text, "the text up to the end of the file")],
    },
];

#[derive(Debug, Clone)]
struct FileWorkload {
    folders: u64,
    create_percent: u64,
    append_percent: u64,
    record_bytes: usize,
    /// The paths of all `create` requests so far, whether or not they succeeded.
    paths: Vec<String>,
    file_count: u64,
    record_count: u64,
}

impl FileWorkload {
    fn create(&mut self, rng: &mut dyn RngCore) -> Value {
        let path = format!("/folder-{}/file-{}", uniform(rng, 0..self.folders), self.file_count);
        self.file_count += 1;
        self.paths.push(path.clone());
        body("create", [("path", Value::Text(path))])
    }

    fn append(&mut self, path: Value) -> Value {
        let number = format!("<{}>", self.record_count);
        self.record_count += 1;
        let data = format!("{number:.<width$}\n", width = self.record_bytes - 1);
        body("append", [("path", path), ("data", Value::Text(data))])
    }
}

fn read(path: Value) -> Value {
    body("read", [("path", path), ("offset", int(0_u64))])
}

impl Workload for FileWorkload {
    fn next_request(&mut self, _client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        if self.paths.is_empty() || rng.gen_range(0..100) < self.create_percent {
            return self.create(rng);
        }
        let index = uniform(rng, 0..self.paths.len() as u64) as usize;
        let path = Value::text(self.paths[index].as_str());
        if rng.gen_range(0..100) < self.append_percent { self.append(path) } else { read(path) }
    }

    fn has_final_requests(&self) -> bool {
        true
    }

    fn final_request(
        &mut self,
        client: &ClientInfo<'_>,
        nth: u32,
        _rng: &mut dyn RngCore,
    ) -> Option<PlannedRequest> {
        let path = self.paths.get(nth as usize * client.client_count + client.index)?;
        Some(PlannedRequest::immediate(read(Value::text(path.as_str()))))
    }

    fn is_read_only(&self, request: &str) -> bool {
        request == "read"
    }

    fn last_unique_number(&self) -> u64 {
        self.record_count.max(self.file_count)
    }

    fn continue_numbers_after(&mut self, last: u64) {
        self.record_count = last;
        self.file_count = last;
    }
}
