# fails: keeps-confirmed
# why: Your voter compares only the lengths, so a long log from an old term beats newer, committed entries. Compare the last terms first.
def up_to_date(request: dict) -> bool:
    return request["last_log_index"] >= last_index()
