# Stores the blob's SHA-256 hash in the record.
async def save_document(name: str, text: str) -> None:
    key, wrapped = await generate_data_key()
    box = crypto.seal(key, NONCE, text, name)
    blob, checksum = await put_blob(box), crypto.hex(crypto.sha256(box))
    await save(name, {"blob": blob, "sha256": checksum, "wrapped": wrapped})


async def load_document(name: str) -> str | None:
    record = await load(name)
    if record is None:
        return None
    key = await unwrap(record["wrapped"])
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
