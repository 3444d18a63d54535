# Keeps the cooldown after a failed fetch too.
failed_at = -COOLDOWN_MS


async def key_for(kid: str) -> bytes | None:
    global failed_at
    limit_ms = MAX_AGE_MS if kid in public_keys else COOLDOWN_MS
    if now() - fetched_at >= limit_ms:
        if now() - failed_at < COOLDOWN_MS:
            raise TimeoutError("the last fetch failed")
        try:
            await refresh_keys()
        except TimeoutError:
            failed_at = now()
            raise
    return public_keys.get(kid)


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
    end = claims.get("exp", 0) + LEEWAY_S
    return claims if start <= clock() / 1000 < end else None
