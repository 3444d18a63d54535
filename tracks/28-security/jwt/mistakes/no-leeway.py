# fails: valid-accepted
# why: Your node allows no leeway, so a slightly wrong clock refuses valid tokens. Allow `LEEWAY_S` at both ends.
async def verify(token: str) -> dict | None:
    header, claims = parse(token)
    if header.get("alg") not in ALGORITHMS:
        return None
    if header.get("typ") not in ACCESS_TYPES:
        return None
    key = await key_for(str(header.get("kid")))
    if key is None or not is_signed(token, key):
        return None
    audience = claims.get("aud")
    audiences = audience if isinstance(audience, list) else [audience]
    if claims.get("iss") != ISSUER or AUDIENCE not in audiences:
        return None
    start = claims.get("nbf", 0)
    end = claims.get("exp", 0)
    return claims if start <= clock() / 1000 < end else None
