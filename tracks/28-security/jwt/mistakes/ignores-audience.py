# fails: meant-for-us
# why: Your node doesn't test `aud`, so any service that gets a user's token can use it here. Require `AUDIENCE`.
async def verify(token: str) -> dict | None:
    header, claims = parse(token)
    if header.get("alg") not in ALGORITHMS:
        return None
    if header.get("typ") not in ACCESS_TYPES:
        return None
    key = await key_for(str(header.get("kid")))
    if key is None or not is_signed(token, key):
        return None
    if claims.get("iss") != ISSUER:
        return None
    start = claims.get("nbf", 0) - LEEWAY_S
    end = claims.get("exp", 0) + LEEWAY_S
    return claims if start <= clock() / 1000 < end else None
