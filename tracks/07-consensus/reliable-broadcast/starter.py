# echoed, readied, done: sets of keys, for the steps that this node
#     has taken
# echoes[key, text], readies[key, text]: sets of senders, empty at first


def on_initial(key: tuple, text: str) -> None:
    """The origin says that it broadcasts this text."""
    deliver(key, text)


def on_echo(sender: str, key: tuple, text: str) -> None:
    """`sender` says that it got this text from the origin."""


def on_ready(sender: str, key: tuple, text: str) -> None:
    """`sender` says that only this text can be delivered."""
