//! A session as text for an address: a version character, then base64url of the compressed postcard encoding.
//! The checksum of zlib detects a link that was cut off or mistyped.

use super::{Place, SessionRecord, TIME_MAX};
use crate::Digest;
use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use serde::{Deserialize, Serialize};
use std::fmt;

/// This leaves 200 bytes of 8 KB for the rest of the address.
pub const LINK_BYTES_MAX: usize = 7_800;
const DECOMPRESSED_BYTES_MAX: usize = 256 * 1024;
const COMPRESSION_LEVEL: u8 = 9;
const VERSION: char = '1';

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionLink {
    pub record: SessionRecord,
    pub position: Place,
    /// The result of [`super::LiveRun::digest`] at the position. It is `None` if the learner's program didn't
    /// fit into the link, so that the modules run in its place.
    pub digest: Option<Digest>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SessionLinkError {
    TooLong,
    OtherVersion,
    Malformed,
}

impl fmt::Display for SessionLinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::TooLong => "This session is too long for a link. Undo some actions, or start again.",
            Self::OtherVersion => "This link is from another version of Netsplit. Try reloading the page.",
            Self::Malformed => "This link is incomplete or damaged. Check that you copied all of it.",
        })
    }
}

impl std::error::Error for SessionLinkError {}

impl SessionLink {
    /// Returns text that needs no escaping in an address, and whether it omits the learner's program.
    ///
    /// # Errors
    /// Fails if the session is too long even without the program.
    pub fn encode(mut self) -> Result<(String, bool), SessionLinkError> {
        if let Some(text) = self.encode_whole() {
            return Ok((text, false));
        }
        self.record.setup.program.take().ok_or(SessionLinkError::TooLong)?;
        self.digest = None;
        Ok((self.encode_whole().ok_or(SessionLinkError::TooLong)?, true))
    }

    fn encode_whole(&self) -> Option<String> {
        let bytes = postcard::to_allocvec(self).ok().filter(|bytes| bytes.len() < DECOMPRESSED_BYTES_MAX)?;
        let text = Base64UrlUnpadded::encode_string(&compress_to_vec_zlib(&bytes, COMPRESSION_LEVEL));
        (text.len() < LINK_BYTES_MAX).then(|| format!("{VERSION}{text}"))
    }

    /// # Errors
    /// Fails unless the text holds a session within all limits.
    pub fn decode(text: &str) -> Result<Self, SessionLinkError> {
        match text.strip_prefix(VERSION) {
            Some(content) if text.len() <= LINK_BYTES_MAX => {
                Self::decode_content(content).ok_or(SessionLinkError::Malformed)
            }
            None if text.starts_with(|first: char| first.is_ascii_digit()) => {
                Err(SessionLinkError::OtherVersion)
            }
            _ => Err(SessionLinkError::Malformed),
        }
    }

    fn decode_content(content: &str) -> Option<Self> {
        let compressed = Base64UrlUnpadded::decode_vec(content).ok()?;
        let bytes = decompress_to_vec_zlib_with_limit(&compressed, DECOMPRESSED_BYTES_MAX).ok()?;
        let link: Self = postcard::from_bytes(&bytes).ok()?;
        (link.record.validate().is_ok() && link.position.at <= TIME_MAX).then_some(link)
    }
}
