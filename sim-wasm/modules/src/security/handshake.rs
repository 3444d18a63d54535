//! Signed ephemeral Diffie-Hellman. Each side signs its role and the transcript: both names and both key shares.

use super::channels::SecureChannel;
use super::request::{INVALID_REQUEST, NamedError, OpenRequest, RequestOutcome, UNAVAILABLE};
use super::request::{bytes, hex, random_bytes};
use super::{AwaitedStep, DocumentService, ENTRIES_MAX};
use crate::kit::bodies::text;
use crate::kit::{Fields, NodeContext};
use crypto::{SEAL_KEY_BYTES, X25519_KEY_BYTES};
use trace::Value;

const DECRYPT_ERROR: NamedError = NamedError(51, "decrypt_error");

fn share_of(secret: &[u8]) -> String {
    crypto::hex(&crypto::x25519_public(secret).expect("a secret has the length of a key"))
}

fn channel_id(transcript: &str) -> String {
    crypto::hex(&crypto::sha256(transcript.as_bytes())[..8])
}

/// The key with which each side sends.
struct SessionKeys {
    client_key: Vec<u8>,
    server_key: Vec<u8>,
}

///  `message` has the other side's share.
fn session_keys(secret: &[u8], message: &Value, transcript: &str) -> Option<SessionKeys> {
    let shared = crypto::x25519_shared(secret, &bytes(message.get("share"))).ok()?;
    let derive = |role: &[u8]| crypto::hkdf(&shared, transcript.as_bytes(), role, SEAL_KEY_BYTES).ok();
    Some(SessionKeys { client_key: derive(b"client")?, server_key: derive(b"server")? })
}

struct AcceptedAnswer {
    finish: Fields,
    id: String,
    channel: SecureChannel,
}

impl DocumentService {
    fn sign(&self, role: &str, transcript: &str) -> Option<Value> {
        let seed = bytes(self.config.get("signing_key"));
        Some(hex(&crypto::ed25519_sign(&seed, format!("{role} {transcript}").as_bytes()).ok()?))
    }

    fn is_signed(&self, name: &str, role: &str, transcript: &str, message: &Value) -> bool {
        let key = bytes(self.setting("identities").get(name));
        crypto::ed25519_verify(
            &key,
            format!("{role} {transcript}").as_bytes(),
            &bytes(message.get("signature")),
        )
    }

    fn open_channel(&mut self, id: String, channel: SecureChannel) -> RequestOutcome {
        if self.channels.len() >= ENTRIES_MAX {
            return Err(UNAVAILABLE);
        }
        self.newest.clone_from(&id);
        self.channels.insert(id.clone(), channel);
        Ok(vec![("channel", Value::Text(id))])
    }

    pub(super) fn send_hello(&mut self, request: OpenRequest, context: &mut NodeContext<'_, '_>) {
        let server = request.text("peer").to_owned();
        let secret = random_bytes(X25519_KEY_BYTES, context);
        let hello = vec![("type", Value::text("hello")), ("share", Value::Text(share_of(&secret)))];
        self.call(&server, hello, AwaitedStep::Hello(request, secret), context);
    }

    pub(super) fn on_hello(
        &mut self,
        client: &str,
        hello: &Value,
        context: &mut NodeContext<'_, '_>,
    ) -> RequestOutcome {
        let secret = random_bytes(X25519_KEY_BYTES, context);
        let share = share_of(&secret);
        let transcript = format!("{client} {} {} {share}", context.my_name(), text(hello, "share"));
        let SessionKeys { client_key, server_key } =
            session_keys(&secret, hello, &transcript).ok_or(DECRYPT_ERROR)?;
        let signature = self.sign("server", &transcript).ok_or(INVALID_REQUEST)?;
        if self.handshakes.len() >= ENTRIES_MAX {
            self.handshakes.pop_first();
        }
        let channel = SecureChannel::new(client, server_key, client_key);
        self.handshakes.insert(channel_id(&transcript), (transcript, channel));
        Ok(vec![("share", Value::Text(share)), ("signature", signature)])
    }

    /// Returns the `finish` request and the channel that it opens, if the server's answer is genuine.
    fn accept_answer(&self, names: [&str; 2], secret: &[u8], answer: &Value) -> Option<AcceptedAnswer> {
        let [client, server] = names;
        let transcript = format!("{client} {server} {} {}", share_of(secret), text(answer, "share"));
        if !self.is_signed(server, "server", &transcript, answer) {
            return None;
        }
        let SessionKeys { client_key, server_key } = session_keys(secret, answer, &transcript)?;
        let id = channel_id(&transcript);
        let signature = self.sign("client", &transcript)?;
        let finish =
            vec![("type", Value::text("finish")), ("channel", Value::text(&id)), ("signature", signature)];
        Some(AcceptedAnswer { finish, id, channel: SecureChannel::new(server, client_key, server_key) })
    }

    pub(super) fn on_answer(
        &mut self,
        request: OpenRequest,
        secret: &[u8],
        answer: &Value,
        context: &mut NodeContext<'_, '_>,
    ) {
        let server = request.text("peer").to_owned();
        match self.accept_answer([context.my_name(), &server], secret, answer) {
            Some(AcceptedAnswer { finish, id, channel }) => {
                self.call(&server, finish, AwaitedStep::Finish(request, id, channel), context)
            }
            None => self.respond(request, Err(DECRYPT_ERROR), context),
        }
    }

    pub(super) fn on_finish(&mut self, finish: &Value) -> RequestOutcome {
        let (id, (transcript, channel)) =
            self.handshakes.remove_entry(text(finish, "channel")).ok_or(DECRYPT_ERROR)?;
        if !self.is_signed(&channel.peer, "client", &transcript, finish) {
            return Err(DECRYPT_ERROR);
        }
        self.open_channel(id, channel).map(|_| Vec::new())
    }

    pub(super) fn on_finished(
        &mut self,
        id: String,
        channel: SecureChannel,
        response: &Value,
    ) -> RequestOutcome {
        if text(response, "type") == "finish_ok" {
            self.open_channel(id, channel)
        } else {
            Err(DECRYPT_ERROR)
        }
    }
}
