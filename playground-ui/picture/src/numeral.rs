//! Tells numbers from words.

/// Accepts the same texts as `str::parse::<f64>`, whose tables would add 11 kB to the download of every embed.
pub fn is_number(text: &str) -> bool {
    let text = unsigned(text);
    let is_digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let exponent = unsigned(exponent);
    let has_digits = whole.len() + fraction.len() > 0 && !exponent.is_empty();
    (has_digits && [whole, fraction, exponent].into_iter().all(is_digits))
        || ["inf", "infinity", "nan"].iter().any(|word| text.eq_ignore_ascii_case(word))
}

fn unsigned(text: &str) -> &str {
    text.strip_prefix(['+', '-']).unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::is_number;

    #[test]
    fn a_text_is_a_number_exactly_if_it_parses_as_a_float() {
        const PIECES: [&str; 12] = ["", "-", "+", "42", ".", "e", "E", "Inf", "inity", "nan", " ", "n"];
        let mut texts = vec![String::new()];
        for _ in 0..5 {
            texts = texts.iter().flat_map(|text| PIECES.map(|piece| format!("{text}{piece}"))).collect();
        }
        for text in texts {
            assert_eq!(is_number(&text), text.parse::<f64>().is_ok(), "{text:?}");
        }
    }
}
