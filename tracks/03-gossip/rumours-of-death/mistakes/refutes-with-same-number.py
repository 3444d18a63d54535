# fails: clears-suspect
# why: Your node says that it is alive with the same incarnation number, so "suspect" still wins. Use a number above the one in the update.
def refute(update):
    believe(node.id, "alive", update["incarnation"])
