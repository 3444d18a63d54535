def announce(key: tuple, text: str) -> None:
    if key not in readied:
        readied.add(key)
        send_all("ready", key, text)


def on_initial(key: tuple, text: str) -> None:
    if key not in echoed:
        echoed.add(key)
        send_all("echo", key, text)


def on_echo(sender: str, key: tuple, text: str) -> None:
    echoes[key, text].add(sender)
    if len(echoes[key, text]) > (N + F) / 2:
        announce(key, text)


def on_ready(sender: str, key: tuple, text: str) -> None:
    readies[key, text].add(sender)
    count = len(readies[key, text])
    if count >= F + 1:
        announce(key, text)
    if count >= 2 * F + 1 and key not in done:
        done.add(key)
        deliver(key, text)
