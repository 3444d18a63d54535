# fails: forgeries-refused
# why: Your node lets the token choose the algorithm, so the public key becomes an HS256 secret. Accept only the names in `ALGORITHMS`.
async def verify(token: str) -> dict | None:
    header, claims = parse(token)
    if header.get("typ") not in ACCESS_TYPES:
        return None
    key = await key_for(str(header.get("kid")))
    if key is None:
        return None
    text, signature = token.rsplit(".", 1)
    if header.get("alg") == "HS256":
        if not crypto.equal(crypto.hmac_sha256(key, text), unbase64(signature)):
            return None
    elif not is_signed(token, key):
        return None
    audience = claims.get("aud")
    audiences = audience if isinstance(audience, list) else [audience]
    if claims.get("iss") != ISSUER or AUDIENCE not in audiences:
        return None
    start = claims.get("nbf", 0) - LEEWAY_S
    end = claims.get("exp", 0) + LEEWAY_S
    return claims if start <= clock() / 1000 < end else None
