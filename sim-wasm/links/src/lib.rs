//! Shared links: a failing run or a live session as text for an address.
//!
//! Architecture Invariant: every link that a release has written still opens. Decoding is bounded, because
//! anyone can write a link.

mod failure;
mod session;
mod text;

pub use failure::FailureLink;
pub use session::SessionLink;
pub use text::{LINK_BYTES_MAX, LinkError};
