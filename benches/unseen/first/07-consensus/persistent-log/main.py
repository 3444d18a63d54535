async def save_entries(first: int) -> None:
    lines: list[str] = []
    for index, entry in enumerate(entries_from(first), first):
        lines.append(encode({"index": index, "entry": entry}))
    disk.append("log", "".join(lines))
    await disk.sync("log")


def load_entries(records: list[dict]) -> None:
    for record in records:
        index, entry = record["index"], record["entry"]
        if index <= last_index():
            remove_from(index)
        log.append(entry)
