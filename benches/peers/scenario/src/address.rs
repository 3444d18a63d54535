//! Maps node indices to socket addresses, for simulators that use IP.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};

/// The port on which all hosts listen.
pub const PORT: u16 = 9_000;

/// Returns `10.0.0.1` for index 0, and so on.
///
/// # Panics
/// Panics if the index is above 254.
#[must_use]
pub fn address(index: usize) -> SocketAddr {
    let host = u8::try_from(index + 1).expect("the grid is small");
    (Ipv4Addr::new(10, 0, 0, host), PORT).into()
}

/// Reverses [`address`].
///
/// # Panics
/// Panics for an IPv6 address.
#[must_use]
pub fn index_of(address: SocketAddr) -> usize {
    match address.ip() {
        IpAddr::V4(ip) => usize::from(ip.octets()[3]) - 1,
        IpAddr::V6(ip) => panic!("no host has the address {ip}"),
    }
}
