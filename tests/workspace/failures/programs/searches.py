"""The searches for paxos.py and lock.py."""
from sim import cluster, search


def chosen(state):
    acceptors = {}
    for message in state["sent"]:
        acceptors.setdefault(tuple(message["body"]["proposal"]), set()).add(message["src"])
    return {value for (_, value), names in acceptors.items() if len(names) >= 2}


@search("Two nodes of three propose", remember=["accepted"])
def paxos():
    cluster(nodes=3)
    search.request("c1", "n1", {"type": "propose", "ballot": 1, "value": "a"})
    search.request("c2", "n2", {"type": "propose", "ballot": 2, "value": "b"})
    search.always("agreement", lambda state: len(chosen(state)) <= 1, "Two values were chosen.")
    search.sometimes("first-wins", lambda state: chosen(state) == {"a"}, "The first value is never chosen.")
    search.eventually("decides", lambda state: len(chosen(state)) == 1, "No value was chosen.")


@search("Nine inputs reach a lock")
def lock():
    cluster(nodes=3)
    search.request("c1", "n1", {"type": "digit", "digit": 0})
    search.always("closed", lambda state: state["nodes"]["n1"] < 9, "The lock is open.")
