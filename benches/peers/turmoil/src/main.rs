//! Runs the broadcast benchmark in turmoil and prints the results as one line of JSON.
//!
//! Unlike in Netsplit, time advances in ticks, and every tick runs every host. So the benchmark runs twice:
//! with the default tick of 1 ms, and with the longest tick that gives the same result. The latency is
//! constant.

use scenario::{
    FLOOD_MS, HOP_MS, INTERVAL_MS, NODES, PORT, Run, SETTLE_MS, SIMULATED_MS, SharedNode, VALUES, address,
    index_of,
};
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep, sleep_until};
use turmoil::net::UdpSocket;
use turmoil::{Builder, Result};

/// The receive queue of a host must be large enough that no datagram is dropped.
const UDP_CAPACITY: usize = 4_096;
/// This is enough for the digits of any value.
const MESSAGE_BYTES_MAX: usize = 16;

fn main() {
    Run::print(&[run("turmoil, ticks of 1 ms", 1), run("turmoil, ticks of 10 ms", INTERVAL_MS)]);
}

fn run(name: &str, tick_ms: u64) -> Run {
    let run = Run::measure(name, |nodes| simulate(nodes, tick_ms).expect("no host fails"));
    assert_eq!(run.slowest_ms(), FLOOD_MS, "every hop takes HOP_MS");
    run
}

fn simulate(nodes: &[SharedNode], tick_ms: u64) -> Result {
    let hop = Duration::from_millis(HOP_MS);
    let mut simulation = Builder::new()
        .rng_seed(1)
        .tick_duration(Duration::from_millis(tick_ms))
        .simulation_duration(Duration::from_millis(2 * SIMULATED_MS))
        .min_message_latency(hop)
        .max_message_latency(hop)
        .udp_capacity(UDP_CAPACITY)
        .build();
    for (index, node) in nodes.iter().enumerate() {
        let node = Arc::clone(node);
        simulation.host(address(index).ip(), move || relay(Arc::clone(&node)));
    }
    simulation.client(address(NODES).ip(), send());
    simulation.run()
}

/// Receives and forwards the messages of one node for ever.
async fn relay(node: SharedNode) -> Result {
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, PORT)).await?;
    let mut buffer = [0; MESSAGE_BYTES_MAX];
    loop {
        let (length, from) = socket.recv_from(&mut buffer).await?;
        let now_ms = u64::try_from(turmoil::elapsed().as_millis())?;
        let message = &buffer[..length];
        let mut node = node.lock().expect("one thread runs everything");
        node.receive(message, index_of(from), now_ms, |to| {
            socket.try_send_to(message, address(to)).expect("every node has bound its port");
        });
    }
}

async fn send() -> Result {
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, PORT)).await?;
    let start = Instant::now();
    for value in 0..VALUES {
        sleep_until(start + Duration::from_millis(u64::from(value) * INTERVAL_MS)).await;
        socket.send_to(value.to_string().as_bytes(), address(value as usize % NODES)).await?;
    }
    sleep(Duration::from_millis(SETTLE_MS)).await;
    Ok(())
}
