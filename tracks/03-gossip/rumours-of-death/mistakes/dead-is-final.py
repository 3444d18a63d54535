# fails: rejoins
# why: Your node ignores all news about a dead member, so a server that restarts never rejoins. Accept news with a greater `incarnation`.
def learn(update):
    known = members[update["name"]]
    if known["state"] == "dead":
        return
    if (update["incarnation"], ORDER[update["state"]]) <= (known["incarnation"], ORDER[known["state"]]):
        return
    if update["name"] == node.id:
        refute(update)
    else:
        believe(update["name"], update["state"], update["incarnation"])
