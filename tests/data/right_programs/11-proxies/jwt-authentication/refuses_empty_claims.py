# Refuses a token whose user or role is missing or empty.
def authenticate(token: str, keys: dict[str, str]) -> dict | None:
    try:
        header, payload, signature = token.split(".")
        fields, claims = decode(header), decode(payload)
        expected = signature_of(f"{header}.{payload}", keys[fields["kid"]])
        is_genuine = fields["alg"] == "HS256" and crypto.equal(signature, expected)
        is_usable = claims["sub"] and claims["role"] and clock() < claims["exp"] * 1000
    except (KeyError, TypeError, ValueError):
        return None
    return claims if is_genuine and is_usable else None


def headers_for(headers: dict[str, str], claims: dict) -> dict[str, str]:
    return {**headers, "x-user": claims["sub"], "x-role": claims["role"]}
