//! Binds the `crypto` crate to Python, for both nodes and scenarios.

use crate::interpreter::host::PyError;
use crate::run::arguments::Arguments;
use crypto::CryptoError;
use monty_types::{ExcType, MontyObject};
use trace::Time;

const PBKDF2_COST_MS_MAX: i64 = 10_000;

/// A public-key operation counts as hashing this many bytes.
const PUBLIC_KEY_COST_BYTES: usize = 64 * 1024;

/// One call of a primitive, with the cost that a node pays for it.
#[derive(Default)]
pub struct CryptoCall {
    /// The work, measured in hashed bytes.
    pub bytes: usize,
    /// The simulated time that password hashing takes.
    pub duration: Option<Time>,
}

impl CryptoCall {
    pub fn run(&mut self, primitive: &str, arguments: &Arguments<'_>) -> Result<MontyObject, PyError> {
        let data = |name, label| arguments.data(name, label, None);
        let output = match primitive {
            "sha256" => crypto::sha256(self.charge(data("data", "what is hashed")?)).to_vec(),
            "hmac_sha256" => {
                let key = data("key", "a key")?;
                crypto::hmac_sha256(key, self.charge(data("data", "what is tagged")?)).to_vec()
            }
            "hkdf" => return Self::hkdf(arguments),
            "pbkdf2" => return self.pbkdf2(arguments),
            "seal" | "open" => return self.seal_or_open(primitive == "seal", arguments),
            "equal" => {
                let a = data("a", "what is compared")?;
                let b = data("b", "what is compared")?;
                return Ok(MontyObject::bool(crypto::equal(a, self.charge(b))));
            }
            "hex" => {
                let data = self.charge(data("data", "what is written as hex")?);
                return Ok(MontyObject::string(crypto::hex(data)));
            }
            "unhex" => {
                let text = arguments.labelled_text("text", "hex")?;
                crypto::unhex(text).map_err(|error| crypto_error(arguments, &error))?
            }
            _ => return self.public_key_operation(primitive, arguments),
        };
        Ok(MontyObject::bytes(output))
    }

    /// Counts the data, and passes it on.
    fn charge<'a>(&mut self, data: &'a [u8]) -> &'a [u8] {
        self.bytes += data.len();
        data
    }

    fn hkdf(arguments: &Arguments<'_>) -> Result<MontyObject, PyError> {
        let secret = arguments.data("secret", "a secret", None)?;
        let salt = arguments.data("salt", "a salt", Some(b""))?;
        let info = arguments.data("info", "info", Some(b""))?;
        let max = crypto::DERIVED_BYTES_MAX as i64;
        let length = arguments.integer_in("length", "the length of a key", 1..=max, Some(32))?;
        crypto::hkdf(secret, salt, info, length as usize)
            .map(MontyObject::bytes)
            .map_err(|error| crypto_error(arguments, &error))
    }

    fn pbkdf2(&mut self, arguments: &Arguments<'_>) -> Result<MontyObject, PyError> {
        let password = arguments.data("password", "a password", None)?;
        let salt = arguments.data("salt", "a salt", None)?;
        let cost = arguments.integer_in("cost_ms", "cost_ms", 1..=PBKDF2_COST_MS_MAX, None)?;
        self.bytes += PUBLIC_KEY_COST_BYTES;
        let hash = crypto::simulated_pbkdf2(password, salt, cost.unsigned_abs());
        self.duration = Some(Time::from_ms(cost.unsigned_abs()));
        Ok(MontyObject::bytes(hash))
    }

    fn seal_or_open(&mut self, is_seal: bool, arguments: &Arguments<'_>) -> Result<MontyObject, PyError> {
        let key = arguments.bytes("key", "a key")?;
        let nonce = arguments.bytes("nonce", "a nonce")?;
        let associated = arguments.data("associated", "associated data", Some(b""))?;
        let output = if is_seal {
            let plaintext = arguments.data("plaintext", "what is sealed", None)?;
            crypto::seal(key, nonce, self.charge(plaintext), associated)
        } else {
            crypto::open(key, nonce, self.charge(arguments.bytes("box", "a box")?), associated)
        };
        output.map(MontyObject::bytes).map_err(|error| crypto_error(arguments, &error))
    }

    fn public_key_operation(
        &mut self,
        primitive: &str,
        arguments: &Arguments<'_>,
    ) -> Result<MontyObject, PyError> {
        self.bytes += PUBLIC_KEY_COST_BYTES;
        let output = match primitive {
            "x25519_public" => crypto::x25519_public(arguments.bytes("secret", "a secret")?).map(Vec::from),
            "x25519_shared" => {
                let public = arguments.bytes("public", "a public share")?;
                crypto::x25519_shared(arguments.bytes("secret", "a secret")?, public).map(Vec::from)
            }
            "ed25519_public" => crypto::ed25519_public(arguments.bytes("seed", "a seed")?).map(Vec::from),
            "ed25519_sign" => {
                let message = arguments.data("message", "a message", None)?;
                crypto::ed25519_sign(arguments.bytes("seed", "a seed")?, self.charge(message)).map(Vec::from)
            }
            _ => {
                let message = arguments.data("message", "a message", None)?;
                let public = arguments.bytes("public", "a public key")?;
                let signature = arguments.bytes("signature", "a signature")?;
                let valid = crypto::ed25519_verify(public, self.charge(message), signature);
                return Ok(MontyObject::bool(valid));
            }
        };
        output.map(MontyObject::bytes).map_err(|error| crypto_error(arguments, &error))
    }
}

pub fn crypto_error(arguments: &Arguments<'_>, error: &CryptoError) -> PyError {
    PyError { kind: ExcType::ValueError, message: format!("{}: {error}", arguments.function_name()) }
}
