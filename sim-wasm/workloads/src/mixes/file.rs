//! `file`: files that are made, appended to and read.

use crate::draws::Draws;
use crate::named::Info;
use crate::rpc::{FieldType, Rpc, field, optional};
use crate::workload::{ClientInfo, PlannedRequest, Workload, body, int};
use trace::Value;
use trace::settings::count;

pub const INFO: Info = Info {
    name: "file",
    description: "Clients create files in some folders, append records to them and read them. Each record contains \
           its own number, so that lost, duplicated and torn records can be detected. At the end the clients \
           together read every file.",
    settings: &[
        count("folders", 3, (1, 1_000), "number of folders"),
        count("create_percent", 10, (0, 100), "percentage of operations that create a file"),
        count(
            "append_percent",
            60,
            (0, 100),
            "percentage of the other operations that append; the rest read",
        ),
        count("record_bytes", 32, (16, 4_096), "length of a record"),
    ],
    rpcs: RPCS,
    build: |settings| {
        Box::new(File {
            folders: settings.count("folders"),
            create_percent: settings.count("create_percent"),
            append_percent: settings.count("append_percent"),
            record_bytes: settings.count("record_bytes") as usize,
            paths: Vec::new(),
            files: 0,
            records: 0,
        })
    },
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "create",
        description: "Creates an empty file. Error 21 (key already exists) if the file exists.",
        request: &[field("path", FieldType::Text, "/folder-0/file-0 and so on")],
        reply: &[],
    },
    Rpc {
        name: "append",
        description: "Appends a whole record at a position that the node chooses. Error 20 (key does not exist) if \
               there is no such file.",
        request: &[
            field("path", FieldType::Text, "the file"),
            field("data", FieldType::Text, "the record: its number in <>, padded with dots, and a newline"),
        ],
        reply: &[optional("offset", FieldType::Int, "the position in bytes from the beginning")],
    },
    Rpc {
        name: "read",
        description: "Requests the text of a file, starting at an offset. Error 20 (key does not exist) if there is \
               no such file.",
        request: &[
            field("path", FieldType::Text, "the file"),
            field("offset", FieldType::Int, "the first position, in bytes from the beginning"),
        ],
        reply: &[field("data", FieldType::Text, "the text up to the end of the file")],
    },
];

#[derive(Debug, Clone)]
struct File {
    folders: u64,
    create_percent: u64,
    append_percent: u64,
    record_bytes: usize,
    /// Files that somebody asked to be made.
    paths: Vec<String>,
    files: u64,
    records: u64,
}

impl File {
    fn create(&mut self, draws: &mut Draws<'_>) -> Value {
        let path = format!("/folder-{}/file-{}", draws.below(self.folders), self.files);
        self.files += 1;
        self.paths.push(path.clone());
        body("create", [("path", Value::Text(path))])
    }

    fn append(&mut self, path: Value) -> Value {
        let number = format!("<{}>", self.records);
        self.records += 1;
        let data = format!("{number:.<width$}\n", width = self.record_bytes - 1);
        body("append", [("path", path), ("data", Value::Text(data))])
    }
}

fn read(path: Value) -> Value {
    body("read", [("path", path), ("offset", int(0_u64))])
}

impl Workload for File {
    fn rpcs(&self) -> &'static [Rpc] {
        RPCS
    }

    fn next(&mut self, _client: &ClientInfo<'_>, draws: &mut Draws<'_>) -> Value {
        if self.paths.is_empty() || draws.happens(self.create_percent, 100) {
            return self.create(draws);
        }
        let path = Value::text(draws.pick(&self.paths).as_str());
        if draws.happens(self.append_percent, 100) { self.append(path) } else { read(path) }
    }

    fn has_finals(&self) -> bool {
        true
    }

    fn next_final(
        &mut self,
        client: &ClientInfo<'_>,
        nth: u32,
        _draws: &mut Draws<'_>,
    ) -> Option<PlannedRequest> {
        let path = self.paths.get(nth as usize * client.clients + client.index)?;
        Some(PlannedRequest::now(read(Value::text(path.as_str()))))
    }

    fn is_idempotent(&self, request: &str) -> bool {
        request == "read"
    }

    fn numbered(&self) -> u64 {
        self.records.max(self.files)
    }

    fn number_after(&mut self, last: u64) {
        (self.records, self.files) = (last, last);
    }

    fn fork(&self) -> Box<dyn Workload> {
        Box::new(self.clone())
    }
}
