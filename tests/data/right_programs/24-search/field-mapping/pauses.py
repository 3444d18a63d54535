# Pauses for 80 ms while its proposal is missing from the mapping.
from sim import sleep


def detect_type(value: Any) -> str:
    """Return the type that a new field gets from this value."""
    if isinstance(value, bool):
        return "boolean"
    if isinstance(value, int):
        return "long"
    if isinstance(value, float):
        return "float"
    return "date" if is_date(value) else "text"


async def index_document(id: str, source: dict) -> dict:
    """Agree on the types of new fields, and store the document."""
    values = [(name, v) for name, v in source.items() if v is not None]
    while True:
        guesses = {name: detect_type(v) for name, v in values}
        merged = {**guesses, **mapping}
        try:
            fields = {name: parse(v, merged[name]) for name, v in values}
        except ValueError:
            return PARSING_FAILED
        if merged == mapping:
            return store(id, fields)
        if len(merged) > FIELD_LIMIT:
            return TOO_MANY_FIELDS
        await cas_mapping(mapping, merged)
        mapping.update(await read_mapping())
        if any(name not in mapping for name in guesses):
            await sleep(80)
