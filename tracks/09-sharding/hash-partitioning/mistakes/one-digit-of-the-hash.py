# fails: even-spread
# why: Your function uses one digit of the hash, which has only 16 values, so some nodes get no keys. Use the whole hash.
def owner(key: str, nodes: list[str]) -> str:
    digest = hashlib.sha256(key.encode()).hexdigest()
    return nodes[int(digest[0], 16) % len(nodes)]
