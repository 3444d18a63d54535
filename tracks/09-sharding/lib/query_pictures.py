# Pictures of queries that need several shards: merged results, sketches, indexes and joins.
from lib.drawing import Run
from lib.replica_pictures import having, recent
from lib.run_queries import down, of_type, recent_operations, response_to, variables


def newest(run: Run, kind: str) -> dict:
    """The newest request of this type, or an empty dict."""
    found = recent_operations(run, [kind], 12)
    return found[-1] if found else {}


def gathered(run: Run) -> dict:
    """Draws each node's largest orders above the newest result. An order that the result should have is marked."""
    op, rows, notes = newest(run, "query"), {}, {}
    response, limit = (op["response"] or {}, op["request"]["limit"]) if op else ({}, 4)
    result, missing, homes = response.get("rows", []), response.get("missing", []), {}
    lowest = min([row["amount"] for row in result]) if len(result) == limit and result else 0
    for name, state in having(run, "orders").items():
        rows[name], notes[name] = [], "missing" if name in missing else "loading" if state["orders"] is None else ""
        for row in sorted(state["orders"] or [], key=lambda row: -row["amount"])[: min(limit, 8)]:
            homes[row["id"]] = name
            is_overlooked = "rows" in response and row["amount"] > lowest
            tone = "solid" if row in result else "faded" if name in missing else "bad" if is_overlooked else None
            rows[name].append({"label": row["amount"], "color": name, "tone": tone, "id": f"{name} {row['id']}"})
    rows["result"] = [
        {"label": row["amount"], "color": homes.get(row["id"]), "tone": "solid", "id": f"result {row['id']}"}
        for row in result
    ]
    return {"kind": "cells", "title": "The largest amounts", "rows": rows, "notes": {**notes, **down(run)}}


def sketches(run: Run) -> dict:
    """Draws the first registers that are in use, for each node's own rows and for the summary that it has sent."""
    summaries = {name: state["own"] for name, state in having(run, "own").items() if state["own"]}
    op = newest(run, "report")
    for message in recent(run, ["summarize_ok"], 12) if op else []:
        if message["sent"] >= op["start"] and not message["lost"] and variables(run, message["src"]).get("children"):
            summaries[f"{message['src']} merged"] = message["body"]["summary"]
    used = sorted(
        {index for summary in summaries.values() for index, rank in enumerate(summary.get("registers", [])) if rank}
    )[:7]
    rows = {}
    for name, summary in summaries.items():
        ranks = summary.get("registers", [])
        rows[name] = {
            f"#{index}": {"label": ranks[index], "color": "rank"}
            for index in used
            if index < len(ranks) and ranks[index]
        }
        rows[name]["rows"] = summary.get("count")
    response = op.get("response") or {}
    note = (
        f"The report counts {response['users']} users in {response.get('count')} rows." if "users" in response else ""
    )
    columns = ["rows"] + [f"#{index}" for index in used]
    return {
        "kind": "table",
        "title": "Ranks in the first registers that are in use",
        "rows": rows,
        "columns": columns,
        "notes": down(run),
        "note": note,
    }


def reported_counts(run: Run) -> dict:
    """Draws the counts of the top songs, with the round in which each was first reported."""
    plays = {name: state["plays"] for name, state in having(run, "plays").items()}
    op, rounds, known, totals = newest(run, "chart"), {}, {}, {}
    for message in recent(run, ["counts_ok"], 40) if op else []:
        if message["sent"] >= op["start"] and message["dest"] == op["node"] and message["arrived"] is not None:
            name = message["src"]
            rounds[name] = rounds.get(name, 0) + 1
            for song in message["body"]["counts"]:
                known.setdefault((name, song), rounds[name])
            # A restart erases a node's plays, but not what it has reported.
            plays[name] = {**message["body"]["counts"], **plays.get(name, {})}
    for counts in plays.values():
        for song, count in counts.items():
            totals[song] = totals.get(song, 0) + count
    winners = [pair[0] for pair in (op.get("response") or {}).get("songs", [])]
    rows = {}
    for song in sorted(totals, key=lambda song: (-totals[song], song))[:6]:
        rows[song] = {"reported": sum([counts.get(song, 0) for name, counts in plays.items() if (name, song) in known])}
        for name in [name for name in plays if song in plays[name]]:
            number = known.get((name, song))
            style = {"note": f"round {number}", "color": number} if number else {"tone": "faded"}
            rows[song][name] = {"label": plays[name][song], **style}
    picture = {"kind": "table", "title": "Plays", "rows": rows, "columns": list(plays) + ["reported"]}
    return {
        **picture,
        "notes": {song: "winner" for song in winners if song in rows},
        "note": "A faded count hasn't been reported.",
    }


def index(run: Run) -> dict:
    """Draws each record and its index entries, by replaying the writes that the shards have confirmed."""
    # Every scenario begins with this account.
    records, entries = {"7": ["ada@home.test", 1]}, [["ada@home.test", "7", 1]]
    answered = [message for message in of_type(run, "write_record", "add_entry", "remove_entry") if message["reply"]]
    for message in sorted(answered, key=lambda message: message["reply"]["sent"]):
        write = message["body"]
        if response_to(message).get("type") != "error":
            account, entry = str(write["id"]), [write["email"], str(write["id"]), write["version"]]
            if write["type"] != "write_record":
                entries = [other for other in entries if other != entry] + (
                    [entry] if write["type"] == "add_entry" else []
                )
            elif write["version"] > records.get(account, ["", 0])[1]:
                records[account] = [write["email"], write["version"]]
    rows = {}
    for account in sorted(set(records) | {entry[1] for entry in entries}):
        email, version = records.get(account, [None, None])
        own = [entry for entry in entries if entry[1] == account]
        is_indexed = email in [entry[0] for entry in own]
        rows[f"record {account}"] = (
            [email_item(email, version, "solid" if is_indexed else "bad", "record")] if email else []
        )
        rows[f"entries for {account}"] = [
            email_item(entry[0], entry[2], None if entry[0] == email else "dashed", account) for entry in own
        ]
    note = "A dashed entry is an orphan."
    return {"kind": "cells", "title": "Records and index entries", "rows": rows, "slots": 1, "note": note}


def email_item(email: str, version: int, tone: str | None, row: str) -> dict:
    """Draws an email without the end of its domain."""
    return {
        "label": email.replace(".test", ""),
        "note": f"version {version}",
        "color": email,
        "tone": tone,
        "id": f"{row} {email} {version}",
    }


def joined_rows(run: Run) -> dict:
    """Draws the join values of the rows that each node has collected. Rows from other nodes are solid."""
    op, rows, moves, tables = newest(run, "join"), {}, {}, {}
    for message in recent(run, ["fetch", "fetch_ok"], 80) if op else []:
        body, source, dest = message["body"], message["src"], message["dest"]
        if message["sent"] < op["start"]:
            continue
        if body["type"] == "fetch":
            tables[(source, body["msg_id"])] = f"{body['table']} on {source}"
            moves[body["table"]] = body["move"]
            rows.setdefault(f"{body['table']} on {source}", [])
        elif message["arrived"] is not None and (dest, body["in_reply_to"]) in tables:
            for row in body["rows"]:
                value = str(row.get(op["request"]["column"]))
                item = {
                    "label": value,
                    "color": value,
                    "tone": None if source == dest else "solid",
                    "id": f"{dest} {row['id']}",
                }
                rows[tables[(dest, body["in_reply_to"])]].append(item)
    picture = {
        "kind": "cells",
        "title": "The rows that each node joins",
        "rows": {name: rows[name] for name in sorted(rows, key=lambda name: name[-2:])},
    }
    plan = ", ".join([f"{table} {move}" for table, move in moves.items()])
    if run.crashed:
        picture["notes"] = {row: "down" for (name, _), row in tables.items() if name in run.crashed}
    return {**picture, "note": f"Plan: {plan}. Solid rows have travelled." if plan else ""}
