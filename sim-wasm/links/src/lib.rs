//! Shared links: a failing run, a live session, an assignment or a demo's file as text for an address.
//!
//! Architecture Invariant: every link that a release has written still opens. Decoding is bounded, because
//! anyone can write a link.

mod assignment;
mod failure;
mod session;
mod text;

pub use assignment::Assignment;
pub use failure::FailureLink;
pub use session::{EncodedSession, SessionLink};
pub use text::{
    LINK_BYTES_MAX, LinkError, decode, decode_bytes, decode_bytes_up_to, encode, encode_bytes, file_slug,
};
