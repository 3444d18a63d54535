# Only a sender's first echo for a key counts.
def on_initial(key: tuple, text: str) -> None:
    if key not in echoed:
        echoed.add(key)
        send_all("echo", key, text)


def on_echo(sender: str, key: tuple, text: str) -> None:
    if any(it[0] == key and sender in echoes[it] for it in echoes):
        return
    echoes[key, text].add(sender)
    if 2 * len(echoes[key, text]) > N + F and key not in readied:
        readied.add(key)
        send_all("ready", key, text)


def on_ready(sender: str, key: tuple, text: str) -> None:
    readies[key, text].add(sender)
    if len(readies[key, text]) > F and key not in readied:
        readied.add(key)
        send_all("ready", key, text)
    if len(readies[key, text]) > 2 * F and key not in done:
        done.add(key)
        deliver(key, text)
