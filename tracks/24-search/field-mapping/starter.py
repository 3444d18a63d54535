def detect_type(value: Any) -> str:
    """Return the type that a new field gets from this value."""
    return "long" if isinstance(value, int) else "text"


async def index_document(id: str, source: dict) -> dict:
    """Agree on the types of new fields, and store the document."""
    fields = {}
    for name, value in source.items():
        mapping.setdefault(name, detect_type(value))
        try:
            fields[name] = parse(value, mapping[name])
        except ValueError:
            continue
    return store(id, fields)
