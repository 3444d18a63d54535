"""An echo server, written from the lesson alone."""

@node.raw
def receive(text):
    msg = json.loads(text)
    body = msg["body"]
    if body["type"] == "echo":
        out = {"src": node.id, "dest": msg["src"], "body": {"type": "echo_ok", "echo": body["echo"], "in_reply_to": body["msg_id"]}}
        emit(json.dumps(out))
