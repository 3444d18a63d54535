//! Tests the workloads against stub servers.

#![cfg(test)]

mod brokers;
mod calibration;
mod generators;
mod load;
mod registry;
mod support;
mod timeouts;
