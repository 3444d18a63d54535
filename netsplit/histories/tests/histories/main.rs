//! Tests how histories from files are judged.

#![cfg(test)]

mod command;
mod node;
mod notations;
mod published;
mod recorded;
