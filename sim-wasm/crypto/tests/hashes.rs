//! Checks hashes, HMAC tags and derived keys against published test vectors.

use crate::support::bytes;
use crypto::{CryptoError, hex, hkdf, hmac_sha256, pbkdf2, sha256};

#[test]
fn sha256_gives_the_published_hashes() {
    // These are the empty message and tests 1 to 4 of RFC 6234, section 8.5 (FIPS 180-4).
    let million = "a".repeat(1_000_000);
    let eighty = "01234567".repeat(80);
    let cases = [
        ("", "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"),
        ("abc", "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"),
        (
            "abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq",
            "248d6a61d20638b8e5c026930c3e6039a33ce45964ff2167f6ecedd419db06c1",
        ),
        (&million, "cdc76e5c9914fb9281a1c7e284d73e67f1809a48a497200e046d39ccc7112cd0"),
        (&eighty, "594847328451bdfa85056225462cc1d867d877fb388df0ce35f25ab5562bfbb5"),
    ];
    for (message, expected) in cases {
        assert_eq!(hex(&sha256(message.as_bytes())), expected, "{} bytes", message.len());
    }
}

#[test]
fn hmac_sha256_gives_the_published_tags() {
    // RFC 4231, section 4: test cases 1 to 4, 6 and 7 (5 is about a truncated tag).
    let long_key = [0xaa; 131];
    let counting: Vec<u8> = (1..=25).collect();
    let long_text = "This is a test using a larger than block-size key and a larger than block-size data. \
                     The key needs to be hashed before being used by the HMAC algorithm.";
    let cases: [(&[u8], &[u8], &str); 6] = [
        (&[0x0b; 20], b"Hi There", "b0344c61d8db38535ca8afceaf0bf12b881dc200c9833da726e9376c2e32cff7"),
        (
            b"Jefe",
            b"what do ya want for nothing?",
            "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843",
        ),
        (&[0xaa; 20], &[0xdd; 50], "773ea91e36800e46854db8ebd09181a72959098b3ef8c122d9635514ced565fe"),
        (&counting, &[0xcd; 50], "82558a389a443c0ea4cc819899f2083a85f0faa3e578f8077a2e3ff46729665b"),
        (
            &long_key,
            b"Test Using Larger Than Block-Size Key - Hash Key First",
            "60e431591ee0b67f0d8a26aacbf5b77f8e0bc6213728c5140546040f0ee37f54",
        ),
        (&long_key, long_text.as_bytes(), "9b09ffa71b942fcb27635fbcd5b0e944bfdc63644f0713938a7f51535c3a35e2"),
    ];
    for (key, data, expected) in cases {
        assert_eq!(hex(&hmac_sha256(key, data)), expected);
    }
}

#[test]
fn hkdf_gives_the_published_keys() {
    // These are the SHA-256 vectors of RFC 5869, appendix A.1 to A.3.
    let byte_range = |from: u8, to: u8| (from..=to).collect::<Vec<u8>>();
    let cases = [
        (
            vec![0x0b; 22],
            byte_range(0x00, 0x0c),
            byte_range(0xf0, 0xf9),
            "3cb25f25faacd57a90434f64d0362f2a2d2d0a90cf1a5a4c5db02d56ecc4c5bf34007208d5b887185865",
        ),
        (
            byte_range(0x00, 0x4f),
            byte_range(0x60, 0xaf),
            byte_range(0xb0, 0xff),
            "b11e398dc80327a1c8e7f78c596a49344f012eda2d4efad8a050cc4c19afa97c59045a99cac7827271cb41c65e590e09\
             da3275600c2f09b8367793a9aca3db71cc30c58179ec3e87c14c01d5c1f3434f1d87",
        ),
        (
            vec![0x0b; 22],
            Vec::new(),
            Vec::new(),
            "8da4e775a563c18f715f802a063c5a31b8a11f5c5ee1879ec3454e5f3c738d2d9d201395faa4b61a96c8",
        ),
    ];
    for (secret, salt, info, expected) in cases {
        let expected = bytes(expected);
        assert_eq!(hkdf(&secret, &salt, &info, expected.len()), Ok(expected));
    }
}

#[test]
fn hkdf_rejects_lengths_out_of_range() {
    assert_eq!(hkdf(b"s", b"", b"", 8_160).map(|key| key.len()), Ok(8_160));
    for length in [0, 8_161, usize::MAX] {
        let error = hkdf(b"s", b"", b"", length).unwrap_err();
        assert!(error.to_string().starts_with("the length of a derived key is at least 1 and at most 8160"));
    }
}

#[test]
fn pbkdf2_gives_the_published_hashes() {
    // RFC 7914, section 11, gives 64 bytes. PBKDF2 computes each block of 32 independently, so the first half
    // must match.
    let one = "55ac046e56e3089fec1691c22544b605f94185216dde0465e68b9d57c20dacbc";
    let many = "4ddcd8f60b98be21830cee5ef22701f9641a4418d04c0414aeff08876b34ab56";
    assert_eq!(pbkdf2(b"passwd", b"salt", 1).map(|hash| hex(&hash)).as_deref(), Ok(one));
    assert_eq!(pbkdf2(b"Password", b"NaCl", 80_000).map(|hash| hex(&hash)).as_deref(), Ok(many));
}

#[test]
fn pbkdf2_rejects_round_counts_out_of_range() {
    for rounds in [0, 100_001, u32::MAX] {
        let error = pbkdf2(b"p", b"s", rounds).unwrap_err();
        let expected = CryptoError::Range {
            subject: "the number of rounds",
            min: 1,
            max: 100_000,
            actual: rounds.into(),
        };
        assert_eq!(error, expected);
    }
}
