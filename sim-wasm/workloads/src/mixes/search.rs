//! The `search` workload: clients index, delete and query documents whose words have a Zipf distribution.

use crate::keys::KeyDistribution;
use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field, optional};
use crate::sampling::uniform;
use crate::workload::{ClientInfo, Workload, body, int};
use rand::{Rng, RngCore};
use settings::count;
use trace::Value;

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "search",
    description: "Clients add, replace and delete documents, and search for documents that contain certain words. A \
           few words, such as w0, occur in nearly all documents, and most words are rare (Zipf's law).",
    settings: &[
        count("documents", 200, 1..=100_000, "number of document IDs"),
        count("words", 1_000, 1..=KeyDistribution::COUNT_MAX, "number of different words"),
        count("zipf_percent", 100, 0..=300, "the exponent of Zipf's law times 100"),
        count("text_words", 12, 1..=500, "mean number of words in a document; at most twice as many"),
        count("query_percent", 50, 0..=100, "percentage of operations that are searches"),
        count("delete_percent", 10, 0..=100, "percentage of changes that are deletions"),
        count("size", 10, 1..=10_000, "largest number of hits per search"),
    ],
    rpcs: RPCS,
    build: |settings| {
        Box::new(SearchWorkload {
            documents: settings.count("documents"),
            words: KeyDistribution::zipf(settings.count("words"), settings.count("zipf_percent")),
            text_words: settings.count("text_words"),
            query_percent: settings.count("query_percent"),
            delete_percent: settings.count("delete_percent"),
            size: settings.count("size"),
        })
    },
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "index",
        description: "Adds a document, or replaces the one with the same ID.",
        request: &[
            field("id", FieldType::Text, "d0 and so on"),
            field("text", FieldType::Text, "words with single spaces between them"),
        ],
        response: &[optional("version", FieldType::Int, "the version, if the node keeps versions")],
    },
    Rpc {
        name: "delete",
        description: "Deletes a document. This succeeds even if there is no such document.",
        request: &[field("id", FieldType::Text, "its name")],
        response: &[optional("version", FieldType::Int, "the deleted version, if the node keeps versions")],
    },
    Rpc {
        name: "query",
        description: "Searches for documents that contain all the words.",
        request: &[
            field("words", FieldType::List, "one to three different words"),
            field("size", FieldType::Int, "largest number of hits"),
        ],
        response: &[
            field("hits", FieldType::List, "the IDs of the documents, the best one first"),
            optional("total", FieldType::Int, "number of documents that contain the words"),
        ],
    },
];

#[derive(Debug, Clone)]
struct SearchWorkload {
    documents: u64,
    words: KeyDistribution,
    text_words: u64,
    query_percent: u64,
    delete_percent: u64,
    size: u64,
}

impl SearchWorkload {
    fn word(&mut self, rng: &mut dyn RngCore) -> String {
        format!("w{}", self.words.sample(rng))
    }

    fn query(&mut self, rng: &mut dyn RngCore) -> Value {
        let count = rng.gen_range(1..=3);
        let mut words: Vec<String> = (0..count).map(|_| self.word(rng)).collect();
        words.sort();
        words.dedup();
        let words = words.into_iter().map(Value::Text).collect();
        body("query", [("words", Value::List(words)), ("size", int(self.size))])
    }
}

impl Workload for SearchWorkload {
    fn next_request(&mut self, _client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        if rng.gen_range(0..100) < self.query_percent {
            return self.query(rng);
        }
        let id = Value::Text(format!("d{}", uniform(rng, 0..self.documents)));
        if rng.gen_range(0..100) < self.delete_percent {
            return body("delete", [("id", id)]);
        }
        let count = rng.gen_range(1..=self.text_words * 2);
        let words: Vec<String> = (0..count).map(|_| self.word(rng)).collect();
        body("index", [("id", id), ("text", Value::Text(words.join(" ")))])
    }

    fn is_read_only(&self, request: &str) -> bool {
        request == "query"
    }
}
