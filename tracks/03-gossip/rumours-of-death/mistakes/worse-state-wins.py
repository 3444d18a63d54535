# fails: rejoins
# why: Your node compares the states first, so "dead" always beats "alive". Compare `incarnation` first, and the states only if `incarnation` is equal.
def learn(update):
    known = members[update["name"]]
    if (ORDER[update["state"]], update["incarnation"]) <= (ORDER[known["state"]], known["incarnation"]):
        return
    if update["name"] == node.id:
        refute(update)
    else:
        believe(update["name"], update["state"], update["incarnation"])
