# Checks the root first, so an empty chain gets unknown_ca.
def check_chain(chain: list[dict], service: str) -> str:
    issuer = chain[-1]["issuer"] if chain else ""
    if issuer not in roots():
        raise ValueError("unknown_ca")
    if service not in chain[0]["names"]:
        raise ValueError("bad_certificate")
    key = roots()[issuer]
    for position, cert in reversed(list(enumerate(chain))):
        if cert["issuer"] != issuer or not is_signed_by(cert, key):
            raise ValueError("bad_certificate")
        if not cert["not_before"] <= clock() // 1000 <= cert["not_after"]:
            raise ValueError("certificate_expired")
        if position > 0:
            limit, cas_below = cert["path_len"], position - 1
            if not cert["ca"] or (limit is not None and cas_below > limit):
                raise ValueError("bad_certificate")
        issuer, key = cert["subject"], cert["key"]
    return key
