//! Reference entries for signatures, packing, compression and cryptography.

use crate::api::{ApiSection, entry};

pub const SIGNATURES: ApiSection = ApiSection {
    title: "Signatures",
    description: "Ideal signatures for protocols with Byzantine nodes: no node can forge the signature of another. They are valid \
           within one run. For keys that can be shared or stolen, use `crypto`.",
    entries: &[
        entry(
            "sign",
            "(body)",
            "This node's signature of a value that a message can hold: a text to send along. The order of a dict's keys doesn't matter; `1` and `1.0` are different.",
        ),
        entry(
            "verify",
            "(node, body, signature)",
            "Whether `signature` is this node's signature of `body`. `False` also if there is no such node or if `signature` is no signature.",
        ),
    ],
};

pub const BYTES: ApiSection = ApiSection {
    title: "Bytes",
    description: "",
    entries: &[
        entry(
            "pack",
            "(number, width)",
            "A whole number from 0 on as `width` bytes (1 to 8), the most significant byte first. `ValueError` if it doesn't fit.",
        ),
        entry("unpack", "(data)", "The number that `pack` stored in these 1 to 8 bytes."),
        entry(
            "compress",
            "await (data)",
            "Compresses data, and adds a checksum. Occupies a core like `work`, for 1 ms per 50 kB. At most 16 MB.",
        ),
        entry(
            "decompress",
            "await (data, limit=16777216)",
            "Decompresses what `compress` returned. Occupies a core for 1 ms per 200 kB of output. `ValueError` if the data is damaged, or if the output is larger than `limit` bytes.",
        ),
    ],
};

pub const CRYPTO: ApiSection = ApiSection {
    title: "Cryptography",
    description: "Real algorithms. Data and messages can be text or bytes. Keys, nonces and other random values are bytes. The result \
           is bytes: use `crypto.hex(...)` to send it in a message. A key of the wrong length raises `ValueError`.",
    entries: &[
        entry("crypto.sha256", "(data)", "The SHA-256 hash: 32 bytes."),
        entry(
            "crypto.hmac_sha256",
            "(key, data)",
            "The authentication code of data under a key (HMAC, RFC 2104): 32 bytes. The key can have any length and be text. Compare codes with `crypto.equal`.",
        ),
        entry(
            "crypto.hkdf",
            "(secret, salt=b\"\", info=b\"\", length=32)",
            "Derives a key of `length` bytes (1 to 8160) from a secret that is hard to guess (RFC 5869). A different `salt` or `info` gives an unrelated key.",
        ),
        entry(
            "crypto.pbkdf2",
            "await (password, salt, cost_ms)",
            "A password hash of 32 bytes that takes `cost_ms` (1 to 10,000) of a core, like `work`. A different cost gives a different hash.",
        ),
        entry(
            "crypto.seal",
            "(key, nonce, plaintext, associated=b\"\")",
            "Encrypts and authenticates (ChaCha20-Poly1305, RFC 8439). The result is 16 bytes longer than the plaintext. The key has 32 bytes, the nonce 12. Never use a nonce twice with the same key. `associated` is authenticated but not included: `crypto.open` needs the same value.",
        ),
        entry(
            "crypto.open",
            "(key, nonce, box, associated=b\"\")",
            "Decrypts what `crypto.seal` returned. `ValueError` if the key, the nonce or `associated` differs, or if a single bit was changed.",
        ),
        entry(
            "crypto.x25519_public",
            "(secret)",
            "The public key for a secret of 32 random bytes, such as `crypto.random_bytes(32)` (RFC 7748).",
        ),
        entry(
            "crypto.x25519_shared",
            "(secret, public)",
            "The shared secret that both ends compute, each from its own secret and the other's public key: 32 bytes. Derive keys from it with `crypto.hkdf`. It doesn't prove who the other end is. `ValueError` for a public key that gives only zeros.",
        ),
        entry("crypto.ed25519_public", "(seed)", "The public key for a signing seed of 32 bytes (RFC 8032)."),
        entry("crypto.ed25519_sign", "(seed, message)", "A signature of 64 bytes."),
        entry(
            "crypto.ed25519_verify",
            "(public, message, signature)",
            "Whether the signature is valid for this message and public key. `False` also for bytes that are no key or no signature.",
        ),
        entry(
            "crypto.equal",
            "(a, b)",
            "Whether two texts or bytes are equal. The time that it takes doesn't show where they differ.",
        ),
        entry(
            "crypto.random_bytes",
            "(count)",
            "0 to 65,536 random bytes that no other node can guess. They don't affect Python's `random`, and differ in each incarnation of a node.",
        ),
        entry("crypto.hex", "(data)", "Bytes as text, two hexadecimal digits each."),
        entry("crypto.unhex", "(text)", "The bytes of such a text. `ValueError` if it isn't hexadecimal."),
    ],
};
