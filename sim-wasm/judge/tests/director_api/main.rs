//! What scenarios can do, shown one power at a time: it acts, and it ends with `heal`. The node that most of
//! it is shown on is `node.py`.

mod background;
mod checks;
mod cluster;
mod forks;
mod imports;
mod machines;
mod maelstrom;
mod network;
mod processes;
mod streams;
mod support;
mod triggers;
mod workloads;
