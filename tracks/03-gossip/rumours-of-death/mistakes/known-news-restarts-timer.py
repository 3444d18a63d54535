# fails: finds-dead
# why: Your node treats news that it already knows as new, so the suspicion starts again and again, and never ends. Ignore equal news.
def learn(update):
    known = members[update["name"]]
    if (update["incarnation"], ORDER[update["state"]]) < (known["incarnation"], ORDER[known["state"]]):
        return
    if update["name"] == node.id:
        refute(update)
    else:
        believe(update["name"], update["state"], update["incarnation"])
