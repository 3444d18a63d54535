# Judges Raft's elections by their messages, so a program can store its votes in any way.
from lib.evidence import happened
from lib.raft import Raft, delay
from sim import check, exponential, heal, net, sleep, trace


def granted_votes() -> list[dict]:
    return [message for message in trace.messages(type="request_vote_response") if message["body"].get("granted")]


def judge_one_vote() -> None:
    """A request for votes counts as the candidate's vote for itself."""
    votes = [(message, message["src"]) for message in trace.messages(type="request_vote")]
    votes += [(message, message["dest"]) for message in granted_votes()]
    facts = [
        {"who": m["src"], "at": m["sent_at"], "event": m["event"], "term": m["body"].get("term", 0), "vote": name}
        for m, name in sorted(votes, key=lambda vote: vote[0]["event"])
    ]
    check.one_vote_a_term("one-vote-per-term", facts)


def judge_majorities(raft: Raft) -> None:
    """Before its first heartbeat of a term, a leader has received the votes of a majority in that term."""
    first, votes, needed = {}, granted_votes(), len(raft.nodes) // 2 + 1
    for heartbeat in trace.messages(type="append_entries"):
        first.setdefault((heartbeat["src"], heartbeat["body"].get("term")), heartbeat)
    for (leader, term), heartbeat in first.items():
        own = [vote for vote in votes if vote["dest"] == leader and vote["body"]["term"] == term]
        own = [vote for vote in own if any(copy["event"] < heartbeat["event"] for copy in vote["delivered"])]
        voters = sorted({leader, *[vote["src"] for vote in own]})
        reason = f"{leader} acted as the leader of term {term} at {heartbeat['sent_at']:,.0f} ms. In that term, only "
        reason += f"{' and '.join(voters)} had voted for it (expected: at least {needed} of {len(raft.nodes)} nodes)."
        earlier = {vote["src"] for vote in votes if vote["dest"] == leader and vote["body"]["term"] < term}
        if len(earlier | set(voters)) >= needed:
            reason += " It has a majority only together with its votes from earlier terms."
        check("needs-majority", len(voters) >= needed, reason, own + [heartbeat])


async def rival_candidates(raft: Raft) -> None:
    """n1 and n2 are candidates in one term, and can't reach each other. n3 hears n1 after 5 ms and n2 after 40 ms."""
    cut = net.cut("n1", "n2")
    delay("n2", "n3", 40)
    raft.time_out("n1", "n2")
    await sleep(60)
    delay("n2", "n3")
    net.heal(cut)


async def elections_under_faults() -> None:
    """A whole scenario, with the checks `one-vote-per-term`, `needs-majority` and `elects`."""
    raft = Raft(5, exponential(10))
    await raft.random_faults(5)
    await heal(200)
    await raft.expect_leader("elects")
    judge_one_vote()
    judge_majorities(raft)
    happened(faults=1)
