# Pictures of bytes: in segments, frames, varints and records.
from lib.call_pictures import is_ok, response_type
from lib.drawing import Run
from lib.run_queries import recent_operations, variables


def printable(data: bytes, limit: int = 14) -> str:
    """Bytes as text, with a dot for each one that is no ASCII character, or their number if they are many."""
    if len(data) > limit:
        return f"{len(data):,} bytes"
    return "".join([chr(byte) if 32 <= byte < 127 else "·" for byte in data])


def last_connection(run: Run) -> list[dict]:
    """The segments with data of the connection that last carried any."""
    segments = [segment for segment in run.segments[-400:] if segment["kind"] == "data"]
    return [segment for segment in segments if segment["connection"] == segments[-1]["connection"]]


def echoed(run: Run) -> dict:
    """Draws the last segments of a connection in each direction."""
    rows: dict = {"to n1": [], "back": []}
    totals = {"to n1": 0, "back": 0}
    for segment in last_connection(run):
        name = "to n1" if segment["dest"] == "n1" else "back"
        rows[name].append({"label": printable(segment["data"]), "color": name})
        totals[name] += len(segment["data"])
    note = f"n1 has received {totals['to n1']:,} bytes, and {totals['back']:,} have come back."
    return {
        "kind": "cells",
        "title": "Segments of one connection",
        "rows": {name: rows[name][-5:] for name in rows},
        "note": note,
    }


def framing(run: Run) -> list:
    """Draws the bytes of the last segments at n2 with the headers filled, and the texts that n2 has delivered."""
    segments = [segment["data"] for segment in last_connection(run)]
    stream = b"".join(segments)
    headers, at = set(), 0
    while at < len(stream) and stream[at] == 0:
        headers.update(range(at, at + 4))
        at += 4 + int.from_bytes(stream[at : at + 4], "big")
    rows, at = {}, 0
    for number, data in enumerate(segments):
        if number >= len(segments) - 4:
            rows[f"segment {number + 1}"] = [
                {"label": byte, "tone": "solid"} if at + place in headers else printable(bytes([byte]))
                for place, byte in enumerate(data[:20])
            ]
        at += len(data)
    reports = [message for message in run.messages[-20:] if message["dest"] == "app" and not message["lost"]]
    texts = [str(message["body"].get("text")) for message in reports]
    return [
        {"kind": "cells", "title": "Bytes that n2 receives, with headers filled", "rows": rows},
        {"kind": "cells", "title": "Texts that n2 delivers", "rows": {"app": [printable(text.encode()) for text in texts[-4:]]}},
    ]


def resp_lines(run: Run) -> dict:
    """Draws the first lines of the Redis server's responses, above the values that n1 made of them."""
    data = b"".join([segment["data"] for segment in last_connection(run) if segment["src"] == "n2"])
    lines = [printable(line[:12]) for line in data.split(b"\r\n")[:-1]]
    rows: dict = {"commands": [], "lines from n2": [], "values": []}
    for op in recent_operations(run, ["run"], 2)[-1:]:
        rows["commands"] = [" ".join(command[:2])[:12] for command in op["request"]["commands"]]
        if op["end"] is not None:
            values = op["response"]["values"] if is_ok(op) else [response_type(op["response"])]
            rows["values"] = [{"label": value[:12], "tone": "solid"} for value in values]
        if any([segment["src"] == "n2" and segment["arrived"] >= op["start"] for segment in last_connection(run)]):
            rows["lines from n2"] = lines
    return {"kind": "cells", "title": "One pipeline", "rows": rows, "note": "Each line ends with CRLF."}


def varints(run: Run) -> dict:
    """Draws the bytes that n1 has made of the last numbers, cut where a continuation bit is 0."""
    rows = {}
    for op in [op for op in recent_operations(run, ["encode"], 8) if is_ok(op)][-3:]:
        digits = op["response"]["hex"]
        data = [int(digits[at : at + 2], 16) for at in range(0, len(digits), 2)]
        for number in [str(number) for number in op["request"]["numbers"]]:
            cells: list = []
            while data and (not cells or cells[-1]["tone"] == "solid"):
                byte = data.pop(0)
                cells.append(
                    {"label": f"{byte >> 7} {byte & 127:07b}", "note": f"{byte:02x}", "tone": "solid" if byte > 127 else None}
                )
            value = read_varint([int(cell["note"], 16) for cell in cells])
            if cells and not op["request"]["signed"] and value != int(number):
                cells[-1].update({"note": f"reads as {value}", "tone": "bad"})
            rows[number if len(number) < 10 else f"{number[:4]}…{number[-4:]}"] = cells
    rows = {number: rows[number] for number in list(rows)[-5:]}
    return {
        "kind": "cells",
        "title": "Numbers and their bytes",
        "rows": rows,
        "note": "After a filled byte, the number continues.",
        "changes": False,
    }


def read_varint(data: list[int]) -> int:
    """Removes a varint from the start of the bytes."""
    number, shift = 0, 0
    while data:
        byte = data.pop(0)
        number, shift = number | (byte & 127) << shift, shift + 7
        if byte < 128:
            break
    return number


def fields_in(digits: str) -> dict:
    """The last value of each field of a record, as a short text by field number."""
    data = [int(digits[at : at + 2], 16) for at in range(0, len(digits), 2)]
    found = {}
    while data:
        tag = read_varint(data)
        if tag & 7 == 0:
            found[tag >> 3] = str(read_varint(data))
        else:
            length = read_varint(data) if tag & 7 == 2 else {1: 8, 5: 4}.get(tag & 7, len(data))
            found[tag >> 3], data = printable(bytes(data[:length]), 12), data[length:]
    return found


def record(run: Run) -> dict | str:
    """Draws the fields of the last record before and after its update, and marks unknown fields that are lost."""
    ops = [op for op in recent_operations(run, ["update"], 2) if op["end"] is not None]
    if not ops:
        return "No record has been updated yet."
    op = ops[-1]
    schema = variables(run, op["node"]).get("SCHEMA", {})
    before, after = fields_in(op["request"]["hex"]), fields_in(op["response"]["hex"]) if is_ok(op) else {}
    rows, notes = {}, {}
    for number in sorted(set(list(before) + list(after)))[:7]:
        name = f"field {number}"
        notes[name] = schema[number][0] if number in schema else "unknown"
        rows[name] = {column: values[number] for column, values in [("receives", before), ("writes", after)] if number in values}
        if is_ok(op) and number not in schema and number not in after:
            rows[name]["writes"] = {"label": "lost", "tone": "bad"}
    note = "" if is_ok(op) else f"The result is {response_type(op['response'])}."
    title = f"{op['node']} updates a record"
    return {"kind": "table", "title": title, "rows": rows, "notes": notes, "columns": ["receives", "writes"], "note": note}


def transfers(run: Run) -> dict:
    """Draws how n1 has sent its last messages, and marks those that compression has made slower."""
    reports = [message["sent"] for message in run.messages[-60:] if message["dest"] == "app"]
    segments = [segment for segment in run.segments[-200:] if segment["kind"] == "data" and segment["src"] == "n1"]
    ops, rows, notes = [op for op in recent_operations(run, ["send"]) if op["node"] == "n1"], {}, {}
    for number, op in list(enumerate(ops, 1))[-5:]:
        body, until = op["request"], min([later["start"] for later in ops if later["start"] > op["start"]], default=run.now)
        ends = [at for at in reports if op["start"] < at <= until]
        flags = [segment["data"][:1] for segment in segments if segment["arrived"] >= op["start"]]
        if ends and flags:
            took, plain, compressed = ends[0] - op["start"], body["size"] / body["rate"], flags[0] == b"\x01"
            # A narrow picture folds columns, but keeps the notes of rows.
            name = f"{number}. {body['kind']}"
            notes[name] = f"{body['rate'] / 1000:g} kB/ms"
            rows[name] = {
                "size / rate": f"{plain:.1f} ms",
                "sent as": "compressed" if compressed else "plain",
                "took": {"label": f"{took:.1f} ms", "tone": "bad" if compressed and took > plain + 1 else "solid"},
            }
    return {"kind": "table", "title": "Messages sent to n2, and the link's rate", "rows": rows, "notes": notes}
