"""The view service: decides which server is the primary, and which is the backup."""
from sim import node, now, send

NAME = "n1"
PING_MS = 100
# Five pings in a row must be missing, so an unreliable network rarely causes a failover.
DEAD_MS = 600

view: dict = {"number": 0, "primary": None, "backup": None}
backup_has_state = False
# A member is one incarnation of a server. After a restart, the server is a new member, and the old one falls silent.
last_ping: dict[str, int] = {}


@node.on("ping")
def on_ping(msg: dict) -> None:
    global backup_has_state
    last_ping[msg["body"]["member"]] = now()
    if view["backup"] is not None and msg["body"]["copied_in"] == view["number"]:
        backup_has_state = True
    update_view(msg["body"]["member"])
    if msg["body"]["view"] != view["number"]:
        send(msg["src"], {"type": "view", "view": view})


def update_view(sender: str) -> None:
    primary, backup = view["primary"], view["backup"]
    if primary is None:
        publish(sender, None)
    elif not is_alive(primary):
        if sender == backup and backup_has_state:
            publish(backup, None)
    elif backup is None:
        if sender != primary:
            publish(primary, sender)
    elif not is_alive(backup) and sender == primary:
        publish(primary, None)


def is_alive(member: str) -> bool:
    return now() - last_ping[member] < DEAD_MS


def publish(primary: str, backup: str | None) -> None:
    global view, backup_has_state
    view = {"number": view["number"] + 1, "primary": primary, "backup": backup}
    backup_has_state = False
