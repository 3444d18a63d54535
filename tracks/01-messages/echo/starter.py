@node.raw
def receive(text):
    """Handle one message. `text` is a line of JSON.

    Respond only to the type "echo": with type "echo_ok", the same
    "echo" value, and the request's "msg_id" as "in_reply_to".
    """
    print("received", text)
