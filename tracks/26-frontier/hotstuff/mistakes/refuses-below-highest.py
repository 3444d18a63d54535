# fails: voting-rule
# why: Your node refuses views up to its highest QC, although it may not have voted in them. Compare the view only with `voted_view`.
def may_vote(block: Block) -> bool:
    return block.view > max(voted_view, highest.view) and parent_of(block).view >= locked.view
