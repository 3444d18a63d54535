//! Benchmarks of Netsplit's engine, each of which prints one line of JSON. `broadcast` uses the same format
//! as the other simulators. `gossip` and `memory` print rows for `./dev bench`.

mod broadcast;
mod gossip;
mod memory;
mod rows;

fn main() {
    match std::env::args().nth(1).as_deref() {
        Some("broadcast") => broadcast::print(),
        Some("gossip") => gossip::print(),
        Some("memory") => memory::print(),
        _ => {
            eprintln!("netsplit-peer-ours broadcast | gossip | memory");
            std::process::exit(2);
        }
    }
}
