# fails: locations-right
# why: Your master accepts any heartbeat of a dead server, so a very late one brings old chunks back. Always compare the numbers.
@node.on("heartbeat")
def on_heartbeat(msg: dict) -> None:
    server, body = msg["src"], msg["body"]
    version = (body["incarnation"], body["sequence"])
    if server in dead or server not in newest or version > newest[server]:
        newest[server] = version
        chunks_of[server] = body["chunks"]
        last_heard[server] = now()
