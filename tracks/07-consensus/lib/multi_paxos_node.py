# A complete Multi-Paxos node for scenarios. It is the program of 07-consensus/given/multi_paxos.py.
import random

from sim import every, node, now, reply, send

promised: list = [0, ""]  # the highest ballot that this node has seen
accepted: dict[int, dict] = {}  # by slot: {"slot", "ballot", "command"}
chosen: dict[int, object] = {}  # commands by slot; None is a no-op
last_applied = 0  # the first slot is 1
applied: list = []  # the state machine: all commands that have run
waiting: dict[int, list] = {}  # clients' requests, by slot

role = "follower"  # or "candidate", or "leader", for the ballot `promised`
deadline = random.randint(150, 300)  # when the election timeout ends
promises: dict[str, list] = {}  # on a candidate: the reports, by acceptor
proposals: dict[int, object] = {}  # on a leader: commands not yet chosen
votes: dict[int, set] = {}  # on a leader: the acceptors of each proposal
next_slot = 1  # on a leader: the slot for the next command


def can_lead(names: set[str]) -> bool:
    return len(names) > len(node.ids) // 2


def can_commit(names: set[str]) -> bool:
    return len(names) > len(node.ids) // 2


def broadcast(body: dict) -> None:
    for name in node.ids:
        send(name, {**body, "ballot": promised})


# Phase 1: once per leader


@node.on("timeout_now")
def start_election(msg: dict | None = None) -> None:
    global promised, role, promises
    promised, role, promises = [promised[0] + 1, node.id], "candidate", {}
    reset_timer()
    broadcast({"type": "prepare", "first": last_applied + 1})


@node.on("prepare")
def on_prepare(msg: dict) -> None:
    if grant(msg):
        first = msg["body"]["first"]
        report = [p for p in accepted.values() if p["slot"] >= first]
        response = {"type": "promise", "ballot": promised, "first": first}
        reply(msg, {**response, "accepted": report})


@node.on("promise")
def on_promise(msg: dict) -> None:
    global role, proposals, votes
    if role == "candidate" and msg["body"]["ballot"] == promised:
        promises[msg["src"]] = msg["body"]["accepted"]
        if can_lead(set(promises)):
            role, proposals, votes = "leader", {}, {}
            take_over(msg["body"]["first"], list(promises.values()))
            broadcast({"type": "heartbeat"})


def take_over(first: int, reports: list[list[dict]]) -> None:
    global next_slot
    found = [proposal for report in reports for proposal in report]
    found.sort(key=lambda proposal: proposal["ballot"])
    commands = {proposal["slot"]: proposal["command"] for proposal in found}
    next_slot = max(commands) + 1 if commands else first
    for slot in range(first, next_slot):
        propose(slot, commands.get(slot))


# Phase 2: once per slot


@node.on("execute")
def on_execute(msg: dict) -> None:
    global next_slot
    if role != "leader":
        reply(msg, {"type": "error", "code": 11})
        return
    waiting.setdefault(next_slot, []).append(msg)
    propose(next_slot, msg["body"]["command"])
    next_slot += 1


def propose(slot: int, command: object) -> None:
    proposals[slot] = command
    broadcast({"type": "accept", "slot": slot, "command": command})


@node.on("accept")
def on_accept(msg: dict) -> None:
    if grant(msg):
        slot, command = msg["body"]["slot"], msg["body"]["command"]
        accepted[slot] = {"slot": slot, "ballot": promised, "command": command}
        reply(msg, {"type": "accepted", "ballot": promised, "slot": slot})


@node.on("accepted")
def on_accepted(msg: dict) -> None:
    slot, current = msg["body"]["slot"], msg["body"]["ballot"] == promised
    if role == "leader" and current and slot in proposals:
        votes.setdefault(slot, set()).add(msg["src"])
        if can_commit(votes[slot]):
            chosen[slot] = proposals.pop(slot)
            for peer in node.peers:
                send(peer, {"type": "chosen", "slots": [[slot, chosen[slot]]]})
            apply_chosen()


@node.on("chosen")
def on_chosen(msg: dict) -> None:
    for slot, command in msg["body"]["slots"]:
        chosen[slot] = command
    apply_chosen()


def apply_chosen() -> None:
    global last_applied
    while last_applied + 1 in chosen:
        last_applied += 1
        if chosen[last_applied] is not None:
            apply(last_applied, chosen[last_applied])


def apply(slot: int, command: object) -> None:
    """Run a command. Commands are unique, so each has one client."""
    applied.append(command)
    for msg in waiting.pop(slot, []):
        if msg["body"]["command"] == command:
            reply(msg, {"type": "execute_ok", "slot": slot})


# Ballots, heartbeats and retries


def grant(msg: dict) -> bool:
    """Adopt a higher ballot, and refuse a lower one."""
    observe_ballot(msg)
    if msg["body"]["ballot"] < promised:
        reply(msg, {"type": "nack", "ballot": promised})
    return msg["body"]["ballot"] == promised


@node.on("nack")
def observe_ballot(msg: dict) -> None:
    global promised, role
    if msg["body"]["ballot"] > promised:
        promised, role = msg["body"]["ballot"], "follower"


def reset_timer() -> None:
    global deadline
    deadline = now() + random.randint(150, 300)


def tick() -> None:
    if role == "leader":
        broadcast({"type": "heartbeat"})
        for slot in list(proposals):
            propose(slot, proposals[slot])
    elif now() >= deadline:
        start_election()


every(50, tick)


@node.on("heartbeat")
def on_heartbeat(msg: dict) -> None:
    if grant(msg):
        reset_timer()
        reply(msg, {"type": "progress", "applied": last_applied})


@node.on("progress")
def on_progress(msg: dict) -> None:
    missed = [[s, c] for s, c in chosen.items() if s > msg["body"]["applied"]]
    if missed:
        reply(msg, {"type": "chosen", "slots": missed})


@node.view
def view() -> dict:
    return {
        "role": role,
        "ballot": promised,
        "chosen": sorted(chosen),
        "last_applied": last_applied,
        "applied": applied,
    }
