//! `mapreduce-node` and `stream-node`: batch jobs after Dean and Ghemawat (2004), and stream operators after
//! Apache Flink.

mod backpressure;
mod checkpoints;
mod coordinator;
mod mapreduce;
mod pairs;
mod stream;
mod windows;

use crate::kit::ProtocolProcess;
use crate::{Module, ModuleRole};
use mapreduce::MapReduceNode;
use settings::words;
use stream::StreamOperator;

pub const MODULES: &[Module] = &[
    Module {
        name: "mapreduce-node",
        description: "Counts words with MapReduce. `run {job, texts}` → `{result}` maps the texts on the other \
           nodes; the job is `count` or `median`. `split {task, pairs}` stores 4 sorted partitions, \
           `fetch {task, partition}` → `{pairs}` reads one, and `merge {partition, locations}` → `{groups}` joins \
           those of several nodes. If there is a process `files`, the nodes also run a job of 8 map tasks and 4 \
           reduce tasks on its files. n1 hands them out, and repeats those that time out or lose their output.",
        role: ModuleRole::Node,
        settings: &[],
        factory: |_| Box::new(ProtocolProcess::new(MapReduceNode::default())),
    },
    Module {
        name: "stream-node",
        description: "A stream operator. It sums `event {key, at, value}` in tumbling windows of 1,000 ms, sends \
           `result {key, window, sum}` to `output`, and allows 5,000 ms of lateness. It derives its watermark from \
           the events until a source sends `watermark {time}`. After `restore {id, epoch}` it counts \
           `event {key, epoch}`, and saves a checkpoint when `barrier {id, epoch}` has come from all sources. If \
           there is a process `source`, n1 polls it for words, and the other nodes count them with backpressure.",
        role: ModuleRole::Node,
        settings: &[words(
            "sources",
            "the processes that send events; `s1`, `s2` and `s3` if the list is empty",
        )],
        factory: |settings| Box::new(ProtocolProcess::new(StreamOperator::new(&settings.words("sources")))),
    },
];
