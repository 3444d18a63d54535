# Each save reads the whole file.
async def save_entries(first: int) -> None:
    if disk.exists("log") and f'"index": {first},' in disk.read("log"):
        first = 1
    for index in range(first, last_index() + 1):
        disk.append("log", encode({"index": index, "entry": entry_at(index)}))
    await disk.sync("log")


def load_entries(records: list[dict]) -> None:
    """A record replaces the entry at its index, and all later entries."""
    for record in records:
        remove_from(record["index"])
        log.append(record["entry"])
