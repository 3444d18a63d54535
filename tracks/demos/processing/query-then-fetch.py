"""The demo: n1 to n3 have a shard each, and n4 only coordinates.

Try TIMEOUT_MS = 15. How many shards still respond in time?
"""
settings["routing_table"] = ["n1", "n2", "n3"]


@node.view
def view() -> dict:
    terms = [term for term, ids in postings.items() if ids]
    return {"documents": len(numbers), "terms": len(terms)}
