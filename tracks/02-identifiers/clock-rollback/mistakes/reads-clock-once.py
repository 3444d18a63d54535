# fails: timestamps
# why: Your node reads the clock only before the sync, so its timestamp lies in the past. Read `clock()` again after every sync.
async def next_ms() -> int:
    global reserved_until
    wall = clock()
    while True:
        ms = max(wall, last_ms)
        if ms < reserved_until:
            return ms
        mark = ms + RESERVE_MS
        disk.append("reserved", f"{mark}\n")
        await disk.sync("reserved")
        reserved_until = mark
