//! Tests of the `list_append` and `rw_register` checks and of their cycle search.

mod cycles;
mod implied_orders;
mod malformed;
mod serializability;
mod store;
