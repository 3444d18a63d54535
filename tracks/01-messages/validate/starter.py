def check(body):
    """Return 0 if the request is valid, else an error code.

    12 (malformed): "type" is not a string, or a field in FIELDS is
        missing or has the wrong type.
    10 (not supported): "type" is a string, but FIELDS doesn't have it.
    """
    return 0


@node.raw
def receive(text):
    """Handle one message. `text` can be anything.

    Ignore it if it is not a JSON object with a string "src" and an
    object "body" that has an integer "msg_id".
    Ignore responses too: they have "in_reply_to".
    If `check` returns an error code, respond with
    {"type": "error", "code": ..., "text": ...}.
    Otherwise respond with the result of `apply`.
    """
    request = json.loads(text)
    answer(request, apply(request["body"]))
