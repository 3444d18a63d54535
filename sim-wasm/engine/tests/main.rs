//! Tests the engine with golden transcripts, random runs and reference models.

#![cfg(test)]

mod connections;
mod disk_model;
mod forks;
mod handlers;
mod invariants;
mod keyed_draws;
mod observer;
mod recorded_choices;
mod stream;
mod stream_close;
mod stream_model;
mod stream_model_mutations;
mod stream_rules;
mod support;
mod transcripts;
mod views;
