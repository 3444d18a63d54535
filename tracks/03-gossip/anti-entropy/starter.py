def digest():
    """Return a list of 64 hashes, one per bucket.

    The hash of a bucket is the XOR (`^`) of `low_bits(id)` for all IDs
    in it, or 0 if it is empty. The IDs are the keys of `values`, and
    `bucket_of(id)` returns the bucket of an ID.
    """
    return [0] * BUCKETS


@node.on("digest")
def compare(msg):
    """A peer sends its 64 hashes in msg["body"]["digest"].

    Compare them with your own.

    If some buckets differ, reply with their numbers, and with all IDs
    that this node has in them:
        {"type": "ids", "buckets": [3, 17], "ids": [...]}
    """


@node.on("ids")
def fetch(msg):
    """The peer replies with the buckets that differ, and with all IDs
    that it has in them.

    Reply with the IDs that this node lacks, and with those that the
    peer lacks, if there are any:
        {"type": "trade", "want": [...], "offer": [...]}
    """
