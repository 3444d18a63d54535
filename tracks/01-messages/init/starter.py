# The names of all nodes in the cluster, or None before the first init.
members = None


def answer(request, body):
    """Send `body` to the sender of `request`.

    Add the request's "msg_id" as "in_reply_to".
    """


def init(request):
    """Replace `members` by the request's "node_ids".

    Respond with {"type": "init_ok"}.
    """


def who(request):
    """Respond with the type "who_ok" and three more fields.

    "node_id":  this node's name
    "peers":    all members except this node
    "majority": the smallest number above half of all members

    Before the first init, respond with
    {"type": "error", "code": 11, "text": "no init yet"}.
    """
