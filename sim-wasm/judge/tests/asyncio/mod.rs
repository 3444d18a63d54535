//! Tests `asyncio` in nodes, and programs that were written for Maelstrom.

mod errors;
mod maelstrom;
mod tasks;
