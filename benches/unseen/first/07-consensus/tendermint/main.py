def has_quorum(names: set[str]) -> bool:
    return 3 * sum(POWER[name] for name in names) > 2 * sum(POWER.values())


def may_prevote(block: str, valid_round: int) -> bool:
    if not is_valid(block):
        return False
    if valid_round < 0:
        return locked_block in (None, block)
    if not has_quorum(prevoters(valid_round, block)):
        return False
    return block == locked_block or valid_round >= locked_round


def update_lock(block: str | None) -> None:
    global locked_block, locked_round
    if block is not None:
        locked_block, locked_round = block, current_round
