"""Pictures of search indexes: their postings, scores, shards, copies and segments."""
import json
import math
from typing import Any

from lib.drawing import Run, unless_down
from lib.replica_pictures import run_time
from lib.run_queries import counted, delivered, down, last_exchange, lines_of, of_type, response_to, running_and_crashed, variables


def query_note(run: Run) -> str | None:
    """Returns a sentence about the latest query and its hits."""
    request, response = last_exchange(run, "query")
    ids = [str(hit.get("_id")) for hit in response.get("hits", [])]
    found = ", ".join(ids) if 0 < len(ids) < 7 else counted(len(ids), "document")
    outcome = "failed" if response.get("type") == "error" else f"found {found}"
    return f"The last query, \"{request['text']}\", {outcome}." if request else None


def postings_lists(run: Run) -> dict:
    """Draws each word's postings list, where a document that no longer has the word is wrong."""
    state, rows = variables(run), {}
    records = [json.loads(line) for line in lines_of(run, "n1", "translog")]
    # The translog can be ahead of the index, so each text is found by its document number.
    texts = [record["text"] for record in records if "text" in record]
    current = {id: texts[number] for id, number in state.get("numbers", {}).items() if number < len(texts)}
    for word, ids in state.get("postings", {}).items():
        if ids:
            rows[word] = [{"label": id, "color": id, "tone": None if word in current.get(id, "").split() else "bad"} for id in sorted(ids)]
    return {"kind": "cells", "title": "Postings lists", "rows": rows, "note": query_note(run)}


def tokens(run: Run) -> dict:
    """Draws the terms that the index has for each document, at their positions."""
    terms = {}
    for term, documents in variables(run).get("postings", {}).items():
        for id, positions in documents.items():
            terms.setdefault(id, {}).update({position: term for position in positions})
    request, response = last_exchange(run, "analyze")
    if request:
        terms["analyzed"] = {token["position"]: token["token"] for token in response.get("tokens", [])}
    width = min(max([position + 1 for row in terms.values() for position in row], default=0), 7)
    rows = {id: {str(position): row.get(position) for position in range(width)} for id, row in sorted(terms.items())}
    note = f"The analyzed text is \"{request['text']}\"." if request else query_note(run)
    return {"kind": "table", "title": "Each document's terms, by position", "rows": rows, "note": note}


def scores(run: Run) -> dict:
    """Draws the scores of the latest query's hits, in the order of the response."""
    request, response = last_exchange(run, "query")
    lengths = variables(run).get("lengths", {})
    if not request:
        return {"kind": "chart", "title": "The length of each document", "bars": lengths, "unit": "tokens"}
    bars = {f"{hit['_id']}, {counted(lengths.get(hit['_id'], 0), 'token')}": hit["_score"] for hit in response.get("hits", [])[:8]}
    return {"kind": "chart", "title": f"Scores for \"{request['text']}\"", "bars": bars}


def shard_names(run: Run) -> list[str]:
    """Returns the node of each shard."""
    found = of_type(run, "put_settings")
    return found[-1]["body"]["settings"].get("routing_table", []) if found else []


def last_search(run: Run, kind: str) -> list[dict]:
    """Returns a list of at most one search, and prefers a finished one because clients send the next at once."""
    searches = [search for search in of_type(run, kind) if not search["lost"]][-2:]
    return ([search for search in searches if search["reply"]] or searches)[-1:]


def calls_during(run: Run, search: dict, kind: str) -> list[dict]:
    """Returns the requests of this type that were sent to shards between a search and its response."""
    end = search["reply"]["sent"] if search["reply"] else run.now
    return [call for call in of_type(run, kind)[-200:] if search["sent"] <= call["sent"] <= end]


def is_lost(call: dict) -> bool:
    """Returns whether a request or its response is lost."""
    return call["lost"] or bool(call["reply"] and call["reply"]["lost"])


def routed(run: Run) -> dict:
    """Draws each shard's documents with their routing values, and the shards that a search has just asked."""
    routings = {(message["dest"], message["body"]["id"]): message["body"].get("routing") for message in delivered(run, "shard_index")}
    rows, notes, note = {}, {}, None
    for shard, name in enumerate(shard_names(run)):
        ids = variables(run, name).get("numbers", {})
        rows[f"shard {shard}"] = [{"label": id, "note": routings.get((name, id)), "color": routings.get((name, id))} for id in ids]
    written_at = max([message["sent"] for message in delivered(run, "shard_index")[-1:]], default=0)
    for search in [search for search in last_search(run, "count") if search["sent"] >= written_at]:
        notes = {f"shard {call['body']['shard']}": "request lost" if call["lost"] else "asked" for call in calls_during(run, search, "shard_query")}
        note = f"The last search, for {', '.join(search['body'].get('routing') or ['all shops'])}, asked {counted(len(notes), 'shard')}."
    return {"kind": "cells", "title": "Documents and their routing values", "rows": rows, "notes": notes, "slots": 3, "note": note}


def phases(run: Run) -> dict:
    """Draws the hits that each shard returned for the latest search, and which of them were fetched."""
    rows, notes, note = {}, {}, None
    for search in last_search(run, "query"):
        queries = {call["body"]["shard"]: call for call in calls_during(run, search, "shard_query")}
        fetches = [call["body"] for call in calls_during(run, search, "shard_fetch") if not is_lost(call)]
        page, fetched = [hit["_id"] for hit in response_to(search).get("hits", [])], 0
        for shard, query in sorted(queries.items()):
            docs = [doc for fetch in fetches if fetch["shard"] == shard for doc in fetch.get("docs", [])]
            fetched, rows[f"shard {shard}"] = fetched + len(docs), []
            if is_lost(query) or not query["reply"]:
                notes[f"shard {shard}"] = "request lost" if query["lost"] else "no response"
                continue
            for hit in response_to(query).get("hits", []):
                tone = "solid" if hit["_id"] in page else "dashed" if hit["_doc"] in docs else None
                rows[f"shard {shard}"].append({"label": hit["_id"], "note": hit["_score"], "tone": tone})
        label = f"The page has {counted(len(page), 'hit')} (solid), and the node fetched {counted(fetched, 'text')}."
        note = {"label": label, "tone": "bad" if fetched > search["body"].get("size", 10) else None}
    return {"kind": "cells", "title": "Each shard's best hits, with their scores", "rows": rows, "notes": notes, "note": note}


def frequencies(run: Run) -> dict:
    """Draws each shard's counts for the first word of the latest query, and the idf with which it scored."""

    def idf(count: int, containing: int) -> str:
        return f"{math.log(1 + (count - containing + 0.5) / (containing + 0.5)):.2f}"

    queries = {message["dest"]: message["body"] for message in of_type(run, "shard_query")[-3:] if not message["lost"]}
    word = ([word for body in queries.values() for word in body["text"].lower().split()[:1]] or ["lamp"])[-1].removesuffix("s")
    rows, counts = {}, []
    for name in shard_names(run):
        state = variables(run, name)
        counts.append((len(state.get("lengths", {})), len(state.get("postings", {}).get(word, {}))))
    counts.append((sum([count for count, _ in counts]), sum([containing for _, containing in counts])))
    for shard, (name, (count, containing)) in enumerate(zip(shard_names(run) + [""], counts)):
        row = {"documents": count, f"with \"{word}\"": containing, "own idf": idf(count, containing)}
        if name in queries and counts[-1][1] > 0:
            shared = queries[name].get("statistics")
            used = idf(shared["doc_count"], shared["doc_freq"].get(word, 0)) if shared else row["own idf"]
            row["idf used"] = {"label": used, "tone": "solid" if shared else "bad"}
        rows[f"shard {shard}" if name else "all shards"] = row
    note = query_note(run) if all([message["reply"] for message in of_type(run, "query")[-1:]]) else None
    return {"kind": "table", "title": "The weight of a term on each shard", "rows": rows, "note": note}


def master_entry(run: Run) -> Any:
    """Returns the value that lin-kv accepted last."""
    accepted = [message for message in of_type(run, "write", "cas") if response_to(message).get("type") in ("write_ok", "cas_ok")]
    body = sorted(accepted, key=lambda message: message["reply"]["sent"])[-1]["body"] if accepted else {}
    return body.get("to", body.get("value")) or {}


def mappings(run: Run) -> dict:
    """Draws the master's mapping and each node's copy, where a type that the master doesn't have is wrong."""
    master = master_entry(run)
    rows = {"lin-kv": {field: {"label": kind, "color": kind, "tone": "solid"} for field, kind in master.items()}}
    for name, state in sorted(run.nodes.items()):
        known = state.get("mapping", {})
        rows[name] = {field: {"label": kind, "color": kind, "tone": None if master.get(field) == kind else "bad"} for field, kind in known.items()}
    request, response = last_exchange(run, "index")
    outcome = "stored" if response.get("type") == "index_ok" else "refused"
    note = f"Last {outcome}: {json.dumps(request['source'])[:50]}" if request else None
    return {"kind": "table", "title": "The type of each field", "rows": rows, "notes": {"lin-kv": "master"}, "note": note}


def copies(run: Run) -> dict:
    """Draws each copy's role and documents, where an in-sync copy without an acknowledged one is wrong."""
    entry, rows, states = master_entry(run), {}, running_and_crashed(run)
    ids = sorted({id for state in states.values() for id in state.get("documents", {})})[:4]
    notes = {name: f"{'primary' if state.get('is_primary') else 'replica'}, term {state.get('term', 1)}" for name, state in states.items()}
    acknowledged = {op["request"]["id"] for op in run.operations[-50:] if (op["response"] or {}).get("type") == "index_ok"}
    for name, state in states.items():
        rows[name] = {"in sync": {"label": "yes", "color": "green"} if name in entry.get("in_sync", []) else {"label": "no", "tone": "faded"}}
        if name in run.nodes and name in entry.get("in_sync", []) and state.get("documents") is not None:
            rows[name].update({id: {"label": "missing", "tone": "bad"} for id in ids if id in acknowledged})
        for id, op in state.get("documents", {}).items():
            look = {"color": ["blue", "purple", "orange", "teal"][op["seq_no"] % 4]} if name in run.nodes else {"tone": "faded"}
            rows[name][id] = {"label": op["text"] or "tombstone", "note": f"seq_no {op['seq_no']}", **look}
    note = f"lin-kv names {entry.get('primary')} as the primary of term {entry.get('term')}." if entry else None
    return {"kind": "table", "title": "The copies of the shard", "rows": rows, "columns": ["in sync"] + ids, "notes": {**notes, **down(run)}, "note": note}


@unless_down("n1")
def segment_contents(run: Run) -> dict:
    """Draws the segments and the buffer, where a document that is live in two segments is wrong."""
    state, rows = variables(run), {}
    live = [id for segment in state.get("segments", []) for id in segment["texts"] if id not in segment["deleted"]]
    for number, segment in enumerate(state.get("segments", []), 1):
        rows[f"segment {number}"] = [
            {"label": f"{id} deleted", "note": text, "tone": "faded"} if id in segment["deleted"]
            else {"label": id, "note": text, "color": id, "tone": "bad" if live.count(id) > 1 else None}
            for id, text in segment["texts"].items()
        ]
    rows["buffer"] = [{"label": id, "note": "(delete)" if text is None else text, "tone": "dashed"} for id, text in state.get("buffer", {}).items()]
    merges = delivered(run, "merge")[-1:]
    is_merging = any([not merge["reply"] and merge["arrived"] >= run_time(run, "n1", 0) for merge in merges])
    return {"kind": "cells", "title": "Segments and the buffer", "rows": rows, "note": "A merge is running." if is_merging else query_note(run)}
