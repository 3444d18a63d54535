async def save_document(name, text):
    plain, wrapped = await generate_data_key()
    sealed = crypto.seal(plain, NONCE, text, name)
    blob_id = await put_blob(sealed)
    await save(name, {"wrapped": wrapped, "blob": blob_id})


async def load_document(name):
    record = await load(name)
    if not record:
        return None
    box = await get_blob(record["blob"])
    key = await unwrap(record["wrapped"])
    return crypto.open(key, NONCE, box, name).decode()


async def rewrap_document(name, latest):
    done = False
    while not done:
        old = await load(name)
        if old is None or version_of(old["wrapped"]) >= latest:
            break
        new = dict(old)
        new["wrapped"] = await rewrap(old["wrapped"])
        done = await swap(name, old, new)
