//! Tests how histories from files are judged.

#![cfg(test)]

mod node;
mod published;
mod recorded;
