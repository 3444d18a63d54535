"""Who am I, who else is here."""
import json

from sim import emit, node

# What this node has been told: its name, and the names of all members, its own included. None: nothing yet.
me = None
members = None


def answer(request, body):
    # Signed with node.id, not with `me`: a node that has no name yet must be able to refuse.
    body = {**body, "in_reply_to": request["body"]["msg_id"]}
    emit(json.dumps({"src": node.id, "dest": request["src"], "body": body}))


def init(request):
    global me, members
    me = request["body"]["node_id"]
    members = request["body"]["node_ids"]
    answer(request, {"type": "init_ok"})


def who(request):
    if members is None:
        answer(request, {"type": "error", "code": 11, "text": "no init has come yet"})
        return
    # More than half: any two majorities share a member, so no two groups can decide without knowing of each other.
    majority = len(members) // 2 + 1
    peers = [name for name in members if name != me]
    answer(request, {"type": "who_ok", "node_id": me, "peers": peers, "majority": majority})


# Scaffold: reads each line and hands it to its step.
@node.raw
def receive(text):
    message = json.loads(text)
    if message["body"]["type"] == "init":
        init(message)
    elif message["body"]["type"] == "who":
        who(message)
