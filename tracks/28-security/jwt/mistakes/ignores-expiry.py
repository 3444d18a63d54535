# fails: expires
# why: Your node doesn't test `exp`, so a stolen token works forever. Compare it with `clock() / 1000`.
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
    start = claims.get("nbf", 0) - LEEWAY_S
    return claims if start <= clock() / 1000 else None
