//! Tests the prebuilt programs in small clusters.

#![cfg(test)]

mod consistency;
mod deduplication;
mod demos;
mod gossip_flood;
mod gossip_probes;
mod gossip_random;
mod gossip_repairs;
mod ledger;
mod malformed_requests;
mod measured_store;
mod messages;
mod open_loop;
mod random_requests;
mod reference_models;
mod replicated_stores;
mod requests;
mod retries;
mod support;
mod table;
mod task_services;
mod version_store;
