//! Like `programs.rs`, for the rest of the node API: disk, connections, signatures, bytes and cryptography.

use super::cases::{check_cases, check_exhausting_cases, parse_cases};

#[test]
fn invalid_disk_calls_are_reported() {
    check_cases(&parse_cases(include_str!("node_disk.py")));
}

#[test]
fn invalid_connection_calls_are_reported() {
    check_cases(&parse_cases(include_str!("node_connections.py")));
}

#[test]
fn forged_senders_and_invalid_signatures_are_reported() {
    check_cases(&parse_cases(include_str!("node_names.py")));
}

#[test]
fn invalid_byte_arguments_are_reported() {
    check_cases(&parse_cases(include_str!("node_bytes.py")));
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn invalid_crypto_calls_are_reported() {
    check_cases(&parse_cases(include_str!("node_crypto.py")));
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn oversized_data_is_rejected() {
    check_exhausting_cases(&parse_cases(include_str!("node_large.py")));
}
