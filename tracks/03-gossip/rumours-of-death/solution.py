def accuse(name):
    if members[name]["state"] == "alive":
        believe(name, "suspect", members[name]["incarnation"])


def bury():
    for name, member in list(members.items()):
        if member["state"] == "suspect" and now() - member["since"] >= SUSPICION:
            believe(name, "dead", member["incarnation"])


def learn(update):
    known = members[update["name"]]
    if (update["incarnation"], ORDER[update["state"]]) <= (known["incarnation"], ORDER[known["state"]]):
        return
    if update["name"] == node.id:
        refute(update)
    else:
        believe(update["name"], update["state"], update["incarnation"])


def refute(update):
    believe(node.id, "alive", update["incarnation"] + 1)
