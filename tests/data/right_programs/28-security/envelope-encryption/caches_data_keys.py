# Caches the data keys that the KMS has unwrapped.
plain_keys: dict[str, bytes] = {}


async def save_document(name: str, text: str) -> None:
    key, wrapped = await generate_data_key()
    blob = await put_blob(crypto.seal(key, NONCE, text, name))
    await save(name, {"blob": blob, "wrapped": wrapped})


async def load_document(name: str) -> str | None:
    record = await load(name)
    if record is None:
        return None
    if record["wrapped"] not in plain_keys:
        plain_keys[record["wrapped"]] = await unwrap(record["wrapped"])
    key = plain_keys[record["wrapped"]]
    box = await get_blob(record["blob"])
    return crypto.open(key, NONCE, box, name).decode()


async def rewrap_document(name: str, latest: int) -> None:
    while True:
        record = await load(name)
        if record is None or version_of(record["wrapped"]) >= latest:
            return
        wrapped = await rewrap(record["wrapped"])
        if await swap(name, record, {**record, "wrapped": wrapped}):
            return
