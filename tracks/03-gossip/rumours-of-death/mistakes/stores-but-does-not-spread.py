# fails: newer-wins
# why: Your node changes `members` directly, so it never tells the other nodes. Call `believe`, which also spreads the news.
def learn(update):
    known = members[update["name"]]
    if (update["incarnation"], ORDER[update["state"]]) <= (known["incarnation"], ORDER[known["state"]]):
        return
    if update["name"] == node.id:
        refute(update)
    else:
        members[update["name"]] = {"state": update["state"], "incarnation": update["incarnation"], "since": now()}
