//! Tests the cryptography and the byte helpers.

#![cfg(test)]

mod compression;
mod corruption;
mod encoding;
mod hashes;
mod keys;
mod support;
