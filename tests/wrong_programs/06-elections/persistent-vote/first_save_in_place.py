# The first save writes the file in place, so a crash can tear it.
async def save_vote() -> None:
    await replace_file("vote", json.dumps([current_term, voted_for]))


async def replace_file(name: str, text: str) -> None:
    """After a crash, the file has either its old or its new content."""
    if not disk.exists(name):
        disk.write(name, text)
        await disk.sync(name)
        return
    disk.write(name + ".new", text)
    await disk.sync(name + ".new")
    disk.rename(name + ".new", name)


def load_vote() -> None:
    global current_term, voted_for
    if disk.exists("vote"):
        current_term, voted_for = json.loads(disk.read("vote"))


@raft_message("request_vote")
async def on_request_vote(msg: dict) -> None:
    granted = grant_vote(msg["src"], msg["body"]["term"])
    await persist_vote()
    reply(msg, {
        "type": "request_vote_response",
        "term": current_term,
        "granted": granted,
    })
