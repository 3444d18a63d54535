//! Runs the broadcast benchmark in madsim and prints the result as one line of JSON. It must be built with
//! `--cfg madsim`, or madsim would use the real network and clock.
//!
//! Unlike in Netsplit, an endpoint waits 1 ms before sending and 1 ms after receiving. It asks for a few
//! random microseconds, but madsim's shortest sleep is 1 ms. Each poll of a task also takes 50 to 100
//! simulated nanoseconds. So the network latency here is 2 ms less than a hop, drawn from a range of one
//! nanosecond. Simultaneous messages are received one per millisecond, which delays the slowest value by a
//! few milliseconds.

#[cfg(not(madsim))]
compile_error!("build this with RUSTFLAGS=\"--cfg madsim\"");

use futures_util::future::join_all;
use madsim::Config;
use madsim::net::Endpoint;
use madsim::runtime::Runtime;
use madsim::time::{Instant, sleep, sleep_until};
use scenario::{HOP_MS, INTERVAL_MS, NODES, Run, SETTLE_MS, SharedNode, VALUES, address, index_of};
use std::io::Result;
use std::sync::Arc;
use std::time::Duration;

/// The tag of every message.
const TAG: u64 = 1;
/// This is enough for the digits of any value.
const MESSAGE_BYTES_MAX: usize = 16;
/// The delay that the two endpoints add to a hop.
const ENDPOINTS_MS: u64 = 2;

fn main() {
    Run::print(&[Run::measure("madsim", simulate)]);
}

fn simulate(nodes: &[SharedNode]) {
    let hop = Duration::from_millis(HOP_MS - ENDPOINTS_MS);
    let mut config = Config::default();
    config.net.send_latency = hop..hop + Duration::from_nanos(1);
    let runtime = Runtime::with_seed_and_config(1, config);
    let start = runtime.block_on(async { Instant::now() });
    for (index, node) in nodes.iter().enumerate() {
        let host = runtime.create_node().ip(address(index).ip()).build();
        host.spawn(relay(index, Arc::clone(node), start));
    }
    let host = runtime.create_node().ip(address(NODES).ip()).build();
    let client = host.spawn(send(start));
    runtime.block_on(client).expect("the client does not panic").expect("the network is up");
}

/// Receives and forwards the messages of one node for ever.
async fn relay(index: usize, node: SharedNode, start: Instant) -> Result<()> {
    let endpoint = Endpoint::bind(address(index)).await?;
    let mut buffer = [0; MESSAGE_BYTES_MAX];
    loop {
        let (length, from) = endpoint.recv_from(TAG, &mut buffer).await?;
        let now_ms = start.elapsed().as_millis() as u64;
        let message = &buffer[..length];
        let mut sending = Vec::new();
        node.lock().expect("one thread runs everything").receive(message, index_of(from), now_ms, |to| {
            sending.push(endpoint.send_to(address(to), TAG, message));
        });
        // The sends run concurrently, because an endpoint waits before each one.
        join_all(sending).await.into_iter().collect::<Result<()>>()?;
    }
}

async fn send(start: Instant) -> Result<()> {
    let endpoint = Endpoint::bind(address(NODES)).await?;
    for value in 0..VALUES {
        sleep_until(start + Duration::from_millis(u64::from(value) * INTERVAL_MS)).await;
        endpoint.send_to(address(value as usize % NODES), TAG, value.to_string().as_bytes()).await?;
    }
    sleep(Duration::from_millis(SETTLE_MS)).await;
    Ok(())
}
