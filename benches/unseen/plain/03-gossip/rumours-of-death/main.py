def accuse(name):
    m = members[name]
    if m["state"] == "alive":
        believe(name, "suspect", m["incarnation"])


def bury():
    for name in sorted(members, reverse=True):
        m = members[name]
        if m["state"] == "suspect" and now() >= m["since"] + SUSPICION:
            believe(name, "dead", m["incarnation"])


def wins(update, m):
    if update["incarnation"] != m["incarnation"]:
        return update["incarnation"] > m["incarnation"]
    return ORDER[update["state"]] > ORDER[m["state"]]


def learn(update):
    if not wins(update, members[update["name"]]):
        return
    if update["name"] == node.id:
        refute(update)
    else:
        believe(update["name"], update["state"], update["incarnation"])


def refute(update):
    believe(node.id, "alive", update["incarnation"] + 1)
