//! Tests the node API through `judge::run`: signatures, bytes and cryptography.

use crate::common::handler::{assert_passes, assert_passes_in, program};
use trace::EventKind;

// ---- signatures ---------------------------------------------------------------------------------

#[test]
fn a_signature_is_only_valid_for_its_signer_and_body() {
    assert_passes(
        "@node.on(\"ask\")\ndef ask(msg):\n    reply(msg, {\"type\": \"ask_ok\", \"signature\": sign({\"b\": [1, {\"y\": 2, \"x\": 1}], \"a\": None})})\n",
        r#"
body = {"a": None, "b": [1, {"x": 1, "y": 2}]}
signature = (await rpc("n2", {"type": "ask"}))["signature"]
assert type(signature) is str
assert verify("n2", body, signature) is True
assert verify(node="n2", body={"b": (1, {"y": 2, "x": 1}), "a": None}, signature=signature)
assert not verify("n1", body, signature)
assert not verify("n2", {**body, "a": 0}, signature)
assert verify("n1", 5, sign(5)) and not verify("n1", 5.0, sign(5))
assert verify("n1", None, sign(None))
for invalid in [None, 5, "", signature + "0", signature.upper() + " ", [signature], b"x"]:
    assert verify("n2", body, invalid) is False
assert verify("nobody", body, signature) is False
"#,
    );
}

// ---- bytes --------------------------------------------------------------------------------------

#[test]
fn numbers_are_packed_with_the_most_significant_byte_first() {
    assert_passes(
        "",
        r#"
assert pack(258, 2) == b"\x01\x02" and pack(0, 1) == b"\x00"
assert pack(number=1, width=8) == b"\x00" * 7 + b"\x01"
assert unpack(b"\x01\x02") == 258
for n in [0, 1, 2**31, 2**32, 2**53 + 1, 10**18, 2**63 - 1, 2**63, 2**64 - 1]:
    assert unpack(pack(n, 8)) == n, n
"#,
    );
}

#[test]
fn compression_is_reversible_and_takes_cpu_time() {
    assert_passes(
        "",
        r#"
text = "all work and no play " * 50_000
began = now()
small = await compress(text)
assert len(small) < 10_000 and now() - began == 21, now() - began
began = now()
assert await decompress(small) == text.encode() and now() - began in (5, 6)
assert await decompress(await compress(b"")) == b""
"#,
    );
}

// ---- cryptography -------------------------------------------------------------------------------

#[test]
fn the_primitives_match_published_test_vectors() {
    assert_passes(
        "import hashlib\n",
        r#"
assert crypto.sha256("abc") == hashlib.sha256(b"abc").digest()
assert crypto.hex(crypto.sha256(b"")) == "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"
assert crypto.unhex("E3b0") == b"\xe3\xb0"
# RFC 4231, test case 2; RFC 5869, test case 3.
tag = crypto.hmac_sha256("Jefe", "what do ya want for nothing?")
assert crypto.hex(tag) == "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843"
key = crypto.hkdf(b"\x0b" * 22, length=42)
assert crypto.hex(key) == "8da4e775a563c18f715f802a063c5a31b8a11f5c5ee1879ec3454e5f3c738d2d9d201395faa4b61a96c8"
assert crypto.equal("a", b"a") and not crypto.equal(b"a", b"b") and not crypto.equal(b"a", b"ab")
"#,
    );
}

#[test]
fn decryption_needs_the_right_key_and_unmodified_data() {
    assert_passes(
        "",
        r#"
key, nonce = crypto.random_bytes(32), crypto.random_bytes(12)
box = crypto.seal(key, nonce, "secret", associated="to n2")
assert len(box) == 6 + 16
assert crypto.open(key, nonce, box, associated=b"to n2") == b"secret"
for arguments in [(key, nonce, box, b""), (bytes(32), nonce, box, b"to n2"), (key, nonce, box[:-1], b"to n2"), (key, nonce, b"", b"")]:
    try:
        crypto.open(*arguments)
        assert False
    except ValueError as error:
        assert "does not open" in str(error)
"#,
    );
}

#[test]
fn key_agreement_and_ed25519_signatures_work() {
    assert_passes(
        "",
        r#"
a, b = crypto.random_bytes(32), crypto.random_bytes(32)
assert crypto.x25519_shared(a, crypto.x25519_public(b)) == crypto.x25519_shared(b, crypto.x25519_public(a))
public = crypto.ed25519_public(a)
signature = crypto.ed25519_sign(a, "pay 5")
assert len(signature) == 64
assert crypto.ed25519_verify(public, b"pay 5", signature)
assert not crypto.ed25519_verify(public, "pay 6", signature)
assert not crypto.ed25519_verify(b"short", "pay 5", signature)
"#,
    );
}

#[test]
fn a_password_hash_takes_the_requested_time() {
    assert_passes(
        "",
        r#"
began = now()
hash = await crypto.pbkdf2("hunter2", b"salt", 50)
assert now() - began == 50 and len(hash) == 32
assert hash == await crypto.pbkdf2("hunter2", b"salt", 50)
assert hash != await crypto.pbkdf2("hunter2", b"salt", 51)
assert hash != await crypto.pbkdf2("hunter2", b"pepper", 50)
"#,
    );
}

#[test]
fn random_bytes_differ_between_incarnations_and_nodes_and_do_not_affect_random() {
    let top_level = "import random\n@node.on(\"ask\")\ndef ask(msg):\n    reply(msg, {\"type\": \"ask_ok\", \"bytes\": crypto.hex(crypto.random_bytes(8))})\n";
    let go = r#"
mine = [crypto.hex(crypto.random_bytes(8)), crypto.hex(crypto.random_bytes(8))]
mine.append((await rpc("n2", {"type": "ask"}))["bytes"])
before = disk.read_lines("seen")
assert len(set(before + mine)) == len(before) + 3
disk.append("seen", "\n".join(mine) + "\n")
await disk.sync("seen")
assert len(crypto.random_bytes(65536)) == 65536 and crypto.random_bytes(0) == b""
"#;
    // n1 handles the second request in a new incarnation, while n2 keeps running.
    assert_passes_in(&program(top_level, go), "twice");
    let random_after = |go: &str| {
        let program = program("import random\n", &format!("{go}\nlog(random.random())"));
        let report = assert_passes_in(&program, "go");
        let log_line = report.trace.events.iter().find_map(|event| match &event.kind {
            EventKind::Log { text, .. } => Some(text.clone()),
            _ => None,
        });
        log_line.expect("the program logs the number")
    };
    assert_eq!(random_after("pass"), random_after("crypto.random_bytes(100)"));
}

#[test]
fn string_hashes_are_stable_only_within_one_incarnation() {
    let top_level =
        "@node.on(\"ask\")\ndef ask(msg):\n    reply(msg, {\"type\": \"ask_ok\", \"hash\": hash(\"key\")})\n";
    let go = r#"
assert hash("key") == hash("k" + "ey") and type(hash("key")) is int
assert hash(b"key") == hash(b"key") and hash(("key", 1)) == hash(("key", 1))
assert hash(5) == 5 and hash(True) == 1 and hash((1, 2)) == hash((1, 2))
assert {"key": 1}["k" + "ey"] == 1
mine = [hash("key"), hash(("key", 1)), (await rpc("n2", {"type": "ask"}))["hash"]]
before = disk.read_lines("seen")
assert len(set(before + [str(n) for n in mine])) == 3 + len(before) * 2 // 3, (before, mine)
disk.append("seen", "\n".join([str(n) for n in mine]) + "\n")
await disk.sync("seen")
try:
    hash([])
    assert False
except TypeError:
    pass
"#;
    // n1 handles the second request in a new incarnation. n2 keeps running, so its hash stays the same.
    assert_passes_in(&program(top_level, go), "twice");
}
